#include "core/base/amount.h"
#include "core/base/task_table.h"
#include "core/cluster/alerts/alert_rules.h"

#include <algorithm>

namespace howdah {

namespace {

Alert detachedSite(const SiteStatus &site, const QString &own)
{
    const bool isStandby = site.role == SiteRole::Standby;
    return about(
        AlertKind::SiteDetached, AlertLevel::Warning,
        site.detached == u"fenced"
            ? AlertText::tr("%1 is fenced and accepts no writes, because %2 has been promoted.").arg(own, site.peer)
            : AlertText::tr("%1 no longer follows %2, so there is no standby site.")
                  .arg(isStandby ? own : site.peer, isStandby ? site.peer : own),
        AlertText::tr("their data has diverged in a promotion, a restore or a major upgrade"),
        withCommand(AlertText::tr("Keep clients away from %1, which has old data, and make it the standby site again.")
                        .arg(isStandby ? own : site.peer),
                    taskCommand(TaskId::SiteRejoin)));
}

Alert disconnectedSite(const SiteStatus &site, const QString &own)
{
    const bool isStandby = site.role == SiteRole::Standby;
    const bool isLost = isStandby && site.peerLeader.isEmpty();
    return about(
        AlertKind::SiteDisconnected, isLost ? AlertLevel::Problem : AlertLevel::Warning,
        AlertText::tr("The standby site %1 is not streaming from %2.")
            .arg(isStandby ? own : site.peer, isStandby ? site.peer : own),
        site.peerMembers.isEmpty()  ? AlertText::tr("no member of %1 is responding").arg(site.peer)
        : site.peerLeader.isEmpty() ? AlertText::tr("%1 has no leader").arg(site.peer)
                                    : AlertText::tr("it receives only archived WAL, or nothing"),
        isLost ? withCommand(AlertText::tr("Check %1, and promote this site only if that one is lost.").arg(site.peer),
                             taskCommand(TaskId::SitePromote))
               : Advice(AlertText::tr("Check the network between the sites, and the log of the standby leader.")));
}

/// They describe a primary, or the backups that only a primary takes.
bool isForPrimarySite(const Alert &alert)
{
    using enum AlertKind;
    static const std::set<AlertKind> kinds{BackupMissing,      BackupOverdue,   BackupDamaged,     BackupIncomplete,
                                           ArchiveGap,         ArchiveTimeline, RestoreTestFailed, RestoreTestSkipped,
                                           RestoreTestOverdue, RestoreSpace,    CheckIncomplete,   SlotWithheld};
    return kinds.contains(alert.kind);
}

} // namespace

void addSiteAlerts(const AlertSight &sight, std::vector<Alert> &found)
{
    if (!sight.input.status.site)
        return;
    const SiteStatus &site = *sight.input.status.site;
    const QString &own = sight.input.status.cluster;
    const auto holds = [&](const char *condition) { return site.conditions.contains(QLatin1String(condition)); };
    if (site.role == SiteRole::Standby)
        std::erase_if(found, isForPrimarySite);
    // The advice of these alerts would be to fail over, to start a member or to resume.
    if (holds("unconfirmed") || !site.switchLeader.isEmpty())
        std::erase_if(found, [](const Alert &alert) {
            return alert.kind == AlertKind::NoLeader || alert.kind == AlertKind::Paused
                   || alert.kind == AlertKind::MemberState;
        });
    if (site.detached == u"withdrawn" || site.detached == u"fenced") // its only next step is the rebuild
        std::erase_if(found, [](const Alert &alert) {
            return alert.kind == AlertKind::NoLeader || alert.kind == AlertKind::MemberMissing
                   || alert.kind == AlertKind::NotAtBoot;
        });
    if (holds("disconnected") || holds("detached"))
        std::erase_if(found, [&](const Alert &alert) {
            return site.role == SiteRole::Standby && alert.kind == AlertKind::MemberState
                   && alert.host == sight.input.status.leader;
        });

    if (holds("two-writers"))
        found.push_back(
            about(AlertKind::SiteTwoWriters, AlertLevel::Problem,
                  AlertText::tr("Both %1 and %2 accept writes.").arg(own, site.peer), {},
                  AlertText::tr("Stop the clients of the site that should be the standby, and its members.")));
    if (holds("unconfirmed"))
        found.push_back(about(
            AlertKind::SiteUnconfirmed, AlertLevel::Problem,
            AlertText::tr("%1 is read-only, because it cannot confirm that it is still the primary site.").arg(own),
            AlertText::tr("all its members have rebooted, and %1 does not respond as a standby site").arg(site.peer),
            withCommand(AlertText::tr("Restore the connection to %1, or release this site if you know that nobody has "
                                      "promoted the other.")
                            .arg(site.peer),
                        taskCommand(TaskId::SiteRelease))));
    if (holds("detached"))
        found.push_back(detachedSite(site, own));
    else if (holds("switching") || !site.switchLeader.isEmpty())
        found.push_back(
            about(AlertKind::SiteSwitch, AlertLevel::Problem,
                  AlertText::tr("A switch between %1 and %2 has not been completed.").arg(own, site.peer), {},
                  withCommand(AlertText::tr("Complete the switch, or cancel it."), taskCommand(TaskId::SiteSwitch))));
    else if (holds("disconnected"))
        found.push_back(disconnectedSite(site, own));
    if (holds("api-blocked"))
        found.push_back(
            about(AlertKind::SiteApi, AlertLevel::Warning,
                  AlertText::tr("WAL streams between the sites, but %1 cannot reach the leader’s Patroni at %2.")
                      .arg(own, site.peer),
                  AlertText::tr("without it, neither site would be fenced after a promotion"),
                  AlertText::tr("Check that port %1 is open between the sites, and that Patroni is running at %2.")
                      .arg(QString::number(sight.input.project.patroni.restPort), site.peer)));
    if (holds("outdated"))
        found.push_back(
            about(AlertKind::SiteOutdated, AlertLevel::Warning,
                  AlertText::tr("%1 and %2 were deployed with different hosts, settings, users or passwords.")
                      .arg(own, site.peer),
                  AlertText::tr("replication may fail at its next connection"),
                  withCommand(AlertText::tr("Update both sites."), taskCommand(TaskId::DeployBothSites))));
    if (site.lagSeconds.value_or(0) >= sight.limits.siteLagSeconds)
        found.push_back(
            about(AlertKind::SiteLag, AlertLevel::Warning,
                  AlertText::tr("The standby site lags by %1.").arg(spanText(site.lagSeconds.value_or(0))), {},
                  AlertText::tr("Check the network between the sites, and the log of the standby leader.")));
}

} // namespace howdah
