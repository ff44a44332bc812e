#include "core/workflow/site/link_sites.h"

#include "core/base/task_table.h"
#include "core/facts/postgres/unmet_settings.h"
#include "core/plan/rotation.h"
#include "core/plan/site/site_digests.h"
#include "core/plan/site/site_recipe.h"
#include "core/project/availability/pooler.h"
#include "core/project/file/project_file.h"
#include "core/project/site/peer_site.h"
#include "core/project/tls_names.h"
#include "core/project/validation.h"
#include "core/run/survey/watch.h"
#include "core/secrets/unknown_secrets.h"
#include "core/workflow/site/site_view.h"
#include "core/workflow/workflow_text.h"

#include <algorithm>

namespace howdah {

namespace {

Result<bool> isPrimaryOfTheTwo(const SiteView &own, const SiteView &peer)
{
    const auto claims = [](const SiteView &site, const SiteView &other) {
        if (site.site.role == SiteRole::Primary)
            return other.site.role == SiteRole::Standby || (other.site.role == SiteRole::Unknown && site.hasLeader())
                   || (other.site.role == SiteRole::Primary && site.site.generation > other.site.generation);
        return site.site.role == SiteRole::Unknown && other.site.role == SiteRole::Standby;
    };
    if (claims(own, peer) != claims(peer, own))
        return claims(own, peer);
    return fail(refusal("site-role",
                        WorkflowText::tr("could not tell whether %1 or %2 is the primary site")
                            .arg(own.project.cluster, peer.project.cluster),
                        advise(WorkflowText::tr("Exactly one site must be a running primary. Check both with %1. A new "
                                                "standby site needs hosts without a cluster."),
                               {taskCommand(TaskId::Status)})));
}

/// Two settings would otherwise follow from each site's own hosts.
Result<> prepareFirstLink(Project &primary, Project &standby, const SiteView &running)
{
    const HostFacts leader = running.facts.value(running.status.leader);
    if (!running.hasLeader() || primary.isForeign() || !leader.patroniConfig)
        return fail(refusal(
            "site-role",
            WorkflowText::tr("cluster %1 has no running leader, or was not deployed by Howdah").arg(primary.cluster),
            WorkflowText::tr("Deploy the primary site first.")));
    primary.postgres.version = (*leader.patroni)[u"server_version"].toInt() / 10000;
    const auto workers = QStringLiteral("max_worker_processes");
    if (const QString present = parametersIn(*leader.patroniConfig).value(workers);
        !present.isEmpty() && !primary.postgres.parameters.contains(workers))
        primary.postgres.parameters.insert(workers, present);
    standby.haproxy.readFallback = true; // a standby leader is no replica to Patroni
    return {};
}

void copySharedSecrets(const SiteFiles &primary, SiteFiles &standby)
{
    for (const RequiredSecret &required : requiredSecrets(primary.project)) {
        const QString &name = required.name;
        const Secret value = primary.secrets.value(name);
        if (!isSharedSiteSecret(name) || (value == standby.secrets.value(name) && !value.isEmpty()))
            continue;
        if (isUnknown(primary.secrets, name)) {
            standby.secrets.remove(name);
            standby.secrets.insert(unknownMarker(name), primary.secrets.value(unknownMarker(name)));
        } else if (!value.isEmpty()) {
            if (standby.secrets.contains(name)) // the deployment record then knows it for a rotation
                replaceSecret(standby.secrets, name, value);
            standby.secrets.remove(unknownMarker(name));
            standby.secrets.insert(name, value);
        }
    }
}

Result<> describeSiteTo(SiteFiles &reader, const SiteFiles &site)
{
    const Result<PlanInputs> inputs = readPlanInputs(site.project, site.secrets);
    if (!inputs)
        return fail(inputs.error());
    const QStringList networks = reader.project.peerSite.networks;
    reader.project.peerSite = asPeerSite(site.project);
    reader.project.peerSite.networks = networks;
    reader.secrets.removeIf(
        [](const Secrets::iterator &secret) { return secret.key().startsWith(secret_name::peerPrefix); });
    reader.secrets.insert(secretsForPeer(site.project, *inputs));

    QStringList problems;
    for (const Finding &finding : validate(reader.project)) {
        if (finding.severity == Severity::Problem)
            problems << QStringLiteral("%1: %2. %3").arg(finding.field, finding.text, finding.hint);
    }
    if (problems.isEmpty())
        return {};
    return fail(ErrorKind::Usage,
                WorkflowText::tr("the project of %1 would be invalid with %2 as its other site")
                    .arg(reader.project.cluster, site.project.cluster),
                WorkflowText::tr("Correct the project; nothing was changed."), problems.join(u'\n'));
}

/// Leaves out what belongs to the primary's hosts, its CA and the origin of its data.
Project standbyProjectLike(const Project &primary, const QString &cluster)
{
    Project standby = primary;
    standby.id = newProject().id;
    standby.cluster = cluster;
    standby.hosts.clear();
    for (const Host &host : primary.hosts) {
        Host &own = standby.hosts.emplace_back();
        own.name = host.name + QStringLiteral("-b");
        own.roles = host.roles;
    }
    standby.disks.allowWipe.clear();
    standby.acceptedWarnings.removeAll(QStringLiteral("system-disk")); // the standby has its own disks
    standby.postgres.firstLeader.clear();
    standby.postgres.stopOtherServers.clear();
    standby.backup.startFromBackup = false;
    standby.backup.startFromRepository = 1;
    standby.backup.startFrom = {};
    standby.backup.source = {};
    standby.backup.test.host.clear();
    standby.haproxy.readFallback = true;
    standby.haproxy.virtualIp.clear();
    standby.haproxy.virtualRouterId = 0;
    standby.security = {};
    standby.security.firewall = primary.security.firewall;
    standby.monitoring.hosts.clear();
    standby.monitoring.heartbeat = false; // one site's calls would hide an outage of the other
    standby.peerSite = asPeerSite(primary);
    return withSharedSiteSettings(standby, primary);
}

} // namespace

Result<Survey> surveySites(ClusterSession &session, const std::stop_token &stop)
{
    const auto request = [&](const Project &, const Host &host) {
        const Project &site = session.projectOf(host.name);
        FactRequest all = watchRequest(site, host, Look::Repository);
        if (runsPooler(site, host))
            all.units << primaryPooler(site).unit;
        all.stanza.clear(); // a repository may be lost with its site
        return all;
    };
    return session.survey({.request = request}, stop);
}

Result<> requireMatchingSites(const Project &own, const Project &peer)
{
    for (const auto &[site, other] : {std::pair{&own, &peer}, std::pair{&peer, &own}}) {
        if (site->id == other->id || (hasPeerSite(*site) && site->peerSite.id != other->id))
            return fail(ErrorKind::Usage,
                        WorkflowText::tr("the project of %1 is not that of the other site of %2")
                            .arg(other->cluster, site->cluster),
                        hasPeerSite(*site)
                            ? WorkflowText::tr("Choose the project of %1.").arg(site->peerSite.cluster)
                            : WorkflowText::tr("Create a new project for the standby site instead of copying a file."));
    }
    for (const Host &host : own.hosts) {
        if (peer.findHost(host.name) != nullptr)
            return fail(ErrorKind::Usage, WorkflowText::tr("both sites have a host named %1").arg(host.name),
                        WorkflowText::tr("Give each site its own hosts and host names."));
    }
    return {};
}

Result<LinkedSites> linkSites(SiteFiles own, SiteFiles peer, const ClusterFacts &facts, bool beforeDeployment)
{
    if (const Result<> matching = requireMatchingSites(own.project, peer.project); !matching)
        return fail(matching.error());
    if (!peer.secrets.contains(secret_name::restApi))
        return fail(refusal("secret-missing",
                            WorkflowText::tr("the secrets of %1 were not found").arg(peer.project.cluster),
                            WorkflowText::tr("Open its project once, or name its secrets file with --peer-secrets.")));
    const SiteView ownView(own.project, facts);
    const SiteView peerView(peer.project, facts);
    const Result<bool> ownIsPrimary = isPrimaryOfTheTwo(ownView, peerView);
    if (!ownIsPrimary)
        return fail(ownIsPrimary.error());
    SiteFiles &primary = *ownIsPrimary ? own : peer;
    SiteFiles &standby = *ownIsPrimary ? peer : own;
    const bool isFirstLink = !hasPeerSite(primary.project);
    // It would discard its own data to follow the primary site.
    if (isFirstLink && (*ownIsPrimary ? peerView : ownView).site.role != SiteRole::Unknown)
        return fail(refusal("site-role",
                            WorkflowText::tr("%1 has data, but the project of %2 does not name it as its other site")
                                .arg(standby.project.cluster, primary.project.cluster),
                            advise(WorkflowText::tr("Update that project with %1, or rebuild a former site with %2. A "
                                                    "new standby site needs hosts without a cluster."),
                                   {taskCommand(TaskId::Pull), taskCommand(TaskId::SiteRejoin)})));
    Result<> done = isFirstLink ? prepareFirstLink(primary.project, standby.project, *ownIsPrimary ? ownView : peerView)
                                : Result<>();
    if (done && own.project.security.tls
        && own.secrets.value(secret_name::authority) == peer.secrets.value(secret_name::authority))
        done =
            fail(ErrorKind::Usage, WorkflowText::tr("both sites have the same CA, so each could use the other's etcd"),
                 WorkflowText::tr("Give each site its own secrets and its own security.ca_file."));
    standby.project = withSharedSiteSettings(standby.project, primary.project);
    if (isFirstLink || !beforeDeployment || !*ownIsPrimary)
        copySharedSecrets(primary, standby);
    done = done ? describeSiteTo(standby, primary) : done;
    done = done ? describeSiteTo(primary, standby) : done;
    const Result<PlanInputs> inputs = done ? readPlanInputs(peer.project, peer.secrets) : fail(done.error());
    if (!inputs)
        return fail(inputs.error());
    const SiteDigests wanted = siteDigests(peer.project, *inputs);
    const SiteFacts &deployed = peerView.site;
    return LinkedSites{own, peer,
                       deployed.role == SiteRole::Unknown
                           ? std::nullopt
                           : std::optional(deployed.ownDigest != wanted.own || deployed.peerDigest != wanted.peer)};
}

Result<LinkedSites> linkWithPeerFile(const SiteFiles &own, const QString &peerFile, SecretStore &peerStore,
                                     ClusterSession::Options access, const std::stop_token &stop)
{
    const Result<Project> project = loadProject(peerFile);
    const Result<> matching = project ? requireMatchingSites(own.project, *project) : fail(project.error());
    const Result<Secrets> secrets = matching ? peerStore.load(project->id) : fail(matching.error());
    if (!secrets)
        return fail(secrets.error());
    access.peer = *project;
    ClusterSession session(own.project, access);
    const Result<Survey> found = surveySites(session, stop);
    const bool isRotating = std::ranges::any_of(own.secrets.keys(), isReplacedValue);
    Result<LinkedSites> linked =
        found ? linkSites(own, {*project, *secrets}, found->facts, isRotating) : fail(found.error());
    if (!linked || linked->peer.secrets == *secrets)
        return linked;
    const Result<> stored = peerStore.store(project->id, linked->peer.secrets);
    return stored ? linked : fail(stored.error());
}

Result<SiteFiles> newStandbySite(const QString &cluster, SiteFiles primary, const ClusterFacts &facts)
{
    const Result<PlanInputs> inputs = readPlanInputs(primary.project, primary.secrets);
    if (!inputs)
        return fail(inputs.error());
    SiteFiles standby;
    // Without a leader in the facts, linkSites() completes the settings later.
    static_cast<void>(prepareFirstLink(primary.project, standby.project, SiteView(primary.project, facts)));
    standby = {standbyProjectLike(primary.project, cluster), secretsForPeer(primary.project, *inputs)};
    for (const RequiredSecret &required : requiredSecrets(standby.project)) {
        if (!required.generated && primary.secrets.contains(required.name))
            standby.secrets.insert(required.name, primary.secrets.value(required.name));
    }
    copySharedSecrets(primary, standby);
    return standby;
}

QStringList standbySiteCosts(const QString &primary)
{
    return {
        WorkflowText::tr("After all members of %1 have rebooted at the same time, it stays read-only until it reaches "
                         "the standby site, or until you release it.")
            .arg(primary),
        WorkflowText::tr("Replication between the sites is asynchronous: a promotion after a disaster can lose the "
                         "last transactions."),
        WorkflowText::tr("Howdah cannot fence a site that keeps running behind a network partition.")};
}

} // namespace howdah
