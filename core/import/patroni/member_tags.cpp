#include "core/import/patroni/member_tags.h"

#include "core/import/import_text.h"
#include "core/import/topology.h"

namespace howdah::importing {

namespace {

/// Patroni tests these tags with Python's bool(), so any text other than an unquoted YAML false is true.
void takeTag(const ValueReader &tags, const char *name, const Host &host, bool &into, QStringList &notes)
{
    const auto key = QLatin1String(name);
    const std::optional<QString> word = tags.text(key);
    if (!word)
        return;
    const std::optional<bool> meant = booleanOf(*word);
    into = !tags.find(key).value->isPlain || meant.value_or(true);
    if (into && meant != true)
        notes << ImportText::tr(
                     "Tag %1 of %2 is the string \"%3\", which Patroni treats as true; it was imported as true.")
                     .arg(key, host.name, *word);
}

} // namespace

Result<> takeMemberTags(const ValueReader &tags, Host &host, QStringList &notes)
{
    if (const auto upstream = QStringLiteral("replicatefrom"); isConfigured(tags, upstream))
        return fail(unsupported(Topology::Cascading, tags.find(upstream), upstream));
    if (const auto noStream = QStringLiteral("nostream"); tags.flag(noStream).value_or(false))
        return fail(unsupported(Topology::ArchiveOnly, tags.find(noStream), noStream));
    MemberTags &into = host.tags;
    // An explicit nofailover takes precedence over the priority.
    const auto priorityKey = QStringLiteral("failover_priority");
    const std::optional<qint64> priority = tags.withoutMarking().number(priorityKey);
    if (priority && *priority <= 0)
        into.noFailover = true;
    takeTag(tags, "nofailover", host, into.noFailover, notes);
    if (priority && *priority > 0 && !into.noFailover)
        tags.number(priorityKey, into.failoverPriority);
    else if (priority && *priority <= 0 && into.noFailover)
        tags.mark(priorityKey);
    takeTag(tags, "nosync", host, into.noSync, notes);
    takeTag(tags, "noloadbalance", host, into.noLoadBalance, notes);
    takeTag(tags, "clonefrom", host, into.cloneFrom, notes);
    return {};
}

} // namespace howdah::importing
