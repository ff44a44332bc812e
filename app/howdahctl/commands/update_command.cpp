#include "app/howdahctl/command_line.h"
#include "app/howdahctl/commands/run_plan.h"
#include "app/howdahctl/exit_code.h"
#include "app/howdahctl/output/plan_text.h"
#include "app/howdahctl/session.h"
#include "app/howdahctl/terminal/agreement.h"
#include "app/howdahctl/terminal/console.h"

#include "core/base/moment.h"
#include "core/workflow/deploy/after_run.h"
#include "core/workflow/maintenance_window.h"
#include "core/workflow/update/update_survey.h"

namespace howdah::ctl {

namespace {

class Update {
public:
    Update(Session &session, const PlanInputs &inputs, const UpdateOptions &options, MaintenanceWindow window)
        : session_(session), inputs_(inputs), options_(options), window_(std::move(window))
    {}

    int run()
    {
        // Hosts are not kept from others for a look, nor for the hours until the night.
        const bool isLater = window_.from.isValid();
        if (const std::optional<int> end = look(!isLater && !options_.check))
            return *end;
        if (options_.check) {
            print(planText(plan_, false).trimmed());
            return Pending;
        }
        tell(planText(plan_, false).trimmed());
        const std::optional<Consent> consent =
            agreed(session_.common(), {session_.project().cluster, plan_.losses()}, {},
                   QStringLiteral("Run these %1 steps?").arg(plan_.steps.size()));
        if (!consent)
            return UsageError;
        if (const std::optional<int> end = isLater ? awaitWindow() : std::nullopt)
            return *end;
        ExecutorOptions limits;
        limits.mayBegin = [this] { return !window_.isOver(QDateTime::currentDateTimeUtc()); };
        const Result<RunReport> done =
            carryOut(session_, plan_, inputs_, found_.transports, *consent, options_.run, limits);
        if (!done)
            return report(done.error());
        return done->outcome == RunOutcome::Succeeded ? verify()
                                                      : unfinished(*done, plan_.steps.size(), QStringLiteral("update"));
    }

private:
    /// Makes the plan. An exit code: there is none that could be run.
    std::optional<int> look(bool locked)
    {
        if (locked) {
            Result<RunLock> taken = session_.lockHosts("updates");
            if (!taken)
                return report(taken.error());
            lock_ = std::move(*taken);
        }
        Result<Survey> found = surveyForUpdate(
            session_.project(), inputs_, session_.connect(), lock_ ? lock_->transports() : Transports(),
            session_.common().knownHostsFile,
            [](const QString &what) { tell(QStringLiteral("waiting for %1").arg(what)); }, session_.stop());
        if (!found)
            return report(found.error());
        found_ = std::move(*found);
        plan_ = planUpdate(session_.project(), found_.facts, inputs_, options_.system);
        if (!plan_.blocked.empty()) {
            tell(planText(plan_, false).trimmed());
            return BlockedPlan;
        }
        if (!plan_.isEmpty())
            return std::nullopt;
        print(QStringLiteral("Every host has the newest packages, and runs them. Nothing was changed."));
        return Success;
    }

    std::optional<int> awaitWindow()
    {
        const ClusterFacts seen = std::exchange(found_, {}).facts;
        tell(QStringLiteral("waiting until %1; this command has to keep running, and Ctrl-C calls it off")
                 .arg(momentText(window_.from)));
        if (const Result<> come = window_.await(session_.stop()); !come)
            return report(come.error());
        if (const std::optional<int> end = look(true))
            return end;
        if (const Result<> same = confirmVersions(session_.project(), seen, found_.facts); !same)
            return report(same.error());
        return std::nullopt;
    }

    /// Planned once more on fresh facts: that nothing is left is the proof that it worked.
    int verify()
    {
        const Result<AfterRun> after = lookAfterRun(
            session_.project(), inputs_, [this] { return session_.ask(true, found_.transports, true); },
            session_.stop(), updatePlanner(options_.system));
        if (!after)
            return report(after.error());
        if (!after->left.isEmpty())
            return report(Error{ErrorKind::NotConverged,
                                QStringLiteral("every step ran, and yet something is left to update"),
                                QStringLiteral("update again; if the same remains, its sentence says why"),
                                planText(after->left, true)});
        lock_.reset();
        return prove(session_, after->found, after->settings);
    }

    Session &session_;
    const PlanInputs &inputs_;
    const UpdateOptions &options_;
    const MaintenanceWindow window_;
    std::optional<RunLock> lock_;
    Survey found_;
    Plan plan_;
};

} // namespace

int runUpdate(const CommonOptions &common, const UpdateOptions &options)
{
    const Result<MaintenanceWindow> window =
        MaintenanceWindow::read(options.at, options.until, QDateTime::currentDateTime());
    if (!window)
        return report(window.error());
    Result<Session> session = Session::open(common, Purpose::Deploy);
    if (!session)
        return report(session.error());
    const Result<PlanInputs> inputs = session->planInputs();
    if (!inputs)
        return report(inputs.error());
    return Update(*session, *inputs, options, *window).run();
}

} // namespace howdah::ctl
