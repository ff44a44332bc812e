#include "ui/monitor/operations/when_field.h"

#include "ui/monitor/moment_field.h"
#include "ui/widgets/text.h"

#include <QHBoxLayout>
#include <QRadioButton>

namespace howdah::ui {

WhenField::WhenField(const QString &timeName, QWidget *parent)
    : QWidget(parent),
      now_(new QRadioButton(tr("&Now"))),
      at_(new QRadioButton(tr("&At"))),
      time_(new MomentField(timeName, WithoutDay::Next))
{
    now_->setChecked(true);
    const QDateTime nextHour = QDateTime::currentDateTime().addSecs(3600);
    time_->setMoment(QDateTime(nextHour.date(), QTime(nextHour.time().hour(), 0)));
    time_->hide();
    auto *layout = new QHBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(14);
    QLabel *when = boldLabel(tr("When"));
    when->setMinimumHeight(now_->sizeHint().height());
    for (QWidget *part : std::initializer_list<QWidget *>{when, now_, at_})
        layout->addWidget(part, 0, Qt::AlignTop);
    layout->addWidget(time_, 1);
    layout->addStretch();
    connect(at_, &QRadioButton::toggled, this, [this](bool later) {
        time_->setVisible(later);
        Q_EMIT changed();
    });
    connect(time_, &MomentField::changed, this, &WhenField::changed);
}

bool WhenField::isLater() const
{
    return at_->isChecked();
}

QDateTime WhenField::time() const
{
    return isLater() ? time_->moment().value_or(QDateTime()) : QDateTime();
}

QString WhenField::obstacle() const
{
    if (!isLater())
        return {};
    const std::optional<QDateTime> moment = time_->moment();
    return !moment                                      ? tr("The time is not valid.")
           : *moment <= QDateTime::currentDateTimeUtc() ? tr("The time is in the past.")
                                                        : QString();
}

} // namespace howdah::ui
