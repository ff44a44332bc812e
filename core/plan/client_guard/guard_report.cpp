#include "core/base/task_table.h"
#include "core/base/text_only.h"
#include "core/plan/client_guard/guard_steps.h"
#include "core/plan/plan_text.h"

namespace howdah {

namespace {

/// "howdah-guard CODE SUBJECT DETAIL". The subject is a member, or an instance of the pooler.
struct GuardLine {
    explicit GuardLine(const QString &line)
    {
        constexpr QLatin1Char space(' ');
        if (!line.startsWith(u"howdah-guard "))
            return;
        code = line.section(space, 1, 1);
        subject = line.section(space, 2, 2);
        detail = line.section(space, 3);
    }

    QString code;
    QString subject;
    QString detail;
};

QString guardWarning(const QString &host, const GuardLine &line)
{
    if (line.code == u"open-transactions")
        return PlanText::tr("The %1 pooler on %2 timed out waiting for these transactions: %3")
            .arg(line.subject, host, line.detail);
    if (line.code == u"already-paused")
        return PlanText::tr("The %1 pooler on %2 was already paused, and stays paused until you send RESUME.")
            .arg(line.subject, host);
    if (line.code == u"not-running")
        return PlanText::tr("The %1 pooler on %2 was not paused, because PgBouncer is not responding.")
            .arg(line.subject, host);
    if (line.code == u"not-resumed")
        return textOnly(advise(PlanText::tr("The %1 pooler on %2 did not respond to RESUME. Check it with %3."),
                               {line.subject, host, taskCommand(TaskId::Status)}));
    if (line.code == u"interrupted" || line.code == u"unchanged")
        return PlanText::tr("The pause of the pooler on %1 ended before the operation did, so clients may have been "
                            "disconnected.")
            .arg(host);
    if (line.code == u"not-leader")
        return PlanText::tr("The pooler on %1 was not paused, because %2 did not respond there as the leader.")
            .arg(host, line.subject);
    if (line.code == u"no-server")
        return PlanText::tr("%1 was not drained on %2, because HAProxy is not running or does not list it.")
            .arg(line.subject, host);
    if (line.code == u"last-replica")
        return PlanText::tr("%1 was not drained on %2, because readers had no other replica.").arg(line.subject, host);
    if (line.code == u"not-undrained")
        return PlanText::tr("%1 may still be drained on %2, because HAProxy did not respond. Reload HAProxy there.")
            .arg(line.subject, host);
    if (line.code == u"open-readers")
        return PlanText::tr("The drain of %1 timed out waiting for these transactions: %2")
            .arg(line.subject, line.detail);
    return {};
}

} // namespace

QString guardProgress(const QString &text)
{
    const GuardLine line(text);
    if (line.code == u"long-transactions")
        return PlanText::tr("long transactions: %1").arg(line.detail);
    if (line.code == u"awaited-readers")
        return PlanText::tr("waiting for these transactions: %1").arg(line.detail);
    if (line.code == u"resumed")
        return PlanText::tr("the %1 pooler was paused for %2 s")
            .arg(line.subject)
            .arg(line.detail.toDouble() / 1000, 0, 'f', 1);
    return {};
}

QStringList guardWarnings(const Step &step, const Result<CommandOutput> &output)
{
    if (step.id.contains(u"/pause-pooler") && (!output || output->status != 0))
        return {PlanText::tr("Could not confirm the pause of the pooler on %1: %2")
                    .arg(step.host, output ? QString::fromUtf8(output->err).simplified() : output.error().what)};
    if (!step.optional || !output || step.id.contains(u"/route")) // the health checks route clients anyway
        return {};
    QStringList warnings;
    for (const QString &line : QString::fromUtf8(output->out).split(QLatin1Char('\n')))
        warnings << guardWarning(step.host, GuardLine(line));
    warnings.removeAll(QString());
    return warnings;
}

} // namespace howdah
