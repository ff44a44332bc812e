#include "core/base/task_table.h"
#include "core/plan/recipes/packages/required_versions.h"
#include "core/plan/recipes/recipes.h"

#include "core/facts/host/upstream_version.h"
#include "core/plan/etcd_member_commands.h"
#include "core/plan/plan_text.h"
#include "core/plan/recipes/etcd/etcd_order.h"
#include "core/plan/recipes/etcd/etcd_voters.h"
#include "core/plan/recipes/tls_files.h"
#include "core/plan/recipes/unread_settings.h"
#include "core/plan/recipes/unusable_secrets.h"
#include "core/project/layout/disk_layout.h"
#include "core/project/monitoring/monitoring.h"
#include "core/project/network_address.h"
#include "core/project/tls_names.h"
#include "core/render/text_template.h"
#include "core/resource/act.h"
#include "core/resource/directory.h"
#include "core/resource/files.h"
#include "core/resource/service.h"
#include "core/tls/certificate.h"
#include "core/tls/cluster_certificates.h"

#include <algorithm>
#include <utility>

namespace howdah {

namespace {

using namespace std::chrono_literals;

/// With what a voter begins that has no data yet.
struct Beginning {
    QString cluster; ///< ETCD_INITIAL_CLUSTER
    QString state;   ///< ETCD_INITIAL_CLUSTER_STATE
};

/// Of a voter that has data it stays as it is found, so that none is restarted for it.
Beginning beginningOf(const PlanContext &context, const Host &host, const QString &data, bool joins)
{
    const HostFacts &facts = context.factsOf(host);
    const auto entryOf = [&](const Host &voter) {
        return voter.name + QLatin1Char('=') + etcdPeerUrl(context.project, voter);
    };
    // Who joins is told the members for that one start. From then on it must never begin by itself: should it lose its data, etcd finds nobody
    // to begin with, and says so.
    if (joins)
        return {entryOf(host), QStringLiteral("existing")};
    if (isOurEtcd(context, host) && !facts.file(data).empty)
        return {etcdSetting(context, host, "ETCD_INITIAL_CLUSTER"),
                etcdSetting(context, host, "ETCD_INITIAL_CLUSTER_STATE")};
    QStringList members;
    for (const Host *voter : context.project.withRole(Role::Etcd))
        members << entryOf(*voter);
    return {members.join(QLatin1Char(',')), QStringLiteral("new")};
}

QByteArray environmentFile(const PlanContext &context, const Host &host, const QString &dataDirectory,
                           const Beginning &beginning)
{
    const Project &project = context.project;
    TemplateValues values;
    values.flags = {{QStringLiteral("tls"), project.security.tls}};
    values.text = {
        {QStringLiteral("cluster"), project.cluster},
        {QStringLiteral("name"), host.name},
        {QStringLiteral("scheme"), etcdScheme(project)},
        {QStringLiteral("ca"), tlsAuthorityFile(project.cluster)},
        {QStringLiteral("certificate"), tlsCertificateFile(project.cluster, QStringLiteral("etcd"))},
        {QStringLiteral("key"), tlsKeyFile(project.cluster, QStringLiteral("etcd"))},
        {QStringLiteral("revoked"), tlsRevoked(context).empty() ? QString() : tlsRevokedFile(project.cluster)},
        {QStringLiteral("data_dir"), dataDirectory},
        {QStringLiteral("address"), inUrl(host.memberAddress())},
        {QStringLiteral("client_port"), QString::number(project.etcd.clientPort)},
        {QStringLiteral("peer_port"), QString::number(project.etcd.peerPort)},
        {QStringLiteral("metrics_port"),
         exportsMetrics(project) ? QString::number(project.monitoring.ports.etcd) : QString()},
        {QStringLiteral("initial_cluster"), beginning.cluster},
        {QStringLiteral("initial_state"), beginning.state},
        {QStringLiteral("token"), project.cluster + QLatin1Char('-') + project.id.left(8)},
    };
    return renderTemplate(QStringLiteral("etcd.default"), values);
}

void addEtcdDirectories(const PlanContext &context, const Host &host, StepBuilder &step)
{
    const QString etcd = QStringLiteral("etcd");
    const QString parent = etcdDataParent(context.project);
    // A parent that the project names may be shared with PostgreSQL, so it is not given to etcd.
    if (parent != etcdDataParent(Project())) {
        step.needs(stepId(host, "disks"));
        step.add(Directory{context.paths.etcdData(parent), etcd, etcd, 0700});
        return;
    }
    // Beside another etcd, one that is there is that one's.
    if (!context.project.etcd.ownService || context.factsOf(host).file(parent).kind == FileKind::Absent)
        step.add(Directory{parent, etcd, etcd, 0700});
    step.add(Directory{context.paths.etcdData(parent), etcd, etcd, 0700, etcd});
}

/// Does the installed etcd ignore the option names that it was started with? Units of earlier releases did not select them on every platform.
bool ignoresItsOptions(const PlanContext &context, const Host &host)
{
    const HostFacts &facts = context.factsOf(host);
    const FileFact &unit = facts.file(ClusterPaths::etcdUnitFile(context.project));
    const QString package = context.platformOf(host).packagesOf(Component::Etcd).value(0);
    return upstreamVersion(facts.installed.value(package)) >= QVersionNumber(3, 7) && unit.content
           && !unit.content->reveal().contains("ETCD_FEATURE_GATES");
}

/// An etcd that runs on settings of somebody else is not ours to reconfigure.
bool isForeign(const PlanContext &context, const Host &host)
{
    return runsEtcd(context, host) && !isOurEtcd(context, host);
}

/// What an earlier cluster of the name left: a new etcd would begin as a member of that one, with its keys.
bool hasForeignData(const PlanContext &context, const Host &host, const QString &data)
{
    const FileFact &directory = context.factsOf(host).file(data);
    return !isOurEtcd(context, host) && directory.kind == FileKind::Directory && !directory.empty;
}

/// The cluster's members would come back to an etcd that knows nothing of them: whoever is up first would lead, however old its data are.
void refuseToForgetCluster(const PlanContext &context, PlanBuilder &plan)
{
    const std::vector<const Host *> voters = context.project.withRole(Role::Etcd);
    const auto isLost = [&](const Host *voter) {
        const FileFact &data = context.factsOf(*voter).file(context.paths.etcdData(etcdDataParent(context.project)));
        return data.kind == FileKind::Absent || (data.kind == FileKind::Directory && data.empty);
    };
    const auto serves = [&](const Host *voter) { return context.factsOf(*voter).hasQuorum(); };
    const auto wasSetUp = [&](const Host *voter) { return isOurEtcd(context, *voter); };
    // One whose data were only just brought back from the repository never had an etcd.
    const auto hasPatroni = [&](const Host *member) {
        const UnitFact unit = context.factsOf(*member).unit(context.paths.patroniUnit());
        return unit.active == QLatin1String("active") || unit.enabled == QLatin1String("enabled");
    };
    const std::vector<const Host *> members = context.project.withRole(Role::Postgres);
    const auto lost = std::count_if(voters.begin(), voters.end(), isLost);
    if (!context.initialized || std::any_of(voters.begin(), voters.end(), serves)
        || std::none_of(voters.begin(), voters.end(), wasSetUp)
        || std::none_of(members.begin(), members.end(), hasPatroni)
        || 2 * lost <= static_cast<qsizetype>(voters.size()))
        return;
    plan.refuse(
        refusal("etcd-data-lost",
                PlanText::tr("%1 of %2 etcd members have lost their data, but the members of cluster %3 still "
                             "have their PostgreSQL data")
                    .arg(lost)
                    .arg(voters.size())
                    .arg(context.project.cluster),
                advise(PlanText::tr("run %1 instead, which rebuilds etcd and starts the most advanced member first"),
                       {taskCommand(TaskId::Recover)})));
}

/// With an empty data directory, every etcd member would lose its identity at once. True if the plan is refused.
bool refuseMovedEtcd(const PlanContext &context, PlanBuilder &plan)
{
    const QString wanted = context.paths.etcdData(etcdDataParent(context.project));
    bool isRefused = false;
    for (const Host *host : context.project.withRole(Role::Etcd)) {
        const QString present = etcdSetting(context, *host, "ETCD_DATA_DIR");
        if (!isOurEtcd(context, *host) || present.isEmpty() || present == wanted)
            continue;
        const Platform &platform = context.platformOf(*host);
        plan.refuse(
            refusal("unsupported-change",
                    PlanText::tr(
                        "etcd on %1 stores its data in %2, but the project specifies %3; a deployment does not move it")
                        .arg(host->name, present, wanted),
                    PlanText::tr("revert etcd.data_parent, or move the data on one host at a time, as root: %1")
                        .arg(QStringLiteral("mkdir -p %4 && systemctl stop %1 && mv -T %2 %3 && sed -i "
                                            "'s|^ETCD_DATA_DIR=.*|ETCD_DATA_DIR=%3|' %5 && systemctl start %1")
                                 .arg(platform.etcdUnit, present, wanted, etcdDataParent(context.project),
                                      platform.etcdEnvironmentFile))));
        isRefused = true;
    }
    return isRefused;
}

/// Whatever Patroni is to do next would wait for ever.
void refuseFullEtcd(const PlanContext &context, PlanBuilder &plan)
{
    const std::vector<const Host *> voters = context.project.withRole(Role::Etcd);
    const bool isFull = std::any_of(voters.begin(), voters.end(), [&](const Host *voter) {
        return context.factsOf(*voter).etcdAlarms().contains(QLatin1String("NOSPACE"));
    });
    if (isFull)
        plan.refuse(refusal("etcd-full", PlanText::tr("etcd is out of space (NOSPACE alarm) and rejects writes"),
                            advise(PlanText::tr("free space in etcd first with %1"), {taskCommand(TaskId::Recover)})));
}

/// A running etcd is not taken from plain connections to TLS or back: halfway its members would not understand each other.
void refuseOtherTransport(const PlanContext &context, const Host &host, StepBuilder &step)
{
    const Project &project = context.project;
    const HostFacts &facts = context.factsOf(host);
    const FileFact &file = facts.file(context.platformOf(host).etcdEnvironmentFile);
    const bool isNew =
        !runsEtcd(context, host) && facts.file(context.paths.etcdData(etcdDataParent(context.project))).empty;
    if (!file.content || isNew || isForeign(context, host))
        return;
    const bool speaksTls = file.content->reveal().contains("\nETCD_LISTEN_CLIENT_URLS=https://");
    if (speaksTls != project.security.tls)
        step.refuse(
            refusal("unsupported-change",
                    speaksTls ? PlanText::tr("etcd on %1 uses TLS, but the project disables TLS").arg(host.name)
                              : PlanText::tr("etcd on %1 does not use TLS, but the project enables TLS").arg(host.name),
                    speaksTls ? PlanText::tr("remove \"tls: false\" from the project's security section: TLS "
                                             "cannot be disabled on a deployed cluster")
                              : PlanText::tr("add \"security: {tls: false}\" to the project: TLS cannot be "
                                             "enabled on a cluster that was deployed without it")));
    const FileFact &authority = facts.file(tlsAuthorityFile(project.cluster));
    const FileFact &own = facts.file(tlsCertificateFile(project.cluster, QStringLiteral("etcd")));
    const QByteArray ours = context.inputs.secrets.value(QLatin1String(secret_name::authority)).reveal();
    // One that was renewed with its old key still vouches for what the members have, and so does the old one while a CA is changed.
    const bool isRenewed = own.content && isIssuedByAny(own.content->reveal(), ours);
    if (project.security.tls && speaksTls && authority.content && !ours.isEmpty() && authority.content->reveal() != ours
        && !isRenewed)
        step.refuse(refusal(
            "outdated-secrets",
            PlanText::tr("%1 trusts a different CA than the one in this project's secrets").arg(host.name),
            advise(
                PlanText::tr(
                    "%1, or deploy with the cluster's original secrets (%2 and %3): with a new CA, the members "
                    "would no longer trust each other"),
                {pullSecretsHint(), QLatin1String(secret_name::authority), QLatin1String(secret_name::authorityKey)})));
}

void refuseUnfit(const PlanContext &context, const Host &host, StepBuilder &step)
{
    const HostFacts &facts = context.factsOf(host);
    const Platform &platform = context.platformOf(host);
    const QString data = context.paths.etcdData(etcdDataParent(context.project));
    if (isForeign(context, host))
        step.refuse(refusal(
            "foreign-etcd",
            PlanText::tr("etcd is already running on %1 with a configuration that does not belong to cluster %2")
                .arg(host.name, context.project.cluster),
            PlanText::tr("assign the etcd role to other hosts, or stop that etcd and move %1 aside; to run both, "
                         "set etcd.own_service and different ports")
                .arg(platform.etcdEnvironmentFile)));
    const QString installed = facts.installed.value(platform.packagesOf(Component::Etcd).value(0));
    if (!platform.oldEtcd.isEmpty() && platform.source != PackageSource::Custom
        && ((installed.isEmpty() && context.project.packages.folder.isEmpty())
            || installed.startsWith(platform.oldEtcd)))
        step.refuse(
            refusal("version-too-old",
                    PlanText::tr("the operating system of %2 (%1) provides etcd %3, which Patroni cannot use")
                        .arg(facts.os.prettyName, host.name, platform.oldEtcd),
                    PlanText::tr("assign the etcd role to hosts with a newer OS release, or set packages.source "
                                 "to custom with a repository that provides etcd 3.4 or later")));
    if (hasForeignData(context, host, data))
        step.refuse(refusal(
            "foreign-etcd", PlanText::tr("%1 on %2 contains etcd data that Howdah did not create").arg(data, host.name),
            context.initialized ? PlanText::tr("if etcd.own_service was changed, revert the change. Otherwise, if no "
                                               "cluster needs the data, move it aside: mv %1 %1.old")
                                      .arg(data)
                                : PlanText::tr("if no cluster needs the data, move it aside: mv %1 %1.old").arg(data)));
    if (!parseIpAddress(host.memberAddress()))
        step.refuse(refusal("invalid-setting",
                            PlanText::tr("etcd on %1 cannot listen on %2: etcd requires an IP address, not a host name")
                                .arg(host.name, host.memberAddress()),
                            facts.addresses.isEmpty()
                                ? PlanText::tr("set cluster_address of %1 to the host's IP address").arg(host.name)
                                : PlanText::tr("set cluster_address of %1 to one of the host's IP addresses (%2)")
                                      .arg(host.name, facts.addresses.join(QStringLiteral(", ")))));
    refuseOtherTransport(context, host, step);
}

/// In one stream.
Files withCertificates(const PlanContext &context, const Host &host, Files files)
{
    if (!context.project.security.tls)
        return files;
    const std::vector<ManagedFile> tls = tlsFiles(context, host, QStringLiteral("etcd"));
    files.files.insert(files.files.begin(), tls.begin(), tls.end());
    // A list that is there changes in a step of its own, when no host shows what it names any more.
    const std::vector<ManagedFile> revoked = tlsFirstRevoked(context);
    if (context.factsOf(host).file(tlsRevokedFile(context.project.cluster)).kind == FileKind::Absent)
        files.files.insert(files.files.begin(), revoked.begin(), revoked.end());
    return files;
}

/// A member whose invalid certificate is replaced in step 1 of a CA rotation becomes healthy only after the other members have restarted and
/// trust the new CA. Returns those steps; empty for any other member.
QStringList stepsThatAdmit(const PlanContext &context, const Host &host)
{
    QStringList steps;
    if (hasCertificateOfNextAuthority(context.inputs.secrets, host.name)) {
        for (const Host *voter : context.project.withRole(Role::Etcd))
            steps << stepId(*voter, "etcd");
    }
    return steps;
}

/// `steps` without those that cannot finish before every member has restarted.
QStringList awaitableByRestart(const PlanContext &context, QStringList steps)
{
    for (const Host *voter : context.project.withRole(Role::Etcd)) {
        if (hasCertificateOfNextAuthority(context.inputs.secrets, voter->name))
            steps.removeAll(stepId(*voter, "etcd-health"));
    }
    return steps;
}

} // namespace

Command awaitEtcd(const Project &project)
{
    return etcdScript(project, "await_etcd.sh", {})
        .within(180s)
        .shownAs(PlanText::tr("poll etcdctl endpoint health until it succeeds"));
}

void planEtcd(const PlanContext &context, PlanBuilder &plan)
{
    const Project &project = context.project;
    const std::vector<const Host *> voters = project.withRole(Role::Etcd);
    const int majority = static_cast<int>(voters.size()) / 2 + 1;
    if (refuseMovedEtcd(context, plan))
        return;
    const EtcdVoters members = etcdVoters(context);
    refuseToForgetCluster(context, plan);
    refuseFullEtcd(context, plan);
    refuseUnsafeVoters(context, members, plan);
    // Those that run already count for the quorum: they are restarted one after the other, each waiting for the one before.
    QStringList starts;
    for (const Host *host : voters) {
        if (!runsEtcd(context, *host))
            starts << stepId(*host, "etcd");
    }
    const int toStart = members.server != nullptr
                            ? 0 // whoever comes, comes to a quorum
                            : majority - static_cast<int>(static_cast<qsizetype>(voters.size()) - starts.size());

    // Without a quorum there is none to lose, and those that are down may need the restart to have one.
    QStringList beforeRestart = members.server != nullptr ? etcdIsComplete(context) : QStringList();
    for (const Host *host : voters) {
        const HostFacts &facts = context.factsOf(*host);
        const Platform &platform = context.platformOf(*host);
        const QString data = context.paths.etcdData(etcdDataParent(context.project));

        StepBuilder step(stepId(*host, "etcd"), facts, PlanText::tr("Configure and start etcd"));
        step.needs({stepId(*host, "packages"), stepId(*host, "firewall"), stepId(*host, "metrics-guard")});
        step.needs(versionSteps(context));
        refuseUnfit(context, *host, step);
        const bool joins = members.isJoining(*host);
        addEtcdDirectories(context, *host, step);
        const Files settings{
            {{platform.etcdEnvironmentFile,
              Secret(environmentFile(context, *host, data, beginningOf(context, *host, data, joins)))}}};
        // etcd reads its certificate anew with each connection: one that is renewed needs no restart. Its CA it reads once.
        const bool settingsChange =
            std::holds_alternative<Change>(settings.check(facts))
            || (project.security.tls && std::holds_alternative<Change>(Files{{tlsAuthority(context)}}.check(facts)));
        UnreadSettings unread(facts, platform.etcdUnit);
        unread.expect(step, settingsChange || ignoresItsOptions(context, *host));
        step.add(withCertificates(context, *host, settings));
        const bool unitChanges = addEtcdUnitFile(context, *host, step);
        if (joins) {
            step.needs(addingStep(members, *host));
            joinEtcd(context, members, *host, step);
        }
        const bool runs = runsEtcd(context, *host);
        const QStringList trusting = stepsThatAdmit(context, *host);
        // A running quorum is restarted one member at a time.
        if (runs && unread.any() && !members.isToBePromoted(*host) && trusting.isEmpty())
            step.needs(awaitableByRestart(context, std::exchange(beforeRestart, {})));
        beforeRestart << stepId(*host, "etcd-health");
        step.add(Service{platform.etcdUnit, unread.any() && !joins ? OnChange::Restart : OnChange::Nothing, unitChanges,
                         runs, 60s});
        unread.settle(step);
        const Command journal = Command::program(
            {QStringLiteral("journalctl"), QStringLiteral("-u"), platform.etcdUnit, QStringLiteral("-n"),
             QStringLiteral("40"), QStringLiteral("--no-pager"), QStringLiteral("-o"), QStringLiteral("cat")});
        step.diagnoseWith(journal);
        const bool startsNow = step.changes();
        plan.add(std::move(step));

        StepBuilder health(stepId(*host, "etcd-health"), facts, PlanText::tr("Wait for etcd quorum"));
        health.needs(members.isToBePromoted(*host) ? promotingStep(members, *host) : stepId(*host, "etcd"));
        health.needs(trusting);
        if (toStart > 0)
            health.needsOf(starts, toStart);
        health.diagnoseWith(journal);
        health.add(Act{PlanText::tr("Wait until etcd on %1 is healthy and has quorum").arg(host->name),
                       [&](const HostFacts &) { return facts.hasQuorum() && !startsNow; },
                       {awaitEtcd(project)},
                       {},
                       {}});
        plan.add(std::move(health));
    }
    planEtcdVoters(context, members, plan);
}

} // namespace howdah
