#include "app/howdahctl/commands/site_command.h"

#include "app/howdahctl/output/json_result.h"
#include "app/howdahctl/project_edit.h"
#include "app/howdahctl/secrets_at_hand.h"
#include "app/howdahctl/terminal/console.h"
#include "app/howdahctl/workflow_command.h"

#include "core/plan/rotation.h"
#include "core/project/file/project_file.h"
#include "core/project/site/peer_site.h"
#include "core/workflow/site/link_sites.h"
#include "core/workflow/site/site_workflows.h"

#include <QFileInfo>

#include <algorithm>

namespace howdah::ctl {

namespace {

CommonOptions optionsOfPeer(const CommonOptions &common, const PeerOptions &peer)
{
    CommonOptions other = common;
    other.projectFile = peer.projectFile;
    other.secretsFile = peer.secretsFile;
    other.assumeYes = common.assumeYes || !common.confirm.isEmpty();
    other.confirm.clear();
    other.runLog.clear();
    other.overwrite = false;
    return other;
}

Result<Project> loadPeerProject(const Project &own, const PeerOptions &options)
{
    if (options.projectFile.isEmpty())
        return fail(ErrorKind::Usage, QStringLiteral("this command needs both sites"),
                    QStringLiteral("name the other site's project with --peer FILE"));
    const Result<Project> peer = loadProject(options.projectFile);
    const Result<> matching = peer ? requireMatchingSites(own, *peer) : Result<>();
    return matching ? peer : fail(matching.error());
}

Result<> saveSiteFiles(const QString &file, SecretStore &store, const SiteFiles &before, const SiteFiles &after)
{
    const Result<> stored = after.secrets == before.secrets ? Result<>() : store.store(after.project.id, after.secrets);
    if (!stored || after.project == before.project)
        return stored;
    tell(QStringLiteral("Updating %1 from the project of %2.").arg(file, after.project.peerSite.cluster));
    return editProjectFile(file, [&](const Project &) { return after.project; });
}

/// Updates the files of both sites. The result tells whether the other site needs a deployment.
Result<std::optional<bool>> linkSiteFiles(const CommonOptions &common, const PeerOptions &options,
                                          bool beforeDeployment)
{
    if (!common.secretsFile.isEmpty() && QFileInfo(options.secretsFile) == QFileInfo(common.secretsFile))
        return fail(ErrorKind::Usage, QStringLiteral("--secrets and --peer-secrets name the same file"),
                    QStringLiteral("give each site a secrets file of its own"));
    const Result<Session> session = Session::open(common, Purpose::Deploy, false);
    const Result<Project> project = session ? loadPeerProject(session->project(), options) : fail(session.error());
    if (!project)
        return fail(project.error());
    const std::shared_ptr<SecretStore> store = secretsAtHand(optionsOfPeer(common, options), project->id);
    const Result<Secrets> secrets = store->load(project->id);
    if (!secrets)
        return fail(secrets.error());
    const Result<PlanInputs> inputs = session->planInputs();
    if (!inputs)
        return fail(inputs.error());
    ClusterSession sites = session->cluster(*project);
    const Result<Survey> found = surveySites(sites, session->stop());
    const SiteFiles own{session->project(), inputs->secrets};
    const SiteFiles peer{*project, *secrets};
    const Result<LinkedSites> linked =
        found ? linkSites(own, peer, found->facts, beforeDeployment) : fail(found.error());
    if (!linked)
        return fail(linked.error());
    Result<> saved = saveSiteFiles(common.projectFile, *session->secrets(), own, linked->own);
    saved = saved ? saveSiteFiles(options.projectFile, *store, peer, linked->peer) : saved;
    return saved ? Result<std::optional<bool>>(linked->peerIsOutdated) : fail(saved.error());
}

int updatePeer(const CommonOptions &common, const PeerOptions &options, bool beforeDeployment)
{
    const Result<std::optional<bool>> isOutdated = linkSiteFiles(common, options, beforeDeployment);
    if (!isOutdated)
        return report(isOutdated.error());
    // A site that is down must not delay a rotation at the other one, so its deployment fails only afterwards.
    if (!isOutdated->value_or(!beforeDeployment))
        return Success;
    tell(QStringLiteral("Deploying the other site, %1.").arg(options.projectFile));
    CommonOptions other = optionsOfPeer(common, options);
    const Result<Project> own = loadProject(common.projectFile);
    other.confirmsNewDefaults = own && common.confirm == own->cluster;
    return runDeploy(other, {});
}

/// `hasRun` is set if the run has succeeded, and has changed something.
int runSiteWorkflow(const Session &session, Workflow &workflow, bool *hasRun = nullptr)
{
    const auto preview = [](const Prepared &prepared) -> std::optional<int> {
        if (!prepared.plan.blocked.empty())
            return report(prepared.plan.blocked.front());
        tellForecast(prepared);
        if (!prepared.forecast.downtime.isEmpty())
            tell(QStringLiteral("  %1.").arg(prepared.forecast.downtime));
        return std::nullopt;
    };
    const auto conclude = [&](const Prepared &prepared, const Outcome &outcome) {
        setJsonResult({{QStringLiteral("done"), !outcome.error},
                       {QStringLiteral("planned_steps"), static_cast<int>(prepared.plan.steps.size())}});
        if (hasRun != nullptr)
            *hasRun = !prepared.plan.isEmpty() && !outcome.error;
        return session.common().json && !outcome.error ? Success : printSummary(prepared, outcome);
    };
    return runWorkflowCommand(session, workflow, {.preview = preview, .conclude = conclude});
}

} // namespace

void addPeerOptions(CLI::App *command, Arguments &arguments, PeerOptions &peer)
{
    CLI::Option *project = arguments.text(command, "--peer", peer.projectFile,
                                          "Project of the other site, which is updated too", projectKind);
    arguments
        .text(command, "--peer-secrets", peer.secretsFile, "Secrets file of the other site (default: the keychain)",
              fileKind)
        ->needs(project);
}

int runDeployWithPeer(const CommonOptions &common, const DeployOptions &options)
{
    if (!options.peer.projectFile.isEmpty() && !common.dryRun) {
        // A tablespace, a library or a rule must be there first, but a new password only after the role has it.
        int code = updatePeer(common, options.peer, true);
        code = code == Success ? runDeploy(common, options) : code;
        return code == Success ? updatePeer(common, options.peer, false) : code;
    }
    const Result<Project> project = loadProject(common.projectFile);
    if (!project || !hasPeerSite(*project) || common.dryRun)
        return runDeploy(common, options);
    const auto isForPeer = [](const QString &name) { return isSharedSiteSecret(name) || name.startsWith(u"backup"); };
    if (options.changeAuthority
        || (options.rotate && (options.rotate->isEmpty() || std::ranges::any_of(*options.rotate, isForPeer))))
        return report(
            refusal("site-outdated",
                    QStringLiteral("the other site, %1, needs the new secrets too").arg(project->peerSite.cluster),
                    QStringLiteral("name the other site's project with --peer FILE")));
    const int code = runDeploy(common, options);
    if (code == Success)
        tell(QStringLiteral(
                 "After a change of hosts, users or repositories, update %1 too: add --peer with its project.")
                 .arg(project->peerSite.cluster));
    return code;
}

SiteCommand::SiteCommand(CLI::App &app, Arguments &arguments, CommonOptions &common, int &code) : common_(common)
{
    CLI::App *site = app.add_subcommand("site", "Add a standby site, switch to it, or promote it after a disaster");
    arguments.commonWithOutput(site, common);
    arguments.text(site, "action", action_, "What to do")
        ->check(CLI::IsMember({"add", "switch", "promote", "release", "rejoin", "withdraw"}))
        ->required();
    addPeerOptions(site, arguments, peer_);
    arguments.text(site, "--to", to_, "switch: the cluster that is to be the primary site", clusterKind);
    site->add_flag("--overwrite,--delete-data", overwrites_, "rejoin: delete the site's data instead of keeping it");
    site->add_flag("-y,--yes", common.assumeYes, "Do not ask for confirmation, unless data may be lost");
    arguments.text(site, "--confirm", common.confirm, "Cluster name, to confirm possible data loss", clusterKind);
    arguments.workflow(site, common);
    site->footer("add      Makes a new project the standby site of --peer. Changes only the files of both.\n"
                 "switch   Exchanges the roles without losing a transaction. Repeat it after an interruption.\n"
                 "promote  Makes this standby the primary site after a disaster. Needs no --peer.\n"
                 "withdraw Takes back a promotion while the link is down: stops this site, and keeps its data.\n"
                 "release  Lets this primary site accept writes after a cold start without the other site.\n"
                 "rejoin   Rebuilds this site as the standby of --peer, and deploys both.");
    site->callback([this, &code] { code = run(); });
}

int SiteCommand::add() const
{
    if (common_.dryRun)
        return report({ErrorKind::Usage,
                       QStringLiteral("site add changes no host, so it has no dry run"),
                       QStringLiteral("run it without --dry-run, and then howdahctl plan"),
                       {}});
    const Result<std::optional<bool>> linked = linkSiteFiles(common_, peer_, true);
    const Result<Project> project = linked ? loadProject(common_.projectFile) : fail(linked.error());
    if (!project)
        return report(project.error());
    for (const QString &cost : standbySiteCosts(project->peerSite.cluster))
        tell(cost);
    setJsonResult({{QStringLiteral("done"), true}, {QStringLiteral("planned_steps"), 0}});
    tell(QStringLiteral("No host was changed. To deploy both sites, run: howdahctl deploy %1 --peer %2")
             .arg(common_.projectFile, peer_.projectFile));
    return Success;
}

int SiteCommand::rejoin(const Project &peer) const
{
    if (const Result<> writable = requireWritableProject(common_.projectFile); !writable)
        return report(writable.error());
    bool isEmptied = false;
    if (const Result<Session> session = Session::open(common_, Purpose::Deploy); session) {
        SiteRejoinWorkflow workflow(peer, overwrites_);
        if (const int code = runSiteWorkflow(*session, workflow, &isEmptied); code != Success || common_.dryRun)
            return code;
    } else {
        return report(session.error());
    }
    const auto withNewPaths = [](const Project &project) {
        return withNewRepositoryPaths(project, QDateTime::currentDateTimeUtc());
    };
    if (const Result<> saved = isEmptied ? editProjectFile(common_.projectFile, withNewPaths) : Result<>(); !saved)
        return report(saved.error());
    CommonOptions deploying = common_;
    deploying.runLog.clear();
    return runDeployWithPeer(deploying, {.peer = peer_});
}

int SiteCommand::run() const
{
    if (action_ == u"add")
        return add();
    std::optional<Project> peer;
    if (action_ == u"switch" || action_ == u"rejoin") {
        const Result<Project> own = loadProject(common_.projectFile);
        const Result<Project> other = own ? loadPeerProject(*own, peer_) : own;
        if (!other)
            return report(other.error());
        if (action_ == u"rejoin")
            return rejoin(*other);
        if (to_ != own->cluster && to_ != other->cluster)
            return report({ErrorKind::Usage,
                           QStringLiteral("--to must name the site that is to be the primary"),
                           QStringLiteral("add --to %1 or --to %2").arg(own->cluster, other->cluster),
                           {}});
        peer = *other;
    }
    const Result<Session> session = Session::open(common_, Purpose::Tend);
    if (!session)
        return report(session.error());
    std::unique_ptr<Workflow> workflow;
    if (peer) {
        workflow = std::make_unique<SiteSwitchWorkflow>(*peer, to_);
    } else if (action_ == u"promote") {
        workflow = std::make_unique<SitePromoteWorkflow>();
    } else if (action_ == u"withdraw") {
        workflow = std::make_unique<SiteWithdrawWorkflow>();
    } else {
        workflow = std::make_unique<SiteReleaseWorkflow>();
    }
    return runSiteWorkflow(*session, *workflow);
}

} // namespace howdah::ctl
