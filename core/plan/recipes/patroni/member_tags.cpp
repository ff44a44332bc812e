#include "core/plan/recipes/patroni/member_tags.h"

#include "core/plan/plan_text.h"
#include "core/plan/recipes/patroni/configured_patroni.h"

namespace howdah {

namespace {

using Map = YamlNode::Map;

constexpr QLatin1String priorityTag("failover_priority");

std::vector<YamlEntry> tagsOnHost(const PlanContext &context, const Host &member)
{
    const YamlValue config = configuredPatroni(context, member);
    const YamlValue *tags = config.find(QStringLiteral("tags"));
    return tags != nullptr ? tags->entries : std::vector<YamlEntry>();
}

Map switches(const MemberTags &tags)
{
    return {{QStringLiteral("nofailover"), tags.noFailover},
            {QStringLiteral("noloadbalance"), tags.noLoadBalance},
            {QStringLiteral("clonefrom"), tags.cloneFrom},
            {QStringLiteral("nosync"), tags.noSync}};
}

YamlNode typed(const QString &text)
{
    bool isNumber = false;
    const qint64 number = text.toLongLong(&isNumber);
    if (isNumber)
        return number;
    if (text == QLatin1String("true") || text == QLatin1String("false"))
        return text == QLatin1String("true");
    return text;
}

} // namespace

Map memberTags(const PlanContext &context, const Host &member)
{
    Map tags = switches(member.tags);
    QStringList known{priorityTag};
    for (const auto &[name, value] : tags)
        known << name;
    if (member.tags.failoverPriority != MemberTags().failoverPriority)
        tags.emplace_back(priorityTag, member.tags.failoverPriority);
    for (const YamlEntry &entry : tagsOnHost(context, member)) {
        if (!known.contains(entry.key) && entry.value.kind == YamlValue::Kind::Text)
            tags.emplace_back(entry.key, typed(entry.value.text));
    }
    return tags;
}

std::vector<Note> lostTags(const PlanContext &context, const Host &member)
{
    std::vector<Note> notes;
    const Map wanted = switches(member.tags);
    for (const YamlEntry &entry : tagsOnHost(context, member)) {
        const QString &found = entry.value.text;
        const bool isSwitch = std::any_of(wanted.begin(), wanted.end(), [&](const auto &tag) {
            return tag.first == entry.key && !std::get<bool>(tag.second.storage());
        });
        const bool goes = isSwitch ? found.compare(QLatin1String("true"), Qt::CaseInsensitive) == 0
                                   : entry.key == priorityTag && found != QLatin1String("1")
                                         && member.tags.failoverPriority == MemberTags().failoverPriority;
        if (goes)
            notes.push_back({PlanText::tr("removes the tag %1 (%2) from %3").arg(entry.key, found, member.name),
                             PlanText::tr("to keep the tag, add it to host %1 in the project: tags: {%2: %3}")
                                 .arg(member.name, entry.key, found)});
    }
    return notes;
}

} // namespace howdah
