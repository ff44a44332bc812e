#include "core/adopt/adoption.h"

#include "core/adopt/compared_members.h"
#include "core/facts/gather.h"
#include "core/tools/host_script.h"

namespace howdah {

namespace {

Result<FoundHost> readHost(const HostAddress &address, int port, const TransportFactory &connect,
                           const std::stop_token &stop)
{
    const Result<std::unique_ptr<Transport>> transport = connect(address, stop);
    if (!transport)
        return fail(transport.error());
    const Result<HostFacts> facts = gatherFacts(address.name, comparisonRequest(port), **transport, stop);
    if (!facts)
        return fail(facts.error());
    const Result<CommandOutput> told =
        (*transport)
            ->run(
                Command::script(hostScript("read_server.sh"), {QString::number(port)}).within(std::chrono::minutes(10)),
                stop);
    if (!told)
        return fail(told.error());
    if (told->status != 0)
        return fail(
            ErrorKind::RemoteExit, AdoptText::tr("Could not inspect PostgreSQL on %1").arg(address.name),
            AdoptText::tr(
                "The server must be version 14 or later and allow the postgres user to connect to every database."),
            QString::fromUtf8(told->err).trimmed());
    const Result<FoundServer> server = parseFoundServer(told->out);
    if (!server)
        return fail(server.error());
    return FoundHost{address.address, *facts, *server};
}

} // namespace

Result<Adoption> readForAdoption(const AdoptionWish &wish, const TransportFactory &connect,
                                 const QString &knownHostsFile, const std::stop_token &stop)
{
    QStringList addresses = wish.members + wish.balancers;
    addresses.removeDuplicates();
    std::vector<FoundHost> hosts;
    for (const QString &address : addresses) {
        const SshAccess &ssh = wish.ssh;
        Result<FoundHost> host = readHost({address, address, ssh.port, ssh.user, ssh.key, ssh.jumpHost, knownHostsFile},
                                          wish.port, connect, stop);
        if (!host)
            return fail(host.error());
        if (!wish.members.contains(address))
            host->server = {};
        hosts.push_back(std::move(*host));
    }
    Adoption adoption = adoptionOf(wish, hosts);
    if (const Result<> compared = compareMembers(wish, hosts, connect, knownHostsFile, stop, adoption); !compared)
        return fail(compared.error());
    return adoption;
}

} // namespace howdah
