#include "ui/monitor/operations/run_logs.h"

#include "ui/run/log_area.h"
#include "ui/run/log_lines.h"
#include "ui/widgets/screen_room.h"
#include "ui/widgets/text.h"

#include <QDesktopServices>
#include <QHBoxLayout>
#include <QKeyEvent>
#include <QPushButton>
#include <QUrl>
#include <QVBoxLayout>

#include <algorithm>

namespace howdah::ui {

RunLogs::RunLogs(QWidget *parent)
    : QWidget(parent),
      layout_(new QVBoxLayout(this)),
      unfold_(new QPushButton(tr("Show logs"))),
      path_(new ElidedLabel),
      open_(new QPushButton(tr("Open run log")))
{
    unfold_->setCheckable(true);
    path_->setForegroundRole(QPalette::PlaceholderText);
    auto *row = new QHBoxLayout;
    row->addWidget(unfold_);
    row->addWidget(open_);
    row->addWidget(path_, 1);
    layout_->setContentsMargins(0, 0, 0, 0);
    layout_->addLayout(row);
    connect(unfold_, &QPushButton::toggled, this, &RunLogs::applyFold);
    connect(open_, &QPushButton::clicked, this, [this] { QDesktopServices::openUrl(QUrl::fromLocalFile(runLog_)); });
    reset(true);
}

void RunLogs::reset(bool folded)
{
    hide();
    unfold_->setChecked(!folded);
    setRunLog({}, {});
}

bool RunLogs::isFolded() const
{
    return isHidden() || !unfold_->isChecked();
}

void RunLogs::setPlan(const Project &project, const Plan &plan)
{
    timeline_ = RunTimeline(project, plan);
    QStringList hosts;
    for (const Lane &lane : timeline_.lanes()) {
        if (lane.planned > 0)
            hosts << lane.host;
    }
    if (panes_ == nullptr) {
        panes_ = new LogArea;
        layout_->insertWidget(0, panes_, 1);
        for (QPushButton *button : findChildren<QPushButton *>())
            button->setAutoDefault(false);
    }
    panes_->setHosts(hosts);
    panes_->setVisible(unfold_->isChecked());
    show();
    applyFold();
}

void RunLogs::applyFold()
{
    if (panes_ == nullptr)
        return;
    panes_->setVisible(!isFolded());
    Q_EMIT foldChanged();
    if (isFolded())
        return;
    // A dialog with a minimum width of its own does not follow its layout's.
    QWidget *dialog = window();
    constexpr int margins = 40;
    dialog->setMinimumWidth(std::max(dialog->minimumWidth(), panes_->minimumSizeHint().width() + margins));
    dialog->resize(dialog->size().expandedTo(QSize(1100, 680).boundedTo(screenRoom(*dialog))));
}

void RunLogs::append(const std::vector<RunEvent> &events)
{
    if (panes_ == nullptr)
        return;
    QMap<QString, std::vector<LogLine>> lines;
    for (const RunEvent &event : events) {
        timeline_.apply(event);
        if (auto line = logLine(event, timeline_))
            lines[line->first].push_back(std::move(line->second));
    }
    for (auto host = lines.cbegin(); host != lines.cend(); ++host)
        panes_->append(host.key(), host.value());
    panes_->refresh(timeline_);
}

void RunLogs::setRunLog(const QString &path, const QString &error)
{
    runLog_ = path;
    open_->setVisible(!path.isEmpty());
    path_->setText(error.isEmpty() ? path : tr("The run log is incomplete: %1").arg(error));
}

void RunLogs::showStep(const QString &host, const QString &step)
{
    unfold_->setChecked(true);
    panes_->showStep(host, QStringLiteral("%1 %2").arg(timeline_.numberOf(step)).arg(timeline_.titleOf(step)));
}

void RunLogs::saveAs()
{
    panes_->saveAs();
}

void RunLogs::keyPressEvent(QKeyEvent *event)
{
    // Enter in the search field must not press the dialog's default button.
    event->setAccepted(event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter);
}

} // namespace howdah::ui
