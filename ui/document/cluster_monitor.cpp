#include "ui/document/cluster_monitor.h"

#include "core/cluster/incident/incident_text.h"
#include "core/cluster/journal/host_history.h"
#include "core/cluster/status/restore_points.h"
#include "ui/document/hand_over.h"

#include <utility>

namespace howdah::ui {

namespace {

/// The hosts' answers of so many milliseconds are looked at together: a picture for each of them would say little more.
constexpr int gatherTime = 150;

/// Without the settings of daily work, on which no poll depends.
Project polledPartOf(Project project)
{
    project.postgres.users = {};
    project.postgres.databases = {};
    project.postgres.parameters = {};
    project.postgres.clientNetworks = {};
    project.acceptedWarnings = {};
    return project;
}

} // namespace

ClusterMonitor::ClusterMonitor(TransportFactory factory, QString knownHostsFile, QObject *parent)
    : QObject(parent), connect_(std::move(factory)), knownHostsFile_(std::move(knownHostsFile))
{
    gather_.setSingleShot(true);
    gather_.setInterval(gatherTime);
    connect(&gather_, &QTimer::timeout, this, &ClusterMonitor::publish);
}

ClusterMonitor::~ClusterMonitor()
{
    stop();
}

void ClusterMonitor::begin(const Project &project)
{
    stop();
    static_cast<ClusterView &>(*this) = ClusterView(project);
    problems_ = {};
    past_.clear();
}

void ClusterMonitor::start(const Project &wanted)
{
    if (watch_ && wanted.id == project().id && wanted.cluster == project().cluster) {
        const bool pollsOthers = polledPartOf(project()) != polledPartOf(wanted);
        followEdit(wanted);
        if (hasAnswers())
            publish();
        if (pollsOthers)
            startPolling();
    } else {
        begin(wanted);
        log_.open(ClusterJournal::of(wanted.id));
        watchedSince_ = QDateTime::currentDateTimeUtc();
        startPolling();
    }
    Q_EMIT changed();
}

void ClusterMonitor::endPolling()
{
    ++generation_;
    past_.useWatch(project(), nullptr);
    // A watch may be in the middle of connecting; the window does not wait for that.
    if (watch_)
        ending_.emplace_back([watch = std::move(watch_)]() mutable { watch.reset(); });
}

void ClusterMonitor::startPolling()
{
    endPolling();
    watch_ = std::make_unique<ClusterWatch>(project(), connect_, WatchOptions{.knownHostsFile = knownHostsFile_},
                                            [this, generation = generation_](const HostSample &sample) {
                                                handOver(this, [this, sample, generation] {
                                                    if (generation == generation_)
                                                        receive(sample);
                                                });
                                            });
    past_.useWatch(project(), watch_.get());
}

void ClusterMonitor::setShowsFigures(bool shows)
{
    showsFigures_ = shows;
    if (watch_)
        pace(*watch_, showsFigures_);
}

void ClusterMonitor::replay(const Project &project, const std::vector<HostSample> &samples)
{
    begin(project);
    log_.open(ClusterJournal());
    for (const HostSample &sample : samples)
        receive(sample);
    Q_EMIT changed();
}

void ClusterMonitor::stop()
{
    gather_.stop();
    if (watch_ && hasAnswers())
        log_.add({JournalEntry::Kind::Watched, watchedSince_, QDateTime::currentDateTimeUtc(), {}, {}, {}});
    watchedSince_ = {};
    endPolling();
}

void ClusterMonitor::lookAgain()
{
    past_.read(true);
    if (watch_)
        watch_->lookAgain();
}

void ClusterMonitor::clear()
{
    begin({});
    Q_EMIT changed();
}

void ClusterMonitor::receive(const HostSample &sample)
{
    if (project().findHost(sample.host) == nullptr)
        return;
    take(sample);
    isPastDue_ = isPastDue_ || sample.look == Look::Repository;
    if (!watch_)
        publish();
    else if (!gather_.isActive())
        gather_.start();
}

void ClusterMonitor::publish()
{
    conclude();
    const bool hadOutage = std::exchange(hadOutage_, hasOutage());
    if (isComplete()) {
        recordChanges();
        if (std::exchange(isPastDue_, false) || hadOutage != hadOutage_)
            past_.follow(project(), lastFacts(), hadOutage_);
    }
    if (watch_)
        pace(*watch_, showsFigures_);
    Q_EMIT changed();
}

void ClusterMonitor::recordChanges()
{
    log_.compare(status(), sampled());
    const ProblemLog::Changes changes = problems_.update(alerts(), facts(), sampled());
    for (const JournalEntry &entry : changes.entries)
        log_.add(entry);
    for (const Alert &alert : changes.confirmed)
        Q_EMIT alertRaised(alert);
}

std::vector<ClusterEvent> ClusterMonitor::events(const QDateTime &since, const QDateTime &now) const
{
    EventSources sources;
    sources.backups = status().backups;
    sources.journal = withHostHistory(log_.entries(), past_.operations());
    sources.leader = status().leader;
    sources.now = now;
    sources.history = patroniHistoryOf(lastFacts());
    sources.restorePoints = restorePointsOf(status());
    if (watchedSince_.isValid())
        sources.journal.push_back({JournalEntry::Kind::Watched, watchedSince_, now, {}, {}, {}});
    for (const MemberStatus &member : status().members) {
        if (member.name == status().leader)
            sources.timeline = member.timeline;
    }
    return eventsOf(sources, since);
}

std::vector<ClusterEvent> ClusterMonitor::landmarks(const QDateTime &since, const QDateTime &now) const
{
    std::vector<ClusterEvent> marks = events(since, now);
    std::erase_if(marks, [](const ClusterEvent &event) { return !event.isLandmark; });
    for (const Incident &incident : past_.incidents())
        marks.push_back({EventLane::Members,
                         incident.from,
                         incident.to,
                         incidentText(incident),
                         {},
                         incident.kind != Incident::Kind::Switchover});
    std::erase_if(marks, [&](const ClusterEvent &event) { return event.from < since; });
    return marks;
}

} // namespace howdah::ui
