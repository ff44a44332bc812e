#include "core/workflow/removal/host_cleanup.h"

#include "core/cluster/status/migration_status.h"
#include "core/facts/host/firewall_parser.h"
#include "core/facts/host/haproxy_instance.h"
#include "core/facts/host/out_of_service.h"
#include "core/plan/recipes/etcd/etcd_voters.h"
#include "core/plan/recipes/haproxy/configured_haproxy.h"
#include "core/plan/recipes/layout/layout_recipe.h"
#include "core/plan/recipes/os/other_updaters.h"
#include "core/plan/recipes/patroni/leader_lock_fix.h"
#include "core/plan/recipes/patroni/removed_member.h"
#include "core/plan/recipes/service_recipe.h"
#include "core/plan/recipes/users/ldap_files.h"
#include "core/plan/recipes/virtual_ip/configured_keepalived.h"
#include "core/plan/recipes/virtual_ip/virtual_ip_recipe.h"
#include "core/plan/site/site_recipe.h"
#include "core/project/availability/member_check_names.h"
#include "core/project/backup_host.h"
#include "core/project/layout/disk_layout.h"
#include "core/project/layout/restore_test_names.h"
#include "core/project/repositories.h"
#include "core/project/tls_names.h"
#include "core/record/cluster_record.h"
#include "core/resource/act.h"
#include "core/resource/files.h"
#include "core/resource/firewall_access.h"
#include "core/resource/originals.h"
#include "core/tools/host_script.h"
#include "core/workflow/workflow_text.h"

#include <algorithm>

