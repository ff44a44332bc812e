#include "core/base/task_table.h"
#include "core/plan/plan_text.h"
#include "core/plan/recipes/adoption/take_over.h"
#include "core/plan/recipes/patroni/await_member.h"
#include "core/plan/recipes/postgres/role_sql.h"
#include "core/plan/recipes/recipes.h"
#include "core/plan/recipes/users/access_state.h"
#include "core/plan/restore/clone_recipe.h"
#include "core/plan/restore/start_from_backup.h"

#include "core/project/access/users.h"
#include "core/project/postgis.h"
#include "core/project/required_secrets.h"
#include "core/resource/act.h"
#include "core/secrets/unknown_secrets.h"
#include "core/tools/host_script.h"

#include <algorithm>

namespace howdah {

namespace {

using namespace std::chrono_literals;

/// What CREATE EXTENSION is called for, in an order in which each finds what it needs.
QStringList extensionSet(const Database &database, const PostgresSettings &postgres)
{
    QStringList all;
    for (const QString &extension : database.extensions) {
        all << extension;
        if (extension == QLatin1String("postgis"))
            all << postgisCompanions(postgres.postgisExclude);
    }
    all.removeDuplicates();
    return all;
}

const DatabaseFact *databaseNamed(const PostgresFacts &server, const QString &name)
{
    const auto found = std::ranges::find(server.databases, name, &DatabaseFact::name);
    return found == server.databases.end() ? nullptr : &*found;
}

bool lacksRole(const HostFacts &facts, const QString &role)
{
    return facts.postgres.lacks([&](const PostgresFacts &server) { return server.roles.contains(role); });
}

bool lacksDatabaseOrExtension(const HostFacts &facts, const QString &database, const QStringList &wanted)
{
    const auto hasAll = [&](const QStringList &installed) {
        return std::ranges::all_of(wanted, [&](const QString &extension) { return installed.contains(extension); });
    };
    return facts.postgres.lacks([&](const PostgresFacts &server) {
        const DatabaseFact *found = databaseNamed(server, database);
        return found != nullptr && !found->extensions.lacks(hasAll);
    });
}

void postponeUnread(const PlanContext &context, PlanBuilder &plan)
{
    const HostFacts &facts = context.factsOf(*context.leader);
    const QString hint =
        PlanText::tr("Check that the user postgres can connect on %1, then try again.").arg(facts.host);
    if (const std::optional<QString> &fault = facts.postgres.fault())
        plan.postpone(refusal(
            "host-unreadable",
            PlanText::tr("could not read the roles, databases and tablespaces on %1: %2").arg(facts.host, *fault),
            hint));
    const PostgresFacts *server = facts.postgres.found();
    for (const Database &database : deployedDatabases(context.project.postgres)) {
        const DatabaseFact *found = server == nullptr ? nullptr : databaseNamed(*server, database.name);
        if (found != nullptr && found->extensions.fault() && !database.extensions.isEmpty())
            plan.postpone(refusal(
                "host-unreadable",
                PlanText::tr("could not read the extensions of database %1 on %2").arg(database.name, facts.host),
                hint));
    }
}

QString createDatabaseSql(const Database &database)
{
    return onlyBuiltIn
           + QStringLiteral("SELECT format('CREATE DATABASE %I OWNER %I', %1, %2) WHERE NOT EXISTS (SELECT FROM "
                            "pg_database WHERE datname = %1) \\gexec\n")
                 .arg(sqlLiteral(database.name), sqlLiteral(ownerOf(database)));
}

QString createExtensionsSql(const QStringList &extensions)
{
    QString sql = QStringLiteral("SET client_min_messages = warning;\n");
    for (const QString &extension : extensions)
        sql += QStringLiteral("CREATE EXTENSION IF NOT EXISTS %1 CASCADE;\n").arg(sqlIdentifier(extension));
    return sql;
}

/// The same for a psql that has yet to get its input. Where nobody led when the plan was made, any member is asked, and one that follows may be
/// restarted just then: to be rewound, say.
Command untilItAnswers(const Command &psql)
{
    return Command::script(hostScript("retry_connection.sh"), psql.argv())
        .as(psql.user())
        .within(psql.limit())
        .shownAs(psql.display());
}

/// Patroni makes its roles once, at the end of a bootstrap. A host that went down before that leaves a cluster which leads and can never
/// get a replica: nobody would make them later. Where no server answers that could tell, they are made if they are missing then.
void planPatroniRoles(const PlanContext &context, PlanBuilder &plan)
{
    const HostFacts &facts = context.factsOf(*context.leader);
    const PostgresFacts *server = facts.postgres.found();
    const bool serverAnswers = context.initialized && server != nullptr && !server->inRecovery;
    const bool mayBeUnfinished = !context.initialized && mayBeIncomplete(context, *context.leader);
    const bool isRestored = startsFromBackup(context) || clonesSource(context); // perhaps of a cluster with other roles
    if (!serverAnswers && !mayBeUnfinished && !isRestored)
        return;
    StepBuilder step(stepId(*context.leader, "roles"), facts,
                     isRestored ? PlanText::tr("Create missing Patroni roles")
                                : PlanText::tr("Finish the interrupted bootstrap"));
    if (!serverAnswers)
        step.needs(stepId(*context.leader, "patroni"));
    const auto add = [&](const QString &role, const char *secret, const QString &attributes, const QString &more) {
        if (!mayBeUnfinished && !lacksRole(facts, role))
            return;
        const Secret create =
            createRoleSql(context, role, context.inputs.secrets.value(QLatin1String(secret)), attributes);
        step.add(Act::always(
            (serverAnswers ? PlanText::tr("Create role %1, which Patroni failed to create")
                           : PlanText::tr("Create role %1 if Patroni failed to create it"))
                .arg(role),
            {psqlOn(context, *context.leader, QStringLiteral("postgres"))
                 .withSecretInput(create)
                 .withInput(more.toUtf8())
                 .shownAs(QStringLiteral("CREATE ROLE %1 LOGIN %2PASSWORD …").arg(sqlIdentifier(role), attributes))}));
    };
    add(QStringLiteral("replicator"), secret_name::replication, QStringLiteral("REPLICATION "), {});
    add(QStringLiteral("rewinder"), secret_name::rewind, {}, rewindGrants(QStringLiteral("rewinder")));
    plan.add(std::move(step));
}

/// Patroni grants less than a rewind needs, and never repairs its roles.
void planRolePrivileges(const PlanContext &context, PlanBuilder &plan)
{
    const Host &leader = *context.leader;
    const PostgresFacts *server = context.factsOf(leader).postgres.found();
    const bool isRead = context.initialized && server != nullptr && !server->inRecovery;
    const bool isAdopting = oldPrimary(context) != nullptr; // which grants them itself
    StepBuilder step(stepId(leader, "role-privileges"), context.factsOf(leader),
                     PlanText::tr("Set the privileges of Patroni's roles"));
    step.needs({stepId(leader, "roles"), stepId(leader, "patroni")});
    const auto add = [&](const QString &role, const QString &attributes, const QString &more) {
        const QString sql =
            QStringLiteral("ALTER ROLE %1 LOGIN %2CONNECTION LIMIT -1 VALID UNTIL 'infinity';\n").arg(role, attributes)
            + more;
        if (isRead ? server->impairedRoles.contains(role) : !context.initialized && !more.isEmpty())
            step.add(Act::always(
                PlanText::tr("Give role %1 what Patroni needs").arg(role),
                {psqlOn(context, leader, QStringLiteral("postgres"))
                     .withInput((onlyBuiltIn + QStringLiteral("SET synchronous_commit = local;\n") + sql).toUtf8())}));
    };
    add(QStringLiteral("replicator"), QStringLiteral("REPLICATION "), {});
    add(QStringLiteral("rewinder"), {}, rewindGrants(QStringLiteral("rewinder")));
    if (!isAdopting)
        plan.add(std::move(step));
}

/// Only a superuser gets a connection on a full leader, without a setting that needs a restart. Without TLS, the access rules cannot tell a
/// member from the clients of a load balancer on it (memberLoginRules()), so the role then stays an ordinary one.
void planRewindSuperuser(const PlanContext &context, PlanBuilder &plan)
{
    const auto isBoth = [](const Host &host) { return host.has(Role::Postgres) && host.has(Role::Haproxy); };
    const Project &project = context.project;
    const bool isWanted =
        project.security.tls
        || (std::ranges::none_of(project.hosts, isBoth) && std::ranges::none_of(project.peerSite.hosts, isBoth));
    const Host &leader = *context.leader;
    const PostgresFacts *server = context.factsOf(leader).postgres.found();
    const bool isRead =
        context.initialized && server != nullptr && !server->inRecovery && !server->rights.logins.isEmpty();
    const bool isNew = !context.initialized || oldPrimary(context) != nullptr;
    if (isRead ? server->rights.superusers.contains(u"rewinder") == isWanted : !isNew)
        return;
    StepBuilder step(stepId(leader, "rewind-role"), context.factsOf(leader),
                     PlanText::tr("Set up the role for pg_rewind"));
    step.needs({stepId(leader, "roles"), stepId(leader, "patroni"), stepId(leader, "settings"),
                stepId(leader, "role-privileges")});
    const QString sql = QStringLiteral("SET synchronous_commit = local;\nALTER ROLE rewinder %1;\n")
                            .arg(QLatin1String(isWanted ? "SUPERUSER" : "NOSUPERUSER"));
    step.add(
        Act::always(isWanted ? PlanText::tr("Make rewinder a superuser, so that it gets a connection on a full leader")
                             : PlanText::tr("Make rewinder an ordinary role"),
                    {psqlOn(context, leader, QStringLiteral("postgres")).withInput((onlyBuiltIn + sql).toUtf8())}));
    plan.add(std::move(step));
}

/// Where nobody leads yet, the vote decides where databases can be made: each member gets the step, and ends it where it follows.
QString unlessItFollows()
{
    return onlyBuiltIn
           + QStringLiteral("SELECT pg_is_in_recovery() AS follows \\gset\n\\if :follows\n\\quit\n\\endif\n");
}

/// A role that comes from a backup of this cluster keeps its password. So may one that exists on a server that does not answer.
std::vector<Note> unknownPasswordNotes(const PlanContext &context, const QString &owner)
{
    const QString name = secret_name::databaseOwner(owner);
    if (!isUnknown(context.inputs.secrets, name) || startsFromBackup(context) || nobodyLeads(context))
        return {};
    return {{PlanText::tr("creates role %1 without a password, because its password is unknown").arg(owner),
             advise(PlanText::tr("the role cannot log in until you run %1"),
                    {taskCommand(TaskId::Rotate, "PROJECT %1", name)})}};
}

/// The access of users follows the declared owner, so they would lose the tables of the real one.
void refuseOwnerChanges(const Project &project, const PostgresFacts &server, PlanBuilder &plan)
{
    const AccessState applied = appliedAccess(server).value_or(AccessState());
    for (const Database &database : project.postgres.databases) {
        const auto found = std::ranges::find(server.databases, database.name, &DatabaseFact::name);
        if (found == server.databases.end() || found->owner == ownerOf(database))
            continue;
        const auto followsOwner = [&](const AccessItems &items) {
            return items.value(QStringLiteral("role:") + database.name) == found->owner;
        };
        const AccessItems levels = applied.databases.value(database.name);
        if (std::ranges::any_of(applied.roles, followsOwner)
            || levels.value(QStringLiteral("read-only")) == found->owner
            || levels.value(QStringLiteral("read-write")) == found->owner)
            plan.refuse(
                refusal("unsupported-change",
                        PlanText::tr("the database %1 belongs to %2, and a deployment does not give it to %3")
                            .arg(database.name, found->owner, ownerOf(database)),
                        PlanText::tr(
                            "declare %1 as its owner again, or first create %2 and run REASSIGN OWNED in that database")
                            .arg(found->owner, ownerOf(database))));
    }
}

/// Names only what the server lacks.
QString creationText(const HostFacts &facts, const QString &database, QStringList extensions)
{
    const PostgresFacts *server = facts.postgres.found();
    const DatabaseFact *found = server == nullptr ? nullptr : databaseNamed(*server, database);
    if (const QStringList *installed = found == nullptr ? nullptr : found->extensions.found())
        extensions.removeIf([&](const QString &extension) { return installed->contains(extension); });
    if (extensions.isEmpty())
        return PlanText::tr("Create database %1").arg(database);
    return (found != nullptr || database == u"postgres" ? PlanText::tr("Create %2 in database %1")
                                                        : PlanText::tr("Create database %1 with %2"))
        .arg(database, extensions.join(QStringLiteral(", ")));
}

void planDatabasesOn(const PlanContext &context, const Host &host, PlanBuilder &plan)
{
    const HostFacts &facts = context.factsOf(host);
    const bool unlessFollowing = nobodyLeads(context);
    StepBuilder step(stepId(host, "databases"), facts,
                     unlessFollowing ? PlanText::tr("Create databases and extensions if this member is the leader")
                                     : PlanText::tr("Create databases and extensions"));
    step.needs({stepId(host, "patroni"), stepId(*context.leader, "settings"), stepId(*context.leader, "libraries"),
                stepId(*context.leader, "stanza"), stepId(host, "tablespaces")});

    const QString postgres = QStringLiteral("postgres");
    const QString guard = unlessFollowing ? unlessItFollows() : QString();
    const auto ask = [&](const QString &database, const auto &withSql) {
        const Command once = withSql(psqlOn(context, host, database));
        return unlessFollowing ? withSql(untilItAnswers(once)) : once;
    };
    for (const QString &owner : databaseOwners(context.project)) {
        if (!lacksRole(facts, owner))
            continue;
        const Secret create =
            createRoleSql(context, owner, context.inputs.secrets.value(secret_name::databaseOwner(owner)));
        step.add(Act::always(PlanText::tr("Create role %1").arg(owner), {ask(postgres, [&](const Command &psql) {
                                 return psql.withInput(guard.toUtf8())
                                     .withSecretInput(create)
                                     .shownAs(
                                         QStringLiteral("CREATE ROLE %1 LOGIN PASSWORD …").arg(sqlIdentifier(owner)));
                             })}));
        step.note(unknownPasswordNotes(context, owner));
    }
    for (const Database &database : deployedDatabases(context.project.postgres)) {
        const QStringList extensions = extensionSet(database, context.project.postgres);
        std::vector<Command> commands;
        if (database.name != postgres || extensions.isEmpty())
            commands.push_back(ask(postgres, [&](const Command &psql) {
                return psql.withInput((guard + createDatabaseSql(database)).toUtf8());
            }));
        if (!database.extensions.isEmpty()) {
            // One that follows need not have the database yet, so that it is entered behind the guard.
            const QString enter = QStringLiteral("\\connect %1\n").arg(sqlIdentifier(database.name));
            const QString sql = guard + (unlessFollowing ? enter : QString()) + createExtensionsSql(extensions);
            commands.push_back(ask(unlessFollowing ? postgres : database.name,
                                   [&](const Command &psql) { return psql.withInput(sql.toUtf8()); }));
        }
        step.add(Act{creationText(facts, database.name, extensions),
                     [name = database.name, extensions](const HostFacts &found) {
                         return !lacksDatabaseOrExtension(found, name, extensions);
                     },
                     commands,
                     {},
                     {}});
    }
    step.diagnoseWith(Command::program({QStringLiteral("journalctl"), QStringLiteral("-u"), context.paths.patroniUnit(),
                                        QStringLiteral("-n"), QStringLiteral("40"), QStringLiteral("--no-pager"),
                                        QStringLiteral("-o"), QStringLiteral("cat")}));
    plan.add(std::move(step));
}

} // namespace

std::vector<Database> deployedDatabases(const PostgresSettings &postgres)
{
    std::vector<Database> databases = postgres.databases;
    if (postgres.statementStatistics)
        databases.push_back({QStringLiteral("postgres"), {}, {QStringLiteral("pg_stat_statements")}});
    return databases;
}

void planDatabases(const PlanContext &context, PlanBuilder &plan)
{
    if (context.leader == nullptr)
        return;
    postponeUnread(context, plan);
    planPatroniRoles(context, plan);
    planRolePrivileges(context, plan);
    planRewindSuperuser(context, plan);
    if (isAdopted(context.project) && (nobodyLeads(context) || context.factsOf(*context.leader).postgres.isAbsent()))
        return; // nothing is made there unseen; the next plan sees it
    if (!nobodyLeads(context)) {
        if (const PostgresFacts *server = context.factsOf(*context.leader).postgres.found())
            refuseOwnerChanges(context.project, *server, plan);
        planDatabasesOn(context, *context.leader, plan);
        return;
    }
    for (const Host *host : context.project.withRole(Role::Postgres))
        planDatabasesOn(context, *host, plan);
}

} // namespace howdah
