#include "ui/monitor/migration/migration_dialog.h"

#include "core/workflow/migrate/migration_workflow.h"
#include "ui/widgets/forms/fold.h"
#include "ui/widgets/text.h"

#include <QButtonGroup>
#include <QCheckBox>
#include <QComboBox>
#include <QFormLayout>
#include <QLineEdit>
#include <QListWidget>
#include <QPushButton>
#include <QRadioButton>
#include <QSpinBox>
#include <QTextDocument>

#include <array>
#include <utility>

namespace howdah::ui {

namespace {

using MigrationAction = MigrationOrder::Action;

/// The window's last finished run of a migration, or null if that was not `action`.
const MigrationWorkflow *lastRunIn(const Operations &operations, MigrationAction action)
{
    const MigrationWorkflow *last = nullptr;
    for (const std::unique_ptr<Run> &run : operations.runs()) {
        if (const auto *one =
                dynamic_cast<const MigrationWorkflow *>(run->isRunning() ? nullptr : run->compared()->workflow.get()))
            last = one;
    }
    return last != nullptr && last->order().action == action ? last : nullptr;
}

/// It continues with the copy if the check has passed.
MigrationOrder lastCheckIn(const Operations &operations)
{
    const MigrationWorkflow *last = lastRunIn(operations, MigrationAction::Trial);
    if (last == nullptr)
        return {};
    MigrationOrder order = last->order();
    if (!order.source.isEmpty() && !last->result().isEmpty() && migrationFindings(last->result(), {}).empty())
        order.action = MigrationAction::Start;
    return order;
}

bool hasMigration(const ClusterFacts &facts)
{
    return refusalDuringMigration(facts).has_value();
}

MigrationAction nextAction(const ClusterFacts &facts, MigrationAction withoutMigration)
{
    const std::optional<MigrationStatus> migration = migrationOf(facts);
    if (!migration || !hasMigration(facts))
        return withoutMigration;
    return migration->phase == MigrationStatus::Phase::Copying ? MigrationAction::Start : MigrationAction::Cutover;
}

} // namespace

MigrationDialog::MigrationDialog(Workspace &workspace, QWidget *parent)
    : WorkflowDialog(workspace, {tr("Migrate databases"), QStringLiteral("migrate.md"), {}}, Source::Hosts, parent),
      // A short copy ends before Monitor's next poll.
      hasBegun_(hasMigration(workspace.monitor.facts())
                || lastRunIn(workspace.operations, MigrationAction::Start) != nullptr),
      checked_(lastCheckIn(workspace.operations)),
      source_(new QLineEdit),
      password_(new QLineEdit),
      databases_(new QLineEdit),
      owner_(new QLineEdit),
      method_(new QComboBox),
      actions_(new QButtonGroup(this)),
      jobs_(new QSpinBox),
      replace_(new QCheckBox(tr("Discard the copy, and copy again"))),
      onlyCounts_(new QCheckBox(tr("Compare only the numbers of rows"))),
      writersStopped_(new QCheckBox(tr("I have stopped the writers that cannot be locked out"))),
      withoutSource_(new QCheckBox(tr("The source is gone"))),
      differences_(new QListWidget)
{
    const MigrationOrder &last = checked_;
    source_->setText(last.source);
    source_->setPlaceholderText(QStringLiteral("postgresql://admin@db.example.com:5432/shop"));
    password_->setEchoMode(QLineEdit::Password);
    databases_->setText(last.databases.join(QStringLiteral(", ")));
    databases_->setPlaceholderText(tr("That of the source, or all. To rename: old=new"));
    owner_->setText(last.owner);
    owner_->setPlaceholderText(tr("That of the project, or else of the source"));
    differences_->setAccessibleName(tr("Differences to accept"));
    differences_->setWordWrap(true);
    differences_->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    differences_->setFixedHeight(7 * fontMetrics().lineSpacing());
    method_->addItems({tr("Offline: the cutover stops the source, and copies everything"),
                       tr("Online: the cutover stops the source briefly")});
    method_->setCurrentIndex(last.isOnline ? 1 : 0);
    jobs_->setRange(1, 64);
    jobs_->setValue(last.jobs);
    inputs()->addRow(tr("Source"), source_);
    inputs()->addRow(tr("Password"), password_);
    inputs()->addRow(tr("Method"), method_);
    addStage(MigrationAction::Trial, tr("1. Check"), tr("Looks for blockers, and tries the schema."));
    addStage(MigrationAction::Start, tr("2. Copy"),
             tr("Rehearses (offline) or starts replicating (online). The source stays in use."));
    addStage(MigrationAction::Cutover, tr("3. Cut over"), tr("Locks the source, completes the copy, and compares it."));
    addStage(MigrationAction::Abort, tr("Abort"), tr("Restores the source, and removes the copy."));
    addOptions();

    setAction(nextAction(workspace.monitor.facts(), hasBegun_ ? MigrationAction::Cutover : last.action));
    // Not while the user types: a partial password would count as a failed login.
    for (QLineEdit *field : {source_, password_, databases_, owner_}) {
        connect(field, &QLineEdit::textEdited, this, [this] { setPlan(std::nullopt); });
        connect(field, &QLineEdit::editingFinished, this, [this] {
            if (!plan() && !order().password.isEmpty())
                replan();
        });
    }
    connect(actions_, &QButtonGroup::idClicked, this, [this] {
        isChosen_ = true;
        replan();
    });
    connect(differences_, &QListWidget::itemChanged, this, &MigrationDialog::replanSoon);
    connect(method_, &QComboBox::activated, this, &MigrationDialog::replan);
    connect(jobs_, &QSpinBox::valueChanged, this, &MigrationDialog::replanSoon);
    for (QCheckBox *box : {replace_, onlyCounts_, writersStopped_, withoutSource_})
        connect(box, &QCheckBox::toggled, this, &MigrationDialog::replan);
}

void MigrationDialog::addStage(MigrationAction action, const QString &title, const QString &explanation)
{
    auto *button = new QRadioButton(title);
    button->setAccessibleDescription(explanation);
    actions_->addButton(button, static_cast<int>(action));
    QLabel *label = mutedLabel(explanation);
    label->setWordWrap(true);
    inputs()->addRow(button, label);
}

void MigrationDialog::addOptions()
{
    auto *fields = new QWidget;
    options_ = new QFormLayout(fields);
    options_->setContentsMargins(0, 0, 0, 0);
    options_->addRow(tr("Databases"), databases_);
    options_->addRow(tr("Owner"), owner_);
    options_->addRow(tr("Parallel jobs"), jobs_);
    for (QCheckBox *box : {onlyCounts_, writersStopped_, withoutSource_})
        options_->addRow(box);
    inputs()->addRow(replace_);
    inputs()->addRow(tr("Accept"), differences_);
    inputs()->addRow(new Fold(tr("Advanced options"), fields));
    inputs()->addRow(fields);
}

void MigrationDialog::setAction(MigrationAction action)
{
    actions_->button(static_cast<int>(action))->setChecked(true);
    refresh();
}

MigrationOrder MigrationDialog::order() const
{
    MigrationOrder order{static_cast<MigrationAction>(actions_->checkedId())};
    order.replaces = order.action == MigrationAction::Start && replace_->isChecked();
    order.comparesRows = order.action != MigrationAction::Cutover || !onlyCounts_->isChecked();
    order.writersStopped = order.action == MigrationAction::Cutover && writersStopped_->isChecked();
    order.withoutSource = order.action == MigrationAction::Abort && withoutSource_->isChecked();
    order.password = Secret(password_->text());
    for (int row = 0; row < differences_->count(); ++row) {
        if (const QListWidgetItem *item = differences_->item(row); item->checkState() == Qt::Checked)
            order.accepted << item->data(Qt::UserRole).toString();
    }
    if (hasBegun_)
        return order;
    order.owner = owner_->text().trimmed();
    order.source = source_->text().trimmed();
    if (order.password.isEmpty() && order.source == checked_.source)
        order.password = checked_.password;
    for (const QString &name : databases_->text().split(u',')) {
        if (!name.trimmed().isEmpty())
            order.databases << name.trimmed();
    }
    order.isOnline = method_->currentIndex() == 1;
    order.jobs = jobs_->value();
    return order;
}

void MigrationDialog::replan()
{
    if (hasBegun_ || !order().source.isEmpty())
        preview(std::make_shared<MigrationWorkflow>(order()));
    else
        setPlan(std::nullopt);
}

/// The hosts may know more than Monitor's last poll.
void MigrationDialog::planned(ComparedPlan plan)
{
    const bool wasChosen = std::exchange(isChosen_, true);
    const MigrationAction next = nextAction(plan.facts, checked_.action);
    if (!plan.error && (hasBegun_ != hasMigration(plan.facts) || (hasBegun_ && !wasChosen && next != order().action))) {
        hasBegun_ = hasMigration(plan.facts);
        setAction(next);
        replan();
        return;
    }
    setPlan(std::move(plan));
}

void MigrationDialog::offerDifferences(const ComparedPlan &plan)
{
    const auto *workflow = dynamic_cast<const MigrationWorkflow *>(plan.workflow.get());
    if (workflow == nullptr || !workflow->inspection().report.contains(u"differences"))
        return;
    const QSignalBlocker quiet(differences_);
    differences_->clear();
    for (const Difference &difference : differencesIn(workflow->inspection().report.value(u"differences"))) {
        if (difference.id.isEmpty())
            continue;
        auto *item = new QListWidgetItem(differenceText(difference), differences_);
        item->setData(Qt::UserRole, difference.id);
        item->setToolTip(Qt::convertFromPlainText(difference.details.mid(0, 40).join(u'\n')));
        item->setCheckState(difference.isAccepted ? Qt::Checked : Qt::Unchecked);
    }
}

void MigrationDialog::describe(OperationPreview &preview)
{
    if (plan())
        offerDifferences(*plan());
    const MigrationAction action = order().action;
    for (QWidget *field : std::array<QWidget *, 2>{source_, method_})
        inputs()->setRowVisible(field, !hasBegun_);
    password_->setPlaceholderText(hasBegun_ || !checked_.source.isEmpty() ? tr("Only if it has changed") : QString());
    actions_->button(static_cast<int>(MigrationAction::Cutover))->setEnabled(hasBegun_);
    inputs()->setRowVisible(actions_->button(static_cast<int>(MigrationAction::Abort)), hasBegun_);
    options_->setRowVisible(databases_, !hasBegun_);
    options_->setRowVisible(owner_, !hasBegun_);
    inputs()->setRowVisible(differences_, differences_->count() > 0 && action != MigrationAction::Abort);
    options_->setRowVisible(jobs_, !hasBegun_);
    inputs()->setRowVisible(replace_, hasBegun_ && action == MigrationAction::Start);
    options_->setRowVisible(onlyCounts_, action == MigrationAction::Cutover);
    options_->setRowVisible(writersStopped_, action == MigrationAction::Cutover);
    options_->setRowVisible(withoutSource_, action == MigrationAction::Abort);
    const std::array titles{tr("Check"), tr("Copy"), tr("Cut over"), tr("Abort migration")};
    actionButton()->setText(titles.at(static_cast<std::size_t>(action)));
    if (const std::optional<MigrationStatus> migration =
            migrationOf(plan() ? plan()->facts : workspace().monitor.facts());
        migration && hasBegun_)
        setExplanation(migrationText(*migration));
    else
        setExplanation(
            tr("Moves databases from another server with PostgreSQL 11 or later. The members connect to it."));
    if (!plan() && !isPlanning() && !hasBegun_)
        preview.obstacle = tr("Enter the source and its password.");
}

} // namespace howdah::ui