namespace howdah {

namespace {

using namespace std::chrono_literals;

QStringList jobTimers(const Project &project)
{
    return QStringList{RestoreTestNames(project).timer()} + backupTimers(project);
}

/// The timers come first, so that they start no job meanwhile.
QStringList jobUnits(const Project &project)
{
    const RestoreTestNames tests(project);
    QStringList units = jobTimers(project);
    for (const int number : {1, 2}) {
        for (const char *type : {"full", "diff", "incr"})
            units << repositoryOf(project, number).service(project.cluster, QLatin1String(type));
    }
    for (const char *instance : {RestoreTestNames::scheduled, RestoreTestNames::manual})
        units << tests.service(instance) << tests.cleanupService(instance);
    return units;
}

QStringList memberServiceFiles(const Project &project)
{
    const RestoreTestNames tests(project);
    QStringList files = clusterService(ServiceId::MemberCheck).files(project);
    files << ClusterPaths(project.cluster).backupLogRotation() << tests.program(RestoreTestNames::scheduled)
          << tests.program(RestoreTestNames::manual);
    for (const QString &unit :
         jobTimers(project)
             + QStringList{repositoryOf(project, 1).service(project.cluster),
                           repositoryOf(project, 2).service(project.cluster), tests.service(), tests.cleanupService()})
        files << ClusterPaths::unitFile(unit);
    return files + clusterService(ServiceId::Patroni).files(project);
}

QStringList memberStatePaths(const Project &project)
{
    const RestoreTestNames tests(project);
    return {tests.stateDirectory(), tests.scheduledSince(), migrationDirectory(project.cluster),
            QLatin1String(recordsDirectory) + QLatin1Char('/') + project.cluster};
}

QStringList etcdTlsFiles(const QString &cluster)
{
    const QString etcd = QStringLiteral("etcd");
    return {tlsCertificateFile(cluster, etcd), tlsKeyFile(cluster, etcd), tlsRevokedFile(cluster),
            tlsUnrevokedFile(cluster)};
}

bool hasRulesIn(const HostFacts &facts, FirewallKind kind)
{
    return std::ranges::any_of(facts.firewalls, [kind](const FirewallFact &firewall) {
        return firewall.kind == kind && !firewall.own.empty();
    });
}

/// Instructions for reading the kept data directory. It is written on a host, so it is not translated.
QByteArray removalNoteText(const PlanContext &context, const Host &host)
{
    QString text = QStringLiteral("Howdah no longer manages cluster %1 on this host. Its data directory is %2.\n\n"
                                  "To start PostgreSQL on it, run as root:\n  %3\n"
                                  "The data of a former replica starts as a read-only standby.\n")
                       .arg(context.project.cluster, context.dataDirectory(host), manualStartCommand(context, host));
    if (context.project.backup.type != RepositoryType::None)
        text += QStringLiteral("\nTo list the backups, run:\n  sudo -u postgres pgbackrest --stanza=%1 info\n"
                               "Keep %2: it has the keys and the passphrase of the repository.\n")
                    .arg(context.project.cluster, QLatin1String(ClusterPaths::pgbackrestConfig));
    return text.toUtf8();
}

} // namespace

FactRequest cleanupRequest(const Project &project, const Host &host)
{
    FactRequest request = factRequest(project, host);
    // A host may still have the services of a role that it had earlier.
    askForHaproxy(project.cluster, request);
    request.files << memberServiceFiles(project) << ClusterPaths::etcdUnitFile(project);
    request.directories << memberStatePaths(project) << etcdTlsFiles(project.cluster) << removalNote(project.cluster)
                        << ClusterPaths(project.cluster).etcdData(etcdDataParent(project));
    request.stateDirectory = QLatin1String(recordsDirectory) + u'/' + project.cluster;
    request.files.removeDuplicates();
    request.directories.removeIf([&](const QString &path) { return request.files.contains(path); });
    request.directories.removeDuplicates();
    return request;
}

bool hasPatroniOfHowdah(const PlanContext &context, const Host &host)
{
    const HostFacts &facts = context.factsOf(host);
    return originals::hasHeader(facts.file(context.paths.patroniConfig()))
           || originals::hasHeader(facts.file(ClusterPaths::unitFile(context.paths.patroniUnit())));
}

QString manualStartCommand(const PlanContext &context, const Host &host)
{
    const QString data = context.dataDirectory(host);
    return QStringLiteral("sudo -u postgres %1 -D %2 -l %3 -o --synchronous_standby_names= start")
        .arg(shellQuoted(context.platformOf(host).binDir + QStringLiteral("/pg_ctl")), shellQuoted(data),
             shellQuoted(data + QStringLiteral("/server.log")));
}

HostCleanup::HostCleanup(const PlanContext &context, const Host &host, bool keepsEtcd)
    : context_(context),
      host_(host),
      facts_(context.factsOf(host)),
      keepsEtcd_(keepsEtcd),
      monitoring_(context.project.cluster, facts_, MonitoringRemoval::Scope::MetricsAndAlerting)
{
    const Project &project = context.project;
    isMember_ = host.has(Role::Postgres) || hasPatroniOfHowdah(context, host);
    if (isMember_)
        listMemberFiles();
    if (const HaproxyInstance haproxy = haproxyInstance(project.cluster, facts_);
        haproxy.cluster == project.cluster || originals::hasHeader(facts_.file(haproxy.unitFile))) {
        haproxyUnit_ = haproxy.unit;
        files_ << haproxy.unitFile << haproxy.config;
    }
    if (!host.has(Role::Postgres))
        state_ << backupTlsFiles(project.cluster);
    if (!keepsEtcd) {
        files_ << nftablesDropIn(project.cluster) << nftablesScript(project.cluster);
        state_ << etcdTlsFiles(project.cluster);
        if (facts_.file(outOfServiceFile(project.cluster)).kind != FileKind::Absent)
            state_ << outOfServiceMarker(project.cluster) << outOfServiceFile(project.cluster);
        // PostgreSQL does not start without it.
        if (!isMember_ && facts_.file(removalNote(project.cluster)).kind == FileKind::Absent)
            state_ << tlsAuthorityFile(project.cluster);
        if (isOurEtcd(context, host)) {
            etcdUnit_ = context.platformOf(host).etcdUnit;
            files_ << ClusterPaths::etcdUnitFile(project) << context.platformOf(host).etcdEnvironmentFile;
        }
    }
    files_.removeAll(QString());
    // The files and firewall rules of a cluster with the same name cannot be told from ours.
    isDue_ = findsLeftovers() && (isMember_ || !etcdUnit_.isEmpty() || !servesNamesake(context, host));
}

void HostCleanup::listMemberFiles()
{
    files_ << memberServiceFiles(context_.project);
    // No copy of them is kept, because they have the keys of the other site's repositories.
    state_ << peerSiteFiles(context_.project);
    state_ << memberStatePaths(context_.project) << context_.paths.pgpass(context_.platformOf(host_).postgresHome);
}

/// A service counts only while Howdah's files configure it: afterward it may be somebody else's.
bool HostCleanup::findsLeftovers() const
{
    const auto isWritten = [this](const QString &path) { return originals::hasHeader(facts_.file(path)); };
    const auto exists = [this](const QString &path) { return facts_.file(path).kind != FileKind::Absent; };
    const auto isLeft = [this](const ClusterService &service) {
        return !service.ownTasks.contains(ServiceTask::Remove)
               && isServiceInstalled(service.id, context_.project, facts_);
    };
    const bool hasRules = hasRulesIn(facts_, FirewallKind::Ufw) || hasRulesIn(facts_, FirewallKind::Firewalld)
                          || hasRulesIn(facts_, FirewallKind::Nftables)
                          || exists(firewalldPolicyFile(context_.project.cluster));
    return std::ranges::any_of(files_ + KeepalivedFiles(context_.project).all(), isWritten)
           || std::ranges::any_of(state_, exists) || std::ranges::any_of(clusterServices(), isLeft)
           || ((hasRules || monitoring_.isDue()) && !keepsEtcd_);
}

void HostCleanup::releaseVirtualIp(StepBuilder &step) const
{
    if (isDue_)
        removeVirtualIp(context_.project, facts_, step);
}

void HostCleanup::stopJobs(StepBuilder &step) const
{
    if (isDue_ && !keepsEtcd_)
        monitoring_.stopServices(step);
    if (!isDue_ || !isMember_)
        return;
    const QStringList units = jobUnits(context_.project);
    step.add(Act::always(WorkflowText::tr("Stop and disable the backups and restore tests"),
                         {Command::script(hostScript("stop_services.sh"), units)
                              .within(20min)
                              .shownAs(QStringLiteral("systemctl disable --now ") + units.join(QLatin1Char(' ')))}));
}

void HostCleanup::stopMember(StepBuilder &step, bool isLeader) const
{
    // Without Howdah's configuration, Patroni has been stopped before, and a server that runs was started by hand.
    if (!isMember_ || !hasPatroniOfHowdah(context_, host_))
        return;
    const QString unit = context_.paths.patroniUnit();
    const QString role = isLeader ? QStringLiteral("leader") : QStringLiteral("replica");
    step.add(Act::always(WorkflowText::tr("Stop and disable Patroni, and shut down PostgreSQL"),
                         {Command::script(hostScript("stop_member.sh"), {unit, context_.dataDirectory(host_), role,
                                                                         QLatin1String(ClusterPaths::watchdog)})
                              .within(25min)
                              .shownAs(QStringLiteral("systemctl disable --now ") + unit)}));
    stop(step, MemberCheckNames{context_.project.cluster}.unit());
    step.add(Files{unusedLdapFiles(context_.project.cluster, facts_)});
}

void HostCleanup::stop(StepBuilder &step, const QString &unit) const
{
    if (isDue_ && !unit.isEmpty())
        step.add(Act::always(WorkflowText::tr("Stop and disable %1").arg(unit),
                             {Command::script(hostScript("stop_services.sh"), {unit})
                                  .within(3min)
                                  .shownAs(QStringLiteral("systemctl disable --now ") + unit)}));
}

void HostCleanup::stopHaproxy(StepBuilder &step) const
{
    for (const ClusterService &service : clusterServices()) {
        if (isDue_ && !service.ownTasks.contains(ServiceTask::Remove)
            && (isMember_ || service.id != ServiceId::BackupServer))
            removeService(service.id, context_.project, facts_, step);
    }
    stop(step, haproxyUnit_);
}

void HostCleanup::stopEtcd(StepBuilder &step) const
{
    // The leader has archived its last WAL by now.
    if (isDue_ && !isMember_)
        removeService(ServiceId::BackupServer, context_.project, facts_, step);
    stop(step, etcdUnit_);
}

void HostCleanup::removeFirewallRules(StepBuilder &step) const
{
    const QString &cluster = context_.project.cluster;
    const QString mark = firewallMark(cluster);
    step.add(UfwAccess{cluster, {}});
    if (hasRulesIn(facts_, FirewallKind::Nftables) || facts_.file(nftablesScript(cluster)).kind != FileKind::Absent)
        step.add(Act::always(WorkflowText::tr("nftables: remove the chain %1").arg(mark),
                             {Command::script(hostScript("remove_nftables_rules.sh"), {mark})
                                  .shownAs(QStringLiteral("nft delete chain … ") + mark)}));
    const QString policy = firewalldPolicyName(mark);
    const QString file = firewalldPolicyFile(cluster);
    if (hasRulesIn(facts_, FirewallKind::Firewalld) || facts_.file(file).kind != FileKind::Absent)
        step.add(Act::always(WorkflowText::tr("firewalld: remove the policy %1").arg(policy),
                             {Command::script(hostScript("remove_firewalld_policy.sh"), {policy, file})
                                  .within(3min)
                                  .shownAs(QStringLiteral("rm %1\nfirewall-cmd --reload").arg(file))}));
}

void HostCleanup::removeFiles(StepBuilder &step) const
{
    if (!isDue_)
        return;
    if (!keepsEtcd_) {
        monitoring_.removeFiles(step);
        removeFirewallRules(step);
    }
    QStringList ofMembers;
    const QStringList shared = keepsEtcd_ ? QStringList() : otherUpdaterRules();
    const QStringList edited = keepsEtcd_ ? QStringList() : QStringList{otherUpdaterSettings()};
    if (isMember_) {
        const QString note = removalNote(context_.project.cluster);
        step.add(Act::always(WorkflowText::tr("Describe in %1 how to read the data").arg(note),
                             {writeFilesCommand({{note, Secret(removalNoteText(context_, host_))}})}));
        ofMembers << QLatin1String(ClusterPaths::pc) << QLatin1String(ClusterPaths::copyLeader)
                  << QLatin1String(ClusterPaths::leadsHere) << QLatin1String(ClusterPaths::maintenanceSession)
                  << QLatin1String(replicaLayoutPath) << leaderLockFixFile
                  << context_.platformOf(host_).postgresHome + QStringLiteral("/hba_proto.txt");
    }
    // The cluster's own files come last: the next plan finds an interrupted removal by them.
    const QStringList arguments =
        QStringList{QStringLiteral("--member")} + ofMembers + QStringList{QStringLiteral("--shared")} + shared
        + QStringList{QStringLiteral("--edited")} + edited + QStringList{QStringLiteral("--state")} + state_
        + QStringList{QStringLiteral("--files")} + files_;
    step.add(Act::always(WorkflowText::tr("Remove Howdah's files, and restore the originals that they replaced"),
                         {Command::script(hostScript("remove_cluster_files.sh"), arguments)
                              .within(5min)
                              .shownAs(WorkflowText::tr("remove or restore: %1\nunless another cluster uses them: %2")
                                           .arg((files_ + state_).join(QLatin1Char(' ')),
                                                (ofMembers + shared + edited).join(QLatin1Char(' '))))}));
}

QStringList HostCleanup::keptData() const
{
    QStringList paths;
    if (const auto control = facts_.control.constFind(context_.dataDirectory(host_));
        control != facts_.control.constEnd()) {
        paths << control.key();
        for (const DataLink &link : control->links)
            paths << link.target;
    }
    const QString etcd = context_.paths.etcdData(etcdDataParent(context_.project));
    if (!keepsEtcd_ && facts_.file(etcd).kind == FileKind::Directory)
        paths << etcd;
    return paths;
}

} // namespace howdah
