#include "ui/wizard/review/review_page.h"

#include "core/plan/restore/verified_restore.h"
#include "ui/theme/icons.h"
#include "ui/widgets/card.h"
#include "ui/widgets/empty_text.h"
#include "ui/widgets/inline_question.h"
#include "ui/widgets/save_file.h"
#include "ui/widgets/text.h"
#include "ui/wizard/review/gate_list.h"
#include "ui/wizard/review/item_view.h"
#include "ui/wizard/review/new_defaults_card.h"
#include "ui/wizard/review/plan_model.h"
#include "ui/wizard/review/plan_summary_view.h"
#include "ui/wizard/review/stale_files_card.h"

#include <QHBoxLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QShortcut>
#include <QShowEvent>
#include <QSortFilterProxyModel>
#include <QTabWidget>
#include <QTreeView>
#include <QVBoxLayout>

#include <algorithm>

namespace howdah::ui {

ReviewPage::ReviewPage(Workspace &workspace, QWidget *parent)
    : Page(tr("Review"), {}, parent),
      workspace_(workspace),
      compare_(new QPushButton),
      export_(new QPushButton(icon(QStringLiteral("document-export")), tr("E&xport plan…"))),
      deploy_(new QPushButton),
      running_(new InlineQuestion(Tone::Accent)),
      notice_(new InlineQuestion(Tone::Warn)),
      staleFiles_(new StaleFilesCard(workspace)),
      newDefaults_(new NewDefaultsCard(workspace)),
      tabs_(new QTabWidget),
      filter_(new QLineEdit),
      tree_(new QTreeView),
      plan_(new PlanModel(this)),
      filtered_(new QSortFilterProxyModel(this)),
      first_(new ItemView),
      second_(new ItemView),
      summaryView_(new PlanSummaryView),
      list_(new GateList),
      reason_(textLabel())
{
    makeHead();
    makeShortcuts();
    tabs_->setDocumentMode(true);
    tabs_->addTab(makeSummaryTab(), tr("S&ummary"));
    tabs_->addTab(makeFilesTab(), tr("F&iles and commands"));
    running_->setHeadline(tr("A deployment is running."));
    running_->setDetail(tr("Follow or stop the deployment on the Deploy page."));
    connect(running_->addButton(tr("Go to Deploy")), &QPushButton::clicked, this, &ReviewPage::runRequested);
    body()->addWidget(running_);
    body()->addWidget(notice_);
    body()->addWidget(staleFiles_);
    connect(staleFiles_, &StaleFilesCard::compareRequested, this, &ReviewPage::compare);
    body()->addWidget(newDefaults_);
    connect(newDefaults_, &NewDefaultsCard::compareRequested, this, &ReviewPage::compare);
    body()->addWidget(tabs_, 1);
    notice_->setVisible(false);

    connect(list_, &GateList::acceptRequested, &workspace_.document, &ProjectDocument::acceptWarning);
    connect(&workspace_.document, &ProjectDocument::changed, this, &ReviewPage::refresh);
    connect(&workspace_.vault, &SecretVault::changed, this, &ReviewPage::refresh);
    connect(&workspace_.vault, &SecretVault::statusChanged, this, &ReviewPage::refresh);
    connect(&workspace_.comparison, &Comparison::changed, this, &ReviewPage::refresh);
    connect(&workspace_.comparison, &Comparison::runningChanged, this, [this](bool running) {
        if (running)
            comparingSince_ = QDateTime::currentDateTimeUtc();
        refresh();
    });
    connect(&workspace_.knowledge, &HostKnowledge::changed, this, &ReviewPage::refresh);
    connect(&history_, &RunHistory::changed, this, &ReviewPage::refreshSummary);
    connect(&workspace_.deployment, &Deployment::started, this, &ReviewPage::refresh);
    connect(&workspace_.deployment, &Deployment::finished, this, &ReviewPage::refresh);
    connect(&workspace_.operations, &Operations::ended, this, &ReviewPage::refresh);
    age_.setInterval(20'000);
    connect(&age_, &QTimer::timeout, this, &ReviewPage::refresh);
    age_.start();
    refresh();
}

void ReviewPage::makeHead()
{
    addToHead(compare_);
    addToHead(export_);
    addToHead(deploy_);
    deploy_->setProperty("changesHosts", true);
    connect(compare_, &QPushButton::clicked, this, [this] {
        if (workspace_.comparison.isRunning()) {
            workspace_.comparison.requestStop();
        } else {
            compare();
        }
    });
    connect(export_, &QPushButton::clicked, this, &ReviewPage::exportPlan);
    connect(deploy_, &QPushButton::clicked, this, &ReviewPage::deploy);
}

QWidget *ReviewPage::makeTree()
{
    filter_->setPlaceholderText(tr("Filter"));
    filter_->setAccessibleName(tr("Filter files and commands"));
    filter_->setClearButtonEnabled(true);
    filter_->addAction(icon(QStringLiteral("view-filter")), QLineEdit::LeadingPosition);
    filtered_->setSourceModel(plan_);
    filtered_->setRecursiveFilteringEnabled(true);
    filtered_->setAutoAcceptChildRows(true);
    filtered_->setFilterCaseSensitivity(Qt::CaseInsensitive);
    tree_->setModel(filtered_);
    tree_->setItemDelegate(new PlanDelegate(tree_));
    tree_->setHeaderHidden(true);
    tree_->setUniformRowHeights(true);
    tree_->setIndentation(14);
    tree_->setSelectionMode(QAbstractItemView::ExtendedSelection);
    tree_->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    tree_->setAccessibleName(tr("Files and commands"));
    tree_->setFrameShape(QFrame::NoFrame);
    nothing_ = new EmptyText(tree_);
    auto *card = new Card;
    auto *search = new QWidget;
    auto *row = new QHBoxLayout(search);
    row->setContentsMargins(8, 8, 8, 8);
    row->addWidget(filter_);
    card->body()->setSpacing(0);
    card->body()->addWidget(search);
    card->fill(tree_);
    card->setMinimumWidth(190);

    connect(filter_, &QLineEdit::textChanged, this, [this](const QString &text) {
        filtered_->setFilterFixedString(text);
        tree_->expandAll();
    });
    connect(tree_->selectionModel(), &QItemSelectionModel::selectionChanged, this, &ReviewPage::showItems);
    connect(tree_, &QTreeView::activated, this, [this](const QModelIndex &index) {
        if (plan_->item(filtered_->mapToSource(index)) != nullptr)
            first_->view()->setFocus();
    });
    return card;
}

void ReviewPage::makeShortcuts()
{
    const auto on = [this](const QKeySequence &keys, auto action) {
        auto *shortcut = new QShortcut(keys, this);
        shortcut->setContext(Qt::WidgetWithChildrenShortcut);
        connect(shortcut, &QShortcut::activated, this, [this, action] {
            tabs_->setCurrentIndex(1); // they all act on the files
            action();
        });
    };
    on(QKeySequence(Qt::Key_F7), [this] { first_->view()->goToChange(false); });
    on(QKeySequence(Qt::SHIFT | Qt::Key_F7), [this] { first_->view()->goToChange(true); });
    on(QKeySequence(QKeySequence::Find), [this] {
        filter_->setFocus();
        filter_->selectAll();
    });
}

void ReviewPage::showEvent(QShowEvent *event)
{
    Page::showEvent(event);
    workspace_.protection.refresh();
    if (!event->spontaneous())
        tabs_->setCurrentIndex(0);
}

void ReviewPage::compare()
{
    if (workspace_.comparison.isRunning() || !cannotCompare().isEmpty())
        return;
    workspace_.compare();
}

QString ReviewPage::cannotCompare() const
{
    if (workspace_.deployment.isRunning())
        return tr("A deployment is running.");
    if (workspace_.document.project().hosts.empty())
        return tr("The project has no hosts yet.");
    if (workspace_.document.hasProblems())
        return tr("The project has problems. Fix them first.");
    if (workspace_.vault.status() != SecretVault::Status::Open)
        return tr("The secrets are unavailable.");
    if (!workspace_.missingSecrets().isEmpty())
        return tr("Secrets are missing; see “Before you deploy”.");
    return {};
}

void ReviewPage::refresh()
{
    gate_ = deployGate(workspace_, QDateTime::currentDateTimeUtc());
    if (shown_ != gate_.compared) {
        shown_ = gate_.compared;
        if (shown_)
            history_.read(shown_->project.cluster);
        staleFiles_->setComparison(shown_);
        newDefaults_->setComparison(shown_);
        showPlan();
    }
    // An empty list would report that there are no blockers.
    if (gate_.items.empty() && !gate_.open)
        list_->setItems({{State::Waiting, gate_.reason, {}, {}, false}});
    else
        list_->setItems(gate_.items);
    refreshButtons();
    refreshSummary();
    refreshNotice();
}

void ReviewPage::refreshButtons()
{
    const bool comparing = workspace_.comparison.isRunning();
    const QString why = cannotCompare();
    compare_->setText(comparing ? tr("Stop") : shown_ ? tr("Compare a&gain") : tr("Comp&are"));
    compare_->setEnabled(comparing || why.isEmpty());
    compare_->setToolTip(comparing ? QString() : why);
    export_->setEnabled(shown_ && shown_->isComplete());
    deploy_->setText(gate_.nothingToDo ? tr("Re&peat verification") : tr("De&ploy…"));
    deploy_->setEnabled(gate_.open);
    deploy_->setToolTip(gate_.reason);
    // One primary button: what comes next.
    const bool first = !gate_.open && why.isEmpty();
    compare_->setDefault(first && !comparing);
    compare_->setIcon(icon(comparing ? QStringLiteral("media-playback-stop") : QStringLiteral("view-refresh")));
    deploy_->setDefault(gate_.open && gate_.losses == 0);
    reason_->setText(gate_.reason);
    reason_->setVisible(!gate_.open);
    const bool isBlocked =
        std::ranges::any_of(gate_.items, [](const GateItem &item) { return item.state == State::Problem; });
    notes_->setTone(isBlocked ? std::optional(Tone::Problem) : std::nullopt);
}

QString ReviewPage::progressText() const
{
    QStringList waiting;
    int answered = 0;
    const auto &hosts = workspace_.document.project().hosts;
    for (const Host &host : hosts) {
        const HostAnswer answer = workspace_.knowledge.answer(host.name);
        if (comparingSince_.isValid() && answer.when.isValid() && answer.when >= comparingSince_)
            ++answered;
        else
            waiting << host.name;
    }
    const QString count = tr("%1 of %2 hosts responded").arg(answered).arg(hosts.size());
    return waiting.isEmpty()
               ? count + QLatin1Char('.')
               : count + QStringLiteral("; ") + tr("waiting for %1.").arg(waiting.join(QStringLiteral(", ")));
}

void ReviewPage::refreshNotice()
{
    const bool comparing = workspace_.comparison.isRunning();
    const bool running = workspace_.deployment.isRunning();
    if (running)
        setSubtitle(tr("The hosts are being changed. Compare again when the deployment has finished."));
    else if (comparing)
        setSubtitle(tr("Comparing the project with the hosts. %1").arg(progressText()));
    else if (!shown_)
        setSubtitle(tr("Compare the project with the hosts to preview all changes. The hosts are not modified."));
    else if (!shown_->isComplete() || !shown_->plan.blocked.empty())
        setSubtitle(tr("Cannot deploy yet: see “Before you deploy”."));
    else if (gate_.nothingToDo)
        setSubtitle(tr("Nothing to do: %1 hosts match the project.").arg(shown_->project.hosts.size()));
    else
        setSubtitle(workspace_.hasUnfinishedDeployment() ? tr("These are the remaining steps of the deployment.")
                                                         : tr("Nothing has been changed yet."));
    running_->setVisible(running);
    notice_->setVisible(!gate_.stale.isEmpty() && !comparing && !running);
    notice_->setHeadline(tr("Compare again before you deploy."));
    notice_->setDetail(gate_.stale);
    nothing_->setText(!shown_ && running ? tr("A deployment is running.")
                      : !shown_ ? tr("Click “Compare” to list every file and command before anything is changed.")
                      : plan_->rowCount() > 0 ? tr("Nothing matches the filter.")
                      : gate_.nothingToDo     ? tr("Nothing to do.")
                                              : tr("There is no plan."));
    first_->setNothing(!whyNoPlan().isEmpty() ? whyNoPlan()
                       : shown_->plan.steps.empty()
                           ? summary_.headline
                           : tr("Select an entry on the left. Ctrl+click shows a second one below."));
}

void ReviewPage::exportPlan()
{
    if (!shown_)
        return;
    const QString text =
        summaryText(summary_) + QLatin1Char('\n') + planText(shown_->project, shown_->plan, shown_->when);
    askWhereToSave(this, tr("Export the plan"), QStringLiteral("%1-plan.txt").arg(shown_->project.cluster),
                   tr("Text (*.txt)"), [this, text](const QString &path) {
                       const QString problem = writeText(path, text);
                       setSubtitle(problem.isEmpty() ? tr("Saved %1").arg(path)
                                                     : tr("Could not write %1: %2").arg(path, problem));
                   });
}

void ReviewPage::deploy()
{
    refresh();
    if (!gate_.open)
        return;
    if (gate_.nothingToDo)
        Q_EMIT verificationRequested(shown_);
    else
        Q_EMIT confirmationRequested();
}

} // namespace howdah::ui
