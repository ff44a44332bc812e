#include "ui/monitor/activity/activity_tab.h"

#include "core/base/amount.h"
#include "core/base/moment.h"
#include "core/cluster/ask_server.h"
#include "core/cluster/journal/host_history.h"
#include "core/history/query_comparison.h"
#include "core/remote/polling.h"
#include "core/run/survey/survey.h"
#include "ui/document/tasks.h"
#include "ui/monitor/activity/query_list.h"
#include "ui/monitor/activity/session_tree.h"
#include "ui/monitor/trouble_line.h"
#include "ui/monitor/view_switch.h"
#include "ui/widgets/confirmation.h"
#include "ui/widgets/text.h"

#include <QCheckBox>
#include <QComboBox>
#include <QPushButton>
#include <QVBoxLayout>

#include <numeric>
#include <utility>

namespace howdah::ui {

using namespace std::chrono_literals;

ActivityTab::ActivityTab(Workspace &workspace, const QString &member, bool readOnly, QWidget *parent)
    : MonitorTab(parent),
      workspace_(workspace),
      project_(workspace.monitor.project()),
      readOnly_(readOnly),
      prometheus_(project_, workspace.access().connect, workspace.access().knownHostsFile),
      member_(new QComboBox),
      switch_(new ViewSwitch),
      period_(new QComboBox),
      counts_(textLabel()),
      status_(mutedLabel()),
      trouble_(new TroubleLine),
      sessions_(new SessionTree),
      queries_(new QueryList),
      oldest_(textLabel()),
      outcome_(textLabel()),
      idle_(new QCheckBox(tr("Show id&le sessions"))),
      record_(new QPushButton(tr("Enable stat&istics and the log of slow statements…"))),
      cancel_(new QPushButton(tr("Cancel &query…"))),
      end_(new QPushButton(tr("Termi&nate session…")))
{
    member_->addItem({});
    for (const Host *host : project_.withRole(Role::Postgres))
        member_->addItem(host->name, host->name);
    member_->setSizeAdjustPolicy(QComboBox::AdjustToContents);
    setMember(member);
    auto *memberLabel = new QLabel(tr("Membe&r"));
    memberLabel->setBuddy(member_);
    switch_->addView(Sessions, tr("&Sessions"));
    switch_->addView(Queries, tr("&Top queries"));
    switch_->setCurrent(Sessions);
    queries_->hide();
    period_->setAccessibleName(tr("Period"));
    period_->setMaximumWidth(280);
    period_->hide();
    auto *head = new QHBoxLayout;
    head->addWidget(memberLabel);
    head->addWidget(member_);
    head->addWidget(switch_);
    head->addWidget(period_);
    head->addWidget(counts_, 1);
    head->addWidget(status_);
    auto *buttons = new QHBoxLayout;
    buttons->addWidget(idle_);
    buttons->addWidget(record_, 0, Qt::AlignLeft);
    buttons->addWidget(outcome_, 1);
    buttons->addWidget(cancel_);
    buttons->addWidget(end_);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(12, 2, 12, 8);
    layout->setSpacing(8);
    layout->addLayout(head);
    layout->addWidget(trouble_);
    layout->addWidget(sessions_, 1);
    layout->addWidget(queries_, 1);
    layout->addWidget(oldest_);
    layout->addLayout(buttons);
    connect(member_, &QComboBox::currentIndexChanged, this, [this](int index) {
        followLeader();
        if (isActive() && index > 0)
            Q_EMIT memberChosen(member_->currentData().toString());
    });
    connect(&workspace.monitor, &ClusterMonitor::changed, this, &ActivityTab::followLeader);
    connect(switch_, &ViewSwitch::chosen, this, &ActivityTab::changeView);
    connect(sessions_, &QTreeWidget::itemSelectionChanged, this, &ActivityTab::updateButtons);
    connect(period_, &QComboBox::activated, this, &ActivityTab::restart);
    connect(idle_, &QCheckBox::toggled, this, &ActivityTab::restart);
    connect(record_, &QPushButton::clicked, this, [this] {
        workspace_.document.edit(tr("Record statements"), {},
                                 [](Project &project) { project.postgres.statementStatistics = true; });
        requestTask(*this, {TaskId::Plan});
    });
    connect(cancel_, &QPushButton::clicked, this, [this] { askToEnd(SessionEnd::CancelQuery); });
    connect(end_, &QPushButton::clicked, this, [this] { askToEnd(SessionEnd::EndSession); });
    again_.setSingleShot(true);
    connect(&again_, &QTimer::timeout, this, &ActivityTab::look);
    followLeader();
    updateButtons();
}

void ActivityTab::setMember(const QString &member)
{
    member_->setCurrentIndex(std::max(0, member_->findData(member)));
}

/// Without a leader, the member that was shown stays.
void ActivityTab::followLeader()
{
    const ClusterStatus &status = workspace_.monitor.status();
    const bool hasLeader = project_.findHost(status.leader) != nullptr;
    QString member = member_->currentData().toString();
    if (member.isEmpty())
        member = hasLeader ? status.leader : shown_;
    member_->setItemText(0, hasLeader ? tr("Leader (%1)").arg(status.leader) : tr("Leader (none at present)"));
    for (const MemberStatus &one : status.members) {
        if (const int index = member_->findData(one.name); index > 0)
            member_->setItemText(index,
                                 one.isListed() ? QStringLiteral("%1 · %2").arg(one.name, one.roleName()) : one.name);
    }
    if (std::exchange(shown_, member) == member)
        return;
    outcome_->clear();
    restart();
}

void ActivityTab::setReadOnly(bool readOnly)
{
    readOnly_ = readOnly;
    updateButtons();
}

void ActivityTab::startPolling()
{
    look();
}

void ActivityTab::stopPolling()
{
    restart();
    if (!work_.isRunning())
        transport_.reset();
}

/// Clears the view, so that old sessions are never shown as current or as those of another member.
void ActivityTab::restart()
{
    ++generation_;
    again_.stop();
    if (pendingEnds_ == 0) {
        waiting_.clear();
        work_.requestStop();
    }
    sessions_->setActivity({});
    queries_->setQueries({});
    for (QLabel *label : {counts_, status_, oldest_})
        label->clear();
    status_->setText(isActive() ? tr("reading…") : QString());
    trouble_->setText({});
    updateButtons();
    if (isActive())
        look();
}

Result<> ActivityTab::connectTo(const QString &host, const Access &access, const std::stop_token &stop)
{
    if (transport_ && connectedHost_ == host)
        return {};
    transport_.reset();
    const Host *found = project_.findHost(host);
    if (found == nullptr)
        return fail(ErrorKind::Connect, tr("%1 is not responding").arg(host));
    HostAddress address = addressOf(project_, *found, access.knownHostsFile);
    address.isAutomatic = true;
    Result<std::unique_ptr<Transport>> made = access.connect(address, stop);
    if (!made)
        return fail(made.error());
    transport_ = std::move(*made);
    useForPolling(*transport_);
    connectedHost_ = host;
    return {};
}

template <typename Parse, typename Read>
void ActivityTab::ask(const QString &host, const Command &command, Parse parse, Read read, const OutputSink &sink)
{
    if (work_.isRunning()) {
        waiting_.append([this, host, command, parse, read, sink] { ask(host, command, parse, read, sink); });
        return;
    }
    const auto parsed = [parse](const QByteArray &output, const std::stop_token &stop) {
        if constexpr (std::is_invocable_v<Parse, QByteArray>)
            return parse(output);
        else
            return parse(output, stop);
    };
    using Answer = decltype(parsed({}, {}));
    again_.stop();
    work_.start(
        [this, access = workspace_.access(), host, command, parsed, sink](const std::stop_token &stop) -> Answer {
            if (const Result<> connected = connectTo(host, access, stop); !connected)
                return fail(connected.error());
            const Result<QByteArray> output = askServer(*transport_, host, command, stop, sink);
            return output ? parsed(*output, stop) : Answer(fail(output.error()));
        },
        [this, read](const Answer &answer) {
            const bool isLost =
                !answer && (answer.error().kind == ErrorKind::Connect || answer.error().kind == ErrorKind::Timeout);
            // A rejected login is not repeated every few seconds. For queries the server reads all their texts.
            const bool isSlow = (!transport_ && !isLost) || switch_->current() == Queries;
            if (isLost || (!answer && answer.error().kind == ErrorKind::Cancelled))
                transport_.reset();
            read(answer);
            if (!waiting_.isEmpty())
                waiting_.takeFirst()();
            else if (isActive())
                again_.start(isSlow ? 30s : 3s);
            else
                transport_.reset();
        });
}

void ActivityTab::look()
{
    const auto shownBy = [this](auto display) {
        return [this, display, generation = generation_](const auto &answer) {
            if (generation != generation_)
                return;
            if (answer)
                (this->*display)(*answer);
            else
                trouble_->setText(troubleText(answer.error()));
        };
    };
    if (member().isEmpty())
        return;
    if (switch_->current() == Sessions)
        ask(member(), activityCommand(project_, idle_->isChecked()), parseActivity,
            shownBy(&ActivityTab::showActivity));
    else if (const QDateTime moment = comparedMoment(); !moment.isValid())
        ask(member(), topQueriesCommand(project_), parseTopQueries, shownBy(&ActivityTab::showQueries));
    else
        ask(
            member(), topQueriesCommand(project_, comparedQueries),
            [this, host = member(), moment](const QByteArray &output, const std::stop_token &stop) {
                const Result<TopQueries> known = parseTopQueries(output);
                return known ? compareQueries(prometheus_, project_, host, *known, moment, stop) : known;
            },
            shownBy(&ActivityTab::showQueries));
}

/// An entry's data is a time, or the number of seconds before now.
QDateTime ActivityTab::comparedMoment() const
{
    const QVariant chosen = period_->currentData();
    return chosen.typeId() == QMetaType::Int ? QDateTime::currentDateTimeUtc().addSecs(-chosen.toInt())
                                             : chosen.toDateTime();
}

void ActivityTab::listPeriods()
{
    constexpr std::size_t listed = 10;
    period_->clear();
    period_->addItem(tr("Since the last reset"));
    period_->addItem(tr("The last hour, and the one before"), 3600);
    period_->addItem(tr("The last day, and the one before"), 86'400);
    const std::vector<JournalEntry> &all = workspace_.monitor.past().operations();
    for (std::size_t back = 1; back <= std::min(listed, all.size()); ++back) {
        const JournalEntry &entry = all[all.size() - back];
        period_->addItem(tr("Around %1: %2").arg(clockText(entry.from, QDateTime::currentDateTime()), entry.what),
                         std::max(entry.from, entry.to));
    }
}

void ActivityTab::changeView(int view)
{
    for (QWidget *part : std::initializer_list<QWidget *>{sessions_, idle_, oldest_, outcome_, cancel_, end_})
        part->setVisible(view == Sessions);
    queries_->setVisible(view == Queries);
    period_->setVisible(view == Queries && project_.monitoring.prometheus);
    listPeriods();
    restart();
}

void ActivityTab::showActivity(const Activity &activity)
{
    sessions_->setActivity(activity);
    QStringList words{tr("%n session(s)", nullptr, std::accumulate(activity.states.begin(), activity.states.end(), 0))};
    for (auto state = activity.states.begin(); state != activity.states.end(); ++state)
        words << QStringLiteral("%1 %2").arg(state.value()).arg(state.key());
    if (activity.blocked > 0)
        words << tr("%n waiting for lock(s)", nullptr, activity.blocked);
    if (activity.leftOut > 0)
        words << tr("%1 more not shown").arg(activity.leftOut);
    const ServerSession *oldest = oldestTransaction(activity);
    oldest_->setText(oldest == nullptr ? tr("No open transactions.")
                                       : tr("Oldest transaction: session %1, open for %2. Vacuum cannot remove rows "
                                            "deleted in the last %L3 transactions.")
                                             .arg(oldest->pid)
                                             .arg(durationText(1000 * *oldest->transactionSeconds))
                                             .arg(oldest->heldBack));
    showRead(words.join(QStringLiteral(" · ")));
    updateButtons();
}

void ActivityTab::showQueries(const TopQueries &top)
{
    queries_->setQueries(top.queries, top.comparedSeconds > 0);
    if (top.comparedSeconds > 0)
        return showRead(
            tr("Two periods of %1; the query whose time has grown most is first").arg(spanText(top.comparedSeconds)));
    showRead(tr("%1 of %L2 queries since pg_stat_statements was last reset; routine checks are hidden")
                 .arg(top.queries.size())
                 .arg(top.known));
}

void ActivityTab::showRead(const QString &counts)
{
    const QDateTime now = QDateTime::currentDateTime();
    counts_->setText(counts);
    status_->setText(tr("updated at %1").arg(clockText(now, now)));
    trouble_->setText({});
}

void ActivityTab::updateButtons()
{
    const ServerSession *session = sessions_->selected();
    cancel_->setEnabled(!readOnly_ && session != nullptr && session->state == QLatin1String("active"));
    end_->setEnabled(!readOnly_ && session != nullptr);
    record_->setVisible(switch_->current() == Queries && !project_.isForeign()
                        && !project_.postgres.statementStatistics);
    record_->setEnabled(!readOnly_);
    for (QPushButton *button : {record_, cancel_, end_})
        button->setToolTip(readOnly_ ? tr("Read-only mode is on") : QString());
}

void ActivityTab::askToEnd(SessionEnd how)
{
    const ServerSession *found = sessions_->selected();
    if (found == nullptr)
        return;
    const ServerSession session = *found;
    const bool cancels = how == SessionEnd::CancelQuery;
    const QString effect = cancels ? tr("The query fails with an error. The session stays connected.")
                                   : tr("Any open transaction is rolled back and the client is disconnected.");
    auto *question = new Confirmation(
        tr("Activity on %1").arg(member()),
        (cancels ? tr("Cancel the current query of session %1?") : tr("Terminate session %1?")).arg(whoText(session)),
        effect + QStringLiteral("\n\n") + session.query.left(400), this);
    QPushButton *go = question->addAnswer(cancels ? tr("Cancel &query") : tr("T&erminate session"), true);
    connect(go, &QPushButton::clicked, this, [this, host = member(), session, how] { end(host, session, how); });
    question->open();
}

void ActivityTab::end(const QString &host, const ServerSession &session, SessionEnd how)
{
    const QString what = how == SessionEnd::CancelQuery ? tr("Cancel the query of session %1").arg(whoText(session))
                                                        : tr("Terminate session %1").arg(whoText(session));
    ++pendingEnds_;
    ask(
        host, endCommand(project_, session, how),
        [](const QByteArray &output) {
            return Result<QString>(output.trimmed() == "t" ? tr("Done") : tr("Already ended"));
        },
        [this, host, what, began = QDateTime::currentDateTimeUtc()](const Result<QString> &outcome) {
            --pendingEnds_;
            JournalEntry entry = askedHere(began, what, outcome ? *outcome : outcome.error().what);
            entry.host = host;
            if (workspace_.monitor.project().id == project_.id) // the event history is that of the monitored project
                workspace_.monitor.log().add(entry);
            outcome_->setText(QStringLiteral("%1: %2").arg(what, entry.outcome));
            if (transport_ && !project_.isForeign())
                recordOnMember(entry);
        },
        ownChannel());
    look();
}

/// The tab is connected to one member only. The next operation copies the entry to the others.
void ActivityTab::recordOnMember(const JournalEntry &entry)
{
    ++pendingEnds_;
    waiting_.prepend([this, entry] {
        ask(
            entry.host, appendHistoryCommand(project_, {entry}), [](const QByteArray &) { return Result<>(); },
            [this](const Result<> &) { --pendingEnds_; }, ownChannel());
    });
}

} // namespace howdah::ui
