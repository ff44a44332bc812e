#include "app/howdahctl/commands/run_plan.h"

#include "app/howdahctl/exit_code.h"
#include "app/howdahctl/output/progress.h"
#include "app/howdahctl/output/status_text.h"
#include "app/howdahctl/terminal/console.h"

#include "core/cluster/journal/served_mark.h"
#include "core/cluster/proof.h"
#include "core/cluster/status/await_healthy.h"
#include "core/cluster/status/cluster_status.h"
#include "core/run/journal/journal.h"
#include "core/run/journal/journal_folder.h"

#include <QDateTime>

namespace howdah::ctl {

namespace {

QString journalPath(const DeployOptions &options, const Project &project)
{
    if (!options.journal.isEmpty())
        return options.journal;
    return newJournalPath(journalFolder(), project.cluster, QDateTime::currentDateTimeUtc());
}

int widestName(const Project &project)
{
    qsizetype width = 0;
    for (const Host &host : project.hosts)
        width = std::max(width, host.name.size());
    return static_cast<int>(width);
}

} // namespace

Result<RunReport> carryOut(const Session &session, const Plan &wanted, const PlanInputs &inputs,
                           const Transports &transports, const Consent &consent, const DeployOptions &options,
                           const ExecutorOptions &limits)
{
    Result<JournalWriter> journal = JournalWriter::open(journalPath(options, session.project()));
    if (!journal)
        return fail(journal.error());
    Progress progress(widestName(session.project()), options.verbose);
    Result<RunReport> done = execute(
        wanted, transports, consent, Redactor(inputs.secrets),
        [&](const RunEvent &event) {
            journal->write(event);
            progress.apply(event);
        },
        session.stop(), limits);
    if (journal->error())
        tell(QStringLiteral("howdahctl: the journal is incomplete: %1").arg(journal->error()->what));
    return done;
}

int unfinished(const RunReport &done, std::size_t steps, const QString &command)
{
    if (done.outOfTime && done.failed == 0) {
        tell(QStringLiteral(
                 "howdahctl: the time is over after %1 of %2 steps, and no host is half done; %3 again to go on")
                 .arg(done.finished)
                 .arg(steps)
                 .arg(command));
        return Pending;
    }
    if (done.outcome == RunOutcome::Cancelled) {
        tell(QStringLiteral("howdahctl: stopped after %1 of %2 steps; %3 again to go on")
                 .arg(done.finished)
                 .arg(steps)
                 .arg(command));
        return Interrupted;
    }
    tell(QStringLiteral("howdahctl: %1 step(s) failed, %2 not run, %3 done; settle the cause and %4 again to go on")
             .arg(done.failed)
             .arg(done.skipped)
             .arg(done.finished)
             .arg(command));
    return Failed;
}

int prove(const Session &session, const Survey &found, const SettingsSeen &settings)
{
    const Project &project = session.project();
    const ClusterStatus status =
        awaitHealthy(project, found.facts, liveLook(project, session.connect(), found, session.common().knownHostsFile),
                     session.stop());
    print(statusText(project, status, status.isHealthy()).trimmed());
    const Host *member = project.findHost(status.leader);
    if (member == nullptr)
        return report(Error{ErrorKind::NotConverged,
                            QStringLiteral("cluster %1 has no leader").arg(project.cluster),
                            QStringLiteral("howdahctl status says more; a later deploy goes on from here"),
                            {}});
    markAsServed(project.id);
    for (const Host *balancer : project.withRole(Role::Haproxy)) {
        Result<Proof> proof = proveService(project, *balancer, *found.transports[member->name], session.stop());
        if (!proof)
            return report(proof.error());
        print(QStringLiteral("Proof\n  written at %1 through %2 (%3)")
                  .arg(proof->position, proof->writtenThrough, proof->leaderAddress));
        if (!proof->readThrough.isEmpty())
            print(QStringLiteral("  read through %1 (%2), which had replayed it")
                      .arg(proof->readThrough, proof->replicaAddress));
    }
    if (const QString unmet = settingsText(settings); !unmet.isEmpty())
        print(unmet.trimmed());
    if (const QString why = unhealthyText(status); !why.isEmpty())
        return report(
            Error{ErrorKind::NotConverged,
                  QStringLiteral("every host is as planned, and yet %1 is not healthy: %2").arg(project.cluster, why),
                  unhealthyHint(status, session.common().projectFile),
                  {}});
    return Success;
}

} // namespace howdah::ctl
