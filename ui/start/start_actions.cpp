#include "ui/start/start_actions.h"

#include "ui/start/command_link.h"
#include "ui/start/emblem.h"
#include "ui/theme/fonts.h"
#include "ui/theme/tokens.h"
#include "ui/widgets/scrolled.h"
#include "ui/widgets/text.h"

#include <QKeySequence>
#include <QPainter>
#include <QScrollArea>
#include <QScrollBar>
#include <QVBoxLayout>

namespace howdah::ui {

namespace {

constexpr int usualWidth = 324;

QFont largeFont()
{
    QFont font = titleFont();
    font.setPointSizeF(font.pointSizeF() + 3);
    return font;
}

} // namespace

StartActions::StartActions(QWidget *parent)
    : QWidget(parent),
      new_(
          new CommandLink(QStringLiteral("document-new"), tr("&New cluster…"), tr("No host changes until you deploy"))),
      try_(new CommandLink(QStringLiteral("computer-laptop"), tr("Tr&y on this computer…"), tr("A disposable cluster")))
{
    auto *names = new QVBoxLayout;
    names->setSpacing(0);
    QLabel *name = titleLabel(QStringLiteral("Howdah"));
    name->setFont(largeFont());
    names->addWidget(name);
    names->addWidget(mutedLabel(tr("Highly available PostgreSQL clusters")));
    auto *head = new QHBoxLayout;
    head->setContentsMargins(12, 0, 0, 0);
    head->setSpacing(12);
    head->addWidget(new Emblem(42));
    head->addLayout(names, 1);

    auto *open = new CommandLink(QStringLiteral("document-open"), tr("&Open project…"), QString());
    auto *import = new CommandLink(QStringLiteral("document-import"), tr("&Import an inventory or patroni.yml…"),
                                   tr("From Ansible, Autobase or Pigsty"));
    auto *connectTo = new CommandLink(QStringLiteral("network-connect"), tr("Connect to a r&unning cluster…"),
                                      tr("Any Patroni cluster, read-only"));
    auto *takeOver =
        new CommandLink(QStringLiteral("server-database"), tr("Adop&t a server…"), tr("Keeps its data; one restart"));
    auto *kit = new CommandLink(QStringLiteral("unlock"), tr("Open a recovery kit or rebui&ld…"),
                                tr("After losing this computer or the hosts"));
    new_->setShortcutText(QKeySequence(QKeySequence::New).toString(QKeySequence::NativeText));
    open->setShortcutText(QKeySequence(QKeySequence::Open).toString(QKeySequence::NativeText));

    auto *content = new QWidget;
    auto *column = new QVBoxLayout(content);
    column->setContentsMargins(20, 20, 16, 0);
    column->setSpacing(2);
    column->addLayout(head);
    column->addSpacing(18);
    for (CommandLink *link : {new_, open, import, takeOver, connectTo, kit, try_})
        column->addWidget(link);
    column->addStretch(1);
    QLabel *promise = mutedLabel(tr("Projects stay on this computer. No telemetry."));
    promise->setWordWrap(true);
    promise->setContentsMargins(32, 0, 16, 12);

    // Large text in a low window takes more room than there is.
    QScrollArea *area = scrolled(content);
    area->setFocusPolicy(Qt::NoFocus);
    content->setAutoFillBackground(false);
    area->viewport()->setAutoFillBackground(false);
    auto *whole = new QVBoxLayout(this);
    whole->setContentsMargins(0, 0, 1, 0); // the line
    whole->addWidget(area, 1);
    whole->addWidget(promise);

    const int around = 37 + area->verticalScrollBar()->sizeHint().width();
    int width = usualWidth;
    for (const CommandLink *link : {new_, open, import, takeOver, connectTo, kit, try_})
        width = std::max(width, link->minimumSizeHint().width() + around);
    setFixedWidth(width);

    connect(new_, &CommandLink::clicked, this, &StartActions::newRequested);
    connect(open, &CommandLink::clicked, this, &StartActions::openFileRequested);
    connect(import, &CommandLink::clicked, this, &StartActions::importRequested);
    connect(connectTo, &CommandLink::clicked, this, &StartActions::connectRequested);
    connect(takeOver, &CommandLink::clicked, this, &StartActions::takeOverRequested);
    connect(kit, &CommandLink::clicked, this, &StartActions::kitRequested);
    connect(try_, &CommandLink::clicked, this, &StartActions::tryRequested);
}

void StartActions::setLabVisible(bool visible)
{
    try_->setVisible(visible);
}

void StartActions::paintEvent(QPaintEvent *)
{
    const Tokens &tokens = tokensOf(palette());
    QPainter painter(this);
    painter.fillRect(rect(), tokens.alternate);
    painter.setPen(QPen(tokens.strongLine, 1));
    painter.drawLine(rect().topRight(), rect().bottomRight());
}

} // namespace howdah::ui
