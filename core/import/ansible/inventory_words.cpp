#include "core/import/ansible/inventory_words.h"

#include "core/import/import_text.h"
#include "core/project/file/yaml_parser.h"
#include "core/project/network_address.h"

#include <QRegularExpression>

namespace howdah::importing {

namespace {

Result<QStringList> expandRange(const QString &first, const QString &last, int step)
{
    const QString range = QStringLiteral("[%1:%2]").arg(first, last);
    bool numbers = false;
    const int from = first.toInt(&numbers, 10);
    bool lastIsNumber = false;
    const int to = last.toInt(&lastIsNumber, 10);
    const bool letters = first.size() == 1 && last.size() == 1 && first[0].isLetter() && last[0].isLetter();
    if ((!numbers || !lastIsNumber) && !letters)
        return fail(ErrorKind::Usage, ImportText::tr("invalid range \"%1\"").arg(range),
                    ImportText::tr("Write a range as [1:3], [01:10] or [a:c]."));
    const int begin = numbers ? from : first[0].unicode();
    const int end = numbers ? to : last[0].unicode();
    if (begin > end || step < 1)
        return fail(ErrorKind::Usage, ImportText::tr("the range \"%1\" is empty").arg(range));
    if ((end - begin) / step >= mostInventoryHosts)
        return fail(
            ErrorKind::Usage,
            ImportText::tr("the range \"%1\" expands to more than %2 hosts").arg(range).arg(mostInventoryHosts));
    const qsizetype width = first.startsWith(QLatin1Char('0')) ? first.size() : 0;
    QStringList names;
    for (int i = begin; i <= end; i += step)
        names.append(numbers ? QString::number(i).rightJustified(width, QLatin1Char('0')) : QString(QChar(i)));
    return names;
}

/// What a literal of Python stands for; anything else stays as it is.
QString pythonText(const QString &text)
{
    static const QRegularExpression quoted(QStringLiteral(R"(\A(["'])((?:\\.|(?!\1).)*)\1\s*(?:#.*)?\z)"));
    static const QRegularExpression escaped(QStringLiteral(R"(\\([\\"']))"));
    const QRegularExpressionMatch match = quoted.match(text);
    return match.hasMatch() ? match.captured(2).replace(escaped, QStringLiteral("\\1")) : text;
}

/// The character at i, or the one behind a backslash. Single quotes know none, double quotes only before a quote or another backslash.
QChar unescaped(const QString &line, qsizetype &i, QChar quote)
{
    const QChar next = i + 1 < line.size() ? line[i + 1] : QChar();
    const bool takesAny = quote.isNull() && !next.isNull();
    const bool takesSome = quote == QLatin1Char('"') && (next == QLatin1Char('\\') || next == QLatin1Char('"'));
    return line[i] == QLatin1Char('\\') && (takesAny || takesSome) ? line[++i] : line[i];
}

} // namespace

Result<std::vector<InventoryWord>> splitInventoryLine(const QString &line)
{
    std::vector<InventoryWord> words;
    QChar quote;
    bool inside = false;
    for (qsizetype i = 0; i < line.size(); ++i) {
        const QChar c = line[i];
        if (!quote.isNull()) {
            if (c == quote)
                quote = QChar();
            else
                words.back().text.append(unescaped(line, i, quote));
            continue;
        }
        if (c == QLatin1Char('#')) // in the middle of a word, too
            break;
        if (!c.isSpace() && !inside)
            words.push_back({{}, static_cast<int>(i) + 1});
        inside = !c.isSpace();
        if (c == QLatin1Char('"') || c == QLatin1Char('\''))
            quote = c;
        else if (inside)
            words.back().text.append(unescaped(line, i, quote));
    }
    if (!quote.isNull())
        return fail(ErrorKind::Usage, ImportText::tr("unterminated quote (%1)").arg(quote));
    return words;
}

QString inventoryValue(const QString &text)
{
    static const QRegularExpression comment(QStringLiteral(R"((\A|\s+)#.*\z)"));
    const QString trimmed = text.trimmed();
    const QString unquoted = pythonText(trimmed);
    return unquoted == trimmed ? QString(trimmed).remove(comment) : unquoted;
}

YamlValue inventoryVariable(const QString &text, YamlPosition position)
{
    YamlValue value = YamlValue::ofText(pythonText(text));
    if (text.startsWith(QLatin1Char('[')) || text.startsWith(QLatin1Char('{'))) {
        const Result<YamlValue> parsed = parseForeignYaml(text.toUtf8(), QString());
        if (parsed && (parsed->kind == YamlValue::Kind::List || parsed->kind == YamlValue::Kind::Map))
            value = *parsed;
    }
    value.position = position;
    return value;
}

Result<HostPattern> expandHostPattern(const QString &text)
{
    static const QRegularExpression bracketed(QStringLiteral(R"(\A\[([^\]]+)\](?::([0-9]+))?\z)"));
    static const QRegularExpression withPort(QStringLiteral(R"(\A((?:[^:\[\]]|\[[^\]]*\])+):([0-9]+)\z)"));
    static const QRegularExpression range(QStringLiteral(R"(\[([0-9A-Za-z]+):([0-9A-Za-z]+)(?::([0-9]+))?\])"));
    if (const QRegularExpressionMatch match = bracketed.match(text);
        match.hasMatch() && parseIpAddress(match.captured(1)))
        return HostPattern{{match.captured(1)}, match.captured(2)};
    HostPattern expanded{{QString()}, {}};
    QString pattern = text;
    if (const QRegularExpressionMatch match = withPort.match(text); match.hasMatch()) {
        pattern = match.captured(1);
        expanded.port = match.captured(2);
    }
    qsizetype at = 0;
    for (auto it = range.globalMatch(pattern); it.hasNext();) {
        const QRegularExpressionMatch match = it.next();
        const int step = match.captured(3).isEmpty() ? 1 : match.captured(3).toInt();
        const Result<QStringList> values = expandRange(match.captured(1), match.captured(2), step);
        if (!values)
            return fail(values.error());
        if (expanded.names.size() * values->size() > mostInventoryHosts)
            return fail(ErrorKind::Usage,
                        ImportText::tr("\"%1\" expands to more than %2 hosts").arg(text).arg(mostInventoryHosts));
        const QString before = pattern.mid(at, match.capturedStart() - at);
        QStringList longer;
        for (const QString &name : expanded.names) {
            for (const QString &value : *values)
                longer.append(name + before + value);
        }
        expanded.names = longer;
        at = match.capturedEnd();
    }
    for (QString &name : expanded.names)
        name += pattern.mid(at);
    return expanded;
}

} // namespace howdah::importing
