#include "core/run/survey/watch.h"

#include "core/facts/gather.h"
#include "core/facts/host/haproxy_instance.h"
#include "core/facts/member/member_role.h"
#include "core/facts/member/member_state.h"
#include "core/facts/member/requirements.h"
#include "core/plan/context.h"
#include "core/plan/out_of_service.h"
#include "core/plan/planner.h"
#include "core/plan/recipes/os/other_updaters.h"
#include "core/plan/recipes/pgbackrest/repository_config.h"
#include "core/plan/restore/restore_test_files.h"
#include "core/project/availability/member_check_names.h"
#include "core/project/availability/pooler.h"
#include "core/project/availability/virtual_ip.h"
#include "core/project/backup_host.h"
#include "core/project/tls_names.h"
#include "core/record/cluster_record.h"
#include "core/remote/polling.h"
#include "core/run/lock/run_lock.h"
#include "core/run/survey/survey.h"

#include <QDateTime>

#include <algorithm>
#include <utility>

namespace howdah {

using namespace std::chrono_literals;

namespace {

void askForEndpoints(const Project &project, FactRequest &request)
{
    if (hasPooler(project)) {
        for (const PoolerInstance &pooler : poolerInstances(project))
            request.poolers.insert(pooler.port, pooler.socketDirectory);
    }
    if (hasVirtualIp(project)) {
        request.virtualIp = project.haproxy.virtualIp;
        request.virtualIpCluster = project.cluster;
    }
}

void askForUnitFaults(const Project &project, const Host &host, FactRequest &request)
{
    if (project.isForeign())
        return;
    for (const ClusterService *service : servicesOn(project, host)) {
        if (service->id != ServiceId::Patroni)
            request.checkedUnits << service->units(project);
        if (service->id == ServiceId::Haproxy)
            request.checkedUnits << separateHaproxy(project.cluster).unit;
    }
}

void askForSecurityUpdates(const Project &project, const Host &host, FactRequest &request)
{
    if (project.isForeign())
        return;
    for (const Platform &platform : everyPlatform(project))
        request.watchedPackages << packagesOfCluster(project, host, platform);
}

void askForBackupHost(const Project &project, const Host &host, FactRequest &request)
{
    if (hasBackupHost(project) && (host.has(Role::Postgres) || host.has(Role::Backup)))
        request.packages << QStringLiteral("pgbackrest");
    if (isBackupHost(project, host))
        request.files << tlsCertificateFile(project.cluster, backupTlsService);
}

void askForMemberReport(const Project &project, const Host &host, Look look, FactRequest &request)
{
    if (!host.has(Role::Postgres) || project.isForeign())
        return;
    request.files << MemberCheckNames{project.cluster}.stateFile();
    if (look == Look::Repository)
        request.files << MemberCheckNames{project.cluster}.lossesFile();
}

} // namespace

FactRequest watchRequest(const Project &project, const Host &host, Look look)
{
    FactRequest request;
    request.live = true;
    request.restPort = host.has(Role::Postgres) ? project.patroni.restPort : 0;
    request.tlsDirectory = tlsDirectory(project.cluster);
    request.onlyPatroni = look == Look::Patroni;
    request.foreign = project.isForeign();
    request.lockDirectory = QLatin1String(runLockDirectory);
    if (host.has(Role::Postgres))
        request.stateDirectory = QLatin1String(recordsDirectory) + u'/' + project.cluster;
    if (request.onlyPatroni)
        return request;
    const FactRequest whole = factRequest(project, host);
    request.units = whole.units;
    request.dataDirectories = whole.dataDirectories;
    request.dataDirectories.removeAll(host.adopt); // by that name they are none of the cluster's
    if (project.isForeign() && host.has(Role::Postgres)) {
        request.units.replaceInStrings(ClusterPaths(project.cluster).patroniUnit(), project.patroniUnit());
        request.dataDirectories = QStringList{project.patroni.foreign.dataDirectory};
    }
    request.directories << request.dataDirectories;
    if (host.has(Role::Postgres) || host.has(Role::Etcd) || host.has(Role::Backup))
        request.files << QStringLiteral("/etc/fstab");
    askForOutOfService(project, request);
    request.binDir = whole.binDir;
    if (host.has(Role::Postgres)) // the servers come with them
        request.packages << QStringLiteral("patroni");
    askForBackupHost(project, host, request);
    askForSecurityUpdates(project, host, request);
    request.etcdClientPort = whole.etcdClientPort;
    request.patroniUnit = whole.patroniUnit;
    request.etcdUnit = whole.etcdUnit;
    askForUnitFaults(project, host, request);
    if (host.has(Role::Postgres))
        request.files << tlsCertificateFile(project.cluster, QStringLiteral("postgres"))
                      << tlsCertificateFile(project.cluster, companyServerService);
    for (const Repository &repository : repositoriesOf(project)) {
        if (host.has(Role::Postgres) && !caFileOf(repository).isEmpty())
            request.files << repositoryCaFile(repository);
    }
    if (host.has(Role::Etcd))
        request.files << tlsCertificateFile(project.cluster, QStringLiteral("etcd"))
                      << tlsUnrevokedFile(project.cluster);
    if (runsPooler(project, host))
        request.files << tlsCertificateFile(project.cluster, poolerTlsService)
                      << tlsCertificateFile(project.cluster, companyPoolerService);
    // Howdah's own lasts for twenty years. Another's may end before the certificates that it signed, and all of them with it.
    if (!project.security.caFile.isEmpty() && (host.has(Role::Postgres) || host.has(Role::Etcd)))
        request.files << tlsAuthorityFile(project.cluster);
    // What "pgbackrest stop" leaves among its locks.
    for (const QString &locks : whole.directories.filter(ClusterPaths(project.cluster).backupLogs({}))) {
        for (const QString &stanza : {project.cluster, QStringLiteral("all")})
            request.directories << QStringLiteral("%1/%2.stop").arg(locks, stanza);
    }
    if (host.has(Role::Postgres))
        askForRestoreTestResults(project, request);
    askForMemberReport(project, host, look, request);
    request.postgresPort = whole.postgresPort;
    if (whole.proxies)
        askForHaproxy(project.cluster, request);
    if (host.has(Role::Haproxy))
        askForEndpoints(project, request);
    if (look == Look::Repository) {
        request.stanza = whole.stanza;
        request.measured = whole.measured;
        request.history = true;
        request.scope = project.cluster;
        request.settings = whole.settings;
    }
    return request;
}

QStringList linksOf(const Project &project, const Host &host)
{
    QStringList links;
    if (!host.has(Role::Postgres) || project.isForeign())
        return links;
    for (const Host &other : project.hosts) {
        const auto add = [&](bool isNeeded, const char *service, int port) {
            if (isNeeded && other.name != host.name)
                links << QStringList{other.name, QLatin1String(service), QString::number(port), other.memberAddress()}
                             .join(u' ');
        };
        add(other.has(Role::Postgres), "postgres", project.postgres.port);
        add(other.has(Role::Postgres), "patroni", project.patroni.restPort);
        add(other.has(Role::Etcd), "etcd", project.etcd.clientPort);
        add(other.has(Role::Etcd) && host.has(Role::Etcd), "etcd-peer", project.etcd.peerPort);
    }
    return links;
}

// The expensive checks run only on the primary, with a time limit. They list the repository, and never download WAL or data files. An ordinary
// poll reads only what PostgreSQL has in shared memory. A check that does not complete is reported as unknown.
FactRequest healthRequest(const Project &project, const Host &host)
{
    FactRequest request = watchRequest(project, host, Look::Repository);
    request.health = host.has(Role::Postgres);
    request.sizes = request.health;
    request.links = linksOf(project, host);
    return request;
}

QString serverStart(const HostFacts &facts)
{
    return facts.patroni.value_or(QJsonObject()).value(u"postmaster_start_time").toString();
}

ClusterWatch::ClusterWatch(const Project &project, TransportFactory connect, WatchOptions options, HostSampleSink sink)
    : project_(project), connect_(std::move(connect)), options_(std::move(options)), sink_(std::move(sink))
{
    threads_.reserve(project_.hosts.size());
    for (const Host &host : project_.hosts)
        threads_.emplace_back([this, &host](const std::stop_token &stop) { watch(host, stop); });
}

ClusterWatch::~ClusterWatch()
{
    // All at once: each may take a moment to leave a connection.
    for (std::jthread &thread : threads_)
        thread.request_stop();
}

void ClusterWatch::hurry(bool hurried)
{
    const std::scoped_lock lock(paceMutex_);
    hurried_ = hurried;
    paceChanges_.notify_all();
}

void ClusterWatch::lookAgain()
{
    const std::scoped_lock lock(paceMutex_);
    ++wishes_;
    paceChanges_.notify_all();
}

void ClusterWatch::attend(bool hasOutage, bool showsFigures)
{
    const std::scoped_lock lock(paceMutex_);
    if (hasOutage_)
        lastChange_ = std::chrono::steady_clock::now();
    hasOutage_ = hasOutage;
    showsFigures_ = showsFigures;
}

bool ClusterWatch::isCalm() const
{
    return !hurried_ && !hasOutage_ && !showsFigures_ && std::chrono::steady_clock::now() - lastChange_ > options_.calm;
}

void ClusterWatch::runOnHosts(const QString &name, Request request)
{
    const std::scoped_lock lock(paceMutex_);
    pending_.insert(name, {++requests_, std::move(request)});
}

void ClusterWatch::serveRequests(const QString &host, Talk &talk, const std::stop_token &stop)
{
    std::unique_lock lock(paceMutex_);
    if (hurried_)
        return;
    const int served = std::exchange(talk.request, requests_);
    const QList<std::pair<int, Request>> pending = pending_.values();
    lock.unlock();
    for (const auto &[number, request] : pending) {
        if (number <= served)
            continue;
        if (const Result<CommandOutput> output = talk.transport->run(request.command(host), stop))
            request.handler(host, *output);
    }
}

void ClusterWatch::followSignal(const HostFacts &facts, Talk &talk)
{
    QStringList words{QString::number(facts.listeners.size()), reportedState(facts), name(reportedRole(facts))};
    for (const QJsonValue member : facts.patroniCluster.value_or(QJsonObject()).value(u"members").toArray())
        words << member[u"role"].toString() << member[u"state"].toString()
              << QString::number(member[u"timeline"].toInt());
    const QString before = std::exchange(talk.signal, words.join(u' '));
    if (before == talk.signal && facts.operations.runs.empty())
        return;
    const std::scoped_lock lock(paceMutex_);
    lastChange_ = std::chrono::steady_clock::now();
    if (!before.isEmpty() && before.section(u' ', 2) != talk.signal.section(u' ', 2))
        talk.wholeLooks = 0; // Patroni's history may have grown
}

/// Until the next question; a hurry that begins ends it for a member, a wish for everybody. False = stopped.
bool ClusterWatch::pause(const Host &host, const Talk &talk, std::chrono::milliseconds atLeast,
                         const std::stop_token &stop)
{
    std::unique_lock lock(paceMutex_);
    const bool isMember = host.has(Role::Postgres);
    const bool hurried = hurried_ && isMember;
    paceChanges_.wait_for(lock, stop,
                          hurried ? options_.hurried : std::max(atLeast, options_.interval * (isCalm() ? 2 : 1)),
                          [&] { return (hurried_ && isMember && !hurried) || wishes_ != talk.wish; });
    return !stop.stop_requested();
}

Look ClusterWatch::nextLook(const Host &host, Talk &talk)
{
    const std::scoped_lock lock(paceMutex_);
    const auto now = std::chrono::steady_clock::now();
    const bool isWished = std::exchange(talk.wish, wishes_) != wishes_;
    talk.isWished = isWished || !std::exchange(talk.hasBegun, true);
    const auto apart = hurried_ ? options_.hurriedServices : options_.services * (isCalm() ? 4 : 1);
    if (!std::exchange(talk.knewOfOutage, hasOutage_) && hasOutage_)
        talk.servicesAsked.reset();
    if (isWished)
        lastChange_ = now;
    if (isWished) { // the repository's turn comes next: it may have changed, too
        talk.wholeLooks = 0;
        talk.healthDue = {};
    }
    if (talk.leaderList >= 0 && talk.wholeLooks > 0 && std::exchange(talk.leaderList, leaderLists_) != leaderLists_)
        talk.wholeLooks = 0;
    if (!isWished && host.has(Role::Postgres) && talk.servicesAsked && now - *talk.servicesAsked < apart)
        return Look::Patroni;
    talk.servicesAsked = isWished ? std::nullopt : std::optional(now);
    return !isWished && !hurried_ && talk.wholeLooks++ % options_.backupsEvery == 0 ? Look::Repository : Look::Services;
}

Result<HostFacts> ClusterWatch::ask(const Host &host, Look look, Talk &talk, const std::stop_token &stop)
{
    if (!talk.transport) {
        HostAddress address = addressOf(project_, host, options_.knownHostsFile);
        address.silence = options_.silence;
        address.compress = true;
        address.isAutomatic = !talk.isWished;
        Result<std::unique_ptr<Transport>> made = connect_(address, stop);
        if (!made)
            return fail(made.error());
        talk.transport = std::move(*made);
        useForPolling(*talk.transport);
    }
    const auto now = std::chrono::steady_clock::now();
    const bool checksHealth = look == Look::Repository && !talk.isReplica && now >= talk.healthDue;
    FactRequest request = checksHealth ? healthRequest(project_, host) : watchRequest(project_, host, look);
    if (look == Look::Repository || (look == Look::Services && talk.knewOfOutage))
        request.links = linksOf(project_, host);
    constexpr int measuresEvery = 8; // reads of the repository
    const bool measures =
        look == Look::Repository && (talk.wholeLooks - 1) % (options_.backupsEvery * measuresEvery) == 0;
    request.sizes = host.has(Role::Postgres) && measures;
    if (!measures)
        request.measured.clear();
    Result<HostFacts> facts = gatherFacts(host.name, request, *talk.transport, stop);
    if (!facts)
        return facts;
    shareRequirements(*facts, talk, stop);
    followSignal(*facts, talk);
    if (const QString start = serverStart(*facts);
        !start.isEmpty() && std::exchange(talk.serverStart, start).value_or(start) != start)
        talk.wholeLooks = 0;
    if (facts->live)
        talk.isReplica = facts->live->inRecovery;
    QJsonArray lists;
    for (const int repository : {1, 2}) {
        const std::optional<QJsonArray> &info = facts->backupInfoOf(repository);
        lists.append(info ? info->at(0)[QLatin1String("backup")] : talk.backups.toArray().at(repository - 1));
    }
    const QJsonValue backups = lists;
    if (std::exchange(talk.backups, backups) != backups || talk.isReplica)
        talk.healthDue = {};
    if (facts->health)
        talk.healthDue = now + options_.healthChecks;
    return facts;
}

void ClusterWatch::shareRequirements(HostFacts &facts, Talk &talk, const std::stop_token &stop)
{
    if (!facts.member)
        return;
    std::unique_lock lock(paceMutex_);
    if (facts.member->isPrimary && (leaderLists_ == 0 || facts.member->requirements != leader_.requirements)) {
        leader_ = *facts.member;
        ++leaderLists_;
    }
    talk.leaderList = facts.member->skipped ? leaderLists_ : -1; // -1: it does not depend on the leader's list
    const MemberFacts leader = leader_;
    lock.unlock();
    if (talk.leaderList > 0)
        takeLeadersRequirements(*facts.member, leader, *talk.transport, stop);
}

void ClusterWatch::watch(const Host &host, const std::stop_token &stop)
{
    Talk talk;
    while (!stop.stop_requested()) {
        const Look look = nextLook(host, talk);
        const auto began = std::chrono::steady_clock::now();
        Result<HostFacts> facts = ask(host, look, talk, stop);
        if (stop.stop_requested())
            return;
        auto rest = std::chrono::duration_cast<std::chrono::milliseconds>(std::chrono::steady_clock::now() - began);
        if (!facts || look == Look::Repository)
            rest = 0ms;
        if (!facts) { // a connection that failed once is made anew, and then nothing is known of the host
            talk.transport.reset();
            talk.servicesAsked.reset();
        } else {
            // Every answer tells what listens. An etcd that came or went is news that cannot wait for its turn.
            const bool listens = facts->isListening(project_.etcd.clientPort);
            if (std::exchange(talk.etcdListened, listens) != listens && look == Look::Patroni)
                talk.servicesAsked.reset();
        }
        {
            const std::scoped_lock lock(mutex_);
            sink_({host.name, QDateTime::currentMSecsSinceEpoch(), std::move(facts), look});
        }
        if (talk.transport)
            serveRequests(host.name, talk, stop);
        if (!pause(host, talk, rest, stop))
            return;
    }
}

} // namespace howdah
