#include "ui/window/help/context_help.h"

#include "core/remote/ssh/ssh_transport.h"
#include "ui/theme/icons.h"
#include "ui/window/help/help_window.h"

#include <QApplication>
#include <QKeyEvent>
#include <QMenu>
#include <QMessageBox>

namespace howdah::ui {

namespace {

void showAbout(QWidget *window)
{
    auto *about = new QMessageBox(window);
    about->setAttribute(Qt::WA_DeleteOnClose);
    about->setWindowTitle(QObject::tr("About Howdah"));
    about->setIconPixmap(window->windowIcon().pixmap(64, 64));
    about->setTextFormat(Qt::PlainText);
    about->setText(QObject::tr("Howdah %1").arg(QCoreApplication::applicationVersion()));
    about->setInformativeText(
        QObject::tr("Highly available PostgreSQL clusters with Patroni, etcd, pgBackRest and HAProxy on your own "
                    "hosts.\n\nQt %1 · libssh %2\nMIT license, the Howdah developers. Icons: Breeze, LGPL 3.")
            .arg(QLatin1String(qVersion()), sshLibraryVersion()));
    about->open();
}

/// Unlike QWidget::isAncestorOf(), also across windows.
bool belongsToWindow(const QWidget *widget, const QWidget *window)
{
    while (widget != nullptr && widget != window)
        widget = widget->parentWidget();
    return widget != nullptr;
}

} // namespace

QString helpTopicOf(const QWidget *widget)
{
    for (; widget != nullptr; widget = widget->parentWidget()) {
        if (QString topic = widget->property("helpTopic").toString(); !topic.isEmpty())
            return topic;
    }
    return {};
}

ContextHelp::ContextHelp(QWidget *window, std::function<QString()> fallback)
    : QObject(window), window_(window), fallback_(std::move(fallback))
{
    // A menu's shortcut does not work in a dialog.
    QCoreApplication::instance()->installEventFilter(this);
}

ContextHelp::~ContextHelp()
{
    delete help_;
}

void ContextHelp::open(const QString &topic)
{
    // A window-modal dialog blocks the other children of the main window, but no window without a parent. An application-modal one
    // blocks everything but its own children.
    QWidget *modal = QApplication::activeModalWidget();
    QWidget *parent = modal != nullptr && modal->windowModality() == Qt::ApplicationModal ? modal : nullptr;
    if (help_ && help_->parentWidget() != parent)
        delete help_;
    if (!help_) {
        help_ = new HelpWindow(parent);
        help_->setWindowIcon(window_->windowIcon());
    }
    help_->setWindowState(help_->windowState() & ~Qt::WindowMinimized);
    help_->show();
    help_->showTopic(topic);
    help_->raise();
    help_->activateWindow();
}

void ContextHelp::openFor(const QWidget *widget)
{
    const QString topic = helpTopicOf(widget);
    open(topic.isEmpty() ? fallback_() : topic);
}

void ContextHelp::fillMenu(QMenu &menu)
{
    QAction *contents = menu.addAction(icon(QStringLiteral("help-contents")), QObject::tr("&Manual"));
    contents->setShortcut(QKeySequence::HelpContents);
    connect(contents, &QAction::triggered, this, [this] { openFor(window_->focusWidget()); });
    QAction *about = menu.addAction(icon(QStringLiteral("help-about")), QObject::tr("&About Howdah"));
    connect(about, &QAction::triggered, this, [this] { showAbout(window_); });
}

bool ContextHelp::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() != QEvent::KeyPress || !static_cast<QKeyEvent *>(event)->matches(QKeySequence::HelpContents))
        return false;
    const auto *widget = qobject_cast<const QWidget *>(watched);
    if (!belongsToWindow(widget, window_) || widget->window() == help_)
        return false;
    openFor(widget);
    return true;
}

} // namespace howdah::ui
