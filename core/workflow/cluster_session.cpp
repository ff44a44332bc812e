#include "core/workflow/cluster_session.h"

#include "core/plan/out_of_service.h"
#include "core/run/survey/settled_survey.h"
#include "core/run/survey/watch.h"
#include "core/workflow/workflow_text.h"

namespace howdah {

namespace {

constexpr std::chrono::seconds retryUnreachableAfter{15};

Error cancelledBeforeRun()
{
    return {ErrorKind::Cancelled, WorkflowText::tr("canceled while gathering facts from the hosts"), {}, {}};
}

Project withHostsOfPeer(Project project, const std::optional<Project> &peer)
{
    if (!peer)
        return project;
    for (Host &host : project.hosts)
        host.ssh = project.sshOf(host);
    project.ssh = {};
    for (const Host &host : peer->hosts)
        project.hosts.emplace_back(host).ssh = peer->sshOf(host);
    return project;
}

} // namespace

ClusterSession::ClusterSession(Project project, Options options, Transports open)
    : project_(std::move(project)),
      options_(std::move(options)),
      withPeer_(withHostsOfPeer(project_, options_.peer)),
      transports_(std::move(open))
{}

const Project &ClusterSession::projectOf(const QString &host) const
{
    return options_.peer && project_.findHost(host) == nullptr ? *options_.peer : project_;
}

Transports ClusterSession::reachable() const
{
    Transports open = transports_;
    for (auto failure = failures_.keyBegin(); failure != failures_.keyEnd(); ++failure)
        open.remove(*failure);
    return open;
}

void ClusterSession::notify(const QString &text) const
{
    if (options_.notify)
        options_.notify({}, text);
}

Project ClusterSession::projectWith(const std::function<bool(const QString &host)> &isIncluded) const
{
    Project part = withPeer_;
    std::erase_if(part.hosts, [&](const Host &host) { return !isIncluded(host.name); });
    return part;
}

bool ClusterSession::failedRecently(const QString &host) const
{
    const auto failure = failures_.constFind(host);
    return failure != failures_.cend() && Clock::now() - failure->when < retryUnreachableAfter;
}

bool ClusterSession::reconnect(const QString &host, std::chrono::seconds limit, const std::stop_token &stop)
{
    const Result<> connected = transports_.value(host)->reconnect(limit, stop);
    if (connected)
        failures_.remove(host);
    else if (!stop.stop_requested())
        failures_.insert(host, {connected.error(), Clock::now()});
    return connected.has_value();
}

Result<Survey> ClusterSession::gather(const std::function<Survey(const Project &)> &ask, const std::stop_token &stop)
{
    const Project asked = projectWith([this](const QString &host) { return !lock_ || transports_.contains(host); });
    Survey found = ask(asked);
    bool reconnected = false;
    for (auto failure = found.failures.cbegin(); failure != found.failures.cend(); ++failure) {
        if (!found.transports.contains(failure.key()))
            failures_.insert(failure.key(), {failure.value(), Clock::now()});
        else if (failure->kind == ErrorKind::Connect && transports_.contains(failure.key()))
            reconnected = reconnect(failure.key(), std::chrono::seconds(20), stop) || reconnected;
    }
    transports_.insert(found.transports);
    if (reconnected)
        found = ask(asked);
    if (stop.stop_requested())
        return fail(cancelledBeforeRun());
    for (const Host &host : withPeer_.hosts) {
        if (found.facts.contains(host.name))
            failures_.remove(host.name);
        else if (asked.findHost(host.name) == nullptr)
            found.failures.insert(host.name, failures_.value(host.name).error);
    }
    return found;
}

Result<Survey> ClusterSession::survey(SurveyOptions options, const std::stop_token &stop)
{
    options.knownHostsFile = options_.knownHostsFile;
    return gather(
        [&](const Project &asked) { return howdah::survey(asked, options_.connect, transports_, options, {}, stop); },
        stop);
}

Result<Survey> ClusterSession::surveyWhenStable(SurveyOptions options, const std::stop_token &stop)
{
    options.knownHostsFile = options_.knownHostsFile;
    const auto waiting = [this](const QString &what) { notify(WorkflowText::tr("waiting for %1").arg(what)); };
    return gather(
        [&](const Project &asked) {
            return settledSurvey(asked, options_.connect, transports_, options, waiting, stop);
        },
        stop);
}

ClusterFacts ClusterSession::poll(const std::stop_token &stop)
{
    const Project asked =
        projectWith([this](const QString &host) { return transports_.contains(host) && !failedRecently(host); });
    const SurveyOptions services{.request = [this](const Project &, const Host &host) {
        return watchRequest(projectOf(host.name), host, Look::Services);
    }};
    const Survey found = howdah::survey(asked, options_.connect, transports_, services, {}, stop);
    for (auto failure = found.failures.cbegin(); failure != found.failures.cend(); ++failure) {
        if (failure->kind == ErrorKind::Connect || failure->kind == ErrorKind::Timeout)
            (void)reconnect(failure.key(), std::chrono::seconds(3), stop);
    }
    return found.facts;
}

Result<> ClusterSession::lock(const QString &task, const QString &activity, bool allHosts, bool deploys,
                              const std::stop_token &stop)
{
    if (lock_)
        return {};
    // A connection to a host that has died since would make the lock fail, and with it a failover.
    for (auto failure = failures_.keyBegin(); failure != failures_.keyEnd(); ++failure)
        transports_.remove(*failure);
    const Project missing =
        projectWith([this](const QString &host) { return !transports_.contains(host) && !failedRecently(host); });
    Survey reached = connectHosts(missing, options_.connect, options_.knownHostsFile, stop);
    if (stop.stop_requested())
        return fail(cancelledBeforeRun());
    transports_.insert(reached.transports);
    for (const Host &host : withPeer_.hosts) {
        if (reached.failures.contains(host.name))
            failures_.insert(host.name, {reached.failures.value(host.name), Clock::now()});
        else if (transports_.contains(host.name))
            failures_.remove(host.name);
        else
            reached.failures.insert(host.name, failures_.value(host.name).error);
    }
    if (const Result<Survey> all = requireAllHosts(project_, reached); allHosts && !all)
        return fail(all.error());
    QMap<QString, QStringList> names = runLockNames(project_, allHosts || deploys);
    names.insert(runLockNames(options_.peer.value_or(Project()), allHosts || deploys));
    Result<RunLock> taken = RunLock::take(transports_, task, stop, options_.notify,
                                          {.names = names, .activity = project_.cluster + u' ' + activity});
    if (!taken)
        return fail(taken.error());
    lock_.emplace(std::move(*taken));
    locked_ = QDateTime::currentDateTimeUtc();
    transports_ = lock_->transports();
    return {};
}

void ClusterSession::leaveOut(const QMap<QString, Error> &unreachable)
{
    for (auto host = unreachable.cbegin(); !lock_ && host != unreachable.cend(); ++host) {
        if (host->kind == ErrorKind::Connect || host->kind == ErrorKind::Timeout)
            failures_.insert(host.key(), {host.value(), Clock::now()});
    }
}

void ClusterSession::markInterrupted(const QStringList &hosts, const std::stop_token &stop) const
{
    if (lock_)
        lock_->markInterrupted(hosts, reachable(), stop);
}

void ClusterSession::unlock()
{
    lock_.reset();
}

void ClusterSession::disconnect()
{
    unlock();
    transports_.clear();
    failures_.clear();
}

Result<Survey> requireAllHosts(const Project &project, Result<Survey> found)
{
    if (!found || found->failures.isEmpty())
        return found;
    Error first = found->failures.first();
    if (first.kind == ErrorKind::Timeout) // a silent host is an unreachable host
        first.kind = ErrorKind::Connect;
    QStringList all;
    for (const Error &error : std::as_const(found->failures)) {
        all << error.what;
        if (error.code != first.code)
            first.code.clear();
    }
    all.removeDuplicates(); // a jump host fails for every host behind it
    if (all.size() > 1) {
        first.what = WorkflowText::tr("could not read the state of %1 of %2 hosts")
                         .arg(found->failures.size())
                         .arg(project.hosts.size());
        first.evidence = all.join(u'\n');
    }
    return fail(first);
}

Result<Survey> requireHostsInService(const Project &project, Result<Survey> found)
{
    if (found && !found->failures.isEmpty()) {
        found->facts = withRecalledHosts(project, found->facts);
        found->failures.removeIf(
            [&](const QMap<QString, Error>::iterator &host) { return found->facts.contains(host.key()); });
    }
    return requireAllHosts(project, std::move(found));
}

Result<Survey> requireAnyHost(const Project &project, Result<Survey> found)
{
    if (!found || !found->facts.isEmpty() || found->failures.isEmpty())
        return found;
    QStringList all;
    for (const Error &error : std::as_const(found->failures))
        all << error.what;
    return fail({ErrorKind::Connect,
                 WorkflowText::tr("no host of cluster %1 is responding, so its state is unknown").arg(project.cluster),
                 found->failures.first().hint, all.join(QLatin1Char('\n'))});
}

} // namespace howdah
