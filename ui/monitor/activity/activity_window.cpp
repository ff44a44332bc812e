#include "ui/monitor/activity/activity_window.h"

#include "core/base/moment.h"
#include "core/cluster/ask_server.h"
#include "core/run/survey/survey.h"
#include "ui/monitor/activity/query_list.h"
#include "ui/monitor/activity/session_tree.h"
#include "ui/monitor/close_behind.h"
#include "ui/monitor/trouble_line.h"
#include "ui/monitor/view_switch.h"
#include "ui/widgets/text.h"

#include <QMessageBox>
#include <QPushButton>
#include <QVBoxLayout>

#include <numeric>
#include <utility>

namespace howdah::ui {

using namespace std::chrono_literals;

ActivityWindow::ActivityWindow(Workspace &workspace, const QString &member, bool readOnly, QWidget *parent)
    : QDialog(parent),
      workspace_(workspace),
      project_(workspace.monitor.project()),
      member_(member),
      readOnly_(readOnly),
      switch_(new ViewSwitch),
      counts_(textLabel()),
      status_(mutedLabel()),
      trouble_(new TroubleLine),
      sessions_(new SessionTree),
      queries_(new QueryList),
      oldest_(textLabel()),
      outcome_(textLabel()),
      cancel_(new QPushButton(tr("Cancel &query…"))),
      end_(new QPushButton(tr("&End session…")))
{
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("Activity of %1").arg(member));
    resize(980, 560);
    switch_->addView(Sessions, tr("&Sessions"));
    switch_->addView(Queries, tr("&Top queries"));
    switch_->setCurrent(Sessions);
    queries_->hide();
    for (QPushButton *button : {cancel_, end_})
        button->setAutoDefault(false);
    auto *head = new QHBoxLayout;
    head->addWidget(switch_);
    head->addWidget(counts_, 1);
    head->addWidget(status_);
    auto *buttons = new QHBoxLayout;
    buttons->addWidget(outcome_, 1);
    buttons->addWidget(cancel_);
    buttons->addWidget(end_);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(12, 10, 12, 12);
    layout->setSpacing(8);
    layout->addLayout(head);
    layout->addWidget(trouble_);
    layout->addWidget(sessions_, 1);
    layout->addWidget(queries_, 1);
    layout->addWidget(oldest_);
    layout->addLayout(buttons);
    connect(switch_, &ViewSwitch::chosen, this, &ActivityWindow::changeView);
    connect(sessions_, &QTreeWidget::itemSelectionChanged, this, &ActivityWindow::updateButtons);
    connect(cancel_, &QPushButton::clicked, this, [this] { askToEnd(SessionEnd::CancelQuery); });
    connect(end_, &QPushButton::clicked, this, [this] { askToEnd(SessionEnd::EndSession); });
    again_.setSingleShot(true);
    connect(&again_, &QTimer::timeout, this, &ActivityWindow::look);
    updateButtons();
}

void ActivityWindow::reject()
{
    again_.stop();
    waiting_.clear();
    work_.requestStop();
    closeBehind(work_, *this);
}

Result<> ActivityWindow::connectToMember(const Access &access, const std::stop_token &stop)
{
    if (transport_)
        return {};
    const Host *host = project_.findHost(member_);
    if (host == nullptr)
        return fail(ErrorKind::Connect, tr("%1 does not answer").arg(member_));
    Result<std::unique_ptr<Transport>> made = access.connect(addressOf(project_, *host, access.knownHostsFile), stop);
    if (!made)
        return fail(made.error());
    transport_ = std::move(*made);
    return {};
}

template <typename Parse, typename Read> void ActivityWindow::ask(const Command &command, Parse parse, Read read)
{
    if (work_.isRunning()) {
        waiting_.append([this, command, parse, read] { ask(command, parse, read); });
        return;
    }
    using Answer = std::invoke_result_t<Parse, QByteArray>;
    again_.stop();
    work_.start(
        [this, access = workspace_.access(), command, parse](const std::stop_token &stop) -> Answer {
            if (const Result<> connected = connectToMember(access, stop); !connected)
                return fail(connected.error());
            const Result<QByteArray> output = askServer(*transport_, member_, command, stop);
            return output ? parse(*output) : Answer(fail(output.error()));
        },
        [this, read](const Answer &answer) {
            const bool isLost =
                !answer && (answer.error().kind == ErrorKind::Connect || answer.error().kind == ErrorKind::Timeout);
            // A rejected login is not repeated every few seconds. For queries the server reads all their texts.
            const bool isSlow = (!transport_ && !isLost) || switch_->current() == Queries;
            if (isLost)
                transport_.reset();
            read(answer);
            if (!waiting_.isEmpty())
                waiting_.takeFirst()();
            else if (isVisible())
                again_.start(isSlow ? 30s : 3s);
        });
}

