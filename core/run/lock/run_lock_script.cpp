#include "core/run/lock/run_lock_script.h"

#include "core/run/run_text.h"
#include "core/tools/host_script.h"

namespace howdah {

namespace {

QString oneLine(QString text)
{
    text = text.simplified().left(200);
    return text.isEmpty() ? QStringLiteral("-") : text;
}

} // namespace

Command takeRunLock(const RunIdentity &run, const QString &dead, const QString &directory)
{
    return Command::script(hostScript("take_run_lock.sh"),
                           {directory, run.token, dead, oneLine(run.task), oneLine(run.user), oneLine(run.computer),
                            run.place, QString::number(run.process), oneLine(run.activity)})
        .within(std::chrono::seconds(20))
        .shownAs(RunText::tr("lock the host for this run"));
}

Command markRunLock(const QString &token, const QString &directory, const QStringList &hosts)
{
    return Command::script(hostScript("mark_run_lock.sh"), {directory, token, hosts.join(u' ').simplified()})
        .within(std::chrono::seconds(3))
        .shownAs(RunText::tr("record the current step in the lock"));
}

Command releaseRunLock(const QString &token, const QString &directory)
{
    return Command::script(hostScript("release_run_lock.sh"), {directory, token})
        .within(std::chrono::seconds(5))
        .shownAs(RunText::tr("unlock the host"));
}

RunLockAnswer parseRunLockAnswer(const QByteArray &output)
{
    RunLockAnswer answer;
    QStringList lines = QString::fromUtf8(output).split(QLatin1Char('\n'), Qt::SkipEmptyParts);
    const QString word = lines.isEmpty() ? QString() : lines.takeFirst();
    if (word != QLatin1String("taken") && word != QLatin1String("busy")) {
        answer.problem = word.startsWith(QLatin1String("problem ")) ? word.mid(8) : word;
        if (answer.problem.isEmpty())
            answer.problem = RunText::tr("the lock script produced no output");
        return answer;
    }
    answer.taken = word == QLatin1String("taken");
    while (!lines.isEmpty() && lines.last().startsWith(QLatin1String("unit ")))
        answer.units.prepend(lines.takeLast().mid(5));
    if (lines.size() >= 9) {
        RunHolder holder;
        holder.run = {lines[0], lines[4], lines[5], lines[6], lines[7], lines[8].toLongLong()};
        holder.keeper = lines[1].toLongLong();
        holder.since = lines[3];
        answer.holder = holder;
    }
    return answer;
}

} // namespace howdah
