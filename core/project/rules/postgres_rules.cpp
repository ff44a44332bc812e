#include "core/project/network_address.h"
#include "core/project/parameter_table.h"
#include "core/project/rules/rules.h"

#include <QRegularExpression>

namespace howdah::rules {

namespace {

constexpr int endedVersion = 14;   // still taken: clusters run with it
constexpr int highestVersion = 40; // above it is a slip, such as 160004

void checkVersion(int version, const QString &field, Findings &findings)
{
    if (version == endedVersion)
        findings.warning(
            "postgres-version-ended", field,
            Text::tr("PostgreSQL %1 reached end of life in November 2026").arg(version),
            Text::tr("Upgrade to a newer version. Until then, run REVOKE CREATE ON SCHEMA public FROM PUBLIC in each "
                     "database: before PostgreSQL 15, every role can create functions in that schema."));
    if (version == 0 || (version >= oldestPostgres && version <= highestVersion))
        return;
    if (version > 0 && version < oldestPostgres)
        findings.problem("postgres-version", field, Text::tr("PostgreSQL %1 has reached end of life").arg(version),
                         Text::tr("Use %1 or newer.").arg(oldestPostgres));
    else
        findings.problem("postgres-version", field, Text::tr("%1 is not a valid PostgreSQL major version").arg(version),
                         Text::tr("Use a number such as 17, or omit it to use the package source's default version."));
}

void checkClientNetworks(const QStringList &networks, Findings &findings)
{
    for (qsizetype i = 0; i < networks.size(); ++i) {
        const QString field = QStringLiteral("postgres.client_networks[%1]").arg(i);
        const std::optional<IpNetwork> network = parseIpNetwork(networks[i]);
        if (!network) {
            const std::optional<QHostAddress> address = parseIpAddress(networks[i]);
            findings.problem(
                "client-network", field, Text::tr("\"%1\" is not a valid network").arg(networks[i]),
                address ? Text::tr("For a single address, write %1/%2.").arg(networks[i]).arg(addressBits(*address))
                        : Text::tr("Use CIDR notation, such as 10.1.0.0/16 or fd00:1::/32."));
        } else if (network->prefix == 0) {
            findings.problem("client-network-any", field,
                             Text::tr("%1 allows login attempts from any address").arg(networks[i]),
                             Text::tr("List only the networks of your clients."));
        } else if (network->address != network->base()) {
            findings.warning("client-network-bits", field,
                             Text::tr("%1 matches the entire /%2 network, not a single address")
                                 .arg(networks[i])
                                 .arg(network->prefix),
                             Text::tr("For a single address, use /%1.").arg(addressBits(network->address)));
        }
    }
}

void checkServersToStop(const Project &project, Findings &findings)
{
    static const QRegularExpression form(QStringLiteral(R"(\A[0-9.]+/[^/\s]+\z)"));
    for (std::size_t i = 0; i < project.postgres.stopOtherServers.size(); ++i) {
        const ServerToStop &server = project.postgres.stopOtherServers[i];
        const QString field = QStringLiteral("postgres.stop_other_servers[%1]").arg(i);
        const Host *host = project.findHost(server.host);
        if (host == nullptr || !host->has(Role::Postgres))
            findings.problem("stop-host", field + QStringLiteral(".host"),
                             Text::tr("\"%1\" is not a PostgreSQL host in the project").arg(server.host),
                             Text::tr("Specify a PostgreSQL host, or remove the entry."));
        if (!form.match(server.cluster).hasMatch())
            findings.problem(
                "stop-cluster", field + QStringLiteral(".cluster"),
                Text::tr("\"%1\" is not a valid server name").arg(server.cluster),
                Text::tr("Use the version and name that `pg_lsclusters` shows on the host, such as 17/main."));
    }
}

} // namespace

void checkPostgres(const Project &project, Findings &findings)
{
    static const QRegularExpression locale(QStringLiteral(R"(\A[A-Za-z][A-Za-z0-9_.@-]*\z)"));
    const PostgresSettings &postgres = project.postgres;
    checkVersion(postgres.version, QStringLiteral("postgres.version"), findings);
    checkVersion(postgres.pgdgVersion, QStringLiteral("postgres.pgdg_version"), findings);
    checkClientNetworks(postgres.clientNetworks, findings);
    checkServersToStop(project, findings);
    if (!locale.match(postgres.locale).hasMatch())
        findings.problem("locale", QStringLiteral("postgres.locale"),
                         Text::tr("\"%1\" is not a valid locale name").arg(postgres.locale),
                         Text::tr("Use a locale that `locale -a` lists on the hosts; C.UTF-8 is always available."));
    if (postgres.firstLeader.isEmpty())
        return;
    const Host *leader = project.findHost(postgres.firstLeader);
    if (leader == nullptr)
        findings.problem("first-leader", QStringLiteral("postgres.first_leader"),
                         Text::tr("the project has no host \"%1\"").arg(postgres.firstLeader),
                         Text::tr("Specify a PostgreSQL host, or omit the setting to use the first one."));
    else if (!leader->has(Role::Postgres))
        findings.problem("first-leader", QStringLiteral("postgres.first_leader"),
                         Text::tr("%1 does not have the postgres role").arg(postgres.firstLeader),
                         Text::tr("Specify a PostgreSQL host, or omit the setting to use the first one."));
    else if (leader->tags.noFailover)
        findings.problem(
            "first-leader", QStringLiteral("postgres.first_leader"),
            Text::tr("%1 is tagged nofailover and cannot be the leader").arg(postgres.firstLeader),
            Text::tr("Specify another PostgreSQL host, or omit the setting to use the first eligible one."));
}

} // namespace howdah::rules
