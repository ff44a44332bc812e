#include "core/base/task_table.h"
#include "core/plan/plan_text.h"
#include "core/plan/recipes/recipes.h"
#include "core/project/access/users.h"
#include "core/record/project_settings.h"

#include <QRegularExpression>

#include <algorithm>

namespace howdah {

namespace {

Error fixedSetting(const char *key, const QString &deployed, const Advice &instead)
{
    return refusal("unsupported-change",
                   PlanText::tr("%1 cannot be changed in a cluster that exists").arg(QLatin1String(key)),
                   joinAdvice({PlanText::tr("Set it back to “%1”.").arg(deployed), instead}));
}

void refuseOtherOwners(const PlanContext &context, const PostgresSettings &deployed, PlanBuilder &plan)
{
    const PostgresFacts *server = context.factsOf(*context.leader).postgres.found();
    if (server == nullptr)
        return;
    for (const Database &database : context.project.postgres.databases) {
        const auto recorded = std::ranges::find(deployed.databases, database.name, &Database::name);
        const auto present = std::ranges::find(server->databases, database.name, &DatabaseFact::name);
        const QString owner = ownerOf(database);
        if (recorded == deployed.databases.end() || ownerOf(*recorded) == owner || present == server->databases.end()
            || present->owner == owner)
            continue;
        plan.refuse(
            refusal("unsupported-change",
                    PlanText::tr("a deployment cannot change the owner of database %1 from %2 to %3")
                        .arg(database.name, present->owner, owner),
                    PlanText::tr("Set the owner back. Or create the role, give it the database with ALTER DATABASE … "
                                 "OWNER TO and the objects with REASSIGN OWNED, and deploy again.")));
    }
}

/// These keys say where a new cluster gets its data. They can be removed afterwards.
void refuseOtherOrigin(const PlanContext &context, const Project &deployed, PlanBuilder &plan)
{
    static const QRegularExpression origin(
        QStringLiteral(R"(^backup\.(source\.(?!isolated|.*ca_file)|start_from_(path|repository|time)))"));
    const BackupSettings &backup = context.project.backup;
    const ProjectSettings before = settingsOf(deployed);
    const ProjectSettings wanted = settingsOf(context.project);
    const ProjectSettings defaults = settingsOf({});
    for (const QString &key : QStringList(before.keys() + wanted.keys()).filter(origin)) {
        const bool isRemoved = key.startsWith(u"backup.source") ? backup.source.cluster.isEmpty()
                                                                : wanted.value(key) == defaults.value(key);
        if (isRemoved || before.value(key) == wanted.value(key))
            continue;
        plan.refuse(refusal("unsupported-change",
                            PlanText::tr("%1 applies only to a cluster that does not exist yet").arg(key),
                            advise(PlanText::tr("Set it back. To return this cluster to an earlier time, use %1. For "
                                                "other data, deploy a new cluster."),
                                   {taskCommand(TaskId::Restore)})));
        return;
    }
}

} // namespace

void refuseFixedSettings(const PlanContext &context, PlanBuilder &plan)
{
    if (!context.record || !context.initialized || context.leader == nullptr)
        return;
    const PostgresSettings &deployed = context.record->project.postgres;
    const PostgresSettings &wanted = context.project.postgres;
    const Advice migrate = advise(PlanText::tr("To change it, deploy a new cluster and move the databases with %1."),
                                  {taskCommand(TaskId::Migrate)});
    if (deployed.locale != wanted.locale)
        plan.refuse(fixedSetting("postgres.locale", deployed.locale, migrate));
    if (deployed.dataChecksums != wanted.dataChecksums)
        plan.refuse(
            fixedSetting("postgres.data_checksums", QLatin1String(deployed.dataChecksums ? "true" : "false"), migrate));
    if (deployed.firstLeader != wanted.firstLeader && !wanted.firstLeader.isEmpty()
        && wanted.firstLeader != context.leader->name)
        plan.refuse(fixedSetting("postgres.first_leader", deployed.firstLeader,
                                 advise(PlanText::tr("To move the leader, use %1."),
                                        {taskCommand(TaskId::Switchover, "PROJECT %1", wanted.firstLeader)})));
    refuseOtherOwners(context, deployed, plan);
    if (context.project.backup != context.record->project.backup)
        refuseOtherOrigin(context, context.record->project, plan);
}

} // namespace howdah
