#include "ui/monitor/copies/kept_copies_dialog.h"

#include "core/base/moment.h"
#include "core/workflow/runner.h"
#include "ui/document/questions/question_stack.h"
#include "ui/document/sentence.h"
#include "ui/monitor/close_behind.h"
#include "ui/monitor/operations/workflow_dialog.h"
#include "ui/widgets/inline_question.h"
#include "ui/widgets/screen_room.h"
#include "ui/widgets/text.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QHeaderView>
#include <QPushButton>
#include <QTreeWidget>
#include <QVBoxLayout>

namespace howdah::ui {

namespace {

class CopyRemovalDialog final : public WorkflowDialog {
public:
    CopyRemovalDialog(Workspace &workspace, ComparedPlan plan, QWidget *parent)
        : WorkflowDialog(workspace,
                         {KeptCopiesDialog::tr("Remove a kept copy"), QStringLiteral("kept-copies.md"),
                          KeptCopiesDialog::tr("Remove permanently"), plan.forecast.title},
                         Source::Snapshot, parent)
    {
        setPlan(std::move(plan));
    }

    void replan() override { refresh(); } // it has no inputs
};

} // namespace

KeptCopiesDialog::KeptCopiesDialog(Workspace &workspace, QWidget *parent)
    : QDialog(parent),
      workspace_(workspace),
      status_(textLabel()),
      table_(new QTreeWidget),
      problem_(new InlineQuestion(Tone::Warn)),
      connection_(new InlineQuestion(Tone::Ok)),
      open_(new QPushButton(tr("&Open"))),
      stop_(new QPushButton(tr("&Stop server"))),
      remove_(new QPushButton(tr("Re&move…"))),
      reload_(new QPushButton(tr("&Refresh")))
{
    setProperty("helpTopic", QStringLiteral("kept-copies.md"));
    setWindowModality(Qt::WindowModal);
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("Kept copies: %1").arg(workspace.monitor.project().cluster));
    resizeWithinScreen(*this, 940, 480);
    auto *close = new QPushButton(tr("Close"));
    close->setDefault(true);
    reload_->setAutoDefault(false);
    auto *footer = new QHBoxLayout;
    footer->addWidget(reload_);
    footer->addStretch(1);
    footer->addWidget(close);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(18, 14, 18, 12);
    layout->setSpacing(12);
    layout->addWidget(new QuestionStack(workspace.interaction));
    layout->addWidget(makeListPage(), 1);
    layout->addLayout(footer);

    connect(close, &QPushButton::clicked, this, &KeptCopiesDialog::reject);
    connect(reload_, &QPushButton::clicked, this, &KeptCopiesDialog::reload);
    connect(open_, &QPushButton::clicked, this, [this] { request(Action::Open); });
    connect(stop_, &QPushButton::clicked, this, [this] { request(Action::Close); });
    connect(remove_, &QPushButton::clicked, this, [this] { request(Action::Remove); });
    connect(table_, &QTreeWidget::currentItemChanged, &reading_, [this] { showSelected(); });
    showSelected();
}

QWidget *KeptCopiesDialog::makeListPage()
{
    table_->setHeaderLabels({tr("Host"), tr("Path"), tr("Kind"), tr("Created"), tr("Size"), tr("State")});
    table_->setAccessibleName(tr("Kept copies"));
    table_->setRootIsDecorated(false);
    table_->setTextElideMode(Qt::ElideLeft);
    table_->header()->setStretchLastSection(false);
    table_->header()->setSectionResizeMode(QHeaderView::ResizeToContents);
    table_->header()->setSectionResizeMode(1, QHeaderView::Stretch);
    open_->setToolTip(tr("Start a read-only server on the copy for %1 hours").arg(KeptCopyWorkflow::defaultHours));
    QPushButton *copyCommand = connection_->addButton(tr("Cop&y command"));
    copyCommand->setAutoDefault(false);
    connect(copyCommand, &QPushButton::clicked, this, [this] {
        if (const KeptCopy *copy = selected())
            QGuiApplication::clipboard()->setText(psqlCommandFor(workspace_.monitor.project(), *copy));
    });

    auto *page = new QWidget;
    auto *column = new QVBoxLayout(page);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(10);
    column->addWidget(status_);
    column->addWidget(table_, 1);
    auto *buttons = new QHBoxLayout;
    column->addLayout(buttons);
    for (QPushButton *button : {open_, stop_, remove_}) {
        button->setAutoDefault(false);
        button->setProperty("changesHosts", true);
        buttons->addWidget(button);
    }
    buttons->addStretch(1);
    column->addWidget(connection_);
    column->addWidget(problem_);
    return page;
}

