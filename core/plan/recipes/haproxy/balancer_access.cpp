#include "core/plan/recipes/haproxy/balancer_access.h"

#include "core/plan/firewall_rules.h"
#include "core/plan/plan_text.h"
#include "core/project/hba_line.h"
#include "core/project/network_address.h"

#include <algorithm>

namespace howdah {

namespace {

/// An address with a mask, which need not be contiguous in pg_hba.conf.
struct AddressRange {
    QHostAddress address;
    std::array<quint8, 16> mask{};
};

/// "10.1.0.0/16", "10.1.0.0 255.255.0.0" or "10.1.0.5".
std::optional<AddressRange> parseRange(const QString &text)
{
    const std::optional<QHostAddress> first = parseIpAddress(text.section(QLatin1Char(' '), 0, 0));
    if (const std::optional<QHostAddress> mask = parseIpAddress(text.section(QLatin1Char(' '), 1)); first && mask)
        return AddressRange{*first, addressBytes(*mask)};
    const std::optional<IpNetwork> network = first ? IpNetwork{*first, addressBits(*first)} : parseIpNetwork(text);
    if (!network)
        return std::nullopt;
    AddressRange range{network->address};
    for (int bit = 0; bit < network->prefix; ++bit)
        range.mask[static_cast<std::size_t>(bit / 8)] |= static_cast<unsigned char>(0x80U >> (bit % 8));
    return range;
}

enum class AddressMatch { No, Possible, Yes };

/// Whether the address column of a rule matches an address of `source`. Host names and samenet are resolved by the server only.
AddressMatch matchAddress(const QString &column, const QString &source, bool isMember)
{
    if (column == QLatin1String("all"))
        return AddressMatch::Yes;
    if (column.isEmpty() || (column == QLatin1String("samehost") && !isMember))
        return AddressMatch::No;
    const std::optional<AddressRange> rule = parseRange(column);
    const std::optional<AddressRange> client = parseRange(source);
    if (!rule || !client)
        return AddressMatch::Possible;
    if (addressBits(rule->address) != addressBits(client->address))
        return AddressMatch::No;
    const auto ruleBytes = addressBytes(rule->address);
    const auto clientBytes = addressBytes(client->address);
    for (std::size_t i = 0; i < ruleBytes.size(); ++i) {
        if (((ruleBytes[i] ^ clientBytes[i]) & rule->mask[i] & client->mask[i]) != 0)
            return AddressMatch::No;
    }
    return AddressMatch::Yes;
}

/// Whether `earlier` decides every connection of this type, database and user. The database "all" does not include replication connections.
bool decidesConnection(const HbaLine &earlier, const QString &type, const QString &database, const QString &user)
{
    const QString all = QStringLiteral("all");
    const QStringList databases = earlier.database.split(QLatin1Char(','));
    const QStringList users = earlier.user.split(QLatin1Char(','));
    return (earlier.type == QLatin1String("host") || earlier.type == type)
           && (databases.contains(database) || (databases.contains(all) && database != QLatin1String("replication")))
           && (users.contains(user) || users.contains(all));
}

bool isShadowed(const HbaLine &line, const std::vector<HbaLine> &earlier)
{
    for (const QString &database : line.database.split(QLatin1Char(','))) {
        for (const QString &user : line.user.split(QLatin1Char(','))) {
            if (std::none_of(earlier.begin(), earlier.end(),
                             [&](const HbaLine &one) { return decidesConnection(one, line.type, database, user); }))
                return false;
        }
    }
    return true;
}

void addPasswordless(const QStringList &rules, const Host &balancer, const QString &source, std::vector<Error> &errors)
{
    const QString network = source + QLatin1String(source.contains(QLatin1Char(':')) ? "/128" : "/32");
    std::vector<HbaLine> earlier;
    for (const QString &rule : rules) {
        const HbaLine line = parseHbaLine(rule).value_or(HbaLine());
        const AddressMatch match = matchAddress(line.address, source, balancer.has(Role::Postgres));
        // ident asks the load balancer's host, which names HAProxy's account for every client.
        const bool isPasswordless = line.method == QLatin1String("trust") || line.method == QLatin1String("ident");
        if (match != AddressMatch::No && isPasswordless && !isShadowed(line, earlier))
            errors.push_back(refusal(
                "unsafe-access-rule",
                PlanText::tr("the pg_hba.conf rule \"%1\" can match the load balancer %2 (%3), so its clients could "
                             "log in without a password")
                    .arg(rule, balancer.name, source),
                PlanText::tr("change the rule's method to scram-sha-256, or add this rule before it: %1")
                    .arg(QStringList{line.type, line.database, line.user, network, QStringLiteral("scram-sha-256")}
                             .join(QLatin1Char(' ')))));
        if (match == AddressMatch::Yes)
            earlier.push_back(line);
    }
}

/// Whether the first rule that decides these connections, when they come from the load balancer, is a reject rule.
bool isRejectedToo(const HbaLine &line, const QStringList &rules, const Host &balancer, const QString &address)
{
    for (const QString &rule : rules) {
        const HbaLine other = parseHbaLine(rule).value_or(HbaLine());
        if (matchAddress(other.address, address, balancer.has(Role::Postgres)) == AddressMatch::Yes
            && isShadowed(line, {other}))
            return other.method == QLatin1String("reject");
    }
    return false;
}

} // namespace

std::vector<Error> passwordlessRules(const QStringList &rules, const Project &project, const ClusterFacts &facts)
{
    std::vector<Error> errors;
    for (const Host *balancer : project.withRole(Role::Haproxy)) {
        for (const QString &source : sourcesOf(*balancer, facts))
            addPasswordless(rules, *balancer, source, errors);
    }
    return errors;
}

QStringList bypassedRules(const QString &source, const Project &project, const ClusterFacts &facts)
{
    const QStringList &rules = project.postgres.hba;
    QStringList bypassed;
    for (const QString &rule : rules) {
        const HbaLine line = parseHbaLine(rule).value_or(HbaLine());
        if (line.method != QLatin1String("reject") || matchAddress(line.address, source, false) == AddressMatch::No)
            continue;
        for (const Host *balancer : project.withRole(Role::Haproxy)) {
            for (const QString &address : sourcesOf(*balancer, facts)) {
                // A rule that matches the load balancer applies to its clients as it does to any others.
                if (matchAddress(line.address, address, false) != AddressMatch::Yes
                    && !isRejectedToo(line, rules, *balancer, address))
                    bypassed << rule;
            }
        }
    }
    bypassed.removeDuplicates();
    return bypassed;
}

QStringList admittedSources(const Project &project, const Host &balancer, const ClusterFacts &facts)
{
    QStringList sources;
    for (const FirewallRule &rule : neededAccess(project, balancer, facts)) {
        if (rule.ports.contains(project.haproxy.primaryPort))
            sources << rule.source;
    }
    return sources;
}

bool isAdmitted(const QString &address, const Project &project, const ClusterFacts &facts)
{
    const std::vector<const Host *> balancers = project.withRole(Role::Haproxy);
    return std::all_of(balancers.begin(), balancers.end(), [&](const Host *balancer) {
        const QStringList sources = sourcesOf(*balancer, facts) + admittedSources(project, *balancer, facts);
        return std::any_of(sources.begin(), sources.end(), [&](const QString &source) {
            return matchAddress(source, address, false) == AddressMatch::Yes;
        });
    });
}

} // namespace howdah
