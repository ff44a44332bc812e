#include "ui/monitor/history/report_pdf.h"

#include "ui/theme/tokens.h"

#include <QAbstractTextDocumentLayout>
#include <QBuffer>
#include <QEventLoop>
#include <QPainter>
#include <QPdfWriter>
#include <QTextBlock>
#include <QTextCursor>

#include <cmath>

namespace howdah::ui {

namespace {

constexpr int dotsAnInch = 96; ///< a pixel is what it is in a browser
constexpr int footHeight = 28;
constexpr int roomBelowHeading = 130; ///< for itself, a note, and the beginning of its table

/// Qt lays out by and by, and after a change only around it: paragraphs that it had not come to yet would never be printed.
void layOutAll(QTextDocument &document)
{
    document.markContentsDirty(0, document.characterCount());
    static_cast<void>(document.size());
}

void paintPages(QTextDocument &document, QPdfWriter &writer)
{
    QPainter painter(&writer);
    QFont small = painter.font();
    small.setPointSize(8);
    const QSizeF size = document.pageSize();
    const QRectF foot(0, size.height(), size.width(), footHeight);
    for (int page = 0; page < document.pageCount(); ++page) {
        if (page > 0)
            writer.newPage();
        painter.translate(0, -page * size.height());
        document.drawContents(&painter, QRectF(QPointF(0, page * size.height()), size));
        painter.resetTransform();
        painter.setFont(small);
        painter.setPen(lightTokens().muted);
        painter.drawText(foot, Qt::AlignLeft | Qt::AlignBottom, writer.title());
        painter.drawText(foot, Qt::AlignRight | Qt::AlignBottom,
                         QStringLiteral("%1 / %2").arg(page + 1).arg(document.pageCount()));
    }
}

} // namespace

void keepHeadingsWithTheirText(QTextDocument &document)
{
    const double page = document.pageSize().height();
    layOutAll(document);
    for (QTextBlock block = document.begin(); block.isValid(); block = block.next()) {
        QTextBlockFormat format = block.blockFormat();
        if (format.headingLevel() == 0
            || std::fmod(document.documentLayout()->blockBoundingRect(block).top(), page) < page - roomBelowHeading)
            continue;
        format.setPageBreakPolicy(QTextFormat::PageBreak_AlwaysBefore);
        QTextCursor(block).setBlockFormat(format);
        layOutAll(document);
    }
}

QByteArray reportPdf(const AuditReport &report)
{
    return htmlPdf(report.title, reportHtml(report));
}

QByteArray htmlPdf(const QString &title, const QString &html)
{
    const QEventLoop neverRun; // lets this thread have the timers that a text layout starts
    QBuffer bytes;
    bytes.open(QIODevice::WriteOnly);
    QPdfWriter writer(&bytes);
    writer.setTitle(title);
    writer.setCreator(QStringLiteral("Howdah"));
    writer.setResolution(dotsAnInch);
    writer.setPageLayout({QPageSize(QPageSize::A4), QPageLayout::Portrait, {18, 16, 16, 12}, QPageLayout::Millimeter});
    QTextDocument document;
    document.documentLayout()->setPaintDevice(&writer);
    document.setUseDesignMetrics(true);
    document.setHtml(html);
    document.setPageSize(QSizeF(writer.width(), writer.height() - footHeight));
    keepHeadingsWithTheirText(document);
    paintPages(document, writer);
    return bytes.data();
}

} // namespace howdah::ui
