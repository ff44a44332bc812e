#include "core/project/availability/pooler_access.h"

#include "core/project/access/user_hba.h"
#include "core/project/availability/pooler.h"
#include "core/project/hba_line.h"
#include "core/project/network_address.h"

#include <QCoreApplication>
#include <QRegularExpression>

#include <algorithm>

// PgBouncer skips a line that it cannot parse, and reads some lines differently from PostgreSQL. So no rule is copied: each is rewritten in
// the syntax that every version from 1.21 reads alike, which is quoted names and networks without host bits.

namespace howdah {

namespace {

struct AccessText {
    Q_DECLARE_TR_FUNCTIONS(howdah::PoolerAccess)
};

using IpNetworks = std::vector<IpNetwork>;

QStringList rolesBarredFromPooler()
{
    return {QStringLiteral("\"postgres\""), QStringLiteral("\"replicator\""), QStringLiteral("\"rewinder\""),
            QStringLiteral("\"%1\"").arg(poolerRole)};
}

/// Without those that another one includes.
IpNetworks distinctNetworks(const QStringList &texts)
{
    IpNetworks networks;
    for (const QString &text : texts) {
        const std::optional<IpNetwork> parsed = parseNetworkOrAddress(text);
        if (!parsed)
            continue;
        const IpNetwork &network = *parsed;
        if (std::ranges::any_of(networks, [&](const IpNetwork &other) { return includesNetwork(other, network); }))
            continue;
        std::erase_if(networks, [&](const IpNetwork &other) { return includesNetwork(network, other); });
        networks.push_back(network);
    }
    return networks;
}

/// The allowed sources that the address column matches; nullopt if only PostgreSQL can tell. A rule for loopback is about the database host.
std::optional<IpNetworks> matchedSources(const QString &column, const IpNetworks &allowed)
{
    if (column == u"all")
        return allowed;
    const std::optional<IpNetwork> network = networkOfColumn(column);
    if (!network)
        return std::nullopt;
    IpNetworks matched;
    if (network->base().isLoopback())
        return matched;
    for (const IpNetwork &source : allowed) {
        if (includesNetwork(*network, source))
            matched.push_back(source);
        else if (includesNetwork(source, *network))
            matched.push_back(*network);
    }
    return matched;
}

struct NameColumn {
    QStringList names;   ///< keywords, and names in quotes
    QString unsupported; ///< an entry that has no equivalent
    [[nodiscard]] bool matchesNothing() const { return names.isEmpty() && unsupported.isEmpty(); }
};

NameColumn nameColumn(const QString &column, bool isDatabase)
{
    static const QRegularExpression entry(QStringLiteral(R"((?:"[^"]*"|[^,"])+)"));
    // From PostgreSQL 16, a leading slash starts a regular expression even in quotes.
    static const QRegularExpression literal(QStringLiteral(R"re(\A(?|"([^"/][^"]*)"|([^"/+@][^"]*))\z)re"));
    NameColumn result;
    for (const QRegularExpressionMatch &match : entry.globalMatch(column)) {
        const QString text = match.captured();
        const QString name = literal.match(text).captured(1);
        if (text == u"all" || (isDatabase && text == u"sameuser"))
            result.names << text;
        else if (name.isEmpty() || (isDatabase && (text == u"samerole" || text == u"samegroup")))
            result.unsupported = text;
        else if (!isDatabase || text != u"replication") // the pooler allows no physical replication
            result.names << QLatin1Char('"') + name + QLatin1Char('"');
    }
    return result;
}

/// "" if there is no equivalent. PgBouncer needs the client's password to log in to PostgreSQL, and its md5 also accepts SCRAM.
QString poolerMethod(const QString &method)
{
    if (method == u"reject" || method == u"scram-sha-256")
        return method;
    return method == u"md5" || method == u"password" ? QStringLiteral("md5") : QString();
}

void addProjectRule(const Project &project, qsizetype index, const QString &text, const IpNetworks &allowed,
                    PoolerAccess &access)
{
    const auto refuse = [&](const QString &part, const QString &remedy) {
        if (!access.unenforceable.empty() && access.unenforceable.back().index == index)
            return;
        access.unenforceable.push_back(
            {index,
             AccessText::tr("PgBouncer cannot enforce the rule \"%1\", because the pooler does not support %2")
                 .arg(text, part),
             AccessText::tr("%1 Alternatively, turn off pooler.enabled.").arg(remedy)});
    };
    const HbaLine line = parseHbaLine(text).value_or(HbaLine());
    if (line.type == u"local" || (line.type == u"hostssl" && !project.security.tls))
        return;
    const std::optional<IpNetworks> sources = matchedSources(line.address, allowed);
    const NameColumn databases = nameColumn(line.database, true);
    NameColumn users = nameColumn(line.user, false);
    users.names.removeIf([](const QString &name) { return rolesBarredFromPooler().contains(name); });
    if ((sources && sources->empty()) || databases.matchesNothing() || users.matchesNothing())
        return;

    const QString method = poolerMethod(line.method);
    if (line.type != u"host" && line.type != u"hostssl" && line.type != u"hostnossl") {
        refuse(line.type, AccessText::tr("Use the connection type host, hostssl or hostnossl."));
    } else if (!sources) {
        refuse(line.address, AccessText::tr("Replace it with a network in CIDR notation."));
    } else if (!databases.unsupported.isEmpty() || !users.unsupported.isEmpty()) {
        refuse(databases.unsupported.isEmpty() ? users.unsupported : databases.unsupported,
               AccessText::tr("List the databases and roles by name."));
    } else if (method.isEmpty() || !line.options.isEmpty()) {
        refuse(method.isEmpty() ? line.method : line.options.first(),
               AccessText::tr("Use scram-sha-256 without options, or limit the rule to addresses outside "
                              "postgres.client_networks and the cluster's hosts."));
    } else {
        for (const IpNetwork &source : *sources)
            access.lines << QStringList{line.type, databases.names.join(QLatin1Char(',')),
                                        users.names.join(QLatin1Char(',')), cidrText(source), method}
                                .join(QLatin1Char(' '));
    }
}

} // namespace

PoolerAccess poolerAccess(const Project &project, const QStringList &hostAddresses)
{
    PoolerAccess access;
    for (const QLatin1String everywhere : {QLatin1String("0.0.0.0/0"), QLatin1String("::/0")})
        access.lines
            << QStringLiteral("host \"pgbouncer\",\"%1\" all %2 reject").arg(poolerRole, everywhere)
            << QStringLiteral("host all %1 %2 reject").arg(rolesBarredFromPooler().join(QLatin1Char(',')), everywhere);
    const QString encrypted = project.security.tls ? QStringLiteral("hostssl") : QStringLiteral("host");
    // The verification of a deployment logs in from a member.
    for (const IpNetwork &host : distinctNetworks(hostAddresses))
        access.lines
            << QStringLiteral("%1 \"postgres\" \"howdah_proof\" %2 scram-sha-256").arg(encrypted, cidrText(host));

    const IpNetworks allowed = distinctNetworks(project.postgres.clientNetworks + hostAddresses
                                                + QStringList{QStringLiteral("127.0.0.1"), QStringLiteral("::1")});
    access.lines << poolerUserRules(project);
    for (qsizetype index = 0; index < project.postgres.hba.size(); ++index) {
        for (const QString &rule : withOtherLogins(project, project.postgres.hba[index]))
            addProjectRule(project, index, rule, allowed, access);
    }
    const bool mayHaveMd5 = project.postgres.adopted || project.hasAdoptedHost();
    for (const IpNetwork &source : allowed)
        access.lines << QStringLiteral("%1 all all %2 %3")
                            .arg(project.security.plainClients ? QStringLiteral("host") : encrypted, cidrText(source),
                                 mayHaveMd5 ? QStringLiteral("md5") : QStringLiteral("scram-sha-256"));
    return access;
}

} // namespace howdah
