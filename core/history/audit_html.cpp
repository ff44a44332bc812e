#include "core/history/audit_report.h"

#include <QRegularExpression>

namespace howdah {

namespace {

constexpr auto reportPage = R"html(<!DOCTYPE html>
<html>
<head>
<meta charset="utf-8">
<title>%1</title>
<style>
body { font-family: sans-serif; font-size: 9pt; color: #1b1f24; background-color: #ffffff; max-width: 60rem; padding: 0 1rem; }
h2 { margin-top: 18px; margin-bottom: 4px; break-after: avoid; }
p { margin-top: 2px; margin-bottom: 4px; }
table { border-collapse: collapse; }
tr { break-inside: avoid; }
th, td { padding: 3px 5px; vertical-align: top; border-bottom: 1px solid #d5dae0; }
th { text-align: left; background-color: #eef0f3; }
.short { white-space: nowrap; }
.note { color: #56606c; }
.lack { color: #855000; font-weight: bold; }
</style>
</head>
<body>
<h1>%1</h1>
%2</body>
</html>
)html";

QString paragraphHtml(const char *kind, const QString &text)
{
    return QStringLiteral("<p class=\"%1\">%2</p>\n").arg(QLatin1String(kind), text.toHtmlEscaped());
}

QString rowHtml(const char *tag, const QStringList &cells)
{
    // Times and single short words: a table would break them to give a long neighbour more room.
    static const QRegularExpression unbroken(QStringLiteral("^([-0-9: ]{19}|.{1,10})$"));
    QString html;
    for (const QString &cell : cells)
        html += QStringLiteral("<%1%2>%3</%1>")
                    .arg(QLatin1String(tag), QLatin1String(cell.contains(unbroken) ? " class=\"short\"" : ""),
                         cell.toHtmlEscaped());
    return QStringLiteral("<tr>%1</tr>\n").arg(html);
}

QString sectionHtml(const ReportSection &section)
{
    QString html = QStringLiteral("<h2>%1</h2>\n").arg(section.title.toHtmlEscaped());
    for (const QString &note : section.notes)
        html += paragraphHtml("note", note);
    for (const QString &lack : section.lacks)
        html += paragraphHtml("lack", lack);
    if (section.rows.isEmpty())
        return section.lacks.isEmpty() ? html + paragraphHtml("none", section.none) : html;
    html += QStringLiteral("<table width=\"100%\">\n");
    if (!section.head.isEmpty())
        html += QStringLiteral("<thead>%1</thead>\n").arg(rowHtml("th", section.head));
    for (const QStringList &row : section.rows)
        html += rowHtml("td", row);
    return html + QStringLiteral("</table>\n");
}

} // namespace

QString reportHtml(const AuditReport &report)
{
    QString body = paragraphHtml("note", report.made);
    for (const ReportSection &section : report.sections)
        body += sectionHtml(section);
    return QLatin1String(reportPage).arg(report.title.toHtmlEscaped(), body);
}

} // namespace howdah
