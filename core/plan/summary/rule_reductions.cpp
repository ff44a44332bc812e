#include "core/plan/firewall_rules.h"
#include "core/plan/recipes/patroni/access_rules.h"
#include "core/plan/summary/summary_parts.h"
#include "core/project/access/user_hba.h"
#include "core/project/availability/pooler.h"
#include "core/project/hba_line.h"

#include <algorithm>
#include <span>

// Compares the rules of pg_hba.conf by the connections that they match. Names, groups and files are compared as text.

namespace howdah {

namespace {

using HbaLines = std::vector<HbaLine>;

constexpr unsigned plainConnections = 1;
constexpr unsigned tlsConnections = 2;

/// A local rule has the bits of both, and is distinguished by its empty address.
unsigned connectionsOf(const HbaLine &rule)
{
    if (rule.type == u"hostssl" || rule.type == u"hostgssenc")
        return tlsConnections;
    return rule.type == u"hostnossl" ? plainConnections : plainConnections | tlsConnections;
}

bool coversName(const QString &list, const QString &name, bool isDatabase)
{
    const QStringList names = list.split(QLatin1Char(','));
    return names.contains(name) || (names.contains(u"all") && !(isDatabase && name == u"replication"));
}

bool coversNames(const QString &wide, const QString &narrow, bool isDatabase)
{
    return std::ranges::all_of(narrow.split(QLatin1Char(',')),
                               [&](const QString &name) { return coversName(wide, name, isDatabase); });
}

bool sharesNames(const QString &one, const QString &other, bool isDatabase)
{
    return coversNames(other, one, isDatabase)
           || std::ranges::any_of(other.split(QLatin1Char(',')),
                                  [&](const QString &name) { return coversName(one, name, isDatabase); });
}

bool coversAddress(const QString &wide, const QString &narrow)
{
    if (wide == narrow || (wide == u"all" && !narrow.isEmpty()))
        return true;
    const auto subnet = [](QString address) {
        return QHostAddress::parseSubnet(address.replace(QLatin1Char(' '), QLatin1Char('/')));
    };
    const auto outer = subnet(wide);
    const auto inner = subnet(narrow);
    return outer.second >= 0 && inner.second >= outer.second && inner.first.isInSubnet(outer);
}

/// With or without TLS.
bool coversClients(const HbaLine &wide, const HbaLine &narrow)
{
    return coversNames(wide.database, narrow.database, true) && coversNames(wide.user, narrow.user, false)
           && coversAddress(wide.address, narrow.address);
}

bool coversRule(const HbaLine &wide, const HbaLine &narrow)
{
    return (connectionsOf(narrow) & ~connectionsOf(wide)) == 0 && coversClients(wide, narrow);
}

bool overlapsRule(const HbaLine &one, const HbaLine &other)
{
    return (connectionsOf(one) & connectionsOf(other)) != 0 && sharesNames(one.database, other.database, true)
           && sharesNames(one.user, other.user, false)
           && (coversAddress(one.address, other.address) || coversAddress(other.address, one.address));
}

/// Without the options, which can contain a password.
QString clientsText(const HbaLine &rule)
{
    const QString source = rule.address.isEmpty()   ? SummaryText::tr("the local socket")
                           : rule.address == u"all" ? SummaryText::tr("any address")
                                                    : rule.address;
    if (rule.database != u"all")
        return SummaryText::tr("user %1 to database %2 from %3").arg(rule.user, rule.database, source);
    return rule.user == u"all" ? SummaryText::tr("clients from %1").arg(source)
                               : SummaryText::tr("user %1 from %2").arg(rule.user, source);
}

HbaLines parsedRules(const QStringList &rules)
{
    HbaLines lines;
    for (const QString &rule : rules) {
        if (const std::optional<HbaLine> line = parseHbaLine(rule);
            line && line->user != poolerRole && !isUserRule(rule))
            lines.push_back(*line);
    }
    return lines;
}

/// The address of a rule for a single host; otherwise the column itself.
QString singleAddressOf(const HbaLine &rule)
{
    const QString suffix = rule.address.contains(QLatin1Char(':')) ? QStringLiteral("/128") : QStringLiteral("/32");
    return rule.address.endsWith(suffix) ? rule.address.chopped(suffix.size()) : rule.address;
}

bool acceptsSameLogins(const HbaLine &present, const HbaLine &wanted)
{
    return wanted.method == present.method || wanted.method == u"trust"
           || (wanted.method == u"md5" && present.method == u"scram-sha-256");
}

class RuleComparison {
public:
    explicit RuleComparison(const PlanContext &context) : wanted_(parsedRules(hbaRules(context.project, context.facts)))
    {
        for (const Host &host : context.project.hosts)
            hostAddresses_ += sourcesOf(host, context.facts);
    }

