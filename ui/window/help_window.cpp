#include "ui/window/help_window.h"

#include "core/remote/ssh/ssh_transport.h"
#include "ui/theme/icons.h"
#include "ui/widgets/screen_room.h"

#include <QApplication>
#include <QFile>
#include <QHBoxLayout>
#include <QLineEdit>
#include <QListWidget>
#include <QMenu>
#include <QMessageBox>
#include <QPointer>
#include <QPushButton>
#include <QShortcut>
#include <QTextBlock>
#include <QTextBrowser>
#include <QTextTable>
#include <QVBoxLayout>

namespace howdah::ui {

namespace {

QString sourceOf(const QString &page)
{
    // The translated pages lie in a folder that is called as their language.
    const QString own = QStringLiteral(":/help/%1/%2.md").arg(QCoreApplication::translate("Help", "en"), page);
    return QFile::exists(own) ? own : QStringLiteral(":/help/%1.md").arg(page);
}

QString textOf(const QString &page)
{
    QFile file(sourceOf(page));
    return file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll()) : QString();
}

/// Markdown has no word for it, and style sheets do not reach what is read from Markdown.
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

/// A long command would make its whole page scroll sideways. What is copied of it is one line all the same.
void wrapCode(const QTextDocument &document)
{
    for (QTextBlock block = document.begin(); block.isValid(); block = block.next()) {
        if (QTextBlockFormat format = block.blockFormat(); format.nonBreakableLines()) {
            format.setNonBreakableLines(false);
            QTextCursor(block).setBlockFormat(format);
        }
    }
}

void showAbout(QWidget *window)
{
    auto *about = new QMessageBox(window);
    about->setAttribute(Qt::WA_DeleteOnClose);
    about->setWindowTitle(QObject::tr("About Howdah"));
    about->setIconPixmap(window->windowIcon().pixmap(64, 64));
    about->setTextFormat(Qt::PlainText);
    about->setText(QObject::tr("Howdah %1").arg(QCoreApplication::applicationVersion()));
    about->setInformativeText(
        QObject::tr("PostgreSQL clusters that stay up: Patroni, etcd, pgBackRest and HAProxy on your own hosts.\n\n"
                    "Qt %1 · libssh %2\nMIT licence, the Howdah developers. Icons: Breeze, LGPL 3.")
            .arg(QLatin1String(qVersion()), sshLibraryVersion()));
    about->open();
}

} // namespace

const std::vector<HelpPage> &helpPages()
{
    static const std::vector<HelpPage> pages{
        {"index", QT_TRANSLATE_NOOP("Help", "What Howdah does")},
        {"requirements", QT_TRANSLATE_NOOP("Help", "Requirements and limitations")},
        {"install", QT_TRANSLATE_NOOP("Help", "Installation")},
        {"quickstart", QT_TRANSLATE_NOOP("Help", "Quick start")},
        {"hosts", QT_TRANSLATE_NOOP("Help", "Hosts and SSH")},
        {"disks", QT_TRANSLATE_NOOP("Help", "Disks")},
        {"postgresql", QT_TRANSLATE_NOOP("Help", "PostgreSQL and Patroni")},
        {"backups", QT_TRANSLATE_NOOP("Help", "Backups")},
        {"network", QT_TRANSLATE_NOOP("Help", "Network, etcd, load balancers")},
        {"take-over", QT_TRANSLATE_NOOP("Help", "Taking over a PostgreSQL")},
        {"deploy", QT_TRANSLATE_NOOP("Help", "Review, deploy, resume")},
        {"connecting", QT_TRANSLATE_NOOP("Help", "Connecting applications")},
        {"monitor", QT_TRANSLATE_NOOP("Help", "Monitor")},
        {"updates", QT_TRANSLATE_NOOP("Help", "Updates")},
        {"recovery", QT_TRANSLATE_NOOP("Help", "When the whole cluster is down")},
        {"cli", QT_TRANSLATE_NOOP("Help", "Command line")},
        {"project-file", QT_TRANSLATE_NOOP("Help", "The project file")},
        {"secrets", QT_TRANSLATE_NOOP("Help", "Passwords and project files")},
        {"host-layout", QT_TRANSLATE_NOOP("Help", "Host layout")},
        {"performance", QT_TRANSLATE_NOOP("Help", "Performance")},
        {"keyboard", QT_TRANSLATE_NOOP("Help", "Keyboard")},
    };
    return pages;
}

QString titleOf(const HelpPage &page)
{
    return QCoreApplication::translate("Help", page.title);
}