void ActivityWindow::look()
{
    const auto shownBy = [this](auto display) {
        return [this, display, view = switch_->current()](const auto &answer) {
            if (view != switch_->current())
                return;
            if (answer)
                (this->*display)(*answer);
            else
                trouble_->setText(troubleText(answer.error()));
        };
    };
    if (switch_->current() == Sessions)
        ask(activityCommand(project_), parseActivity, shownBy(&ActivityWindow::showActivity));
    else
        ask(topQueriesCommand(project_), parseTopQueries, shownBy(&ActivityWindow::showQueries));
}

void ActivityWindow::changeView(int view)
{
    for (QWidget *part : std::initializer_list<QWidget *>{sessions_, oldest_, outcome_, cancel_, end_})
        part->setVisible(view == Sessions);
    queries_->setVisible(view == Queries);
    counts_->clear();
    status_->clear();
    trouble_->setText({});
    if (isVisible())
        look();
}

void ActivityWindow::showActivity(const Activity &activity)
{
    sessions_->setActivity(activity);
    QStringList words{tr("%n session(s)", nullptr, std::accumulate(activity.states.begin(), activity.states.end(), 0))};
    for (auto state = activity.states.begin(); state != activity.states.end(); ++state)
        words << QStringLiteral("%1 %2").arg(state.value()).arg(state.key());
    if (activity.blocked > 0)
        words << tr("%n wait(s) for locks", nullptr, activity.blocked);
    if (activity.leftOut > 0)
        words << tr("%1 more than are shown").arg(activity.leftOut);
    const ServerSession *oldest = oldestTransaction(activity);
    oldest_->setText(
        oldest == nullptr
            ? tr("No session is in a transaction.")
            : tr("Oldest transaction: session %1, for %2. Vacuum leaves what was deleted in the last %L3 transactions.")
                  .arg(oldest->pid)
                  .arg(durationText(1000 * *oldest->transactionSeconds))
                  .arg(oldest->heldBack));
    showRead(words.join(QStringLiteral(" · ")));
    updateButtons();
}

void ActivityWindow::showQueries(const TopQueries &top)
{
    queries_->setQueries(top.queries);
    showRead(tr("%1 of %L2 queries, since the figures of pg_stat_statements were last reset")
                 .arg(top.queries.size())
                 .arg(top.known));
}

void ActivityWindow::showRead(const QString &counts)
{
    const QDateTime now = QDateTime::currentDateTime();
    counts_->setText(counts);
    status_->setText(tr("read at %1").arg(clockText(now, now)));
    trouble_->setText({});
}

void ActivityWindow::updateButtons()
{
    const ServerSession *session = sessions_->selected();
    cancel_->setEnabled(!readOnly_ && session != nullptr && session->state == QLatin1String("active"));
    end_->setEnabled(!readOnly_ && session != nullptr);
    for (QPushButton *button : {cancel_, end_})
        button->setToolTip(readOnly_ ? tr("Read-only is on") : QString());
}

void ActivityWindow::askToEnd(SessionEnd how)
{
    const ServerSession *found = sessions_->selected();
    if (found == nullptr)
        return;
    const ServerSession session = *found;
    const bool cancels = how == SessionEnd::CancelQuery;
    auto *question = new QMessageBox(QMessageBox::Warning, windowTitle(),
                                     cancels ? tr("Cancel what session %1 does?").arg(whoText(session))
                                             : tr("End session %1?").arg(whoText(session)),
                                     QMessageBox::Cancel, this);
    question->setTextFormat(Qt::PlainText);
    question->setInformativeText((cancels ? tr("Its query ends with an error; the session stays.")
                                          : tr("Its transaction is rolled back, and its client loses the connection."))
                                 + QStringLiteral("\n\n") + session.query.left(400));
    question->setAttribute(Qt::WA_DeleteOnClose);
    QPushButton *go =
        question->addButton(cancels ? tr("Cancel the &query") : tr("&End the session"), QMessageBox::DestructiveRole);
    go->setProperty("tone", QStringLiteral("danger"));
    question->setDefaultButton(QMessageBox::Cancel);
    connect(go, &QPushButton::clicked, this, [this, session, how] { end(session, how); });
    question->open();
}

void ActivityWindow::end(const ServerSession &session, SessionEnd how)
{
    const QString what = how == SessionEnd::CancelQuery ? tr("Cancel what session %1 does").arg(whoText(session))
                                                        : tr("End session %1").arg(whoText(session));
    ask(
        endCommand(project_, session, how),
        [](const QByteArray &output) {
            return Result<QString>(output.trimmed() == "t" ? tr("Done") : tr("It had ended by itself"));
        },
        [this, what, began = QDateTime::currentDateTimeUtc()](const Result<QString> &outcome) {
            JournalEntry entry = askedHere(began, what, outcome ? *outcome : outcome.error().what);
            entry.host = member_;
            workspace_.monitor.log().add(entry);
            outcome_->setText(QStringLiteral("%1: %2").arg(what, entry.outcome));
        });
    look();
}

} // namespace howdah::ui
