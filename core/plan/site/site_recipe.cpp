#include "core/plan/site/site_recipe.h"

#include "core/base/task_table.h"
#include "core/plan/plan_text.h"
#include "core/plan/recipes/os/locale.h"
#include "core/plan/recipes/patroni/access_rules.h"
#include "core/plan/recipes/patroni/planned_patroni.h"
#include "core/plan/recipes/pgbackrest/repository_config.h"
#include "core/plan/site/site_digests.h"
#include "core/project/availability/member_check_names.h"
#include "core/project/clone/clone_source.h"
#include "core/project/site/peer_site.h"
#include "core/project/tls_names.h"
#include "core/render/text_template.h"
#include "core/resource/act.h"
#include "core/tools/tool_calls.h"

#include <algorithm>

namespace howdah {

namespace {

constexpr QLatin1String peerBackupConfig("/etc/pgbackrest-peer.conf");

QString peerRestoreCommand(const Project &project)
{
    return QStringLiteral(R"(%1 %2:%3 archive-get %f "%p")")
        .arg(MemberCheckNames::walProgram, project.cluster, project.peerSite.cluster);
}

std::vector<ManagedFile> peerFiles(const PlanContext &context, const Host &member)
{
    const Project &project = context.project;
    const Secrets &secrets = context.inputs.secrets;
    std::vector<ManagedFile> files;
    if (project.security.tls)
        files.push_back(
            {tlsSiteTrustFile(project.cluster), Secret(secrets.value(secret_name::authority).reveal()
                                                       + secrets.value(secret_name::peerAuthority).reveal())});
    QByteArray lines;
    for (Repository &repository : peerRepositories(project)) {
        const QByteArray ca = secrets.value(repository.secret(secret_name::repositoryCa)).reveal();
        repository.s3.caFile = repository.azure.caFile = ca.isEmpty() ? QString() : repositoryCaFile(repository);
        lines += repositoryConfig(repository, secrets);
        std::ranges::copy(repositoryFiles(repository, secrets, ca), std::back_inserter(files));
    }
    TemplateValues values;
    values.text = {
        {QStringLiteral("stanza"), project.peerSite.cluster},
        {QStringLiteral("download_processes"), QString::number(walDownloadProcesses(context.factsOf(member)))},
        {QStringLiteral("lock_path"), context.paths.backupLogs(context.dataParent(member))},
        {QStringLiteral("pg_path"), context.dataDirectory(member)}};
    for (const char *command : {"info", "archive-get"})
        values.lists[QStringLiteral("commands")].push_back(
            {{QStringLiteral("command"), QLatin1String(command)},
             {QStringLiteral("repositories"), QString::fromUtf8(lines).trimmed()}});
    const QString postgres = QStringLiteral("postgres");
    files.push_back({peerBackupConfig, Secret(renderTemplate(QStringLiteral("pgbackrest-peer.conf"), values)), postgres,
                     postgres, 0600});
    return files;
}

void refuseMissingPeerSecrets(const PlanContext &context, PlanBuilder &plan)
{
    QStringList names = context.project.security.tls ? QStringList{secret_name::peerAuthority} : QStringList();
    for (const Repository &repository : peerRepositories(context.project))
        std::ranges::transform(repositorySecrets(repository, true), std::back_inserter(names), &RequiredSecret::name);
    names.removeIf([&](const QString &name) { return context.inputs.secrets.contains(name); });
    if (!names.isEmpty() && !context.inputs.secrets.isEmpty()) // `check` also runs without secrets
        plan.refuse(refusal(
            "site-outdated",
            PlanText::tr("the secrets lack what %1 needs from the other site, %2 (%3)")
                .arg(context.project.cluster, context.project.peerSite.cluster, names.join(QStringLiteral(", "))),
            advise(PlanText::tr("Copy it with %1."), {taskCommand(TaskId::DeployBothSites)})));
}

/// Without its pre_promote script, a site that waits for confirmation would accept writes.
std::optional<Error> refusalToRemovePeer(const PlanContext &context)
{
    const SiteFacts site = siteFactsOf(context.project, context.facts);
    if (site.role != SiteRole::Primary || nobodyLeads(context))
        return refusal(
            "site-role",
            PlanText::tr("cluster %1 is one of two sites and is not a running primary site, but its project "
                         "has no peer_site")
                .arg(context.project.cluster),
            advise(PlanText::tr(
                       "Get the current project with %1. Only a running primary site can give up its other site."),
                   {taskCommand(TaskId::Pull)}));
    if (!site.peerMembers.isEmpty())
        return refusal(
            "site-role",
            PlanText::tr("the project has no peer_site, but the other site of cluster %1 is still running (%2)")
                .arg(context.project.cluster, site.peerMembers.keys().join(QStringLiteral(", "))),
            advise(PlanText::tr("Get the current project with %1, or decommission the other site first."),
                   {taskCommand(TaskId::Pull)}));
    return std::nullopt;
}

void planPeerRemoval(const PlanContext &context, PlanBuilder &plan)
{
    const Project &project = context.project;
    std::vector<const Host *> members = project.withRole(Role::Postgres);
    std::erase_if(members, [&](const Host *member) { // the file can belong to another cluster on the host
        const Secret config = context.factsOf(*member).file(peerBackupConfig).content.value_or(Secret());
        return !config.reveal().contains("pg1-path=" + context.dataDirectory(*member).toUtf8() + '\n');
    });
    if (const std::optional<Error> error = members.empty() ? std::nullopt : refusalToRemovePeer(context))
        plan.refuse(*error);
    for (const Host *member : members) {
        StepBuilder step(stepId(*member, "site-removal"), context.factsOf(*member),
                         PlanText::tr("Remove the other site"));
        step.needs({stepId(*member, "patroni"), stepId(*context.leader, "dynamic-config")});
        const Command forget = patronictlCall(context.paths.patroniConfig(),
                                              {QStringLiteral("edit-config"), QStringLiteral("--force"),
                                               QStringLiteral("--set=howdah_site.alone=null"),
                                               QStringLiteral("--set=howdah_site_deployment=null"), project.cluster});
        if (member == context.leader)
            step.add(Act::always(PlanText::tr("Allow a new standby site"), {forget}));
        step.add(Act::always(PlanText::tr("Remove the access to the other site's repositories"),
                             {Command::script(QStringLiteral("rm -f /etc/pgbackrest-peer-* ") + peerBackupConfig)}));
        step.note({{PlanText::tr("removes the other site, which is no longer admitted and must not be started again"),
                    PlanText::tr("to keep it, restore the section peer_site of the project")}});
        plan.add(std::move(step));
    }
}

YamlNode *nodeAt(YamlNode::Map &map, const QString &key)
{
    const auto found = std::ranges::find_if(map, [&](const auto &entry) { return entry.first == key; });
    return found == map.end() ? nullptr : &found->second;
}

/// The keys whose automatic values depend on the role. site-control sets them when it changes the role.
YamlNode::Map keysOfRole(const PlanContext &context, SiteRole role)
{
    const PatroniSettings patroni = plannedPatroni(context, role);
    YamlNode::Map keys{{QStringLiteral("ttl"), patroni.ttl},
                       {QStringLiteral("retry_timeout"), patroni.retryTimeout},
                       {QStringLiteral("maximum_lag_on_failover"), patroni.maximumLagOnFailover}};
    if (patroni.primaryStartTimeout)
        keys.emplace_back(QStringLiteral("primary_start_timeout"), *patroni.primaryStartTimeout);
    return keys;
}

} // namespace

SiteFacts siteFactsOf(const Project &project, const ClusterFacts &facts)
{
    ClusterFacts own = facts;
    own.removeIf([&](const ClusterFacts::iterator &host) { return project.findHost(host.key()) == nullptr; });
    return siteFactsOf(own, MemberCheckNames{project.cluster}.stateFile());
}

bool mayBeStandbySite(const PlanContext &context)
{
    return hasPeerSite(context.project)
           && (!context.initialized || siteFactsOf(context.facts).role != SiteRole::Primary);
}

QString tlsSiteTrustFile(const QString &cluster)
{
    return tlsDirectory(cluster) + QStringLiteral("/site-ca.pem");
}

QStringList peerHbaRules(const Project &project)
{
    const QString type = project.security.tls ? QStringLiteral("hostssl") : QStringLiteral("host");
    QStringList rules;
    for (const QString &source : peerSources(project))
        rules << QStringLiteral("%1 replication replicator %2 scram-sha-256").arg(type, source)
              << QStringLiteral("%1 postgres rewinder %2 scram-sha-256").arg(type, source);
    return rules;
}

// There is no replication slot, so a standby site that is down retains no WAL. The primary keeps WAL until it is archived, and a standby that
// has fallen behind reads the archive. The member check puts the primary's leader first in the list of hosts.
YamlNode::Map standbyClusterConfig(const Project &project)
{
    QStringList addresses;
    for (const Host &host : project.peerSite.hosts) {
        if (host.has(Role::Postgres))
            addresses << host.address;
    }
    return {{QStringLiteral("host"), addresses.join(u',')},
            {QStringLiteral("port"), project.postgres.port},
            {QStringLiteral("restore_command"), peerRestoreCommand(project)},
            {QStringLiteral("create_replica_methods"), YamlNode::List{"copy_leader"}}};
}

QJsonObject peerSettings(const Project &project)
{
    QJsonObject members;
    for (const Host &host : project.peerSite.hosts) {
        const QString url = QStringLiteral("%1://%2:%3")
                                .arg(QLatin1String(project.security.tls ? "https" : "http"), inUrl(host.address),
                                     QString::number(project.patroni.restPort));
        if (host.has(Role::Postgres))
            members.insert(host.name, QJsonObject{{"address", host.address}, {"url", url}});
    }
    return {{"cluster", project.peerSite.cluster},
            {"members", members},
            {"authority", tlsSiteTrustFile(project.cluster)},
            {"repositories", peerBackupConfig},
            {"hba", QJsonArray::fromStringList(peerHbaRules(project))},
            {"standby_cluster", QJsonObject{{"port", project.postgres.port},
                                            {"restore_command", peerRestoreCommand(project)},
                                            {"create_replica_methods", QJsonArray{"copy_leader"}}}}};
}

std::optional<QStringList> hbaRulesToDeploy(const PlanContext &context)
{
    QStringList rules = hbaRules(context.project, context.facts);
    if (!hasPeerSite(context.project))
        return rules;
    const SiteFacts site = siteFactsOf(context.facts);
    if (context.initialized && site.role == SiteRole::Unknown)
        return std::nullopt;
    const QStringList excluded = site.isAlone ? peerHbaRules(context.project) : QStringList();
    rules.removeIf([&](const QString &rule) { return excluded.contains(rule); });
    return rules;
}

void adjustDynamicConfigForSite(const PlanContext &context, YamlNode::Map &wanted)
{
    const Project &project = context.project;
    if (!hasPeerSite(project))
        return;
    const SiteDigests digests = siteDigests(project, context.inputs);
    const QString libc = sortsEverywhereAlike(project.postgres.locale)
                             ? QString()
                             : context.factsOf(*project.withRole(Role::Postgres).front()).libc;
    wanted.emplace_back(QStringLiteral("howdah_site_deployment"),
                        YamlNode::Map{{QStringLiteral("own"), digests.own},
                                      {QStringLiteral("peer"), digests.peer},
                                      {QStringLiteral("libc"), libc},
                                      {QStringLiteral("as_primary"), keysOfRole(context, SiteRole::Primary)},
                                      {QStringLiteral("as_standby"), keysOfRole(context, SiteRole::Standby)}});

    YamlNode &serverNode = *nodeAt(wanted, QStringLiteral("postgresql"));
    YamlNode::Map server = std::get<YamlNode::Map>(serverNode.storage());
    if (const std::optional<QStringList> rules = hbaRulesToDeploy(context))
        *nodeAt(server, QStringLiteral("pg_hba")) = YamlNode::List(rules->begin(), rules->end());
    else
        std::erase_if(server, [](const auto &entry) { return entry.first == u"pg_hba"; });
    serverNode = server;
}

Command siteControl(const Project &project, const QStringList &arguments)
{
    return Command::program(QStringList{MemberCheckNames::siteProgram, MemberCheckNames{project.cluster}.settingsFile()}
                            + arguments)
        .as(QStringLiteral("postgres"))
        .within(std::chrono::minutes(6));
}

std::optional<Error> refusalOfOutdatedPeer(const Project &project, const ClusterFacts &facts, const PlanInputs &inputs,
                                           const QString &change)
{
    const SiteFacts site = siteFactsOf(project, facts);
    if (!hasPeerSite(project) || site.isAlone || !site.detached.isEmpty()
        || site.peerKnows == siteDigests(project, inputs).own)
        return std::nullopt;
    return refusal("site-outdated",
                   PlanText::tr("%1 would interrupt replication: the other site, %2, is unreachable or has not been "
                                "updated")
                       .arg(change, project.peerSite.cluster),
                   advise(PlanText::tr("Update it first with %1."), {taskCommand(TaskId::DeployBothSites)}));
}

QStringList peerSiteFiles(const Project &project)
{
    QStringList files;
    if (hasPeerSite(project))
        files << tlsSiteTrustFile(project.cluster) << peerBackupConfig;
    for (const Repository &repository : peerRepositories(project))
        files << repositoryFilePaths(repository);
    return files;
}

void askForPeerSite(const Project &project, FactRequest &request)
{
    // Also without a peer, because the project may be out of date.
    request.files << (hasPeerSite(project) ? peerSiteFiles(project) : QStringList{peerBackupConfig});
}

void planPeerSite(const PlanContext &context, PlanBuilder &plan)
{
    const Project &project = context.project;
    if (context.leader == nullptr)
        return;
    if (!hasPeerSite(project)) {
        planPeerRemoval(context, plan);
        return;
    }
    refuseMissingPeerSecrets(context, plan);
    if (!context.initialized && (project.backup.startFromBackup || isClone(project) || project.hasAdoptedHost()))
        plan.refuse(refusal("site-role",
                            PlanText::tr("cluster %1 has no data, so it would start as the standby site of %2, but its "
                                         "project names another source of data")
                                .arg(project.cluster, project.peerSite.cluster),
                            PlanText::tr("Remove backup.start_from_backup, backup.source and adopt. If both sites are "
                                         "lost, remove peer_site instead.")));
    for (const Host *member : project.withRole(Role::Postgres)) {
        StepBuilder step(stepId(*member, "site-files"), context.factsOf(*member),
                         PlanText::tr("Set up the access to the other site"));
        step.needs(stepId(*member, "packages"));
        step.add(Files{peerFiles(context, *member)});
        plan.add(std::move(step));
    }
    const Host &leader = *context.leader;
    if (context.initialized || context.factsOf(leader).unit(context.paths.patroniUnit()).active == u"active")
        return;
    StepBuilder step(stepId(leader, "site-check"), context.factsOf(leader), PlanText::tr("Check the primary site"));
    step.needs({stepId(leader, "patroni-files"), stepId(leader, "member-check")});
    step.add(Act::always(PlanText::tr("Connect to %1, and read its repository").arg(project.peerSite.cluster),
                         {siteControl(project, {QStringLiteral("check")})}));
    plan.add(std::move(step));
}

} // namespace howdah
