#include "ui/window/help/manual_view.h"

#include "core/manual/manual.h"

#include <QFileInfo>
#include <QResizeEvent>
#include <QTextBlock>
#include <QTextTable>

#include <algorithm>
#include <vector>

namespace howdah::ui {

namespace {

constexpr int pageMargin = 16;

QString manualPageOf(const QString &path)
{
    const QString page = QFileInfo(path).completeBaseName();
    return manualPages().contains(page) ? page : QStringLiteral("index");
}

/// Markdown cannot express it, and style sheets do not apply to Markdown.
void padTables(const QTextDocument &document)
{
    for (QTextFrame *frame : document.rootFrame()->childFrames()) {
        if (auto *table = qobject_cast<QTextTable *>(frame)) {
            QTextTableFormat format = table->format();
            format.setCellPadding(5);
            table->setFormat(format);
        }
    }
}

} // namespace

ManualView::ManualView(QWidget *parent) : QTextBrowser(parent)
{
    setOpenExternalLinks(true);
    setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOn); // otherwise the bar and the picture sizes depend on each other
    document()->setDocumentMargin(pageMargin);
    connect(this, &QTextBrowser::sourceChanged, this, &ManualView::formatPage);
}

void ManualView::showTopic(const QString &topic)
{
    QUrl url(QStringLiteral("qrc:/help/%1.md").arg(manualPageOf(topic.section(QLatin1Char('#'), 0, 0))));
    if (const QString heading = topic.section(QLatin1Char('#'), 1); !heading.isEmpty())
        url.setFragment(heading);
    setSource(url, QTextDocument::MarkdownResource);
}

/// Qt would lay out the page again after each word that it reads from Markdown.
void ManualView::doSetSource(const QUrl &name, QTextDocument::ResourceType type)
{
    document()->setLayoutEnabled(false);
    QTextBrowser::doSetSource(name, type);
    document()->setLayoutEnabled(true);
}

QVariant ManualView::loadResource(int type, const QUrl &name)
{
    if (type == QTextDocument::ImageResource)
        return QImage(QStringLiteral(":/pictures/") + name.fileName());
    return manualText(manualPageOf(name.path()));
}

void ManualView::formatPage(const QUrl &url)
{
    page_ = manualPageOf(url.path());
    const QString wanted = url.fragment(QUrl::FullyDecoded);
    QTextCursor target(document());
    padTables(*document());
    for (QTextBlock block = document()->begin(); block.isValid(); block = block.next()) {
        QTextBlockFormat format = block.blockFormat();
        // A long command would make the whole page scroll sideways. It is still copied as one line.
        if (format.nonBreakableLines()) {
            format.setNonBreakableLines(false);
            QTextCursor(block).setBlockFormat(format);
        }
        if (format.headingLevel() > 0 && target.atStart() && headingAnchor(block.text()) == wanted)
            target = QTextCursor(block);
    }
    document()->setLayoutEnabled(true);
    scalePictures();
    setTextCursor(target);
    if (target.atStart())
        return;
    // Qt gives Markdown headings no anchors.
    QTextCharFormat anchor;
    anchor.setAnchor(true);
    anchor.setAnchorNames({wanted});
    target.movePosition(QTextCursor::EndOfBlock, QTextCursor::KeepAnchor);
    target.mergeCharFormat(anchor);
    scrollToAnchor(wanted);
}

void ManualView::scalePictures()
{
    const int available = std::max(100, viewport()->width() - 2 * pageMargin - 4);
    std::vector<QTextCursor> pictures;
    const QString placeholder(QChar::ObjectReplacementCharacter);
    for (QTextCursor at = document()->find(placeholder); !at.isNull(); at = document()->find(placeholder, at))
        pictures.push_back(at);
    for (QTextCursor &at : pictures) {
        QTextImageFormat format = at.charFormat().toImageFormat();
        const QUrl url(QStringLiteral("qrc:/pictures/") + QUrl(format.name()).fileName());
        const auto image = loadResource(QTextDocument::ImageResource, url).value<QImage>();
        if (!format.isValid() || image.isNull())
            continue;
        const int width = std::min(available, image.width());
        // Scaled here, because the document's own scaling makes the text of a screenshot unreadable.
        const int pixels = std::min(image.width(), qRound(width * devicePixelRatioF()));
        document()->addResource(QTextDocument::ImageResource, url,
                                image.scaledToWidth(pixels, Qt::SmoothTransformation));
        format.setName(url.toString());
        format.setWidth(width);
        format.setHeight(static_cast<qreal>(image.height()) * width / image.width());
        at.setCharFormat(format);
    }
}

void ManualView::resizeEvent(QResizeEvent *event)
{
    if (event->size().width() != event->oldSize().width())
        scalePictures();
    QTextBrowser::resizeEvent(event);
}

} // namespace howdah::ui
