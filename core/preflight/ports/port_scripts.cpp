#include "core/preflight/ports/port_scripts.h"

#include "core/preflight/preflight_text.h"
#include "core/tools/host_script.h"

namespace howdah {

using namespace std::chrono_literals;

Command listenerCommand(const QString &token, const std::vector<int> &ports)
{
    QStringList args = {hostScript("listen.py"), hostScript("listen.pl"), token};
    QStringList shown;
    for (const int port : ports) {
        args << QString::number(port);
        shown << QString::number(port);
    }
    return Command::script(hostScript("listen.sh"), args)
        .as(QString())
        .within(25s)
        .shownAs(PreflightText::tr("listen on %1 for at most 20 seconds").arg(shown.join(QStringLiteral(", "))));
}

std::optional<QMap<int, QString>> parseListener(const QByteArray &said)
{
    QMap<int, QString> closed;
    const QByteArrayList lines = said.split('\n');
    for (const QByteArray &line : lines) {
        if (line == "ready")
            return closed;
        const QByteArrayList words = line.split(' ');
        if (words.size() >= 3 && words[0] == "closed")
            closed.insert(words[1].toInt(), QString::fromUtf8(line.mid(words[0].size() + words[1].size() + 2)));
    }
    return std::nullopt;
}

std::optional<qint64> parseListenerProcess(const QByteArray &said)
{
    const QByteArrayList lines = said.split('\n');
    // The last line may have come in part.
    for (qsizetype i = 0; i + 1 < lines.size(); ++i) {
        bool isNumber = false;
        const qint64 process = lines[i].startsWith("process ") ? lines[i].mid(8).toLongLong(&isNumber) : 0;
        if (isNumber)
            return process;
    }
    return std::nullopt;
}

Command endListenerCommand(const QString &token, qint64 process)
{
    return Command::script(hostScript("stop_listener.sh"), {token, QString::number(process)})
        .as(QString())
        .within(5s)
        .shownAs(PreflightText::tr("stop the test listener (process %1)").arg(process));
}

Command probeCommand(const std::vector<PortProbe> &probes)
{
    QStringList words = {QStringLiteral("bash"), QStringLiteral("-c"), hostScript("probe_ports.sh"),
                         QStringLiteral("howdah")};
    QStringList shown;
    for (const PortProbe &probe : probes) {
        words << probe.address << QString::number(probe.port) << probe.token;
        shown << QStringLiteral("%1:%2").arg(probe.address).arg(probe.port);
    }
    return Command::program(words).as(QString()).within(15s).shownAs(
        PreflightText::tr("connect to %1").arg(shown.join(QStringLiteral(", "))));
}

std::vector<PortResult> parseProbes(const std::vector<PortProbe> &probes, const CommandOutput &output)
{
    const QString why = output.status == 127 ? PreflightText::tr("bash is not installed on the host")
                                             : PreflightText::tr("the connection test returned no result (%1)")
                                                   .arg(QString::fromUtf8(output.err.trimmed().right(200)));
    std::vector<PortResult> results;
    results.reserve(probes.size());
    for (const PortProbe &probe : probes)
        results.push_back({probe, Reach::NotTried, why});
    const QByteArrayList lines = output.out.split('\n');
    for (const QByteArray &line : lines) {
        const QByteArrayList fields = line.split('\t');
        bool isNumber = false;
        const size_t index = fields[0].toUInt(&isNumber);
        if (fields.size() == 3 && isNumber && index < probes.size())
            results[index] = judgeProbe(probes[index], fields[1].toInt(), QString::fromUtf8(fields[2]));
    }
    return results;
}

} // namespace howdah
