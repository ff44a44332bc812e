#include "app/howdahctl/command_line.h"
#include "app/howdahctl/exit_code.h"
#include "app/howdahctl/output/json_result.h"
#include "app/howdahctl/session.h"
#include "app/howdahctl/terminal/console.h"

#include <QJsonArray>

#include <mutex>

namespace howdah::ctl {

namespace {

QString pingLine(const Survey &found, const QString &host)
{
    if (!found.facts.contains(host))
        return QStringLiteral("%1  no  %2").arg(host, -16).arg(describe(found.failures[host]));
    const HostFacts facts = found.facts[host];
    return QStringLiteral("%1  ok  %2, %3 cores, clock skew %4 ms")
        .arg(host, -16)
        .arg(facts.os.prettyName)
        .arg(facts.cores)
        .arg(facts.clockSkew);
}

QJsonObject pingJson(const Survey &found, const QString &host)
{
    QJsonObject json{{QStringLiteral("name"), host}, {QStringLiteral("reachable"), found.facts.contains(host)}};
    if (found.facts.contains(host)) {
        const HostFacts facts = found.facts[host];
        json.insert(QStringLiteral("os"), facts.os.prettyName);
        json.insert(QStringLiteral("cores"), facts.cores);
        json.insert(QStringLiteral("clock_skew_ms"), facts.clockSkew);
    } else {
        json.insert(QStringLiteral("problem"), found.failures[host].what);
    }
    return json;
}

} // namespace

int runPing(const CommonOptions &common)
{
    Result<Session> session = Session::open(common, Purpose::Tend);
    if (!session)
        return report(session.error());
    std::mutex mutex;
    QHash<QString, SshClient> clients;
    SshOptions options;
    options.onClient = [&](const QString &host, const SshClient &client) {
        const std::scoped_lock lock(mutex);
        clients.insert(host, client);
    };
    session->connectWith(std::move(options));
    Result<Survey> found = session->ask(false);
    if (!found)
        return report(found.error());
    QJsonArray hosts;
    for (const Host &host : session->project().hosts) {
        hosts.append(pingJson(*found, host.name));
        if (!common.json)
            print(pingLine(*found, host.name));
        if (const auto client = clients.constFind(host.name); client != clients.cend())
            tell(QStringLiteral("%1: %2, because %3")
                     .arg(host.name, QLatin1String(client->isOpenSsh ? "OpenSSH" : "libssh"), client->reason));
    }
    setJsonResult({{QStringLiteral("hosts"), hosts}});
    if (found->failures.isEmpty())
        return Success;
    setJsonError(found->failures.first());
    // Silence is a time-out, and yet a host that cannot be reached.
    const ErrorKind kind = found->failures.first().kind;
    return kind == ErrorKind::Timeout ? ConnectError : exitCodeOf(kind);
}

} // namespace howdah::ctl
