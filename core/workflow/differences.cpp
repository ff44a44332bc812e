#include "core/workflow/differences.h"

#include "core/base/line_splitter.h"
#include "core/workflow/workflow_text.h"

#include <QJsonObject>

#include <algorithm>

namespace howdah {

namespace {

struct DifferenceWords {
    const char *kind;
    const char *what; ///< with the database, the details, and the logins if it has any
    const char *hint;
};

constexpr DifferenceWords differenceWords[] = {
    {"wider", QT_TRANSLATE_NOOP("howdah::Difference", "In %1, %3 can do more than before: %2."),
     QT_TRANSLATE_NOOP("howdah::Difference", "Check the login's memberships, attributes and level in the cluster.")},
    {"narrower", QT_TRANSLATE_NOOP("howdah::Difference", "In %1, %3 can do less than before: %2."),
     QT_TRANSLATE_NOOP("howdah::Difference", "Grant what is needed after the cutover.")},
    {"gained",
     QT_TRANSLATE_NOOP("howdah::Difference", "In %1, the cluster's own %3 gets more than the project declares: %2."),
     QT_TRANSLATE_NOOP("howdah::Difference", "Rename the source's role of that name, or revoke its privileges there.")},
    {"outside",
     QT_TRANSLATE_NOOP("howdah::Difference", "In %1, the copied %3 can reach beyond the migrated databases: %2."),
     QT_TRANSLATE_NOOP("howdah::Difference", "Revoke these privileges, or give the objects another owner.")},
    {"invoked",
     QT_TRANSLATE_NOOP("howdah::Difference",
                       "In %1, tables or domains of other roles call functions that the load runs as a superuser: %2."),
     QT_TRANSLATE_NOOP("howdah::Difference", "Read their definitions first, unless you trust their owners.")},
    {"public",
     QT_TRANSLATE_NOOP("howdah::Difference",
                       "In %1, every role can call functions that run with their owner's privileges: %2."),
     QT_TRANSLATE_NOOP("howdah::Difference", "To prevent that, make the databases private.")},
    {"setting", QT_TRANSLATE_NOOP("howdah::Difference", "In %1, the settings of %3 differ: %2."),
     QT_TRANSLATE_NOOP("howdah::Difference", "Before a cutover, set them on the source with ALTER DATABASE or ALTER "
                                             "ROLE: the copy follows it. Otherwise use ALTER ROLE in the cluster.")},
    {"other-setting", QT_TRANSLATE_NOOP("howdah::Difference", "In %1, the settings of %3 differ: %2."),
     QT_TRANSLATE_NOOP("howdah::Difference", "The project declares them, or the members lack the locale.")},
    {"data", QT_TRANSLATE_NOOP("howdah::Difference", "In %1, the data of %2 differs."),
     QT_TRANSLATE_NOOP("howdah::Difference", "Start the migration again with --replace.")},
    {"columns",
     QT_TRANSLATE_NOOP("howdah::Difference", "In %1, the columns of the inheritance child %2 have another order, other "
                                             "defaults or other NOT NULL constraints."),
     QT_TRANSLATE_NOOP(
         "howdah::Difference",
         "Check that the applications name the columns in INSERT and COPY, and do not rely on SELECT *.")},
    {"not-copied", QT_TRANSLATE_NOOP("howdah::Difference", "In %1, a dump does not keep these objects or changes: %2."),
     QT_TRANSLATE_NOOP("howdah::Difference", "If an application relies on one, repeat its statement in the copy.")},
    {"computed", QT_TRANSLATE_NOOP("howdah::Difference", "In %1, the generated column %2 has other values."),
     QT_TRANSLATE_NOOP("howdah::Difference", "Its function has changed, or depends on the session. Update the source's "
                                             "rows, then start the migration again with --replace.")},
    {"extension-data",
     QT_TRANSLATE_NOOP("howdah::Difference", "In %1, %2 belongs to an extension that does not dump all of its data."),
     QT_TRANSLATE_NOOP("howdah::Difference", "Copy that data after the cutover.")},
    {"unrefreshed",
     QT_TRANSLATE_NOOP("howdah::Difference", "In %1, the materialized view %2 cannot be refreshed, and is empty."),
     QT_TRANSLATE_NOOP("howdah::Difference", "The run log has the error. Correct the view on the source, then start "
                                             "the migration again with --replace.")},
    {"refreshed",
     QT_TRANSLATE_NOOP("howdah::Difference", "In %1, materialized views were refreshed, and have other rows: %2."), ""},
    {"search-path",
     QT_TRANSLATE_NOOP("howdah::Difference",
                       "In %1, REFRESH will fail, because a function names an object without its schema: %2."),
     QT_TRANSLATE_NOOP("howdah::Difference", "Run ALTER FUNCTION with SET search_path.")},
    {"not-compared",
     QT_TRANSLATE_NOOP("howdah::Difference", "In %1, this could not be read, and was not compared: %2."), ""}};

const DifferenceWords *wordsOfDifference(const Difference &difference)
{
    const auto *found = std::ranges::find_if(
        differenceWords, [&](const DifferenceWords &one) { return difference.kind == QLatin1String(one.kind); });
    return found == std::end(differenceWords) ? nullptr : found;
}

QString firstOfList(const QStringList &names, int count, const QString &separator)
{
    const QStringList shown = names.mid(0, 5);
    const QString text = printable(shown.join(separator));
    return count > shown.size() ? WorkflowText::tr("%1 and %2 more").arg(text, QString::number(count - shown.size()))
                                : text;
}

} // namespace

std::vector<Difference> differencesIn(const QJsonValue &list)
{
    std::vector<Difference> differences;
    for (const QJsonValue item : list.toArray())
        differences.push_back({printable(item[u"id"].toString()), item[u"kind"].toString(),
                               item[u"database"].toString(), item[u"logins"].toVariant().toStringList(),
                               item[u"details"].toVariant().toStringList(), item[u"login_count"].toInt(),
                               item[u"count"].toInt(), item[u"accepted"].toBool(), item[u"earlier"].toBool()});
    return differences;
}

QString differenceText(const Difference &difference)
{
    const DifferenceWords *words = wordsOfDifference(difference);
    const QString pattern =
        words != nullptr ? QCoreApplication::translate("howdah::Difference", words->what) : QStringLiteral("%1: %2");
    const QString database = printable(difference.database);
    const QString details = firstOfList(difference.details, difference.count, QStringLiteral("; "));
    return pattern.contains(u"%3") ? pattern.arg(
               database, details, firstOfList(difference.logins, difference.loginCount, QStringLiteral(", ")))
                                   : pattern.arg(database, details);
}

QString differenceHint(const Difference &difference)
{
    const DifferenceWords *words = wordsOfDifference(difference);
    return words != nullptr ? QCoreApplication::translate("howdah::Difference", words->hint) : QString();
}

QJsonArray differencesJson(const std::vector<Difference> &differences)
{
    QJsonArray list;
    for (const Difference &one : differences)
        list.append(QJsonObject{{QStringLiteral("id"), one.id.isEmpty() ? QJsonValue() : QJsonValue(one.id)},
                                {QStringLiteral("kind"), one.kind},
                                {QStringLiteral("database"), one.database},
                                {QStringLiteral("logins"), QJsonArray::fromStringList(one.logins)},
                                {QStringLiteral("details"), QJsonArray::fromStringList(one.details)},
                                {QStringLiteral("count"), one.count},
                                {QStringLiteral("blocks"), one.blocks()},
                                {QStringLiteral("what"), differenceText(one)}});
    return list;
}

} // namespace howdah
