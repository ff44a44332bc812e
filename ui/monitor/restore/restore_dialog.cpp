#include "ui/monitor/restore/restore_dialog.h"

#include "core/base/moment.h"
#include "core/cluster/status/restore_estimate.h"
#include "core/cluster/status/restore_points.h"
#include "core/project/repositories.h"
#include "core/workflow/restore/point_in_time/restorable_stretches.h"
#include "core/workflow/restore/recovery_workflow.h"
#include "core/workflow/restore/table/extract_workflow.h"
#include "ui/monitor/backups/recovery_dialog.h"
#include "ui/monitor/restore/extract_fields.h"
#include "ui/monitor/restore/restore_timeline.h"
#include "ui/monitor/restore/target_field.h"
#include "ui/widgets/forms/fold.h"
#include "ui/widgets/text.h"

#include <QButtonGroup>
#include <QCheckBox>
#include <QComboBox>
#include <QFormLayout>
#include <QLineEdit>
#include <QRadioButton>
#include <QToolButton>

namespace howdah::ui {

namespace {

std::vector<LeftBranch> abandonedTimelines(const ClusterMonitor &monitor)
{
    return leftBranches(monitor.facts().value(monitor.status().leader).patroniHistory.value_or(QJsonArray()));
}

QString withCapital(const QString &text)
{
    return text.left(1).toUpper() + text.mid(1);
}

/// Names the disk that has the least to spare.
QString spaceNeededText(const RestoreCost &cost)
{
    const auto tightest = std::min_element(cost.space.begin(), cost.space.end(), [](const auto &a, const auto &b) {
        return a.available - a.needed < b.available - b.needed;
    });
    if (tightest == cost.space.end())
        return RestoreDialog::tr("None");
    return RestoreDialog::tr("%1 of the %4 that are free on %2 (%3); no other member is left with less")
        .arg(sizeText(tightest->needed), tightest->member, tightest->mountPoint, sizeText(tightest->available));
}

QString restoreDurationText(const ClusterStatus &status, int repository, bool extracts)
{
    const std::optional<RestoreEstimate> estimate = restoreEstimate(status, repository);
    if (!estimate)
        return RestoreDialog::tr("Unknown until a restore test has measured it");
    return withCapital((extracts ? RestoreDialog::tr("%1 for a full restore to the present, plus the recovery itself")
                                 : RestoreDialog::tr("%1 for a full restore to the present"))
                           .arg(restoreTimeText(*estimate)));
}

} // namespace

RestoreDialog::RestoreDialog(Workspace &workspace, const QDateTime &moment, QWidget *parent)
    : WorkflowDialog(workspace, {tr("Point-in-time recovery"), QStringLiteral("restore.md"), tr("&Restore")},
                     Source::Snapshot, parent),
      form_(inputs()),
      choices_(new QButtonGroup(this)),
      target_(new TargetField),
      timelineRow_(new QWidget),
      timeline_(new RestoreTimeline),
      on_(new QComboBox),
      repository_(new QComboBox),
      walTimeline_(new QComboBox),
      inPlace_(new QCheckBox(tr("Overwrite the current data &in place"))),
      badPages_(new QCheckBox(tr("Allow corrupt pa&ges if no intact backup leads to the target"))),
      formerPath_(new QLineEdit),
      bucketTime_(new QLineEdit)
{
    resize(880, 0); // wide enough for every choice
    addChoice(Choice::Copy, tr("Restore a c&opy beside the cluster"), tr("The cluster is not changed."));
    addChoice(Choice::Extract, tr("Reco&ver a table or database"),
              tr("Under a new name or to a file, without downtime."));
    addChoice(Choice::Cluster, tr("Restore the c&luster"), tr("All databases return to the target."));
    choose(Choice::Copy);
    extract_ = new ExtractFields(workspace.monitor.project(), *form_, this);
    connect(extract_, &ExtractFields::changed, this, &RestoreDialog::replan);
    auto *targetLabel = new QLabel(tr("&Target"));
    targetLabel->setBuddy(target_->focusProxy());
    form_->addRow(targetLabel, target_);
    addTimeline();
    addSource();
    inPlace_->setObjectName(QStringLiteral("inPlace"));
    form_->addRow(QString(), inPlace_);
    form_->setRowVisible(inPlace_, false);
    badPages_->setObjectName(QStringLiteral("allowBadPages"));
    form_->addRow(QString(), badPages_);
    form_->setRowVisible(badPages_, false);
    addEarlierRepository();
    choices_->checkedButton()->setFocus();

    const QDateTime now = QDateTime::currentDateTimeUtc();
    target_->setTime(moment.isValid() ? moment
                                      : QDateTime(now.date(), QTime(now.time().hour(), now.time().minute()), Qt::UTC));
    connect(choices_, &QButtonGroup::idToggled, this, [this](int, bool isChecked) {
        if (isChecked)
            replan();
    });
    hasChosenTarget_ = moment.isValid();
    connect(target_, &TargetField::changed, this, [this] {
        hasChosenTarget_ = true;
        replan();
    });
    for (QComboBox *box : {on_, repository_, walTimeline_})
        connect(box, &QComboBox::currentIndexChanged, this, &RestoreDialog::replan);
    for (QCheckBox *box : {inPlace_, badPages_})
        connect(box, &QCheckBox::toggled, this, &RestoreDialog::replan);
    // A point that was just created arrives with Monitor's next read of the repository.
    connect(&workspace.monitor, &ClusterMonitor::changed, this, &RestoreDialog::showPoints);
    connect(timeline_, &RestoreTimeline::picked, this,
            [this](qint64 time) { target_->setTime(QDateTime::fromSecsSinceEpoch(time, Qt::UTC)); });
}

void RestoreDialog::addChoice(Choice choice, const QString &title, const QString &explanation)
{
    auto *button = new QRadioButton(title);
    button->setAccessibleDescription(explanation);
    choices_->addButton(button, static_cast<int>(choice));
    auto *row = new QHBoxLayout;
    row->addWidget(button);
    row->addWidget(mutedLabel(explanation), 1);
    form_->addRow(row);
}

void RestoreDialog::addTimeline()
{
    auto *row = new QHBoxLayout(timelineRow_);
    row->setContentsMargins(0, 0, 0, 0);
    row->addWidget(timeline_, 1);
    const auto addZoom = [&](const QString &sign, const QString &name, void (RestoreTimeline::*zoom)()) {
        auto *button = new QToolButton;
        button->setText(sign);
        button->setAccessibleName(name);
        button->setToolTip(name);
        button->setMinimumSize(28, 28);
        connect(button, &QToolButton::clicked, timeline_, zoom);
        row->addWidget(button);
    };
    addZoom(QStringLiteral("−"), tr("Zoom out"), &RestoreTimeline::zoomOut);
    addZoom(QStringLiteral("+"), tr("Zoom in"), &RestoreTimeline::zoomIn);
    form_->addRow(timelineRow_);
}

/// The repository and the timeline are shown only if there is a choice.
void RestoreDialog::addSource()
{
    const ClusterMonitor &monitor = workspace().monitor;
    on_->addItem(tr("Automatic"), QString());
    for (const Host *host : monitor.project().withRole(Role::Postgres))
        on_->addItem(host->name, host->name);
    for (const Repository &repository : repositoriesOf(monitor.project()))
        repository_->addItem(QStringLiteral("%1: %2").arg(repository.number).arg(locationText(repository)));
    walTimeline_->addItem(tr("Current"), 0);
    for (const LeftBranch &branch : abandonedTimelines(monitor))
        walTimeline_->addItem(tr("%1, abandoned at %2").arg(branch.timeline).arg(momentText(branch.until)),
                              branch.timeline);
    form_->addRow(tr("Restore o&n"), on_);
    form_->addRow(tr("Re&pository"), repository_);
    form_->addRow(tr("Ti&meline"), walTimeline_);
    for (QComboBox *box : {repository_, walTimeline_}) {
        box->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
        form_->setRowVisible(box, box->count() > 1);
    }
}

void RestoreDialog::addEarlierRepository()
{
    auto *fields = new QWidget;
    auto *form = new QFormLayout(fields);
    form->setContentsMargins(0, 0, 0, 0);
    formerPath_->setObjectName(QStringLiteral("formerPath"));
    formerPath_->setPlaceholderText(workspace().monitor.project().backup.path);
    bucketTime_->setObjectName(QStringLiteral("bucketTime"));
    bucketTime_->setPlaceholderText(tr("A time just before the backups were deleted"));
    form->addRow(tr("Former path"), formerPath_);
    form->addRow(tr("Bucket as of"), bucketTime_);
    form_->addRow(new Fold(tr("Moved or deleted backups"), fields));
    form_->addRow(fields);
    for (QLineEdit *field : {formerPath_, bucketTime_})
        connect(field, &QLineEdit::textChanged, this, &RestoreDialog::replanSoon);
}

void RestoreDialog::choose(Choice choice)
{
    hasChosenTarget_ = hasChosenTarget_ && choice != Choice::Extract;
    choices_->button(static_cast<int>(choice))->setChecked(true);
}

RestoreDialog::Choice RestoreDialog::choice() const
{
    return static_cast<Choice>(choices_->checkedId());
}

RestoreOrder RestoreDialog::orderFor(const RecoveryTarget &target) const
{
    RestoreOrder order{target, on_->currentData().toString(), walTimeline_->currentData().toInt(),
                       choice() != Choice::Cluster};
    order.repository = std::max(1, repository_->currentIndex() + 1);
    order.inPlace = !order.onlyCopy && inPlace_->isChecked();
    order.allowBadPages = badPages_->isChecked();
    const QString typed = bucketTime_->text().trimmed();
    const std::optional<QDateTime> time = readMoment(typed, QDateTime::currentDateTime());
    order.earlier = {formerPath_->text().trimmed(), time && !typed.isEmpty() ? timeTarget(*time).value : typed};
    return order;
}

void RestoreDialog::showPoints()
{
    const ClusterMonitor &monitor = workspace().monitor;
    std::vector<RestorePoint> points = restorePointsOf(monitor.status().withOnlyRepository(orderFor({}).repository));
    std::erase_if(points, [branches = abandonedTimelines(monitor)](const RestorePoint &point) {
        return branchAt(branches, point.time).has_value();
    });
    target_->setPoints(points);
}

void RestoreDialog::showRepository()
{
    const ClusterMonitor &monitor = workspace().monitor;
    const ClusterStatus status = monitor.status().withOnlyRepository(orderFor({}).repository);
    const qint64 now = QDateTime::currentSecsSinceEpoch();
    Restorable period = restorable(status, monitor.facts());
    if (period.archiving && period.missing.isEmpty()) // the restore archives the current WAL first
        period.until = QDateTime::fromSecsSinceEpoch(now, Qt::UTC);
    std::vector<BackupStatus> usable =
        choice() == Choice::Cluster ? std::vector<BackupStatus>() : status.earlierBackups;
    usable.insert(usable.end(), status.backups.begin(), status.backups.end());
    form_->setRowVisible(badPages_, badPages_->isChecked() || orderFor({}).earlier.isSet()
                                        || std::ranges::any_of(usable, &BackupStatus::failed));
    std::erase_if(usable, [&](const BackupStatus &backup) { return backup.failed && !badPages_->isChecked(); });
    target_->setBackups(usable);
    showPoints();
    timeline_->setHistory(restorableStretches(period, abandonedTimelines(monitor)), status.backups, now);
    const QDateTime time = target_->time();
    timeline_->setTarget(time.isValid() ? time.toSecsSinceEpoch() : 0);
    const bool hasTime = target_->kind() == TargetKind::Time || target_->kind() == TargetKind::Backup;
    form_->setRowVisible(timelineRow_, hasTime && !orderFor({}).earlier.isSet());
}

void RestoreDialog::describe(OperationPreview &preview)
{
    if (choice() == Choice::Extract && !extract_->hasDestination()) {
        preview.refusal.reset();
        preview.obstacle = tr("Enter the destination.");
    }
    form_->setRowVisible(inPlace_,
                         choice() == Choice::Cluster && (picture_.cost.offersInPlace || inPlace_->isChecked()));
    QString target = withCapital(howdah::describe(picture_.restore.target));
    if (const QDateTime time = target_->time(); time.isValid())
        target = tr("%1, %2 ago").arg(target, durationText(time.msecsTo(QDateTime::currentDateTimeUtc())));
    preview.facts = {{tr("Target"), target},
                     {tr("Space needed"), spaceNeededText(picture_.cost)},
                     {tr("Method"), picture_.cost.methodText}};
    if (const RestoreOrder order = orderFor({}); !order.earlier.isSet())
        preview.facts.push_back({tr("Duration"), restoreDurationText(workspace().monitor.status(), order.repository,
                                                                     choice() == Choice::Extract)});
    preview.steps = stepsOf(picture_);
    if (!picture_.found.isEmpty())
        preview.steps.prepend(tr("The plan is based on these findings:") + u'\n' + picture_.found.join(u'\n'));
}

void RestoreDialog::showExtract(const RestoreOrder &restore, const ExtractOrder &order)
{
    const Snapshot snapshot = monitorSnapshot(workspace());
    RecoveryPicture picture = ExtractWorkflow(restore, order).picture(snapshot);
    if (!picture.steps.empty()) // only its text is used
        picture.steps.push_back({RecoveryAct::RestoreCopy, picture.restore.on,
                                 tr("Transfer %1 to %2").arg(order.subject(), order.destination()),
                                 tr("the temporary copy is then removed")});
    picture_ = picture;
    setPlan(planFromMonitor(workspace(), std::make_shared<ExtractWorkflow>(picture.restore, order)));
}

void RestoreDialog::planned(ComparedPlan plan)
{
    if (const auto *extract = dynamic_cast<const ExtractWorkflow *>(plan.workflow.get()))
        picture_ = extract->picture(plan);
    else if (const auto *restore = dynamic_cast<const RecoveryWorkflow *>(plan.workflow.get()))
        picture_ = restore->picture(plan);
    setPlan(std::move(plan));
}

void RestoreDialog::replan()
{
    const bool extracts = choice() == Choice::Extract;
    target_->offerDrop(extracts, !hasChosenTarget_);
    showRepository();
    const Result<RecoveryTarget> target = target_->target();
    const Result<ExtractOrder> extract = extracts ? extract_->order() : ExtractOrder();
    extract_->setShown(extracts);
    setProperty("helpTopic", extracts ? QStringLiteral("recover-table.md") : QStringLiteral("restore.md"));
    if (!target || !extract) {
        picture_ = {};
        ComparedPlan invalid;
        invalid.error = target ? extract.error() : target.error();
        setPlan(invalid);
        return;
    }
    if (target->kind == TargetKind::Time)
        Q_EMIT looked(targetTime(*target));
    if (const RestoreOrder order = orderFor(*target); order.earlier.isSet()) { // Monitor knows only the present backups
        picture_ = {};
        picture_.restore = order;
        preview(extracts ? std::shared_ptr<Workflow>(std::make_shared<ExtractWorkflow>(order, *extract))
                         : std::make_shared<RecoveryWorkflow>(order));
        return;
    }
    if (extracts) {
        showExtract(orderFor(*target), *extract);
        return;
    }
    picture_ = RecoveryWorkflow(orderFor(*target)).picture(monitorSnapshot(workspace()));
    // The picture's order names the member, so the run cannot choose another one.
    setPlan(planFromMonitor(workspace(), std::make_shared<RecoveryWorkflow>(picture_.restore)));
}

} // namespace howdah::ui
