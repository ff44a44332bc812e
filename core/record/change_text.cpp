#include "core/record/change_text.h"

#include "core/project/parameter_units.h"
#include "core/record/placed_setting.h"
#include "core/record/record_text.h"

namespace howdah {

namespace {

/// "[a, b]" becomes "a, b", and "{a: x}" becomes "a: x".
QString withoutBrackets(const QString &value)
{
    const bool isEnclosed =
        (value.startsWith(u'[') && value.endsWith(u']')) || (value.startsWith(u'{') && value.endsWith(u'}'));
    return !isEnclosed ? value : value.size() == 2 ? RecordText::tr("none") : value.mid(1).chopped(1);
}

QMap<QString, QString> fieldsOfItem(const QString &value)
{
    QMap<QString, QString> fields;
    for (const QString &part : value.startsWith(u'{') ? flowParts(value) : QStringList())
        fields.insert(part.section(u':', 0, 0), withoutBrackets(part.section(QStringLiteral(": "), 1)));
    fields.remove(QStringLiteral("name"));
    return fields;
}

QString itemTitle(const QString &key)
{
    const QString list = key.section(u'[', 0, 0);
    const QMap<QString, QString> titles{{QStringLiteral("hosts"), RecordText::tr("Host %1")},
                                        {QStringLiteral("postgres.databases"), RecordText::tr("Database %1")},
                                        {QStringLiteral("postgres.users"), RecordText::tr("User %1")},
                                        {QStringLiteral("postgres.slots"), RecordText::tr("Slot %1")},
                                        {QStringLiteral("postgres.tablespaces"), RecordText::tr("Tablespace %1")}};
    return shortLine(titles.contains(list) ? titles[list].arg(key.mid(list.size() + 1).chopped(1)) : key);
}

} // namespace

QString settingValueText(const QString &key, const QString &value)
{
    constexpr qsizetype longest = 4000; // the access rules are one value
    if (value.isEmpty() && key.startsWith(u"postgres.parameters."))
        return RecordText::tr("not set"); // the value is then Howdah's or PostgreSQL's
    if (value.isEmpty())
        return key.endsWith(u']') ? RecordText::tr("not listed") : RecordText::tr("default");
    const QString line = shortLine(value, longest);
    return key.startsWith(u"postgres.parameters.") ? withImpliedUnit(key.section(u'.', 2), line) : line;
}

std::vector<ChangeRow> changeRows(const RecordedChange &change)
{
    const auto shown = [&](const QString &value) { return withoutBrackets(settingValueText(change.key, value)); };
    if (!change.key.endsWith(u']'))
        return {{shortLine(change.key), shown(change.before), shown(change.after)}};
    std::vector<ChangeRow> rows;
    const auto listed = [](const QString &value) {
        return value.isEmpty() ? RecordText::tr("not listed") : RecordText::tr("listed");
    };
    const bool isOneSided = change.before.isEmpty() || change.after.isEmpty();
    if (isOneSided)
        rows.push_back({itemTitle(change.key), listed(change.before), listed(change.after)});
    for (const RecordedChange &field : changesBetween(fieldsOfItem(change.before), fieldsOfItem(change.after))) {
        const auto fieldText = [](const QString &value) {
            return value.isEmpty() ? RecordText::tr("not set") : settingValueText({}, value);
        };
        rows.push_back({QStringLiteral("%1, %2").arg(itemTitle(change.key), shortLine(field.key)),
                        fieldText(field.before), fieldText(field.after)});
    }
    if (rows.empty())
        rows.push_back({itemTitle(change.key), shown(change.before), shown(change.after)});
    return rows;
}

QStringList changeLines(const std::vector<RecordedChange> &changes)
{
    QStringList lines;
    for (const RecordedChange &change : changes) {
        for (const ChangeRow &row : changeRows(change))
            lines << QStringLiteral("%1: %2 → %3").arg(row.subject, row.before, row.after);
    }
    return lines;
}

QStringList replacedSecrets(const Revision &revision)
{
    QStringList names;
    for (const RecordedChange &change : revision.secrets) {
        if (!change.before.isEmpty())
            names << shortLine(change.key);
    }
    return names;
}

QString revisionRemark(const Revision &revision)
{
    if (const QStringList names = replacedSecrets(revision); !names.isEmpty())
        return RecordText::tr("changed secrets: %1").arg(names.join(QStringLiteral(", ")));
    return revision.number == 1 ? RecordText::tr("first recorded deployment") : QString();
}

} // namespace howdah
