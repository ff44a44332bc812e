#include "core/plan/recipes/patroni/managed_settings.h"

#include "core/facts/postgres/output_plugins.h"
#include "core/facts/postgres/unmet_settings.h"
#include "core/plan/recipes/recipes.h"
#include "core/plan/tuning.h"
#include "core/project/availability/withheld_slots.h"

#include <algorithm>

namespace howdah {

namespace {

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
    return context.record ? context.record->managed.value_or(QStringList()) : QStringList();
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
    } else {
        for (const QString &entry : managedEntries(context))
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
