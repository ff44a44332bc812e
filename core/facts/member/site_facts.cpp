#include "core/facts/member/site_facts.h"

#include "core/base/line_splitter.h"
#include "core/facts/member/member_role.h"

#include <QJsonDocument>

#include <algorithm>

namespace howdah {

namespace {

QString reportedSiteText(const QJsonValue &value)
{
    return printable(value.toString().left(100));
}

/// A member that is cut off from etcd reports an old one.
const QJsonObject *newestConfig(const ClusterFacts &facts)
{
    const auto freshness = [](const HostFacts &host) {
        return std::pair(host.patroni.value_or(QJsonObject()).value(u"dcs_last_seen").toInteger() * 1000
                             - host.clockSkew,
                         saysLeader(host));
    };
    const HostFacts *newest = nullptr;
    for (const HostFacts &host : facts) {
        if (host.patroniConfig && (newest == nullptr || freshness(host) > freshness(*newest)))
            newest = &host;
    }
    return newest == nullptr ? nullptr : &*newest->patroniConfig;
}

QJsonObject currentSiteReport(const HostFacts &host, const QString &file)
{
    const QJsonDocument json = QJsonDocument::fromJson(host.file(file).content.value_or(Secret()).reveal());
    const bool isCurrent = qAbs(host.clock / 1000 - std::clamp(json[u"time"].toInteger(), 0LL, 1LL << 36)) <= 60;
    return isCurrent ? json[u"site"].toObject() : QJsonObject();
}

void addSiteReport(SiteFacts &site, const QJsonObject &report)
{
    site.isReported = true;
    if (const QString detached = reportedSiteText(report[u"detached"]);
        site.role == SiteRole::Unknown && !detached.isEmpty()) {
        site.role = SiteRole::Standby; // its Patroni is stopped
        site.detached = detached;
    }
    for (const QJsonValue condition : report[u"conditions"].toArray())
        site.conditions << reportedSiteText(condition);
    if (const QJsonValue lag = report[u"lag_seconds"]; lag.isDouble())
        site.lagSeconds = std::clamp(lag.toInteger(), 0LL, 1LL << 36);
    for (const SiteRole role : {SiteRole::Primary, SiteRole::Standby}) {
        if (report[u"peer_role"] == name(role))
            site.peerRole = role;
    }
    site.peerLeader = reportedSiteText(report[u"peer_leader"]);
    site.peerKnows = reportedSiteText(report[u"peer_knows"]);
    const QJsonObject members = report[u"peer_members"].toObject();
    for (auto member = members.begin(); member != members.end(); ++member)
        site.peerMembers.insert(member.key(), reportedSiteText(member.value()));
}

} // namespace

SiteFacts siteFactsOf(const ClusterFacts &facts, const QString &reportFile)
{
    SiteFacts site;
    if (const QJsonObject *config = newestConfig(facts)) {
        const QJsonValue state = config->value(u"howdah_site");
        const QJsonValue deployed = config->value(u"howdah_site_deployment");
        site = {config->value(u"standby_cluster").toObject().isEmpty() ? SiteRole::Primary : SiteRole::Standby,
                state[u"generation"].toInteger(),
                reportedSiteText(state[u"detached"]),
                state[u"alone"].toBool(),
                reportedSiteText(state[u"switch"][u"leader"]),
                reportedSiteText(deployed[u"own"]),
                reportedSiteText(deployed[u"peer"]),
                state[u"withdrawable"].toBool()};
    }
    // The report of a member that has something urgent to say, else the leader's, else any.
    QJsonObject chosen;
    int best = 0;
    for (const HostFacts &host : facts) {
        const QJsonObject report = currentSiteReport(host, reportFile);
        const QString first = report[u"conditions"][0].toString();
        const int rank = report.isEmpty()          ? 0
                         : first == u"two-writers" ? 4
                         : first == u"unconfirmed" ? 3
                         : saysLeader(host)        ? 2
                                                   : 1;
        if (rank > best) {
            best = rank;
            chosen = report;
        }
    }
    if (!chosen.isEmpty())
        addSiteReport(site, chosen);
    return site;
}

QString name(SiteRole role)
{
    return QLatin1String(role == SiteRole::Primary ? "primary" : role == SiteRole::Standby ? "standby" : "");
}

} // namespace howdah
