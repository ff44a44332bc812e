#include "core/facts/postgres/unmet_settings.h"
#include "core/plan/recipes/patroni/managed_settings.h"
#include "core/plan/recipes/recipes.h"
#include "core/project/availability/withheld_slots.h"

#include <algorithm>

namespace howdah {

namespace {

/// The keys and former values of all recorded changes.
QString recordedChangesText(const ClusterRecord &record)
{
    QStringList lines;
    for (const Revision &revision : record.revisions) {
        for (const RecordedChange &change : revision.settings)
            lines << change.key + u' ' + change.before;
    }
    return lines.join(u'\n');
}

/// The recorded project with every option that implies a parameter, as far as the record shows that it was ever changed.
Project withFormerOptions(Project project, const QString &changes)
{
    PostgresSettings &postgres = project.postgres;
    postgres.parameters.clear();
    if (changes.contains(u"postgres.slots[") || changes.contains(u"postgres.parameters.wal_level"))
        postgres.logicalSlots.clear();
    else if (project.postgres.logicalSlots.empty())
        postgres.parameters.insert(QStringLiteral("wal_level"), QStringLiteral("logical"));
    if (changes.contains(u"timescaledb"))
        postgres.extensions << QStringLiteral("timescaledb");
    if (changes.contains(u"backup.type") && project.backup.type == RepositoryType::None)
        project.backup.type = RepositoryType::Posix;
    return project;
}

} // namespace

QStringList inferManagedEntries(const PlanContext &context, const ClusterRecord &record)
{
    const QString changes = recordedChangesText(record);
    const auto computed = [&](const Project &project) {
        return parameterEntries(wantedParameters(
            {project, context.facts, context.inputs, context.platforms, context.paths, true, context.leader}));
    };
    QStringList entries = computed(record.project) + computed(withFormerOptions(record.project, changes));
    // A deployment is recorded before its first step, so an interrupted one may not have removed them.
    for (auto revision = record.revisions.rbegin(); revision != record.revisions.rend() && !revision->finished;
         ++revision) {
        for (const RecordedChange &change : revision->settings) {
            if (change.key.startsWith(u"postgres.parameters.") && !change.before.isEmpty())
                entries << change.key.section(u'.', 2).toLower() + u'=' + change.before;
        }
    }
    const QJsonObject present = presentConfig(context).value_or(QJsonObject());
    const QMap<QString, QString> found = parametersIn(present);
    const auto wasDeployed = [&](const QString &library) { return changes.contains(library); };
    for (const auto &[name, value] : found.asKeyValueRange()) {
        if ((name == preloadParameter && std::ranges::all_of(libraryNames(value), wasDeployed))
            || ((name == u"cron.database_name" || name == u"cron.use_background_workers")
                && wasDeployed(QStringLiteral("pg_cron"))))
            entries << name + u'=' + value;
    }
    QStringList slotsOfHowdah = slotNames(record.project.postgres.logicalSlots);
    for (const QString &name : slotNames(declaredSlotsIn(present)) + slotNames(withheldSlotsIn(present))) {
        if (changes.contains(QStringLiteral("postgres.slots[%1]").arg(name)))
            slotsOfHowdah << name;
    }
    for (const QString &name : std::as_const(slotsOfHowdah))
        entries << QStringLiteral("slot ") + name;
    return entries;
}

} // namespace howdah
