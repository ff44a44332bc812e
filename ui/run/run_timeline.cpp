#include "ui/run/run_timeline.h"

#include "core/run/host_note.h"

#include <algorithm>

namespace howdah::ui {

const LaneBlock *Lane::running() const
{
    const auto found = std::find_if(blocks.rbegin(), blocks.rend(),
                                    [](const LaneBlock &block) { return block.state == StepState::Running; });
    return found == blocks.rend() ? nullptr : &*found;
}

const LaneBlock *Lane::failedBlock() const
{
    const auto found = std::find_if(blocks.rbegin(), blocks.rend(),
                                    [](const LaneBlock &block) { return block.state == StepState::Failed; });
    return found == blocks.rend() ? nullptr : &*found;
}

RunTimeline::RunTimeline(const Project &project, const Plan &plan) : plan_(plan)
{
    for (const bool balancers : {false, true}) {
        for (const Host &host : project.hosts) {
            const bool balancer = host.has(Role::Haproxy) && !host.has(Role::Postgres);
            if (balancer == balancers)
                lanes_.push_back({host.name, balancer, 0, 0, 0, 0, {}, 0, {}, {}});
        }
    }
    for (const Step &step : plan.steps) {
        const bool isAtOtherSite = std::ranges::count(project.peerSite.hosts, step.host, &Host::name) > 0;
        if (isAtOtherSite && find(step.host) == nullptr)
            lanes_.push_back({step.host, false, 0, 0, 0, 0, {}, 0, {}, {}});
        if (Lane *lane = find(step.host))
            numbers_.insert(step.id, ++lane->planned);
    }
}

void RunTimeline::dropIdleLanes()
{
    std::erase_if(lanes_, [](const Lane &lane) { return lane.planned == 0; });
}

Lane *RunTimeline::find(const QString &host)
{
    const auto found = std::find_if(lanes_.begin(), lanes_.end(), [&](const Lane &lane) { return lane.host == host; });
    return found == lanes_.end() ? nullptr : &*found;
}

const Lane *RunTimeline::lane(const QString &host) const
{
    return const_cast<RunTimeline *>(this)->find(
        host); // NOLINT(cppcoreguidelines-pro-type-const-cast): the same look-up
}

LaneBlock *RunTimeline::block(const QString &host, const QString &step)
{
    Lane *lane = find(host);
    if (lane == nullptr)
        return nullptr;
    const auto found = std::find_if(lane->blocks.rbegin(), lane->blocks.rend(),
                                    [&](const LaneBlock &candidate) { return candidate.step == step; });
    return found == lane->blocks.rend() ? nullptr : &*found;
}

void RunTimeline::found(Lane &lane, qint64 time)
{
    if (lane.lostSince == 0)
        return;
    lane.losts.emplace_back(lane.lostSince, time);
    lane.lostSince = 0;
    lane.note.clear();
}

void RunTimeline::end(const QString &host, const QString &step, StepState state, qint64 time)
{
    begun_.insert(step);
    if (LaneBlock *ended = block(host, step)) {
        ended->end = time;
        ended->state = state;
    }
    Lane *lane = find(host);
    if (lane == nullptr)
        return;
    found(*lane, time);
    if (state == StepState::Finished) {
        ++lane->done;
        finished_.insert(step);
    } else if (state == StepState::Failed) {
        ++lane->failed;
    }
}

void RunTimeline::hear(const StepLog &log, qint64 time)
{
    if (const std::optional<QString> wait = log.waitFromNow()) {
        if (LaneBlock *running = block(log.host, log.step))
            running->wait = *wait;
    }
    // A wait is told by the clock, also of a host that is lost.
    if (Lane *lane = find(log.host); lane != nullptr && log.level != LogLevel::Wait)
        found(*lane, time);
}

void RunTimeline::apply(const RunEvent &event)
{
    last_ = std::max(last_, event.time);
    if (std::holds_alternative<RunStarted>(event.what)) {
        started_ = event.time;
    } else if (const auto *started = std::get_if<StepStarted>(&event.what)) {
        begun_.insert(started->step);
        if (Lane *lane = find(started->host)) {
            found(*lane, event.time);
            const Step *step = plan_.find(started->step);
            lane->blocks.push_back({started->step, started->title, event.time, 0, StepState::Running,
                                    step != nullptr && step->startsFirstLeader});
        }
    } else if (const auto *log = std::get_if<StepLog>(&event.what)) {
        hear(*log, event.time);
    } else if (const auto *finished = std::get_if<StepFinished>(&event.what)) {
        end(finished->host, finished->step, StepState::Finished, event.time);
    } else if (const auto *failed = std::get_if<StepFailed>(&event.what)) {
        end(failed->host, failed->step, StepState::Failed, event.time);
    } else if (const auto *cancelled = std::get_if<StepCancelled>(&event.what)) {
        end(cancelled->host, cancelled->step, StepState::Cancelled, event.time);
    } else if (const auto *skipped = std::get_if<StepSkipped>(&event.what)) {
        begun_.insert(skipped->step);
        if (Lane *lane = find(skipped->host))
            ++lane->skipped;
    } else if (const auto *note = std::get_if<HostNote>(&event.what)) {
        if (Lane *lane = find(note->host)) {
            // Every other note comes from a host that is reachable.
            if (note->kind == NoteKind::ConnectionLost || note->kind == NoteKind::Restarting)
                lane->lostSince = lane->lostSince == 0 ? event.time : lane->lostSince;
            else
                found(*lane, event.time);
            lane->note = shownNote(*note);
        }
    } else if (const auto *over = std::get_if<RunFinished>(&event.what)) {
        ended_ = event.time;
        outcome_ = over->outcome;
        for (Lane &lane : lanes_)
            found(lane, event.time);
    }
}

LaneWait RunTimeline::waitOf(const QString &host) const
{
    const auto next = std::find_if(plan_.steps.begin(), plan_.steps.end(),
                                   [&](const Step &step) { return step.host == host && !begun_.contains(step.id); });
    if (next == plan_.steps.end())
        return {};
    LaneWait wait{next->title, {}, {}};
    const auto add = [&](const QString &id) {
        const Step *step = plan_.find(id);
        if (step == nullptr || finished_.contains(id))
            return;
        if (!wait.hosts.contains(step->host) && step->host != host)
            wait.hosts << step->host;
        if (!wait.titles.contains(step->title))
            wait.titles << step->title;
    };
    for (const QString &need : next->needs)
        add(need);
    for (const StepQuorum &quorum : next->quorums) {
        const auto done = std::count_if(quorum.of.begin(), quorum.of.end(),
                                        [&](const QString &id) { return finished_.contains(id); });
        if (done < quorum.atLeast)
            std::for_each(quorum.of.begin(), quorum.of.end(), add);
    }
    return wait;
}

QString RunTimeline::titleOf(const QString &step) const
{
    const Step *found = plan_.find(step);
    return found == nullptr ? step : found->title;
}

} // namespace howdah::ui
