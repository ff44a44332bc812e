#include "app/howdahctl/command_line.h"
#include "app/howdahctl/commands/run_plan.h"
#include "app/howdahctl/exit_code.h"
#include "app/howdahctl/output/plan_text.h"
#include "app/howdahctl/output/status_text.h"
#include "app/howdahctl/session.h"
#include "app/howdahctl/terminal/agreement.h"
#include "app/howdahctl/terminal/console.h"

#include "core/plan/rotation.h"
#include "core/project/required_secrets.h"
#include "core/workflow/deploy/after_run.h"
#include "core/workflow/deploy/confirm_plan.h"
#include "core/workflow/deploy/disks_to_wipe.h"

#include <QDateTime>

namespace howdah::ctl {

namespace {

/// What the run has new, as the DBA asked for it. The hosts get it with the plan, and the store when that was agreed to.
Result<> renew(const Session &session, const DeployOptions &options, const QStringList &rotated, PlanInputs &inputs)
{
    if (options.renew) {
        if (const Result<> renewed = session.renewCertificates(inputs, *options.renew); !renewed)
            return renewed;
    }
    return session.renewSecrets(inputs, rotated, options.typed);
}

/// A secret whose old value is still stored gets no new one, so that its interrupted rotation is completed. If the hosts already match the
/// `stored` secrets, that rotation is complete, and the secret is rotated again.
Result<> renewAfterInterruption(const Session &session, const DeployOptions &options, QStringList rotated,
                                const Survey &found, const PlanInputs &stored, PlanInputs &inputs)
{
    rotated.removeIf([&](const QString &name) { return !isBeingReplaced(stored.secrets, name); });
    if (rotated.isEmpty())
        return {};
    if (!plan(session.project(), found.facts, stored).isEmpty()) {
        tell(QStringLiteral("howdahctl: completing the interrupted rotation of %1 with the values that it stored; to "
                            "change them again, run rotate once more")
                 .arg(rotated.join(QStringLiteral(", "))));
        return {};
    }
    for (const QString &name : std::as_const(rotated))
        inputs.secrets.remove(secret_name::replaced(name));
    return session.renewSecrets(inputs, rotated, options.typed);
}

/// Says what comes next. A host that has yet to get the step before would meet certificates that it does not trust.
Result<QString> changeAuthority(const Session &session, const DeployOptions &options, const Survey &found,
                                PlanInputs &inputs)
{
    if (!options.changeAuthority)
        return QString();
    if (!plan(session.project(), found.facts, inputs).isEmpty())
        return fail(ErrorKind::Blocked,
                    QStringLiteral("the hosts are not as the project wants them, and a CA is only "
                                   "changed on hosts that are"),
                    QStringLiteral("deploy first"));
    return session.changeAuthority(inputs);
}

/// Before the first host gets them: a run that is cut is finished by the next one, with the same.
Result<> storeRenewed(const Session &session, const DeployOptions &options, const QStringList &rotated,
                      const PlanInputs &inputs)
{
    if (options.renew || options.changeAuthority) {
        if (const Result<> stored = session.storeCertificates(inputs.secrets); !stored)
            return stored;
    }
    return session.storeRenewed(inputs.secrets, rotated);
}

} // namespace

int runDeploy(const CommonOptions &common, const DeployOptions &options)
{
    Result<Session> session = Session::open(common, Purpose::Deploy);
    if (!session)
        return report(session.error());
    const Result<QStringList> rotated =
        options.rotate ? secretsToRotate(session->project(), *options.rotate) : Result<QStringList>();
    if (!rotated)
        return report(rotated.error());
    Result<PlanInputs> inputs = session->planInputs();
    if (!inputs)
        return report(inputs.error());
    // Before the hosts are asked: nobody may change them between the plan and the run.
    Result<RunLock> taken = session->lockHosts();
    if (!taken)
        return report(taken.error());
    std::optional<RunLock> lock(std::move(*taken));
    // Two first deployments at once make secrets each: those that were stored last are the cluster's.
    inputs = session->planInputs();
    if (!inputs)
        return report(inputs.error());
    const PlanInputs before = *inputs;
    if (const Result<> renewed = renew(*session, options, *rotated, *inputs); !renewed)
        return report(renewed.error());
    Result<Survey> found = session->askSettled(lock->transports());
    if (!found)
        return report(found.error());
    if (const Result<> renewed = renewAfterInterruption(*session, options, *rotated, *found, before, *inputs); !renewed)
        return report(renewed.error());

    const Result<QString> next = changeAuthority(*session, options, *found, *inputs);
    if (!next)
        return report(next.error());

    lookIntoDisksToWipe(session->project(), *found, session->stop());
    const QDateTime looked = QDateTime::currentDateTimeUtc();
    const Plan wanted = plan(session->project(), found->facts, *inputs);
    if (!wanted.blocked.empty()) {
        tell(planText(wanted, false).trimmed());
        return BlockedPlan;
    }
    if (wanted.isEmpty()) {
        if (const Result<> forgotten = session->forgetReplaced(inputs->secrets); !forgotten)
            return report(forgotten.error());
        lock.reset();
        print(QStringLiteral("Nothing to do: every host is as the project wants it. Nothing was changed."));
        return prove(*session, *found, settingsSeen(found->facts));
    }
    if (!common.assumeYes)
        tell(planText(wanted, false).trimmed());
    else if (const QString notes = notesText(wanted); !notes.isEmpty())
        tell(notes.trimmed());
    const std::optional<Consent> consent =
        agreed(common, {session->project().cluster, wanted.losses()}, options.confirm,
               QStringLiteral("Run these %1 steps?").arg(wanted.steps.size()));
    if (!consent)
        return UsageError;
    // While somebody read, a connection may have been lost, its lock with it, and another run have been there.
    if (const Result<> confirmed = confirmPlan(wanted, looked, session->project(), *inputs,
                                               [&] { return session->askAgain(found->transports); });
        !confirmed)
        return report(confirmed.error());

    if (const Result<> stored = storeRenewed(*session, options, *rotated, *inputs); !stored)
        return report(stored.error());

    Result<RunReport> done = carryOut(*session, wanted, *inputs, found->transports, *consent, options);
    if (!done)
        return report(done.error());
    if (done->outcome != RunOutcome::Succeeded)
        return unfinished(*done, wanted.steps.size(), QStringLiteral("deploy"));

    // Planned once more on fresh facts: that nothing is left is the proof that it worked.
    const Result<AfterRun> after = lookAfterRun(
        session->project(), *inputs, [&] { return session->ask(true, found->transports); }, session->stop());
    if (!after)
        return report(after.error());
    if (!after->left.isEmpty())
        return report(Error{ErrorKind::NotConverged,
                            QStringLiteral("every step ran, and yet the hosts are not as planned"),
                            QStringLiteral("deploy again; if the same remains, something on the hosts undoes it"),
                            planText(after->left, true)});
    if (const Result<> forgotten = session->forgetReplaced(inputs->secrets); !forgotten)
        return report(forgotten.error());
    lock.reset();
    const int proven = prove(*session, after->found, after->settings);
    if (!next->isEmpty())
        print(*next);
    return proven;
}

} // namespace howdah::ctl
