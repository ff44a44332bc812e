#include "app/howdahctl/commands/upgrade/upgrade_command.h"

#include "app/howdahctl/output/json_result.h"
#include "app/howdahctl/project_edit.h"
#include "app/howdahctl/terminal/console.h"
#include "app/howdahctl/workflow_command.h"
#include "core/base/text_only.h"

#include "core/project/parameter_table.h"
#include "core/workflow/upgrade/upgrade_check_workflow.h"
#include "core/workflow/upgrade/upgrade_workflow.h"

namespace howdah::ctl {

namespace {

struct UpgradeOptions {
    int to = 0;
    bool onlyCheck = false;
    bool rehearse = false;
    bool rollback = false;
};

/// Runs the workflows of one call in turn, and prints one result.
class UpgradeCall {
public:
    UpgradeCall(const Session &session, const UpgradeOptions &options)
        : session_(session), common_(session.common()), options_(options)
    {}

    int run()
    {
        const int code = options_.onlyCheck || options_.rehearse ? checkOrRehearse() : upgrade();
        if (common_.json && !common_.dryRun) {
            const QJsonObject json = upgradeJson(report_, code == Success, summary_, downtime_);
            setJsonResult(json);
        }
        return code;
    }

private:
    int checkOrRehearse()
    {
        const int code = check();
        if (code != Success || !options_.rehearse || !report_)
            return code;
        const std::size_t known = report_->findings.size();
        UpgradeRehearsalWorkflow workflow(*report_);
        const auto conclude = [&](const Prepared &, const Outcome &outcome) {
            tellFindings(report_.emplace(workflow.report()), known);
            return show(outcome, true);
        };
        return runWorkflowCommand(session_, workflow, {.preview = preview(), .conclude = conclude, .asks = false});
    }

    int check()
    {
        UpgradeCheckWorkflow workflow(options_.to);
        const auto conclude = [&](const Prepared &, const Outcome &outcome) {
            report_ = workflow.report();
            tellFindings(report_.value_or(UpgradeReport()), 0);
            return show(options_.onlyCheck ? outcome : Outcome{outcome.error, outcome.summary}, options_.onlyCheck);
        };
        return runWorkflowCommand(
            session_, workflow,
            {.preview = preview(), .conclude = conclude, .asks = false, .secrets = WorkflowCommand::Secrets::Complete});
    }

    int upgrade()
    {
        if (const Result<> writable = common_.dryRun ? Result<>() : requireWritableProject(common_.projectFile);
            !writable)
            return report(writable.error());
        if (!options_.rollback) {
            ClusterSession cluster = session_.cluster();
            UpgradeWorkflow unchecked({options_.to});
            const Result<Prepared> found = prepareWorkflow(unchecked, cluster, {}, session_.stop());
            if (!found)
                return report(found.error());
            // A dry run installs nothing, so it shows the upgrade as it would follow a check without findings.
            if (common_.dryRun)
                report_ = UpgradeReport{dataVersion(*found), options_.to};
            else if (const int code = unchecked.needsCheck(*found) ? check() : Success; code != Success)
                return code;
        }
        UpgradeWorkflow workflow({options_.to, report_});
        const auto conclude = [&](const Prepared &, const Outcome &outcome) {
            downtime_ = workflow.downtimeSeconds();
            const int saved = saveVersion(workflow.committedVersion());
            const int code = show(outcome, true);
            if (code == Success && workflow.hasReverted() && !options_.rollback)
                return static_cast<int>(Pending);
            return code == Success ? saved : code;
        };
        return runWorkflowCommand(session_, workflow, {.preview = preview(), .conclude = conclude});
    }

    [[nodiscard]] int saveVersion(int version) const
    {
        if (version == 0 || version == session_.project().postgres.version)
            return Success;
        Result<> saved = editProjectFile(common_.projectFile, [&](const Project &project) -> Result<Project> {
            return withPostgresVersion(project, version);
        });
        if (!saved) {
            saved.error().hint = QStringLiteral("Set postgres.version to %1 in the project file.").arg(version);
            return report(saved.error());
        }
        tell(QStringLiteral("postgres.version is now %1 in %2.").arg(QString::number(version), common_.projectFile));
        return Success;
    }

