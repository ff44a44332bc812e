#include "core/history/support/support_masks.h"

#include "core/project/secret_parameters.h"

#include <QRegularExpression>

namespace howdah {

namespace {

/// The position from which the line is a secret; -1 = none.
qsizetype startOfSecret(const QString &line)
{
    static const QRegularExpression setting(QStringLiteral(R"(^[\s#+-]*["']?([\w.-]+)["']?\s*[:=]\s*)"));
    static const QRegularExpression change(QStringLiteral(R"re((?:parameter "|Changed |Removed )([\w.]+)"? )re"));
    static const QRegularExpression keyword(
        QStringLiteral(R"(\b(?:stats auth|auth_pass|insecure-password|user \S+ password)\s+|radiussecrets?=)"
                       R"(|^\s*(?:[\w-]*[_-])?(?:auth|token|secret)\s*[:=]\s*(?=\S))"),
        QRegularExpression::CaseInsensitiveOption);
    for (const QRegularExpression *form : {&setting, &change}) {
        const QRegularExpressionMatch match = form->match(line);
        if (match.hasMatch() && looksSecret(match.captured(1), line.mid(match.capturedEnd())))
            return match.capturedEnd();
    }
    return keyword.match(line).capturedEnd();
}

qsizetype indentationOf(const QString &line)
{
    static const QRegularExpression visible(QStringLiteral(R"(\S)"));
    return line.indexOf(visible);
}

/// The position from which an entry of the log holds text of a client; -1 = none.
qsizetype startOfStatement(const QString &line, const QRegularExpressionMatch &tag, bool followsClientError)
{
    static const QStringList primary = QStringLiteral("DEBUG INFO NOTICE LOG WARNING ERROR FATAL PANIC").split(u' ');
    static const QRegularExpression statement(QStringLiteral(
        R"((?:statement|(?:execute|parse|bind) [^:]*|plan|AUDIT|running|[Pp]arameters|prepare):\s*|at or near )"
        R"(|: (?=(?i:select|insert|update|delete|merge|alter|create|with|copy|call)\s))"));
    static const QRegularExpression quotedValue(QStringLiteral(R"re((?::|value) (?="))re"));
    const QString name = tag.captured(1);
    if (!primary.contains(name) && (followsClientError || (name != u"DETAIL" && name != u"HINT")))
        return tag.capturedEnd();
    const qsizetype start = statement.match(line, tag.capturedEnd() - 3).capturedEnd();
    return start >= 0 || name != u"ERROR" ? start : quotedValue.match(line, tag.capturedEnd()).capturedEnd();
}

} // namespace

QString withoutSecrets(const QString &text, const Redactor &redactor)
{
    const QString mask = QString::fromUtf8(Redactor::mask);
    QStringList lines;
    qsizetype maskedBelow = -1; // a YAML value can continue on lines that are indented further
    for (const QString &line : redactor.redact(text).split(u'\n')) {
        if (maskedBelow >= 0 && indentationOf(line) > maskedBelow)
            continue;
        const qsizetype start = startOfSecret(line);
        lines << (start < 0 ? line : line.left(start) + mask);
        maskedBelow = lines.last().endsWith(QLatin1String(": ") + mask) ? indentationOf(line) : -1;
    }
    return lines.join(u'\n');
}

QStringList withoutStatements(const QStringList &lines)
{
    // PostgreSQL puts two spaces after the tag, in any language, and a tab before each further line of an entry.
    static const QRegularExpression tag(QStringLiteral(R"((\p{Lu}{3,})\d?:  )"));
    static const QRegularExpression ofPatroni(
        QStringLiteral(R"(\b(?:DEBUG|INFO|WARNING|ERROR|CRITICAL): \S|systemd\[1\]: )"));
    QStringList kept;
    bool isInStatement = false;
    bool followsClientError = false;
    for (const QString &line : lines) {
        const QRegularExpressionMatch entry = tag.match(line);
        if (line.contains(u"]: \t") || (isInStatement && !entry.hasMatch() && !line.contains(ofPatroni)))
            continue;
        const qsizetype start = entry.hasMatch() ? startOfStatement(line, entry, followsClientError) : -1;
        if (const QString name = entry.captured(1); entry.hasMatch() && name != u"DETAIL" && name != u"HINT")
            followsClientError = name != u"LOG" && name != u"FATAL" && name != u"PANIC";
        isInStatement = start >= 0;
        kept << (isInStatement ? line.left(start) + QStringLiteral("[left out]") : line);
    }
    return kept;
}

} // namespace howdah
