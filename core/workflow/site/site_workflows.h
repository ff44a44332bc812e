#pragma once

#include "core/workflow/site/site_view.h"

namespace howdah {

/// A change of a site's role. The commands are those of howdah/site/control.py, and need no secrets.
class SiteWorkflow : public Workflow {
public:
    [[nodiscard]] Result<Survey> survey(ClusterSession &session, const std::stop_token &stop) const override;

protected:
    static Step &addSiteStep(Plan &plan, const QString &host, const char *name, const QString &title,
                             std::vector<Command> commands);
    /// On the standby leader. It also starts the backups, and continues if Howdah is closed.
    static Step &addPromotion(Plan &plan, const SiteView &site, bool isAlone);
    /// PgBouncer keeps telling new clients the role that its first server had, and they choose a site by it.
    static void addPoolerRestarts(Plan &plan, const SiteView &site);
    /// What a promoted site does not inherit.
    static void warnOfPromotion(OperationForecast &forecast, const SiteView &site);
    [[nodiscard]] static std::optional<Error> refusalWithoutPeer(const Project &project);
};

/// A planned switch, which loses no transaction. It also completes an interrupted one, or cancels it.
class SiteSwitchWorkflow final : public SiteWorkflow {
public:
    /// `to`: the cluster that is to be the primary site.
    SiteSwitchWorkflow(Project peer, QString to) : peer_(std::move(peer)), to_(std::move(to)) {}

    [[nodiscard]] std::optional<Project> peerSite() const override { return peer_; }
    [[nodiscard]] WorkflowInfo info(const Project &project) const override;
    [[nodiscard]] Plan plan(const Snapshot &snapshot) const override;
    [[nodiscard]] OperationForecast forecast(const Snapshot &snapshot, const Plan &plan) const override;
    [[nodiscard]] std::optional<PlannedSilence> silence(const Snapshot &snapshot, const Plan &plan) const override;
    [[nodiscard]] Outcome verify(const Prepared &prepared, const RunReport &report, ClusterSession &session,
                                 const std::stop_token &stop) override;

private:
    /// The site that the switch leaves, and its target.
    [[nodiscard]] std::pair<SiteView, SiteView> sitesOf(const Snapshot &snapshot) const;
    static void addDemotion(Plan &plan, const SiteView &from, const SiteView &to);
    static void addFollowing(Plan &plan, const SiteView &from, const SiteView &to);

    const Project peer_;
    const QString to_;
};

/// Promotes the standby site after a disaster.
class SitePromoteWorkflow final : public SiteWorkflow {
public:
    [[nodiscard]] WorkflowInfo info(const Project &project) const override;
    [[nodiscard]] Plan plan(const Snapshot &snapshot) const override;
    [[nodiscard]] OperationForecast forecast(const Snapshot &snapshot, const Plan &plan) const override;
    [[nodiscard]] Outcome verify(const Prepared &prepared, const RunReport &report, ClusterSession &session,
                                 const std::stop_token &stop) override;
};

/// Lets a primary site accept writes after a cold start, although it cannot reach the other site.
class SiteReleaseWorkflow final : public SiteWorkflow {
public:
    [[nodiscard]] WorkflowInfo info(const Project &project) const override;
    [[nodiscard]] Plan plan(const Snapshot &snapshot) const override;
    [[nodiscard]] OperationForecast forecast(const Snapshot &snapshot, const Plan &plan) const override;
    [[nodiscard]] Outcome verify(const Prepared &prepared, const RunReport &report, ClusterSession &session,
                                 const std::stop_token &stop) override;
};

/// Takes back a promotion before the other site has learned of it. The members stop before the generation is lowered, so that the two sites
/// never meet as primaries without a fence.
class SiteWithdrawWorkflow final : public SiteWorkflow {
public:
    [[nodiscard]] WorkflowInfo info(const Project &project) const override;
    [[nodiscard]] Plan plan(const Snapshot &snapshot) const override;
    [[nodiscard]] OperationForecast forecast(const Snapshot &snapshot, const Plan &plan) const override;
    [[nodiscard]] Outcome verify(const Prepared &prepared, const RunReport &report, ClusterSession &session,
                                 const std::stop_token &stop) override;
};

/// Empties a site that cannot follow the primary site, so that its next deployment creates it as the standby.
class SiteRejoinWorkflow final : public SiteWorkflow {
public:
    SiteRejoinWorkflow(Project peer, bool overwrites) : peer_(std::move(peer)), overwrites_(overwrites) {}

    [[nodiscard]] std::optional<Project> peerSite() const override { return peer_; }
    [[nodiscard]] WorkflowInfo info(const Project &project) const override;
    [[nodiscard]] Plan plan(const Snapshot &snapshot) const override;
    [[nodiscard]] OperationForecast forecast(const Snapshot &snapshot, const Plan &plan) const override;
    [[nodiscard]] Outcome verify(const Prepared &prepared, const RunReport &report, ClusterSession &session,
                                 const std::stop_token &stop) override;

private:
    const Project peer_;
    const bool overwrites_;
};

/// After SiteRejoinWorkflow. The old repositories can have other timelines with the numbers that the primary site uses, so the site gets new paths.
[[nodiscard]] Project withNewRepositoryPaths(Project project, const QDateTime &now);

} // namespace howdah