    /// Follows the clients of a present rule through the new rules. `earlier`: the present rules before it.
    void follow(const HbaLine &present, std::span<const HbaLine> earlier)
    {
        const auto wasDecided = [&](const HbaLine &clients, bool onlyByReject) {
            return std::ranges::any_of(earlier, [&](const HbaLine &rule) {
                return (!onlyByReject || rule.method == u"reject") && coversRule(rule, clients);
            });
        };
        if (wasDecided(present, false))
            return;
        for (const HbaLine &rule : wanted_) {
            const bool rejects = rule.method == u"reject";
            if (rejects && overlapsRule(rule, present) && !wasDecided(rule, true))
                lines_ << SummaryText::tr("pg_hba.conf now rejects %1.").arg(clientsText(rule));
            if (!coversRule(rule, present))
                continue;
            if (!rejects && !acceptsSameLogins(present, rule))
                lines_ << SummaryText::tr("Authentication for %1 changes from %2 to %3.")
                              .arg(clientsText(present), present.method, rule.method);
            return;
        }
        addUncovered(present);
    }

    [[nodiscard]] QStringList lines() const
    {
        if (needTls_.isEmpty())
            return lines_;
        return lines_
               + QStringList{
                   SummaryText::tr("Clients without TLS can no longer connect from %1.").arg(commaList(needTls_))};
    }

private:
    void addUncovered(const HbaLine &present)
    {
        QStringList remaining;
        for (const HbaLine &rule : wanted_) {
            if (rule.method == u"reject")
                continue;
            if (connectionsOf(rule) == tlsConnections && coversClients(rule, present)) {
                if (!needTls_.contains(present.address))
                    needTls_ << present.address;
                return;
            }
            if (overlapsRule(rule, present) && !hostAddresses_.contains(singleAddressOf(rule)))
                remaining << clientsText(rule);
        }
        remaining.removeDuplicates();
        lines_ << (remaining.isEmpty() ? SummaryText::tr("Access is removed for %1.").arg(clientsText(present))
                                       : SummaryText::tr("Access for %1 is narrowed; the rules still allow %2.")
                                             .arg(clientsText(present), commaList(remaining)));
    }

    const HbaLines wanted_;
    QStringList hostAddresses_{QStringLiteral("127.0.0.1"), QStringLiteral("::1")};
    QStringList lines_;
    QStringList needTls_;
};

} // namespace

QStringList ruleReductions(const PlanContext &context, const QJsonObject &config)
{
    const HbaLines present = parsedRules(presentRules(context, config));
    // The rules of members and of removed load balancers have their own lines.
    QStringList skipped;
    for (const RemovedBalancer &balancer : removedBalancers(context))
        skipped << balancer.address;
    for (const HbaLine &rule : present) {
        const std::optional<QHostAddress> address = parseIpAddress(singleAddressOf(rule));
        if (rule.database == u"replication" && rule.user == u"replicator" && address && !address->isLoopback())
            skipped << singleAddressOf(rule);
    }

    RuleComparison comparison(context);
    for (std::size_t i = 0; i < present.size(); ++i) {
        const HbaLine &rule = present[i];
        if (rule.method != u"reject" && rule.user != u"replicator" && !skipped.contains(singleAddressOf(rule)))
            comparison.follow(rule, std::span(present).first(i));
    }
    return comparison.lines();
}

} // namespace howdah