void KeptCopiesDialog::reload()
{
    if (reading_.isRunning() || isAwaiting_)
        return;
    status_->setText(tr("Reading the members…"));
    reload_->setEnabled(false);
    const ClusterSession::Options access{workspace_.access().connect, workspace_.access().knownHostsFile};
    reading_.start(
        [access, project = workspace_.monitor.project()](const std::stop_token &stop) {
            ClusterSession session(project, access);
            return listKeptCopies(session, stop);
        },
        [this](const Result<KeptCopies> &list) {
            reload_->setEnabled(true);
            setCopies(list.value_or(KeptCopies()));
            if (!list) {
                status_->setText(tr("Could not read the members."));
                showProblem(list.error());
            }
        });
    showSelected();
}

void KeptCopiesDialog::setCopies(KeptCopies list)
{
    const QString before = selected() == nullptr ? QString() : selected()->location();
    table_->clear();
    list_ = std::move(list);
    for (const KeptCopy &copy : list_.copies) {
        const QString created =
            copy.created.isValid() ? clockText(copy.created, QDateTime::currentDateTimeUtc()) : QString();
        auto *row = new QTreeWidgetItem(
            table_, {copy.host, copy.path(), copy.kindText(), created, copy.sizeText(), copy.stateText()});
        row->setToolTip(1, copy.path().toHtmlEscaped());
        if (table_->topLevelItemCount() == 1 || copy.location() == before)
            table_->setCurrentItem(row);
    }
    QString status = list_.copies.empty()
                         ? tr("No kept copies.")
                         : tr("A restore or a reinitialization keeps these data directories until you remove them.");
    if (!list_.failures.isEmpty())
        status += QLatin1Char(' ') + tr("Could not read %1.").arg(list_.failures.keys().join(QStringLiteral(", ")));
    status_->setText(status);
    showSelected();
}

const KeptCopy *KeptCopiesDialog::selected() const
{
    const auto row = static_cast<std::size_t>(table_->currentIndex().row());
    return row < list_.copies.size() ? &list_.copies[row] : nullptr;
}

ComparedPlan KeptCopiesDialog::preview(Action action, const KeptCopy &copy) const
{
    Snapshot snapshot = monitorSnapshot(workspace_);
    snapshot.facts = list_.facts;
    snapshot.failures = list_.failures;
    const auto workflow = std::make_shared<KeptCopyWorkflow>(action, copy);
    return {planWorkflow(*workflow, std::move(snapshot)), workflow};
}

void KeptCopiesDialog::showSelected()
{
    const KeptCopy *copy = selected();
    const bool isOpen = copy != nullptr && copy->state == KeptCopy::State::Open;
    const bool canAct = copy != nullptr && !workspace_.isReadOnly() && !reading_.isRunning() && !isAwaiting_;
    open_->setEnabled(canAct && !isOpen);
    stop_->setEnabled(canAct && isOpen);
    remove_->setEnabled(canAct && !isOpen);
    problem_->hide();
    connection_->setVisible(isOpen);
    if (isOpen) {
        connection_->setHeadline(tr("To connect, run on %1:").arg(copy->host));
        connection_->setEvidence(psqlCommandFor(workspace_.monitor.project(), *copy));
    }
}

void KeptCopiesDialog::showProblem(const Error &error)
{
    showErrorIn(*problem_, workspace_.monitor.project(), error);
    problem_->show();
}

void KeptCopiesDialog::request(Action action)
{
    const KeptCopy *copy = selected();
    if (copy == nullptr)
        return;
    ComparedPlan plan = preview(action, *copy);
    if (plan.forecast.refused) {
        showProblem(*plan.forecast.refused);
    } else if (plan.forecast.peril.isNone()) {
        await(&OperationRun::launch(workspace_, std::move(plan)));
    } else {
        auto *dialog = new CopyRemovalDialog(workspace_, std::move(plan), this);
        connect(dialog, &WorkflowDialog::started, this, &KeptCopiesDialog::await);
        dialog->open();
    }
}

/// The list stays open, because it has the command that connects to an opened copy. A failure is shown in the Operations panel.
void KeptCopiesDialog::await(Run *run)
{
    isAwaiting_ = true;
    status_->setText(tr("In progress: %1").arg(run->title()));
    showSelected();
    connect(run, &Run::finished, this, [this, run] {
        isAwaiting_ = false;
        if (run->end().value_or(RunEnd()).hasSucceeded()) {
            reload();
            return;
        }
        Q_EMIT workspace_.operations.showRequested(run);
        reject();
    });
}

void KeptCopiesDialog::reject()
{
    reading_.requestStop();
    closeBehind(reading_, *this);
}

} // namespace howdah::ui
