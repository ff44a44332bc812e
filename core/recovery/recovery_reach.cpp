#include "core/recovery/recovery_reach.h"

#include "core/base/line_splitter.h"
#include "core/base/pause.h"
#include "core/recovery/recovery_text.h"
#include "core/run/diagnosis/diagnosis.h"
#include "core/run/engine/command_runner.h"
#include "core/run/host_note.h"

#include <QRegularExpression>

#include <algorithm>

namespace howdah {

using namespace std::chrono_literals;

void RecoveryReach::note(const QString &text) const
{
    if (input_.note)
        input_.note(input_.redactor.redact(text));
}

Result<std::shared_ptr<Transport>> RecoveryReach::connection(const QString &host) const
{
    std::shared_ptr<Transport> transport = input_.through(host, stop());
    if (!transport)
        return fail(ErrorKind::Connect, RecoveryText::tr("%1 is not there any more").arg(host),
                    RecoveryText::tr("look again (howdahctl recover): what was done is kept"));
    return transport;
}

Result<QString> RecoveryReach::ask(const QString &host, const Command &command)
{
    const Result<std::shared_ptr<Transport>> transport = connection(host);
    if (!transport)
        return fail(transport.error());
    const CommandRun run{
        host, {}, [&](const QString &text) { note(QStringLiteral("%1: %2").arg(host, shownNote(text))); }, {}};
    const Result<CommandOutput> output = runDirect(command, **transport, run, stop(), {});
    if (!output)
        return fail(output.error());
    if (output->status != 0)
        return fail(ErrorKind::RemoteExit, RecoveryText::tr("%1: %2 failed").arg(host, command.display()),
                    RecoveryText::tr("look again (howdahctl recover): what was done before is kept"),
                    QString::fromUtf8(output->err).trimmed());
    return QString::fromUtf8(output->out).trimmed();
}

Result<> RecoveryReach::run(const QString &host, const Command &command)
{
    if (command.mode() == CommandMode::Detached) {
        Result<> done = follow(host, command);
        regainHosts();
        return done;
    }
    const Result<QString> done = ask(host, command);
    return done ? Result<>() : fail(done.error());
}

Result<> RecoveryReach::follow(const QString &host, const Command &command)
{
    constexpr qsizetype keptLines = 30;
    static const QRegularExpression awaited(
        QStringLiteral("(?:INFO: (?:repo\\d+: )?|LOG:  )(restore backup set .*|restore size .*|recovery stopping .*|"
                       "selected new timeline .*|new backup label .*)"));
    const Result<std::shared_ptr<Transport>> transport = connection(host);
    if (!transport)
        return fail(transport.error());
    QStringList last;
    LineSplitter lines(4096);
    const auto tell = [&](const QString &text) { note(QStringLiteral("%1: %2").arg(host, shownNote(text))); };
    const auto take = [&](const QString &line) {
        if (std::optional<RestoreReport> report = parseRestoreReport(line)) {
            restored_ = std::move(report);
            for (const QString &sentence : restored_->sentences())
                tell(sentence);
        }
        last << line;
        if (last.size() > keptLines)
            last.removeFirst();
        if (const QRegularExpressionMatch match = awaited.match(line); match.hasMatch())
            tell(match.captured(1));
    };
    const CommandRun run{host, [&](Stream, const QByteArray &chunk) { lines.feed(chunk, take); }, tell, {}};
    const Result<int> status = runCommand(command, **transport, run, stop());
    lines.finish(take);
    if (!status)
        return fail(status.error());
    if (*status == 0)
        return {};
    return fail(explained({ErrorKind::RemoteExit, RecoveryText::tr("%1: %2 failed").arg(host, command.display()),
                           RecoveryText::tr("look again (howdahctl recover): what was done before is kept"),
                           last.join(QLatin1Char('\n'))}));
}

/// Hours may have passed, and idle connections have ended: a look makes them anew.
void RecoveryReach::regainHosts()
{
    const std::vector<RecoveryStep> &steps = input_.picture.steps;
    (void)until(30s, [&] {
        return std::all_of(steps.begin(), steps.end(),
                           [&](const RecoveryStep &step) { return step.host.isEmpty() || facts_.contains(step.host); });
    });
}

void RecoveryReach::look()
{
    facts_ = input_.look(stop());
    status_ = clusterStatus(input_.project, facts_);
}

bool RecoveryReach::until(std::chrono::seconds limit, const std::function<bool()> &isSo,
                          const std::function<bool()> &goesOn)
{
    auto deadline = std::chrono::steady_clock::now() + limit;
    while (true) {
        look();
        if (isStopped())
            return false;
        if (isSo())
            return true;
        if (goesOn && goesOn())
            deadline = std::chrono::steady_clock::now() + limit;
        if (std::chrono::steady_clock::now() >= deadline || !pauseFor(input_.pause, stop()))
            return false;
    }
}

} // namespace howdah
