#include "core/workflow/restore/table/extract_order.h"

#include "core/workflow/workflow_text.h"

#include <QFileInfo>
#include <QRegularExpression>

#include <tuple>

namespace howdah {

namespace {

constexpr qsizetype longestIdentifier = 63; // bytes; PostgreSQL would truncate a longer one

QString storedIdentifier(QString typed)
{
    if (typed.startsWith(QLatin1Char('"')))
        return typed.mid(1, typed.size() - 2).replace(QStringLiteral("\"\""), QStringLiteral("\""));
    for (QChar &letter : typed) // PostgreSQL folds only ASCII
        letter = letter.unicode() < 128 ? letter.toLower() : letter;
    return typed;
}

QString shownIdentifier(QString name)
{
    static const QRegularExpression plain(QStringLiteral(R"(\A[a-z_][a-z0-9_]*\z)"));
    return plain.match(name).hasMatch()
               ? name
               : QLatin1Char('"') + name.replace(QLatin1Char('"'), QStringLiteral("\"\"")) + QLatin1Char('"');
}

Result<std::pair<QString, QString>> readTableName(const QString &text, const QString &defaultSchema)
{
    static const QRegularExpression form(
        QStringLiteral(R"re(\A(?:("(?:[^"]|"")+"|[^\s".,;]+)\.)?("(?:[^"]|"")+"|[^\s".,;]+)\z)re"));
    const QRegularExpressionMatch match = form.match(text.trimmed());
    if (!match.hasMatch())
        return fail(
            ErrorKind::Usage, WorkflowText::tr("“%1” is not a table name").arg(text),
            WorkflowText::tr("Write NAME or SCHEMA.NAME, with double quotes as in SQL: sales.\"Order Items\"."));
    return std::pair(match.captured(1).isEmpty() ? defaultSchema : storedIdentifier(match.captured(1)),
                     storedIdentifier(match.captured(2)));
}

Result<> checkIdentifiers(const ExtractOrder &order)
{
    static const QRegularExpression control(QStringLiteral(R"([\x00-\x1f])"));
    for (const QString &name : {order.database, order.schema, order.table, order.newSchema, order.newName}) {
        if (name.toUtf8().size() > longestIdentifier || name.contains(control))
            return fail(
                ErrorKind::Usage,
                WorkflowText::tr("the name “%1” is longer than 63 bytes or contains a control character").arg(name));
    }
    return {};
}

} // namespace

QString ExtractOrder::subject() const
{
    if (table.isEmpty())
        return WorkflowText::tr("database %1").arg(database);
    return WorkflowText::tr("table %1 of database %2")
        .arg(shownIdentifier(schema) + QLatin1Char('.') + shownIdentifier(table), database);
}

QString ExtractOrder::destination() const
{
    if (isDump())
        return file;
    return table.isEmpty() ? newName : shownIdentifier(newSchema) + QLatin1Char('.') + shownIdentifier(newName);
}

Result<ExtractOrder> readExtractOrder(const QString &database, const QString &table, const QString &newName,
                                      const QString &file)
{
    if (database.isEmpty())
        return fail(ErrorKind::Usage, WorkflowText::tr("no database was specified"),
                    WorkflowText::tr("Specify the database to recover, or the one that contained the table."));
    if (newName.isEmpty() == file.isEmpty())
        return fail(ErrorKind::Usage, WorkflowText::tr("either a new name or a dump file is required"));
    ExtractOrder order{
        .database = database, .newName = newName, .file = file.isEmpty() ? file : QFileInfo(file).absoluteFilePath()};
    if (!table.isEmpty()) {
        const auto original = readTableName(table, QStringLiteral("public"));
        if (!original)
            return fail(original.error());
        std::tie(order.schema, order.table) = *original;
    }
    if (!table.isEmpty() && !newName.isEmpty()) {
        const auto renamed = readTableName(newName, order.schema);
        if (!renamed)
            return fail(renamed.error());
        std::tie(order.newSchema, order.newName) = *renamed;
    }
    if (const Result<> checked = checkIdentifiers(order); !checked)
        return fail(checked.error());
    return order;
}

} // namespace howdah
