#include "ui/run/past_run.h"

#include "core/cluster/status/cluster_operation.h"
#include "core/run/journal/journal.h"

#include <QCoreApplication>

#include <algorithm>

namespace howdah::ui {

namespace {

struct PastWords {
    Q_DECLARE_TR_FUNCTIONS(howdah::ui::OperationsPanel)
};

RunEnd endInLog(const RunSummary &summary, bool isTruncated)
{
    RunEnd end;
    end.isFromLog = true;
    if (summary.outcome == RunOutcome::Succeeded) {
        end.summary = PastWords::tr("All steps finished");
        end.details << PastWords::tr("The list of events has the result of the verification.");
    } else if (summary.outcome == RunOutcome::Cancelled) {
        end.error = Error{ErrorKind::Cancelled, PastWords::tr("The run was stopped"), {}, {}};
    } else if (!summary.outcome) {
        end.error = Error{ErrorKind::Cancelled,
                          PastWords::tr("The end of this run is not shown"),
                          isTruncated ? PastWords::tr("Its run log is damaged or too long.")
                                      : PastWords::tr("It was interrupted, or is still running in another program."),
                          {}};
    }
    return end;
}

} // namespace

std::optional<JournalEntry> eventOf(const RunLogFile &file, const std::vector<JournalEntry> &events)
{
    const auto found = std::ranges::find_if(events, [&](const JournalEntry &event) {
        return event.kind == JournalEntry::Kind::Asked
               && event.from.toSecsSinceEpoch() == file.began.toSecsSinceEpoch();
    });
    return file.workflow.isEmpty() || found == events.end() ? std::nullopt : std::optional(*found);
}

QString titleOf(const RunLogFile &file, const std::optional<JournalEntry> &event)
{
    if (event)
        return event->what.left(1).toUpper() + event->what.mid(1);
    return operationTitle(file.workflow.isEmpty() ? QStringLiteral("deploy") : file.workflow);
}

PastRun readPastRun(const RunLogFile &file, const Project &project, const std::optional<JournalEntry> &event)
{
    const auto compared = std::make_shared<ComparedPlan>();
    compared->project = project;
    compared->forecast.title = titleOf(file, event);
    Result<Journal> journal = readJournal(file.path, Run::keptEvents);
    if (!journal) {
        RunEnd end;
        end.error = journal.error();
        return {compared, {}, end};
    }
    const RunSummary summary = summarize(journal->events);
    for (const HostSummary &host : summary.hosts) {
        if (project.findHost(host.name) == nullptr) // it has been removed since
            compared->project.hosts.emplace_back().name = host.name;
        for (const StepSummary &seen : host.steps) {
            howdah::Step &step = compared->plan.steps.emplace_back();
            step.id = seen.id;
            step.host = host.name;
            step.title = seen.title.isEmpty() ? seen.id : seen.title;
        }
    }
    RunEnd end = endInLog(summary, journal->truncated);
    if (event && summary.outcome == RunOutcome::Succeeded)
        end.details = QStringList{PastWords::tr("Result: %1").arg(event->outcome)};
    end.runLog = file.path;
    end.event = event;
    return {compared, std::move(journal->events), end};
}

} // namespace howdah::ui
