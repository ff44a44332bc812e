#include "core/plan/recipes/layout/layout_recipe.h"

#include "core/plan/plan_text.h"
#include "core/plan/recipes/postgres/role_sql.h"
#include "core/plan/site/site_recipe.h"
#include "core/project/layout/disk_layout.h"
#include "core/resource/act.h"

namespace howdah {

namespace {

/// The replicas of a new cluster wait for this, so it must not wait for a synchronous standby.
QString tablespaceSql(const TablespaceLocation &tablespace)
{
    QString sql = onlyBuiltIn
                  + QStringLiteral("SET synchronous_commit = local;\n"
                                   "SELECT format('CREATE TABLESPACE %I LOCATION %L', %1, %2) WHERE NOT "
                                   "pg_is_in_recovery() AND NOT EXISTS (SELECT FROM pg_tablespace WHERE spcname = %1) "
                                   "\\gexec\n")
                        .arg(sqlLiteral(tablespace.name), sqlLiteral(tablespace.directory));
    // PostgreSQL silently ignores a temporary tablespace in which the role may not create objects.
    if (tablespace.name == QLatin1String(tempTablespace))
        sql +=
            QStringLiteral("SELECT 'GRANT CREATE ON TABLESPACE %1 TO PUBLIC' WHERE NOT pg_is_in_recovery() \\gexec\n")
                .arg(tablespace.name);
    return sql;
}

/// Only the parent is compared: the directory of an adopted or cloned tablespace has another name.
void refuseMovedTablespace(const TablespaceLocation &tablespace, const PostgresFacts &server, StepBuilder &step)
{
    const QString location = server.tablespaces.value(tablespace.name, tablespace.directory);
    if (location.section(QLatin1Char('/'), 0, -2) == tablespace.parent)
        return;
    step.refuse(
        refusal("unsupported-change",
                PlanText::tr("tablespace %1 is stored in %2, but the project specifies %3; a deployment does not "
                             "move tablespaces")
                    .arg(tablespace.name, location, tablespace.parent),
                tablespace.name == QLatin1String(tempTablespace)
                    ? PlanText::tr("revert postgres.temp_parent, or drop that tablespace on the leader and "
                                   "deploy again")
                    : PlanText::tr("revert the parent. To move the data, add a tablespace with another name, "
                                   "deploy, and run ALTER TABLE ALL IN TABLESPACE and ALTER INDEX ALL IN "
                                   "TABLESPACE in each database")));
}

void planTablespacesOn(const PlanContext &context, const Host &host, PlanBuilder &plan)
{
    const HostFacts &facts = context.factsOf(host);
    StepBuilder step(stepId(host, "tablespaces"), facts, PlanText::tr("Create tablespaces"));
    for (const TablespaceLocation &tablespace : declaredTablespaces(context.project)) {
        if (const PostgresFacts *server = facts.postgres.found())
            refuseMovedTablespace(tablespace, *server, step);
        const auto hasIt = [&](const PostgresFacts &server) {
            return tablespace.name == QLatin1String(tempTablespace) ? server.publicTablespaces.contains(tablespace.name)
                                                                    : server.tablespaces.contains(tablespace.name);
        };
        if (facts.postgres.lacks(hasIt))
            step.add(Act::always(
                PlanText::tr("Create tablespace %1 in %2").arg(tablespace.name, tablespace.directory),
                {psqlOn(context, host, QStringLiteral("postgres")).withInput(tablespaceSql(tablespace).toUtf8())}));
    }
    // A replica that lacks the directory stops when it replays the command.
    if (step.changes()) {
        if (const std::optional<Error> outdated =
                refusalOfOutdatedPeer(context.project, context.facts, context.inputs, PlanText::tr("a new tablespace")))
            step.refuse(*outdated);
        step.needs(stepId(host, "patroni"));
        for (const Host *member : context.project.withRole(Role::Postgres))
            step.needs(stepId(*member, "layout"));
    }
    plan.add(std::move(step));
}

} // namespace

void planTablespaces(const PlanContext &context, PlanBuilder &plan)
{
    // Without a leader, any member may win the election, and the commands do nothing on the others.
    for (const Host *host : context.project.withRole(Role::Postgres)) {
        if (host == context.leader || nobodyLeads(context))
            planTablespacesOn(context, *host, plan);
    }
}

} // namespace howdah
