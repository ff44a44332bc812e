#include "core/import/patroni/member_list.h"

#include "core/import/key_ledger.h"
#include "core/project/file/yaml_parser.h"

#include <QRegularExpression>
#include <QStringList>

#include <algorithm>

namespace howdah::importing {

namespace {

QRegularExpressionMatch partsOf(const QString &address)
{
    static const QRegularExpression form(QStringLiteral(
        R"(\A\s*(?:\w+://)?(?:\[([^\]]+)\]|([^:/\s]+)|([0-9A-Fa-f:]+:[0-9A-Fa-f:.]*))(?::([0-9]+))?/?\s*\z)"));
    return form.match(address);
}

ListedMember memberOf(const QString &cluster, const QString &name, const QString &host, const QString &role)
{
    ListedMember member{cluster, name, hostOf(host), role.contains(QLatin1String("Leader"), Qt::CaseInsensitive)};
    member.isStandbyLeader = member.isLeader && role.contains(QLatin1String("Standby"), Qt::CaseInsensitive);
    member.port = portOf(host);
    return member;
}

/// The column Tags holds YAML, and continues in the rows below.
void addListedTags(const QString &cell, int line, ListedMember &member)
{
    Result<YamlValue> tags = parseForeignYaml(cell.toUtf8(), QString());
    if (!tags)
        return;
    moveToLine(*tags, line);
    member.tags.entries.insert(member.tags.entries.end(), tags->entries.begin(), tags->entries.end());
}

QStringList cellsOf(const QString &line)
{
    const bool isTable = line.startsWith(QLatin1Char('|'));
    QStringList cells = line.split(isTable ? QLatin1Char('|') : QLatin1Char('\t'));
    if (isTable)
        cells = cells.mid(1, cells.size() - 2);
    for (QString &cell : cells)
        cell = cell.trimmed();
    return cells;
}

} // namespace

QString hostOf(const QString &address)
{
    const QRegularExpressionMatch match = partsOf(address);
    for (const int form : {1, 2, 3}) {
        if (!match.captured(form).isEmpty())
            return match.captured(form);
    }
    return {};
}

int portOf(const QString &address)
{
    return partsOf(address).captured(4).toInt();
}

std::vector<ListedMember> membersOfTable(const QByteArray &text)
{
    static const QRegularExpression title(QStringLiteral(R"(\A\+\s*(?:Citus c|C)luster:\s*(\S+))"));
    std::vector<ListedMember> members;
    QString cluster;
    QStringList columns;
    const bool isCitus = text.contains("+ Citus cluster:");
    int number = 0;
    for (const QString &line : QString::fromUtf8(text).split(QLatin1Char('\n'))) {
        ++number;
        if (const QRegularExpressionMatch match = title.match(line); match.hasMatch())
            cluster = match.captured(1);
        const QStringList cells = cellsOf(line.trimmed().isEmpty() ? line.trimmed() : line);
        const auto cell = [&](const char *column) { return cells.value(columns.indexOf(QLatin1String(column))); };
        if (cells.contains(QStringLiteral("Member")) && cells.contains(QStringLiteral("Host"))) {
            columns = cells;
            continue;
        }
        if (columns.isEmpty() || cells.size() != columns.size())
            continue;
        if (!cell("Member").isEmpty()) {
            const QString own = cell("Cluster");
            members.push_back(memberOf(own.isEmpty() ? cluster : own, cell("Member"), cell("Host"), cell("Role")));
            members.back().isCitus = columns.contains(QStringLiteral("Group")) || isCitus;
        }
        if (!members.empty() && !cell("Tags").isEmpty())
            addListedTags(cell("Tags"), number, members.back());
    }
    return members;
}

std::vector<ListedMember> membersOfList(const YamlValue &document)
{
    std::vector<ListedMember> members;
    for (const YamlValue &item : document.items) {
        const auto text = [&](const char *key) {
            const YamlValue *value = item.find(QLatin1String(key));
            return value == nullptr ? QString() : value->text;
        };
        if (text("Member").isEmpty())
            continue;
        members.push_back(memberOf(text("Cluster"), text("Member"), text("Host"), text("Role")));
        members.back().isCitus = !text("Group").isEmpty();
        if (const YamlValue *tags = item.find(QStringLiteral("Tags")))
            members.back().tags = *tags;
    }
    return members;
}

} // namespace howdah::importing
