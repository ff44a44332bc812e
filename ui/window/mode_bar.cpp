#include "ui/window/mode_bar.h"

#include "ui/theme/fonts.h"
#include "ui/theme/icons.h"
#include "ui/widgets/chip.h"
#include "ui/widgets/state_icon.h"
#include "ui/widgets/text.h"

#include <QHBoxLayout>
#include <QMenu>
#include <QSignalBlocker>
#include <QTabBar>
#include <QToolButton>

namespace howdah::ui {

namespace {

constexpr int projectWidth = 216; // fixed, so that the tabs never move
constexpr int longestName = 150;

} // namespace

ModeBar::ModeBar(QWidget *locator, QWidget *parent)
    : QToolBar(parent),
      state_(new StateIcon),
      name_(new QToolButton),
      production_(new ChipLabel({tr("Production"), Tone::Production})),
      words_(new ElidedLabel({}, Qt::ElideRight)),
      tabs_(new QTabBar),
      readOnly_(new QToolButton)
{
    setObjectName(QStringLiteral("modeBar"));
    setWindowTitle(tr("Project"));
    setMovable(false);
    setFloatable(false);
    setContextMenuPolicy(Qt::PreventContextMenu);
    name_->setFont(nameFont());
    name_->setAutoRaise(true);
    name_->setPopupMode(QToolButton::InstantPopup);
    name_->setMenu(new QMenu(name_));
    name_->setFocusPolicy(Qt::TabFocus);
    name_->setAccessibleDescription(tr("Switch to another cluster"));
    words_->setFont(captionFont());
    words_->setForegroundRole(QPalette::PlaceholderText);
    production_->hide();

    auto *project = new QWidget;
    project->setFixedWidth(projectWidth);
    auto *layout = new QHBoxLayout(project);
    layout->setContentsMargins(12, 0, 4, 0);
    layout->addWidget(state_);
    layout->addWidget(name_);
    layout->addStretch(1);
    setContentsMargins(0, 0, 12, 0);
    addWidget(project);

    tabs_->setDocumentMode(true);
    tabs_->setDrawBase(false);
    tabs_->setExpanding(false);
    tabs_->setFocusPolicy(Qt::TabFocus);
    tabs_->setAccessibleName(tr("Modes"));
    addWidget(tabs_);
    auto *space = new QWidget;
    space->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Preferred);
    auto *status = new QHBoxLayout(space);
    status->setContentsMargins(12, 0, 12, 0);
    status->addWidget(production_);
    words_->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    status->addWidget(words_, 1);
    addWidget(space);
    addWidget(locator);
    readOnly_->setObjectName(QStringLiteral("readOnly"));
    readOnly_->setCheckable(true);
    readOnly_->setIconSize({16, 16});
    readOnly_->setFocusPolicy(Qt::TabFocus);
    readOnly_->setToolTip(tr("Read-only mode blocks deployments and all operations that change a host."));
    addWidget(readOnly_);
    setReadOnly(false);
    connect(readOnly_, &QToolButton::toggled, this,
            &ModeBar::readOnlyChosen); // a screen reader toggles without a click
    connect(tabs_, &QTabBar::currentChanged, this, &ModeBar::modeChosen);
    connect(tabs_, &QTabBar::tabBarClicked, this, [this](int index) {
        if (index == tabs_->currentIndex()) // the table of all clusters may be in front of it
            Q_EMIT modeChosen(index);
    });
}

int ModeBar::addMode(const QString &title, const QIcon &icon)
{
    return tabs_->addTab(icon, title);
}

void ModeBar::setModeVisible(int index, bool isVisible)
{
    if (tabs_->isTabVisible(index) != isVisible)
        tabs_->setTabVisible(index, isVisible);
}

void ModeBar::setMode(int index)
{
    if (index == tabs_->currentIndex())
        Q_EMIT modeChosen(index);
    else
        tabs_->setCurrentIndex(index);
}

QMenu *ModeBar::switcher() const
{
    return name_->menu();
}

void ModeBar::setProduction(bool isProduction)
{
    production_->setVisible(isProduction);
}

void ModeBar::setReadOnly(bool readOnly)
{
    const QSignalBlocker quiet(readOnly_); // the signal tells what a person has chosen
    readOnly_->setChecked(readOnly);
    readOnly_->setIcon(icon(readOnly ? QStringLiteral("lock") : QStringLiteral("unlock")));
    readOnly_->setText(readOnly ? tr("Read-only: on") : tr("Read-only: off"));
    readOnly_->setAccessibleName(readOnly_->text());
    fitToWidth();
}

void ModeBar::resizeEvent(QResizeEvent *event)
{
    QToolBar::resizeEvent(event);
    fitToWidth();
}

void ModeBar::fitToWidth()
{
    const bool isNarrow = width() < 1240;
    tabs_->setIconSize(isNarrow ? QSize(0, 0) : QSize(16, 16));
    readOnly_->setToolButtonStyle(readOnly_->isChecked() ? Qt::ToolButtonTextBesideIcon : Qt::ToolButtonIconOnly);
}

void ModeBar::setProject(const QString &name, State state, const QString &words)
{
    name_->setText(
        name_->fontMetrics().elidedText(name, Qt::ElideMiddle, longestName).replace(u'&', QStringLiteral("&&")));
    name_->setToolTip(name);
    state_->setState(state);
    state_->setToolTip(words);
    words_->setText(state == State::Ok || state == State::Waiting ? QString() : words);
}

} // namespace howdah::ui
