#include "ui/start/fresh_switch.h"

#include <QSettings>

namespace howdah::ui {

namespace {

constexpr auto keepFreshKey = "start/keepFresh";

bool isKeptFresh()
{
    return QSettings().value(QLatin1String(keepFreshKey), true).toBool();
}

} // namespace

FreshSwitch::FreshSwitch(QWidget *parent) : QCheckBox(tr("Auto-chec&k"), parent)
{
    setChecked(isKeptFresh());
    connect(this, &QCheckBox::toggled, this, [this](bool on) {
        QSettings().setValue(QLatin1String(keepFreshKey), on);
        follow();
    });
    connect(&next_, &QTimer::timeout, this, [this] {
        next_.start(std::chrono::minutes(1));
        setChecked(isKeptFresh()); // another window may have switched it off
        if (isChecked())
            Q_EMIT due();
    });
}

void FreshSwitch::follow()
{
    // Not at once: a window that opens a project shows this page in passing.
    if (isChecked() && isVisible())
        next_.start(std::chrono::seconds(1));
    else
        next_.stop();
}

void FreshSwitch::showEvent(QShowEvent *event)
{
    QCheckBox::showEvent(event);
    setChecked(isKeptFresh());
    follow();
}

void FreshSwitch::hideEvent(QHideEvent *event)
{
    QCheckBox::hideEvent(event);
    next_.stop();
}

} // namespace howdah::ui
