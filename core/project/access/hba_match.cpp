#include "core/project/access/hba_match.h"

#include <QRegularExpression>

#include <algorithm>

namespace howdah {

namespace {

HbaMatch matchIf(bool matches)
{
    return matches ? HbaMatch::Yes : HbaMatch::No;
}

HbaMatch matchGroup(const QString &group, const QString &user, const std::optional<QStringList> &groups)
{
    return group == user ? HbaMatch::Yes : groups ? matchIf(groups->contains(group)) : HbaMatch::Perhaps;
}

/// `special` judges an entry without quotes, and returns nothing for a plain name.
template <typename Special> HbaMatch matchList(const QString &column, const QString &name, const Special &special)
{
    static const QRegularExpression entries(QStringLiteral(R"((?:"[^"]*"|[^,"])+)"));
    HbaMatch best = HbaMatch::No;
    for (const QRegularExpressionMatch &found : entries.globalMatch(column)) {
        const QString entry = found.captured();
        const QString text = QString(entry).remove(u'"');
        if (text.startsWith(u'/') || entry.startsWith(u'@')) // a regular expression or a file
            best = std::max(best, HbaMatch::Perhaps);
        else
            best = std::max(best, entry == u"all" ? HbaMatch::Yes : special(entry).value_or(matchIf(text == name)));
    }
    return best;
}

HbaMatch matchSource(const QString &column, const QHostAddress &address)
{
    if (const std::optional<IpNetwork> network = networkOfColumn(column))
        return matchIf(includesNetwork(*network, {address, addressBits(address)}));
    return column == u"all" ? HbaMatch::Yes : HbaMatch::Perhaps;
}

} // namespace

HbaMatch matchUser(const QString &column, const QString &user, const std::optional<QStringList> &groups)
{
    return matchList(column, user, [&](const QString &entry) {
        return entry.startsWith(u'+') ? std::optional(matchGroup(entry.mid(1).remove(u'"'), user, groups))
                                      : std::nullopt;
    });
}

HbaMatch matchDatabase(const QString &column, const HbaConnection &connection)
{
    return matchList(column, connection.database, [&](const QString &entry) -> std::optional<HbaMatch> {
        if (entry == u"samerole" || entry == u"samegroup")
            return matchGroup(connection.database, connection.user, connection.groups);
        if (entry == u"sameuser" || entry == u"replication")
            return matchIf(entry == u"sameuser" && connection.database == connection.user);
        return std::nullopt;
    });
}

HbaMatch matchRule(const HbaLine &rule, const HbaConnection &connection)
{
    const bool hasType = rule.type == u"host" || rule.type == u"hostnogssenc"
                         || rule.type == QLatin1String(connection.isTls ? "hostssl" : "hostnossl");
    return std::min({matchIf(hasType), matchDatabase(rule.database, connection),
                     matchUser(rule.user, connection.user, connection.groups),
                     matchSource(rule.address, connection.address)});
}

} // namespace howdah