    std::function<std::optional<int>(const Prepared &)> preview()
    {
        return [this](const Prepared &prepared) -> std::optional<int> {
            for (const Error &blocker : prepared.plan.blocked) {
                report(blocker);
                summary_ = blocker.what;
            }
            if (!prepared.plan.blocked.empty())
                return BlockedPlan;
            if (!prepared.plan.isEmpty())
                tellForecast(prepared);
            return std::nullopt;
        };
    }

    static void tellFindings(const UpgradeReport &found, std::size_t from)
    {
        for (std::size_t i = from; i < found.findings.size(); ++i) {
            const Error text = found.findings[i].text(found.from, found.to);
            tell(QStringLiteral("%1: %2\n  %3")
                     .arg(found.findings[i].isBlocker() ? QStringLiteral("Blocker") : QStringLiteral("Warning"),
                          text.what, text.hint));
        }
    }

    /// `isResult`: of the whole call, so it belongs on stdout.
    int show(const Outcome &outcome, bool isResult)
    {
        summary_ = outcome.error ? outcome.error->what : textOnly(outcome.summary);
        const int code = outcome.error ? report(*outcome.error) : Success;
        const QStringList lines =
            outcome.error ? outcome.details : QStringList{textOnly(outcome.summary)} + outcome.details;
        for (const QString &line : lines)
            isResult && !common_.json && !outcome.error ? print(line) : tell(line);
        return code;
    }

    const Session &session_;
    const CommonOptions &common_;
    const UpgradeOptions &options_;
    std::optional<UpgradeReport> report_;
    QString summary_;
    std::optional<double> downtime_;
};

int runUpgrade(const CommonOptions &common, const UpgradeOptions &options)
{
    if (options.to == 0 && !options.rollback)
        return report({ErrorKind::Usage,
                       QStringLiteral("no target version was given"),
                       QStringLiteral("Use --to with a major version of PostgreSQL, or --rollback."),
                       {}});
    const Result<Session> session = Session::open(common, Purpose::Tend, false);
    return session ? UpgradeCall(*session, options).run() : report(session.error());
}

} // namespace

void addUpgradeCommand(CLI::App &app, Arguments &arguments, CommonOptions &common, int &code)
{
    const auto options = std::make_shared<UpgradeOptions>();
    CLI::App *command = app.add_subcommand("upgrade", "Upgrade PostgreSQL to a new major version, or roll that back");
    command->footer("Installs the new version, checks the cluster, and upgrades it with pg_upgrade --link. The old "
                    "data is kept for a\n"
                    "rollback. If it is interrupted, run the same command again.\n"
                    "Exit codes: 0 done, 1 a step failed, 4 blockers, 5 done except for some steps, 6 an interrupted "
                    "upgrade was reverted.");
    arguments.commonWithOutput(command, common);
    arguments.workflow(command, common);
    CLI::Option *to = command->add_option("--to", options->to, "Major version to upgrade to")
                          ->type_name("VERSION")
                          ->check(CLI::Range(oldestPostgres + 1, 40).description(""));
    CLI::Option *check =
        command->add_flag("--check", options->onlyCheck, "Only install the packages and check; no downtime")->needs(to);
    command
        ->add_flag("--rehearse", options->rehearse, "Check, then upgrade a restored copy and measure it; no downtime")
        ->needs(to)
        ->excludes(check);
    command
        ->add_flag("--rollback", options->rollback,
                   "Return to the data from before the upgrade; later changes are lost")
        ->excludes(to);
    arguments.text(command, "--confirm", common.confirm, "Cluster name, to confirm the upgrade or the rollback",
                   clusterKind);
    command->callback([options, &common, &code] { code = runUpgrade(common, *options); });
}

} // namespace howdah::ctl
