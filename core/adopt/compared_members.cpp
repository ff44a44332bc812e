#include "core/adopt/compared_members.h"

#include "core/facts/member/member_comparison.h"
#include "core/facts/member/requirements.h"

#include <algorithm>

namespace howdah {

namespace {

/// Packages bring the libraries of a new host, and the cluster has its own certificates.
std::vector<Requirement> requirementsOfAdopted(const FoundHost &primary, const FoundHost &host, const Project &project)
{
    static const QStringList certificates{QStringLiteral("ssl_ca_file"), QStringLiteral("ssl_cert_file"),
                                          QStringLiteral("ssl_key_file")};
    std::vector<Requirement> requirements = requirementsFor(*primary.facts.member, host.server.standby);
    std::erase_if(requirements, [&](const Requirement &one) {
        const bool isPackaged = one.kind == QLatin1String("library") || one.kind == QLatin1String("icu")
                                || one.kind == QLatin1String("edition");
        return (isPackaged && !host.server.standby) || (project.security.tls && certificates.contains(one.setting));
    });
    return requirements;
}

void addDifferences(const FoundHost &host, const std::vector<MemberDifference> &differences, Adoption &adoption)
{
    using Kind = MemberDifference::Kind;
    QStringList replaced;
    for (const MemberDifference &one : differences) {
        if (one.kind == Kind::Missing && host.server.standby)
            adoption.obstacles.push_back(refusal("adoption-blocked", one.what, one.hint));
        else if (one.kind == Kind::Missing || one.kind == Kind::Version)
            adoption.notes << one.what + QLatin1Char(' ') + one.hint;
        else if (one.kind == Kind::IdentMap)
            replaced << QStringLiteral("pg_ident.conf");
        else
            replaced << one.subject.split(QStringLiteral(", "), Qt::SkipEmptyParts);
    }
    replaced.removeDuplicates();
    // Another note lists the parameters of the project.
    replaced.removeIf([&](const QString &name) { return adoption.project.postgres.parameters.contains(name); });
    if (!replaced.isEmpty())
        adoption.notes << AdoptText::tr(
                              "The configuration of %1 will be replaced with the primary’s. They differ in: %2.")
                              .arg(host.address, replaced.join(QStringLiteral(", ")));
}

} // namespace

FactRequest comparisonRequest(int port)
{
    FactRequest request;
    request.postgresPort = port;
    request.settings = true;
    return request;
}

Result<> compareMembers(const AdoptionWish &wish, const std::vector<FoundHost> &hosts, const TransportFactory &connect,
                        const QString &knownHostsFile, const std::stop_token &stop, Adoption &adoption)
{
    const auto primary = std::ranges::find_if(
        hosts, [](const FoundHost &host) { return !host.server.identifier.isEmpty() && !host.server.standby; });
    if (primary == hosts.end() || !primary->facts.member)
        return {};
    for (const MemberDifference &one : compareWithLeader(primary->facts, primary->facts))
        adoption.notes << one.what + QLatin1Char(' ') + one.hint;
    if (std::ranges::any_of(primary->facts.member->requirements, isCommunityLibrary))
        adoption.notes << AdoptText::tr(
            "The data requires TimescaleDB Community Edition, but the distribution and PGDG have only the "
            "Apache 2 Edition. Before you deploy, set packages.source to custom, with Timescale's packages.");
    for (const FoundHost &host : hosts) {
        if (&host == &*primary || !wish.members.contains(host.address))
            continue;
        const SshAccess &ssh = wish.ssh;
        const Result<std::unique_ptr<Transport>> transport =
            connect({host.address, host.address, ssh.port, ssh.user, ssh.key, ssh.jumpHost, knownHostsFile}, stop);
        if (!transport)
            return fail(transport.error());
        const Result<std::vector<Requirement>> probed =
            probeRequirements(requirementsOfAdopted(*primary, host, adoption.project),
                              (host.server.standby ? host : *primary).server.programs, **transport, stop);
        if (!probed)
            return fail(probed.error());
        addDifferences(host, compareWithLeader(withRequirements(host.facts, *probed), primary->facts), adoption);
    }
    return {};
}

} // namespace howdah