HelpWindow::HelpWindow(QWidget *parent)
    : QWidget(parent, Qt::Window), words_(new QLineEdit), contents_(new QListWidget), text_(new QTextBrowser)
{
    setWindowTitle(tr("Howdah's manual"));
    resizeWithinScreen(*this, 1200, 680); // with room for its pictures
    words_->setPlaceholderText(tr("Search the manual"));
    words_->setAccessibleName(words_->placeholderText());
    words_->setClearButtonEnabled(true);
    contents_->setAccessibleName(tr("Contents"));
    for (const HelpPage &page : helpPages()) {
        auto *item = new QListWidgetItem(titleOf(page), contents_);
        item->setData(Qt::UserRole, QLatin1String(page.name));
    }
    auto *back = new QPushButton(icon(QStringLiteral("go-previous")), tr("&Back"));
    auto *forward = new QPushButton(icon(QStringLiteral("go-next")), tr("&Forward"));
    back->setEnabled(false);
    forward->setEnabled(false);
    connect(text_, &QTextBrowser::backwardAvailable, back, &QWidget::setEnabled);
    connect(text_, &QTextBrowser::forwardAvailable, forward, &QWidget::setEnabled);
    connect(text_, &QTextBrowser::sourceChanged, this, [this] {
        padTables(*text_->document());
        wrapCode(*text_->document());
    });
    connect(back, &QPushButton::clicked, text_, &QTextBrowser::backward);
    connect(forward, &QPushButton::clicked, text_, &QTextBrowser::forward);
    connect(contents_, &QListWidget::currentItemChanged, this, [this](const QListWidgetItem *item) {
        if (item != nullptr)
            show(item->data(Qt::UserRole).toString());
    });
    connect(words_, &QLineEdit::textChanged, this, &HelpWindow::search);
    connect(words_, &QLineEdit::returnPressed, this, [this] {
        if (!text_->find(words_->text().trimmed())) // the next one, and after the last the first
            mark();
    });
    text_->setOpenExternalLinks(false);
    text_->setSearchPaths({QStringLiteral(":/help")});
    text_->setAccessibleName(tr("Manual"));
    text_->document()->setDocumentMargin(16);
    connect(new QShortcut(QKeySequence(Qt::Key_Escape), this), &QShortcut::activated, this, &QWidget::close);
    connect(new QShortcut(QKeySequence(QKeySequence::Find), this), &QShortcut::activated, words_,
            qOverload<>(&QWidget::setFocus));

    auto *buttons = new QHBoxLayout;
    buttons->addWidget(back);
    buttons->addWidget(forward);
    buttons->addStretch(1);
    auto *left = new QWidget;
    left->setMaximumWidth(260);
    auto *side = new QVBoxLayout(left);
    side->setContentsMargins(0, 0, 0, 0);
    side->addWidget(words_);
    side->addWidget(contents_, 1);
    auto *right = new QVBoxLayout;
    right->addLayout(buttons);
    right->addWidget(text_, 1);
    auto *layout = new QHBoxLayout(this);
    layout->addWidget(left);
    layout->addLayout(right, 1);
    contents_->setCurrentRow(0);
}

void HelpWindow::show(const QString &page)
{
    for (int row = 0; row < contents_->count(); ++row) {
        if (contents_->item(row)->data(Qt::UserRole).toString() == page && contents_->currentRow() != row) {
            contents_->setCurrentRow(row); // comes back here
            return;
        }
    }
    text_->setSource(QUrl(QStringLiteral("qrc") + sourceOf(page)), QTextDocument::MarkdownResource);
    mark();
}

void HelpWindow::search(const QString &words)
{
    const QString wanted = words.trimmed();
    QListWidgetItem *first = nullptr;
    for (int row = 0; row < contents_->count(); ++row) {
        QListWidgetItem *item = contents_->item(row);
        const bool has = wanted.isEmpty() || item->text().contains(wanted, Qt::CaseInsensitive)
                         || textOf(item->data(Qt::UserRole).toString()).contains(wanted, Qt::CaseInsensitive);
        item->setHidden(!has);
        first = first == nullptr && has ? item : first;
    }
    words_->setToolTip(first == nullptr ? tr("No page has this.") : QString());
    if (first == nullptr)
        return;
    if (contents_->currentItem() == nullptr || contents_->currentItem()->isHidden())
        contents_->setCurrentItem(first);
    mark();
}

void HelpWindow::mark()
{
    text_->moveCursor(QTextCursor::Start);
    if (const QString wanted = words_->text().trimmed(); !wanted.isEmpty())
        text_->find(wanted);
}

std::function<void(const QString &)> fillHelpMenu(QMenu &menu, QWidget *window, std::function<QString()> page)
{
    const auto open = [window, help = std::make_shared<QPointer<HelpWindow>>()](const QString &name) {
        if (!*help)
            *help = new HelpWindow(window);
        (*help)->show(name);
        (*help)->QWidget::show();
        (*help)->raise();
        (*help)->activateWindow();
    };
    QAction *contents = menu.addAction(icon(QStringLiteral("help-contents")), QObject::tr("&Manual"));
    contents->setShortcut(QKeySequence::HelpContents);
    QObject::connect(contents, &QAction::triggered, window, [open, page = std::move(page)] { open(page()); });
    QAction *about = menu.addAction(icon(QStringLiteral("help-about")), QObject::tr("&About Howdah"));
    QObject::connect(about, &QAction::triggered, window, [window] { showAbout(window); });
    return open;
}

} // namespace howdah::ui
