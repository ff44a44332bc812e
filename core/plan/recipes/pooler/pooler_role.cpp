#include "core/plan/recipes/pooler/pooler_role.h"

#include "core/plan/plan_text.h"
#include "core/plan/recipes/postgres/role_sql.h"
#include "core/plan/site/site_recipe.h"
#include "core/project/availability/pooler.h"
#include "core/project/required_secrets.h"
#include "core/resource/act.h"

namespace howdah {

namespace {

bool isAnsweringPrimary(const HostFacts &facts)
{
    const PostgresFacts *server = facts.postgres.found();
    return server != nullptr && !server->inRecovery;
}

QString presentPoolerFunction(const HostFacts &facts)
{
    const PostgresFacts *server = facts.postgres.found();
    return server != nullptr ? server->poolerFunction : QString();
}

/// The statements wait for no replica, like those that set a password.
QString inLocalTransaction(const QString &statements)
{
    return onlyBuiltIn + QStringLiteral("SET client_min_messages = warning;\nSET synchronous_commit = local;\nBEGIN;\n")
           + statements + QStringLiteral("COMMIT;\n");
}

} // namespace

// The function always returns a verifier. Without a row, PgBouncer 1.24 checks a role that has logged in before against an empty password,
// and it replaces NULL with a fixed text. No password matches the zero keys of howdah_denied, and one name for all keeps the pools few.
// session_user is checked because default privileges may grant EXECUTE to other roles.
QString poolerFunctionBody()
{
    const QString zeroKey = QString::fromLatin1(QByteArray(32, '\0').toBase64());
    return QStringLiteral("SELECT coalesce(max(rolname::text), 'howdah_denied'),\n"
                          "coalesce(max(rolpassword), 'SCRAM-SHA-256$4096:%2$%2:%2') FROM pg_authid\n"
                          "WHERE rolname = $1 AND session_user = '%1' AND rolcanlogin AND rolpassword <> ''\n"
                          "AND (rolvaliduntil IS NULL OR rolvaliduntil > now())\n"
                          "AND NOT rolsuper AND NOT rolreplication AND rolname NOT IN ('rewinder', '%1')")
        .arg(poolerRole, zeroKey);
}

QString poolerRoleSql()
{
    return inLocalTransaction(
        QStringLiteral("SELECT 'CREATE ROLE %1' WHERE NOT EXISTS (SELECT FROM pg_roles WHERE rolname = '%1') \\gexec\n"
                       "ALTER ROLE %1 LOGIN;\n"
                       "GRANT CONNECT ON DATABASE postgres TO %1;\n"
                       "CREATE SCHEMA IF NOT EXISTS %1;\n"
                       "ALTER SCHEMA %1 OWNER TO CURRENT_USER;\n"
                       "DROP FUNCTION IF EXISTS %1.credentials(text);\n"
                       "CREATE FUNCTION %1.credentials(text) RETURNS TABLE (role_name text, verifier text)\n"
                       "LANGUAGE sql STABLE SECURITY DEFINER SET search_path = pg_catalog, pg_temp AS $body$%2$body$;\n"
                       "REVOKE ALL ON FUNCTION %1.credentials(text) FROM PUBLIC;\n"
                       "GRANT USAGE ON SCHEMA %1 TO %1;\n"
                       "GRANT EXECUTE ON FUNCTION %1.credentials(text) TO %1;\n")
            .arg(poolerRole, poolerFunctionBody()));
}

void planPoolerRoleRemoval(const PlanContext &context, const Host &primary, PlanBuilder &plan)
{
    const HostFacts &facts = context.factsOf(primary);
    if (!isAnsweringPrimary(facts) || presentPoolerFunction(facts).isEmpty())
        return;
    // Without CASCADE: if anything else depends on them, nothing is dropped.
    const QString sql = inLocalTransaction(QStringLiteral("DROP FUNCTION IF EXISTS %1.credentials(text);\n"
                                                          "DROP SCHEMA IF EXISTS %1;\n"
                                                          "SELECT 'REVOKE CONNECT ON DATABASE postgres FROM %1' FROM "
                                                          "pg_roles WHERE rolname = '%1' \\gexec\n"
                                                          "DROP ROLE IF EXISTS %1;\n")
                                               .arg(poolerRole));
    StepBuilder step(stepId(primary, "pooler-role"), facts, PlanText::tr("Drop the pooler's role"));
    step.add(Act::always(PlanText::tr("Drop role %1 and its function").arg(poolerRole),
                         {psqlOn(context, primary, QStringLiteral("postgres")).withInput(sql.toUtf8())}));
    plan.add(std::move(step));
}

void planPoolerRole(const PlanContext &context, PlanBuilder &plan)
{
    if (context.leader == nullptr || mayBeStandbySite(context))
        return;
    const Host &leader = *context.leader;
    if (!hasPooler(context.project)) {
        planPoolerRoleRemoval(context, leader, plan);
        return;
    }
    const HostFacts &facts = context.factsOf(leader);
    // If the next leader is not known, a later plan checks the role.
    const auto hasFunction = [](const PostgresFacts &server) {
        return !server.inRecovery && server.poolerFunction == poolerFunctionBody();
    };
    if (!facts.postgres.lacks(hasFunction) || (!isAnsweringPrimary(facts) && nobodyLeads(context)))
        return;
    StepBuilder step(stepId(leader, "pooler-role"), facts, PlanText::tr("Create the pooler's role"));
    // The settings restrict the role to the load balancers.
    step.needs({stepId(leader, "patroni"), stepId(leader, "settings"), stepId(leader, "databases")});
    const Secret password = context.inputs.secrets.value(QLatin1String(secret_name::pooler));
    // If the run is interrupted between the two commands, planPasswords() sets the password.
    step.add(
        Act::always(PlanText::tr("Create role %1 and the function with which it looks up passwords").arg(poolerRole),
                    {psqlOn(context, leader, QStringLiteral("postgres")).withInput(poolerRoleSql().toUtf8()),
                     psqlOn(context, leader, QStringLiteral("postgres"))
                         .withSecretInput(setPasswordSql(context, poolerRole, password))
                         .shownAs(QStringLiteral("ALTER ROLE %1 PASSWORD …").arg(sqlIdentifier(poolerRole)))}));
    plan.add(std::move(step));
}

} // namespace howdah
