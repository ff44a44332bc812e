#include "ui/monitor/moment_field.h"

#include "ui/theme/tokens.h"
#include "ui/widgets/text.h"

#include <QLineEdit>
#include <QTimer>
#include <QVBoxLayout>

namespace howdah::ui {

MomentField::MomentField(const QString &name, WithoutDay day, QWidget *parent)
    : QWidget(parent), day_(day), text_(new QLineEdit), reading_(mutedLabel())
{
    text_->setAccessibleName(name);
    text_->setMaximumWidth(300);
    text_->setPlaceholderText(QStringLiteral("2026-05-01 14:05:30"));
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(3);
    layout->addWidget(text_);
    layout->addWidget(reading_);
    setFocusProxy(text_);
    connect(text_, &QLineEdit::textChanged, this, [this] {
        showReading();
        Q_EMIT changed();
    });
    auto *tick = new QTimer(this); // the reading says how long ago it is
    connect(tick, &QTimer::timeout, this, &MomentField::showReading);
    tick->start(1000);
    showReading();
}

void MomentField::setMoment(const QDateTime &moment)
{
    const QString form =
        moment.time().msec() == 0 ? QStringLiteral("yyyy-MM-dd HH:mm:ss") : QStringLiteral("yyyy-MM-dd HH:mm:ss.zzz");
    const QString local = moment.toLocalTime().toString(form);
    // The hour in which clocks are set back comes twice.
    const bool isClear = readMoment(local, QDateTime::currentDateTime()) == moment;
    text_->setText(isClear ? local : moment.toUTC().toString(form) + QLatin1String(" UTC"));
}

std::optional<QDateTime> MomentField::moment() const
{
    return readMoment(text_->text(), QDateTime::currentDateTime(), day_);
}

void MomentField::showReading()
{
    const std::optional<QDateTime> read = moment();
    const Tokens &tokens = tokensOf(palette());
    QPalette own = palette();
    own.setColor(reading_->foregroundRole(), read ? tokens.muted : tokens.of(Tone::Problem).text);
    reading_->setPalette(own);
    if (!read) {
        reading_->setText(
            tr("Enter a time such as 2026-05-01 14:05:30. Append +02:00 or UTC if it is not local time."));
        return;
    }
    const qint64 ago = read->msecsTo(QDateTime::currentDateTimeUtc());
    reading_->setText(ago < 0 ? tr("%1, in %2").arg(momentText(*read), durationText(-ago))
                              : tr("%1, %2 ago").arg(momentText(*read), durationText(ago)));
}

} // namespace howdah::ui
