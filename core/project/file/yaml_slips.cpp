#include "core/project/file/yaml_slips.h"

#include "core/project/file/reader_text.h"

#include <QRegularExpression>

#include <algorithm>

namespace howdah {

namespace {

/// Blanks of typography and of zero width, as pages, chats and word processors have them.
const auto lookAlikes =
    QStringLiteral("\\x{00A0}\\x{1680}\\x{2000}-\\x{200B}\\x{202F}\\x{205F}\\x{2060}\\x{3000}\\x{FEFF}");

QString nameOf(QChar blank)
{
    return blank == QChar(0x00A0) || blank == QChar(0x202F)
               ? ReaderText::tr("a non-breaking space")
               : ReaderText::tr("a Unicode space character (U+%1)")
                     .arg(QStringLiteral("%1").arg(blank.unicode(), 4, 16, QLatin1Char('0')).toUpper());
}

YamlSlip lookAlikeAt(const QString &line, int number, qsizetype index)
{
    return {
        {number, static_cast<int>(index) + 1},
        nameOf(line[index]) + ReaderText::tr(" is used here instead of a regular space"),
        ReaderText::tr(
            "Such characters often come from text copied from web pages or chats. Retype the spaces in this line.")};
}

bool isFence(const QByteArray &line)
{
    return line.trimmed().startsWith("```");
}

/// Neither empty nor a comment.
bool isContent(const QByteArray &line)
{
    const QByteArray trimmed = line.trimmed();
    return !trimmed.isEmpty() && !trimmed.startsWith('#');
}

YamlSlip fenceAt(int number)
{
    return {{number, 1},
            ReaderText::tr("the line is a Markdown code fence (```)"),
            ReaderText::tr("Remove this line and the closing fence at the end of the file.")};
}

/// "*", "%", "@" and "`" mean something to YAML at the beginning of a value, and nowhere else.
std::optional<YamlSlip> unquotedValue(const QString &line, int number)
{
    static const QRegularExpression form(QStringLiteral(R"((?:\A\s*(?:- +)*|: +|[\[{,] *)([*%@`]))"));
    const QRegularExpressionMatch match = form.match(line);
    if (!match.hasMatch())
        return std::nullopt;
    return YamlSlip{{number, static_cast<int>(match.capturedStart(1)) + 1},
                    ReaderText::tr("a value that begins with %1 must be quoted").arg(match.captured(1)),
                    ReaderText::tr("Put the whole value in quotes: \"%1…\".").arg(match.captured(1))};
}

} // namespace

std::optional<YamlSlip> blankLookAlike(const QByteArrayList &lines)
{
    static const QRegularExpression form(
        QStringLiteral(
            R"(\A\s*(?:- +)?([%1])\s*[^\s%1:]|(?:\A\s*(?:- +)?|\A[^"'#]*[{,]\s*)[\w.-]+(?:([%1])\s*:|:([%1])))")
            .arg(lookAlikes),
        QRegularExpression::UseUnicodePropertiesOption);
    for (qsizetype i = 0; i < lines.size(); ++i) {
        if (std::all_of(lines[i].begin(), lines[i].end(), [](char c) { return static_cast<signed char>(c) >= 0; }))
            continue;
        const QString line = QString::fromUtf8(lines[i]);
        const QRegularExpressionMatch match = form.match(line);
        if (!match.hasMatch() || line.trimmed().startsWith(QLatin1Char('#')))
            continue;
        return lookAlikeAt(line, static_cast<int>(i) + 1, match.capturedStart(match.lastCapturedIndex()));
    }
    return std::nullopt;
}

std::optional<YamlSlip> slipAt(const QByteArrayList &lines, int line, bool atToken)
{
    const auto first = std::find_if(lines.begin(), lines.end(), isContent);
    if (first != lines.end() && isFence(*first))
        return fenceAt(static_cast<int>(first - lines.begin()) + 1);
    if (isFence(lines.value(line)))
        return fenceAt(line + 1);
    // What was opened in a line is often missed only in the next.
    static const QRegularExpression blank(QStringLiteral("[%1]").arg(lookAlikes));
    for (const int near : {line, line - 1}) {
        const QString text = QString::fromUtf8(lines.value(near));
        if (const qsizetype at = text.indexOf(blank); at >= 0)
            return lookAlikeAt(text, near + 1, at);
    }
    return atToken ? unquotedValue(QString::fromUtf8(lines.value(line)), line + 1) : std::nullopt;
}

std::optional<YamlSlip> unmarkedDocument(const QByteArrayList &lines, YamlPosition second)
{
    const auto end = lines.begin() + std::min<qsizetype>(second.line, lines.size());
    if (std::any_of(lines.begin(), end,
                    [](const QByteArray &line) { return line.startsWith("---") || line.startsWith("..."); }))
        return std::nullopt;
    const auto first = std::find_if(lines.begin(), end, isContent);
    const int number = static_cast<int>(first - lines.begin()) + 1;
    if (first != end && first->startsWith(' '))
        return YamlSlip{{number, 1},
                        ReaderText::tr("this line is indented, but line %1 is not").arg(second.line),
                        ReaderText::tr("Keys at the same level must start in the same column.")};
    return YamlSlip{second, ReaderText::tr("invalid YAML: the preceding lines are not of the form \"key: value\""),
                    ReaderText::tr("Check that this is the right file.")};
}

} // namespace howdah
