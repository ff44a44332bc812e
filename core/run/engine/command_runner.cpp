#include "core/run/engine/command_runner.h"

#include "core/run/engine/detached.h"
#include "core/run/engine/reboot.h"
#include "core/run/host_note.h"
#include "core/run/run_text.h"
#include "core/tools/host_script.h"

namespace howdah {

Result<> regain(Transport &transport, const CommandRun &run, const std::stop_token &stop, int tries)
{
    run.note(connectionNote(run.host, NoteKind::ConnectionLost, QString::number(tries)));
    const Result<> connected = transport.reconnect(run.options.reconnectLimit, stop);
    if (connected) {
        run.note(connectionNote(run.host, NoteKind::Reconnected));
        return {};
    }
    if (connected.error().kind != ErrorKind::Connect && connected.error().kind != ErrorKind::Timeout)
        return connected;
    return fail({ErrorKind::Connect,
                 RunText::tr("The connection to %1 was lost and could not be reestablished within %2 s: %3")
                     .arg(run.host)
                     .arg(run.options.reconnectLimit.count())
                     .arg(connected.error().what),
                 connected.error().hint.isEmpty()
                     ? Advice(RunText::tr("When the host is reachable, try again. Completed steps are kept."))
                     : connected.error().hint,
                 connected.error().evidence});
}

Result<CommandOutput> runDirect(const Command &command, Transport &transport, const CommandRun &run,
                                const std::stop_token &stop, const OutputSink &sink)
{
    for (int losses = 1;; ++losses) {
        Result<CommandOutput> output = transport.run(command, stop, sink);
        if (output || output.error().kind != ErrorKind::Connect)
            return output;
        if (losses > run.options.repeats) {
            Error error = output.error();
            error.what = RunText::tr("The connection to %1 was lost %2 times during the same command: %3")
                             .arg(run.host)
                             .arg(losses)
                             .arg(error.what);
            if (error.hint.isEmpty())
                error.hint = RunText::tr(
                    "Find out what interrupts the connection (firewall, sshd, low memory), then try again.");
            return fail(std::move(error));
        }
        if (const Result<> regained = regain(transport, run, stop, losses); !regained)
            return fail(regained.error());
        if (run.repeating)
            run.repeating();
    }
}

Result<int> runCommand(const Command &planned, Transport &transport, const CommandRun &run, const std::stop_token &stop)
{
    if (stop.stop_requested())
        return fail(ErrorKind::Cancelled, RunText::tr("Stopped."));
    const QString unit =
        planned.mode() == CommandMode::Detached ? QStringLiteral("howdah-%1.service").arg(planned.unit()) : QString();
    const Command command = planned.mustAdvance()
                                ? planned.startedBy(hostScript("run_while_advancing.sh"),
                                                    {QString::number(run.options.stallLimit.count()), unit})
                                : planned;
    switch (command.mode()) {
    case CommandMode::Detached: return runDetached(command, transport, run, stop);
    case CommandMode::Reboot: return runReboot(command, transport, run, stop);
    case CommandMode::Request:
    case CommandMode::Direct: break;
    }
    const Result<CommandOutput> output = command.mode() == CommandMode::Request
                                             ? transport.run(command.direct(), stop, run.output)
                                             : runDirect(command, transport, run, stop, run.output);
    if (!output)
        return fail(output.error());
    return output->status;
}

bool isHostLost(const Error &error)
{
    return error.kind == ErrorKind::Connect || error.kind == ErrorKind::HostKey || error.kind == ErrorKind::KeyChanged;
}

} // namespace howdah
