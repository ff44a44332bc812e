#include "core/plan/firewall_rules.h"
#include "core/plan/recipes/etcd/etcd_voters.h"
#include "core/plan/recipes/haproxy/configured_haproxy.h"
#include "core/plan/recipes/patroni/access_rules.h"
#include "core/plan/summary/summary_parts.h"
#include "core/project/access/user_hba.h"
#include "core/project/hba_line.h"

#include <QJsonArray>
#include <QJsonObject>
#include <QUrl>

#include <algorithm>

namespace howdah {

namespace {

/// The single addresses in the rules that hbaRules() generates.
struct AllowedAddresses {
    QStringList members;
    QStringList clients; ///< load balancers, and client networks of one address: their rules have the same form
};

AllowedAddresses allowedAddresses(const QStringList &rules)
{
    AllowedAddresses allowed;
    bool isAfterMembers = false; // a reject rule follows the members' rules
    for (const QString &rule : rules) {
        const HbaLine line = parseHbaLine(rule).value_or(HbaLine());
        const QString address = line.address.section(QLatin1Char('/'), 0, 0);
        const bool isSingle =
            line.address.endsWith(address.contains(QLatin1Char(':')) ? QLatin1String("/128") : QLatin1String("/32"));
        if (line.method == u"reject" && !isUserRule(rule))
            isAfterMembers = true;
        else if (!isSingle || address == u"127.0.0.1" || address == u"::1")
            continue;
        else if (!isAfterMembers && line.database == u"replication")
            allowed.members << address;
        else if (isAfterMembers && line.database == u"all" && line.user == u"all")
            allowed.clients << address;
    }
    return allowed;
}

AllowedAddresses presentAddresses(const PlanContext &context)
{
    const QJsonObject config = context.factsOf(*context.leader).patroniConfig.value_or(QJsonObject());
    return allowedAddresses(config[QLatin1String("postgresql")][QLatin1String("pg_hba")].toVariant().toStringList());
}

QStringList lostAddresses(const PlanContext &context, QStringList AllowedAddresses::*kind)
{
    const QStringList wanted = allowedAddresses(hbaRules(context.project, context.facts)).*kind;
    QStringList lost = presentAddresses(context).*kind;
    lost.removeIf([&](const QString &address) { return wanted.contains(address); });
    lost.removeDuplicates();
    return lost;
}

/// "" if no host of the project has the address.
QString projectHostAt(const PlanContext &context, const QString &address)
{
    for (const Host &host : context.project.hosts) {
        if (sourcesOf(host, context.facts).contains(address))
            return host.name;
    }
    return {};
}

/// The address itself if neither the project nor etcd has a name for it.
QString memberNameAt(const PlanContext &context, const QString &address)
{
    if (QString name = projectHostAt(context, address); !name.isEmpty())
        return name;
    const EtcdVoters voters = etcdVoters(context);
    for (const QJsonValue member : voters.running) {
        QString name = member[QLatin1String("name")].toString();
        if (!name.isEmpty() && QUrl(member[QLatin1String("peerURLs")][0].toString()).host() == address)
            return name;
    }
    return address;
}

/// The old address of such a member cannot be distinguished from that of a removed member.
bool hasMemberWithNewAddress(const PlanContext &context)
{
    const QStringList present = presentAddresses(context).members;
    return std::ranges::any_of(context.project.withRole(Role::Postgres), [&](const Host *member) {
        return context.factsOf(*member).control.contains(context.dataDirectory(*member))
               && !present.contains(sourcesOf(*member, context.facts).value(0));
    });
}

} // namespace

// A member is stopped before it is removed, so Patroni no longer lists it. The load balancers still have its name, and pg_hba.conf its address.
QStringList removedMembers(const PlanContext &context)
{
    QStringList names;
    for (const Host *balancer : context.project.withRole(Role::Haproxy))
        names += configuredServers(context, *balancer);
    if (names.isEmpty() && !hasMemberWithNewAddress(context)) {
        for (const QString &address : lostAddresses(context, &AllowedAddresses::members))
            names << memberNameAt(context, address);
    }
    names.removeDuplicates();
    for (const Host *member : context.project.withRole(Role::Postgres)) {
        names.removeAll(member->name);
        const QJsonObject own = context.factsOf(*member).patroni.value_or(QJsonObject());
        names.removeAll(own[u"patroni"][u"name"].toString()); // it was only renamed in the project
    }
    return names;
}

std::vector<RemovedBalancer> removedBalancers(const PlanContext &context)
{
    std::vector<RemovedBalancer> removed;
    for (const QString &address : lostAddresses(context, &AllowedAddresses::clients))
        removed.push_back({projectHostAt(context, address), address});
    return removed;
}

} // namespace howdah
