#include "core/plan/recipes/patroni/managed_settings.h"

#include "core/facts/postgres/output_plugins.h"
#include "core/facts/postgres/unmet_settings.h"
#include "core/plan/recipes/recipes.h"
#include "core/plan/tuning.h"
#include "core/project/availability/withheld_slots.h"
#include "core/record/cluster_record.h"

#include <algorithm>

namespace howdah {

namespace {

constexpr QLatin1String preloadParameter("shared_preload_libraries");

QStringList parameterEntries(const QMap<QString, QString> &parameters)
{
    QStringList entries;
    for (const auto &[name, value] : parameters.asKeyValueRange())
        entries << name.toLower() + u'=' + value;
    return entries;
}

QStringList libraryNames(const QString &value)
{
    return QString(value).remove(u' ').split(u',', Qt::SkipEmptyParts);
}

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
    if (changes.contains(u"postgres.tuning"))
        postgres.tuning = Tuning::Scaled;
    if (changes.contains(u"timescaledb"))
        postgres.extensions << QStringLiteral("timescaledb");
    if (changes.contains(u"backup.type") && project.backup.type == RepositoryType::None)
        project.backup.type = RepositoryType::Posix;
    return project;
}

QStringList inferredEntries(const PlanContext &context, const ClusterRecord &record)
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

bool isLibraryNeeded(const QString &library, const HostFacts &leader)
{
    // No server tells. A library that is not installed can be what keeps them from starting.
    if (!leader.settings) {
        const QString word = QString(library).remove(QStringLiteral("pg_")).replace(u'_', u'-');
        return std::ranges::any_of(leader.installed.keys(), [&](const QString &name) {
            return QString(name).replace(u'_', u'-').contains(word);
        });
    }
    if (!libraryNames(leader.settings->inForce.value(preloadParameter).value).contains(library))
        return false;
    return !leader.member || !leader.member->complete
           || std::ranges::any_of(leader.member->requirements, [&](const Requirement &used) {
                  return used.kind == u"library" && used.setting.isEmpty() && used.name.contains(library);
              });
}

} // namespace

std::optional<QJsonObject> presentConfig(const PlanContext &context)
{
    if (context.leader != nullptr && context.factsOf(*context.leader).patroniConfig)
        return context.factsOf(*context.leader).patroniConfig;
    for (const HostFacts &host : context.facts) {
        if (host.patroniConfig && context.project.findHost(host.host) != nullptr)
            return host.patroniConfig;
    }
    return std::nullopt;
}

QStringList wantedEntries(const PlanContext &context)
{
    QStringList entries = parameterEntries(wantedParameters(context));
    for (const QString &name : slotNames(context.project.postgres.logicalSlots))
        entries << QStringLiteral("slot ") + name;
    return entries;
}

QStringList managedEntries(const PlanContext &context)
{
    if (!context.managed) {
        const std::optional<ClusterRecord> record = recordIn(context.facts, context.project.cluster).record;
        context.managed = !record           ? QStringList()
                          : record->managed ? record->managed
                                            : inferredEntries(context, *record);
    }
    return context.managed.value_or(QStringList());
}

QStringList obsoleteParameters(const PlanContext &context, const std::optional<QJsonObject> &present)
{
    const QStringList wanted = wantedParameters(context).keys() + context.project.postgres.unmanagedParameters;
    const QStringList found = parameterEntries(parametersIn(present.value_or(QJsonObject())));
    const QStringList kept = keptLibraries(context).replaceInStrings(QStringLiteral("pg_cron"), QStringLiteral("cron"));
    QStringList entries = managedEntries(context);
    entries.removeDuplicates();
    entries.removeIf([&](const QString &entry) {
        const QString name = entry.section(u'=', 0, 0);
        // Without a member's answer, it is not known who archives, or which plugins the slots need.
        const bool isUnknown = !present && (name.startsWith(u"archive_") || name == outputPluginsParameter);
        return entry.startsWith(u"slot ") || wanted.contains(name, Qt::CaseInsensitive) || isUnknown
               || (name.contains(u'.') && kept.contains(name.section(u'.', 0, 0)))
               || (present && !found.contains(entry));
    });
    return entries;
}

QStringList keptLibraries(const PlanContext &context)
{
    if (context.leader == nullptr || !context.initialized)
        return {};
    QStringList loaded;
    if (const std::optional<QJsonObject> present = presentConfig(context)) {
        loaded = libraryNames(parametersIn(*present).value(preloadParameter));
    } else if (const std::optional<ClusterRecord> record = recordIn(context.facts, context.project.cluster).record) {
        for (const QString &entry : record->managed.value_or(QStringList()))
            loaded += entry.startsWith(preloadParameter + u'=') ? libraryNames(entry.section(u'=', 1)) : QStringList();
    }
    const QStringList wanted = preloadedLibraries(context.project.postgres);
    loaded.removeIf([&](const QString &library) {
        return wanted.contains(library) || !extensionLibraries().contains(library)
               || !isLibraryNeeded(library, context.factsOf(*context.leader));
    });
    return loaded;
}

} // namespace howdah
