#include "ui/monitor/restore/target_field.h"

#include "ui/monitor/moment_field.h"
#include "ui/theme/icons.h"

#include <QAbstractItemView>
#include <QCalendarWidget>
#include <QCheckBox>
#include <QComboBox>
#include <QHBoxLayout>
#include <QLineEdit>
#include <QPushButton>
#include <QTimeEdit>

namespace howdah::ui {

namespace {

constexpr int backupEndRole = Qt::UserRole + 1;

} // namespace

TargetField::TargetField(QWidget *parent)
    : QWidget(parent),
      kind_(new QComboBox),
      time_(new MomentField(tr("Target time"))),
      calendar_(new QPushButton(icon(QStringLiteral("view-calendar-day")), tr("Cal&endar…"))),
      text_(new QLineEdit),
      exclusive_(new QCheckBox(tr("Stop just &before it"))),
      backup_(new QComboBox),
      point_(new QComboBox)
{
    for (const auto &[kind, title] :
         {std::pair{TargetKind::Time, tr("Time")}, std::pair{TargetKind::Lsn, tr("LSN")},
          std::pair{TargetKind::Xid, tr("Transaction ID")}, std::pair{TargetKind::Name, tr("Restore point")},
          std::pair{TargetKind::Backup, tr("End of a backup")}, std::pair{TargetKind::Latest, tr("Latest")}})
        kind_->addItem(title, static_cast<int>(kind));
    kind_->setSizeAdjustPolicy(QComboBox::AdjustToContents);
    kind_->setAccessibleName(tr("Kind of recovery target"));
    backup_->setAccessibleName(tr("Backup"));
    backup_->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    point_->setAccessibleName(tr("Restore points"));
    point_->setPlaceholderText(tr("Choose a restore point"));
    point_->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    calendar_->setAutoDefault(false);
    setFocusProxy(kind_);
    auto *layout = new QHBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->addWidget(kind_, 0, Qt::AlignTop);
    layout->addWidget(time_, 0, Qt::AlignTop);
    layout->addWidget(calendar_, 0, Qt::AlignTop);
    layout->addWidget(point_, 2);
    layout->addWidget(text_, 1);
    layout->addWidget(exclusive_);
    layout->addWidget(backup_, 1);
    layout->addStretch();
    connect(kind_, &QComboBox::currentIndexChanged, this, [this] {
        showEditor();
        Q_EMIT changed();
    });
    connect(time_, &MomentField::changed, this, &TargetField::changed);
    connect(text_, &QLineEdit::textChanged, this, [this](const QString &text) {
        point_->setCurrentIndex(point_->findData(text));
        Q_EMIT changed();
    });
    connect(point_, &QComboBox::activated, this, [this] { text_->setText(point_->currentData().toString()); });
    connect(exclusive_, &QCheckBox::toggled, this, &TargetField::changed);
    connect(backup_, &QComboBox::currentIndexChanged, this, &TargetField::changed);
    connect(calendar_, &QPushButton::clicked, this, &TargetField::openCalendar);
    showEditor();
}

void TargetField::showEditor()
{
    const TargetKind chosen = kind();
    const bool isPosition = chosen == TargetKind::Lsn || chosen == TargetKind::Xid;
    time_->setVisible(chosen == TargetKind::Time);
    calendar_->setVisible(chosen == TargetKind::Time);
    text_->setVisible(isPosition || chosen == TargetKind::Name);
    point_->setVisible(chosen == TargetKind::Name && point_->count() > 0);
    exclusive_->setVisible(isPosition);
    backup_->setVisible(chosen == TargetKind::Backup);
    text_->setAccessibleName(kind_->currentText());
    text_->setPlaceholderText(chosen == TargetKind::Lsn ? QStringLiteral("0/3000060") : QString());
    text_->clear();
}

void TargetField::openCalendar()
{
    const QDateTime start = time_->moment().value_or(QDateTime::currentDateTime()).toLocalTime();
    auto *popup = new QFrame(this, Qt::Popup);
    popup->setAttribute(Qt::WA_DeleteOnClose);
    popup->setFrameShape(QFrame::StyledPanel);
    auto *day = new QCalendarWidget;
    day->setAccessibleName(tr("Date"));
    day->setVerticalHeaderFormat(QCalendarWidget::NoVerticalHeader);
    day->setMaximumDate(QDate::currentDate());
    day->setSelectedDate(start.date());
    auto *clock = new QTimeEdit(start.time().addMSecs(-start.time().msec()));
    clock->setAccessibleName(tr("Time"));
    clock->setDisplayFormat(QStringLiteral("HH:mm:ss"));
    auto *layout = new QVBoxLayout(popup);
    layout->addWidget(day);
    layout->addWidget(clock);
    const auto apply = [this, day, clock] { time_->setMoment(QDateTime(day->selectedDate(), clock->time())); };
    connect(day, &QCalendarWidget::selectionChanged, clock, apply);
    connect(clock, &QTimeEdit::timeChanged, day, apply);
    connect(day, &QCalendarWidget::activated, popup, &QWidget::close);
    popup->move(calendar_->mapToGlobal(calendar_->rect().bottomLeft()));
    popup->show();
    day->setFocus();
}

void TargetField::setBackups(const std::vector<BackupStatus> &backups)
{
    const QSignalBlocker blocker(backup_);
    const QVariant selected = backup_->currentData();
    backup_->clear();
    for (const BackupStatus &backup : backups) {
        const QString end = momentText(QDateTime::fromSecsSinceEpoch(backup.stopped));
        backup_->insertItem(0, QStringLiteral("%1, %2 (%3)").arg(end, backup.type, backup.label), backup.label);
        backup_->setItemData(0, backup.stopped, backupEndRole);
    }
    backup_->setCurrentIndex(std::max(0, backup_->findData(selected)));
}

void TargetField::setPoints(const std::vector<RestorePoint> &points)
{
    if (point_->view()->isVisible())
        return;
    point_->clear();
    for (const RestorePoint &point : points)
        point_->addItem(QStringLiteral("%1, %2").arg(point.name, momentText(point.time)), point.name);
    point_->setCurrentIndex(point_->findData(text_->text()));
    point_->setVisible(kind() == TargetKind::Name && !points.empty());
}

void TargetField::offerDrop(bool isOffered, bool isDefault)
{
    const QSignalBlocker blocker(this);
    const int index = kind_->findData(static_cast<int>(TargetKind::BeforeDrop));
    if (isOffered && index < 0) {
        kind_->addItem(tr("Before DROP or TRUNCATE"), static_cast<int>(TargetKind::BeforeDrop));
        if (isDefault)
            setKind(TargetKind::BeforeDrop);
    } else if (!isOffered && index >= 0) {
        if (kind() == TargetKind::BeforeDrop)
            setKind(TargetKind::Time);
        kind_->removeItem(index);
    }
}

void TargetField::setKind(TargetKind kind)
{
    kind_->setCurrentIndex(kind_->findData(static_cast<int>(kind)));
}

void TargetField::setTime(const QDateTime &time)
{
    if (kind() != TargetKind::Backup) {
        time_->setMoment(time);
        return;
    }
    const auto distance = [&](int index) {
        return std::abs(backup_->itemData(index, backupEndRole).toLongLong() - time.toSecsSinceEpoch());
    };
    int nearest = 0;
    for (int index = 1; index < backup_->count(); ++index)
        nearest = distance(index) < distance(nearest) ? index : nearest;
    backup_->setCurrentIndex(nearest);
}

TargetKind TargetField::kind() const
{
    return static_cast<TargetKind>(kind_->currentData().toInt());
}

Result<RecoveryTarget> TargetField::target() const
{
    const TargetKind chosen = kind();
    if (const std::optional<QDateTime> moment = time_->moment(); chosen == TargetKind::Time && moment)
        return timeTarget(*moment);
    const QString text = chosen == TargetKind::Backup ? backup_->currentData().toString() : text_->text();
    Result<RecoveryTarget> parsed = parseRecoveryTarget(chosen, text);
    if (parsed)
        parsed->exclusive = !exclusive_->isHidden() && exclusive_->isChecked();
    else if (text.isEmpty())
        return fail({ErrorKind::Usage, tr("Enter the recovery target."), parsed.error().hint, {}});
    return parsed;
}

QDateTime TargetField::time() const
{
    if (kind() == TargetKind::Backup && backup_->count() > 0)
        return QDateTime::fromSecsSinceEpoch(backup_->currentData(backupEndRole).toLongLong(), Qt::UTC);
    return kind() == TargetKind::Time ? time_->moment().value_or(QDateTime()) : QDateTime();
}

} // namespace howdah::ui
