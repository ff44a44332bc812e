#include "core/cluster/alerts/alert_rules.h"

#include "core/base/moment.h"
#include "core/cluster/status/restore_tests.h"
#include "core/project/calendar.h"
#include "core/project/layout/restore_test_names.h"

#include <algorithm>

namespace howdah {

namespace {

/// For the test's own duration, and for a member that takes over from another.
constexpr qint64 restoreTestSlack = 86400;

Alert restoreTestAlert(const RestoreTestStatus &test, AlertKind kind, AlertLevel level, const QString &what,
                       const QDateTime &since)
{
    return {kind, level, QStringLiteral("repo%1").arg(test.repository), {}, what, {}, {}, since, false};
}

Alert unsuccessfulTest(const RestoreTestStatus &test, const RestoreTestRun &run)
{
    const bool failed = run.result == RestoreTestResult::Failed;
    Alert alert = restoreTestAlert(test, failed ? AlertKind::RestoreTestFailed : AlertKind::RestoreTestSkipped,
                                   failed ? AlertLevel::Problem : AlertLevel::Warning,
                                   (failed ? AlertText::tr("The restore test of repository %1 failed on %2: %3.")
                                           : AlertText::tr("The restore test of repository %1 was skipped on %2: %3."))
                                       .arg(QString::number(test.repository), run.host, restoreTestCause(run)),
                                   run.finished);
    alert.cause = run.detail;
    alert.next = restoreTestAdvice(run);
    return alert;
}

std::optional<Alert> overdueTest(const AlertSight &sight, const RestoreTestStatus &test)
{
    const AlertInput &input = sight.input;
    const QString &schedule = input.project.backup.test.schedule;
    const QDateTime deadline = input.now.addSecs(-restoreTestSlack);
    const std::optional<CalendarEvent> event = parseCalendar(schedule);
    const std::optional<QDateTime> due =
        event ? lastDue(*event, deadline) : deadline.addDays(-mostDaysBetween(schedule));
    if (!due)
        return std::nullopt;
    // The schedule is in the hosts' time zone.
    const QDateTime earliest = due->addSecs(-timeZoneSlack);
    if (test.scheduledSince > earliest || (test.last && test.last->finished >= earliest))
        return std::nullopt;
    // A member that does not answer may have the record.
    const bool isCertain = std::ranges::all_of(input.project.hosts, [&](const Host &host) {
        return !host.has(Role::Postgres) || input.facts.contains(host.name);
    });
    Alert alert =
        restoreTestAlert(test, AlertKind::RestoreTestOverdue, isCertain ? AlertLevel::Warning : AlertLevel::Unknown,
                         AlertText::tr("The restore test of repository %1 that was due at %2 has no result.")
                             .arg(QString::number(test.repository), momentText(*due)),
                         *due);
    if (!runningRestoreTest(input.project, input.facts).isEmpty())
        alert.cause = AlertText::tr("a test is still running");
    alert.next =
        AlertText::tr("Check the log on the members with journalctl -u 'restore_test_*', or run the test now.");
    return alert;
}

/// Returns false if the project schedules no test.
bool addRestoreTestTimers(const AlertInput &input, std::vector<Alert> &found)
{
    const RestoreTestNames names(input.project);
    const QString timer = names.timer();
    bool isScheduled = false;
    QStringList inactive;
    for (const Host &host : input.project.hosts) {
        if (!schedulesRestoreTests(input.project, host))
            continue;
        isScheduled = true;
        const auto facts = input.facts.constFind(host.name);
        if (facts != input.facts.cend() && facts->units.contains(timer)
            && facts->unit(timer).active != QLatin1String("active"))
            inactive << host.name;
    }
    // The first deployment of a schedule records its start, in a file that remains if the timer is removed.
    const bool isDeployed = std::ranges::any_of(input.facts, [&](const HostFacts &host) {
        return host.unit(timer).load != u"not-found" || host.file(names.scheduledSince()).content.has_value();
    });
    if (isDeployed && !inactive.isEmpty()) {
        found.push_back(alertOn(
            {}, AlertKind::BackupTimer, AlertLevel::Warning,
            AlertText::tr("Backups: timer %1 is inactive on %2.").arg(timer, inactive.join(QStringLiteral(", "))),
            AlertText::tr("scheduled restore tests do not run there"), AlertText::tr("Deploy again to enable it.")));
        found.back().subject = timer;
    }
    return isScheduled;
}

} // namespace

void addRestoreTestAlerts(const AlertSight &sight, std::vector<Alert> &found)
{
    addRestoreTimeAlert(sight, found);
    const bool isScheduled = addRestoreTestTimers(sight.input, found);
    for (const RestoreTestStatus &test : sight.input.status.restoreTests) {
        const RestoreTestResult result = test.last ? test.last->result : RestoreTestResult::Passed;
        // Without a schedule, no later test would clear the alert for a skipped one.
        if (result == RestoreTestResult::Failed || (result == RestoreTestResult::Skipped && isScheduled))
            found.push_back(unsuccessfulTest(test, *test.last));
        if (!isScheduled || !test.scheduledSince.isValid())
            continue;
        if (const std::optional<Alert> overdue = overdueTest(sight, test))
            found.push_back(*overdue);
    }
}

} // namespace howdah
