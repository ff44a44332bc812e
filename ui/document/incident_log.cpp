#include "ui/document/incident_log.h"

#include "core/cluster/journal/host_history.h"
#include "ui/document/hand_over.h"

#include <algorithm>
#include <utility>

namespace howdah::ui {

IncidentLog::IncidentLog(QObject *parent) : QObject(parent)
{
    again_.setSingleShot(true);
    again_.setInterval(std::chrono::seconds(30));
    connect(&again_, &QTimer::timeout, this, [this] { read(true); });
}

void IncidentLog::clear()
{
    useWatch({}, nullptr);
    facts_.clear();
    marks_.clear();
    readUntil_.clear();
    operations_.clear();
    incidents_.clear();
}

void IncidentLog::useWatch(const Project &project, ClusterWatch *watch)
{
    ++generation_;
    project_ = project;
    watch_ = watch;
    state_.clear();
}

void IncidentLog::read(bool isUrgent)
{
    if (watch_ == nullptr || !(isUrgent || due_.hasExpired()))
        return;
    due_.setRemainingTime(std::chrono::seconds(30));
    requestMarks();
    if (!project_.isForeign())
        requestOperations();
}

void IncidentLog::requestMarks()
{
    const QDateTime now = QDateTime::currentDateTimeUtc();
    // The polls of a host pause while it is read, so the time limit is short.
    const auto command = [now, project = project_, history = patroniHistoryOf(facts_),
                          read = readUntil_](const QString &host) {
        return journalMarksCommand(project, history, read.value(host, now.addDays(-30)).addSecs(-600), now,
                                   std::chrono::seconds(3));
    };
    const auto handler = [this, now, generation = generation_](const QString &host, const CommandOutput &output) {
        handOver(this, [this, now, generation, host, marks = parseJournalMarks(host, output.out)] {
            if (generation != generation_)
                return;
            if (!patroniHistoryOf(facts_).isEmpty())
                readUntil_.insert(host, now);
            addMarks(marks);
        });
    };
    watch_->runOnHosts(QStringLiteral("marks"), {command, handler});
}

void IncidentLog::requestOperations()
{
    const auto handler = [this, generation = generation_](const QString &, const CommandOutput &output) {
        handOver(this, [this, generation, entries = parseHostHistory(output.out)] {
            constexpr std::ptrdiff_t kept = 10 * hostHistoryLimit;
            if (generation != generation_)
                return;
            operations_ = mergeHostHistories(std::move(operations_), entries);
            operations_.erase(operations_.begin(), operations_.end() - std::min(std::ssize(operations_), kept));
            derive();
        });
    };
    watch_->runOnHosts(QStringLiteral("operations"),
                       {[command = readHistoryCommand(project_)](const QString &) { return command; }, handler});
}

void IncidentLog::follow(const Project &project, const ClusterFacts &facts, bool hasOutage)
{
    project_ = project;
    facts_ = facts;
    QString state = QStringLiteral("%1 %2").arg(patroniHistoryOf(facts).size()).arg(static_cast<int>(hasOutage));
    for (const HostFacts &host : facts)
        state += host.bootId;
    if (std::exchange(state_, state) != state) {
        read(true);
        again_.start();
    }
    derive();
}

void IncidentLog::addMarks(JournalMarks marks)
{
    marks_.merge(marks);
    derive();
}

void IncidentLog::derive()
{
    incidents_ = incidentsOf({project_.cluster, facts_, patroniHistoryOf(facts_), marks_, operations_});
    Q_EMIT changed();
}

} // namespace howdah::ui
