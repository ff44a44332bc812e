#include "ui/window/project_bar.h"

#include "ui/theme/fonts.h"
#include "ui/theme/icons.h"
#include "ui/widgets/chip.h"
#include "ui/widgets/state_icon.h"
#include "ui/widgets/text.h"

#include <QHBoxLayout>
#include <QMenu>
#include <QMenuBar>
#include <QSignalBlocker>
#include <QToolButton>

namespace howdah::ui {

namespace {

constexpr int longestName = 150;

} // namespace

ProjectBar::ProjectBar(QWidget *locator, QWidget *parent)
    : QWidget(parent),
      state_(new StateIcon),
      name_(new QToolButton),
      production_(new ChipLabel({tr("Production"), Tone::Production})),
      words_(new ElidedLabel({}, Qt::ElideRight)),
      readOnly_(new QToolButton)
{
    setAccessibleName(tr("Project"));
    name_->setFont(nameFont());
    name_->setAutoRaise(true);
    name_->setPopupMode(QToolButton::InstantPopup);
    name_->setMenu(new QMenu(name_));
    name_->setFocusPolicy(Qt::TabFocus);
    name_->setAccessibleDescription(tr("Switch to another cluster"));
    words_->setFont(captionFont());
    words_->setForegroundRole(QPalette::PlaceholderText);
    production_->hide();

    words_->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    auto *layout = new QHBoxLayout(this);
    layout->setContentsMargins(16, 2, 8, 2);
    for (QWidget *part : std::initializer_list<QWidget *>{state_, name_, production_, words_, locator, readOnly_})
        layout->addWidget(part, part == words_ ? 1 : 0);
    readOnly_->setAutoRaise(true);
    readOnly_->setObjectName(QStringLiteral("readOnly"));
    readOnly_->setCheckable(true);
    readOnly_->setIconSize({16, 16});
    readOnly_->setFocusPolicy(Qt::TabFocus);
    readOnly_->setToolTip(tr("Read-only mode blocks deployments and all operations that change a host."));
    setReadOnly(false);
    connect(readOnly_, &QToolButton::toggled, this,
            &ProjectBar::readOnlyChosen); // a screen reader toggles without a click
}

QSize ProjectBar::sizeHint() const
{
    int room = window()->width();
    if (const auto *bar = qobject_cast<const QMenuBar *>(parentWidget())) {
        for (const QAction *menu : bar->actions())
            room -= bar->fontMetrics().horizontalAdvance(menu->iconText()) + 20;
    }
    return {std::max(room, 0), layout()->sizeHint().height()};
}

QMenu *ProjectBar::switcher() const
{
    return name_->menu();
}

void ProjectBar::setProduction(bool isProduction)
{
    production_->setVisible(isProduction);
}

void ProjectBar::setReadOnly(bool readOnly)
{
    const QSignalBlocker quiet(readOnly_); // the signal tells what a person has chosen
    readOnly_->setChecked(readOnly);
    readOnly_->setIcon(icon(readOnly ? QStringLiteral("lock") : QStringLiteral("unlock")));
    readOnly_->setText(readOnly ? tr("Read-only: on") : tr("Read-only: off"));
    readOnly_->setAccessibleName(readOnly_->text());
    readOnly_->setToolButtonStyle(readOnly ? Qt::ToolButtonTextBesideIcon : Qt::ToolButtonIconOnly);
}

void ProjectBar::setProject(const QString &name, State state, const QString &words)
{
    name_->setText(
        name_->fontMetrics().elidedText(name, Qt::ElideMiddle, longestName).replace(u'&', QStringLiteral("&&")));
    name_->setToolTip(name);
    state_->setState(state);
    state_->setToolTip(words);
    words_->setText(state == State::Ok || state == State::Waiting ? QString() : words);
}

} // namespace howdah::ui
