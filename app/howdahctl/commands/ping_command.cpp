#include "app/howdahctl/command_line.h"
#include "app/howdahctl/exit_code.h"
#include "app/howdahctl/session.h"
#include "app/howdahctl/terminal/console.h"

#include <mutex>

namespace howdah::ctl {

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
    for (const Host &host : session->project().hosts) {
        if (found->facts.contains(host.name)) {
            const HostFacts &facts = found->facts[host.name];
            print(QStringLiteral("%1  ok  %2, %3 cores, clock skew %4 ms")
                      .arg(host.name, -16)
                      .arg(facts.os.prettyName)
                      .arg(facts.cores)
                      .arg(facts.clockSkew));
        } else {
            print(QStringLiteral("%1  no  %2").arg(host.name, -16).arg(describe(found->failures[host.name])));
        }
        if (const auto client = clients.constFind(host.name); client != clients.cend())
            tell(QStringLiteral("%1: %2, because %3")
                     .arg(host.name, QLatin1String(client->isOpenSsh ? "OpenSSH" : "libssh"), client->reason));
    }
    if (found->failures.isEmpty())
        return Success;
    // Silence is a time-out, and yet a host that cannot be reached.
    const ErrorKind kind = found->failures.first().kind;
    return kind == ErrorKind::Timeout ? ConnectError : exitCodeOf(kind);
}

} // namespace howdah::ctl
