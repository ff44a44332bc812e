#include "core/cluster/alerts/alert_rules.h"

#include "core/base/amount.h"

#include <algorithm>

namespace howdah {

namespace {

void addVoter(const EtcdVoterStatus &voter, const AlertLimits &limits, std::vector<Alert> &found)
{
    if (voter.corrupt) {
        Alert alert = about(AlertKind::EtcdAlarm, AlertLevel::Problem,
                            AlertText::tr("etcd on %1 has detected data corruption.").arg(voter.host),
                            AlertText::tr("alarm %1").arg(QStringLiteral("CORRUPT")),
                            AlertText::tr("Remove this etcd member, then add it again with an empty data directory."));
        alert.subject = alert.host = voter.host;
        found.push_back(alert);
    }
    if (voter.size > (qint64{limits.etcdMegabytes} << 20)) {
        Alert alert = about(
            AlertKind::EtcdSize, AlertLevel::Warning,
            AlertText::tr("The etcd database on %1 has grown to %2; etcd rejects writes at its quota (default: 2 GiB).")
                .arg(voter.host, bytesText(voter.size)),
            {}, AlertText::tr("Compact and defragment etcd."));
        alert.subject = alert.host = voter.host;
        found.push_back(alert);
    }
}

/// One voter without room is enough: the alarm is the whole cluster's.
void addFullEtcd(const EtcdStatus &etcd, std::vector<Alert> &found)
{
    QStringList who;
    for (const EtcdVoterStatus &voter : etcd.voters) {
        if (voter.noSpace)
            who << voter.host;
    }
    const QString cause =
        who.isEmpty() ? AlertText::tr("alarm %1").arg(QStringLiteral("NOSPACE"))
                      : AlertText::tr("alarm %1 on %2").arg(QStringLiteral("NOSPACE"), who.join(QStringLiteral(", ")));
    found.push_back(about(AlertKind::EtcdAlarm, AlertLevel::Problem,
                          AlertText::tr("etcd is out of space and rejects writes, so failover is not possible."), cause,
                          withCommand(AlertText::tr("Free space in etcd."), taskCommand(TaskId::Recover, "PROJECT"))));
}

/// "; pg2 says: …" of each that has said something.
QString wordsOfAll(const AlertInput &input, const QStringList &hosts)
{
    QString all;
    for (const QString &host : hosts) {
        if (const QString words = lastWordsOf(input, host); !words.isEmpty())
            all += QStringLiteral("; ") + words;
    }
    return all;
}

/// Without a quorum no member is healthy, including those that run. Only the others need to be started.
Alert lostQuorum(const AlertInput &input)
{
    const EtcdStatus &etcd = input.status.etcd;
    QStringList running;
    QStringList missing;
    QStringList reached;
    for (const EtcdVoterStatus &voter : etcd.voters) {
        (voter.answers ? running : missing) << voter.host;
        if (voter.reached)
            reached << voter.host;
    }
    const bool areApart = running.size() >= etcd.needed();
    const QString comma = QStringLiteral(", ");
    const QString who = (areApart ? running : missing).join(comma);
    const QString effect =
        input.status.failsafeMode
            ? AlertText::tr("the current leader keeps its role only while it can reach every member")
            : AlertText::tr("the current leader becomes read-only within %1 s").arg(input.status.patroni.ttl);
    const QString cause = areApart
                              ? AlertText::tr("the etcd members on %1 are running but cannot reach each other").arg(who)
                              : AlertText::tr("etcd is unavailable on %1").arg(who) + wordsOfAll(input, missing);
    Alert alert = about(
        AlertKind::QuorumLost, AlertLevel::Problem,
        AlertText::tr("etcd has no quorum (%1 of %2 members running, %3 required); Patroni cannot elect a leader.")
            .arg(running.size())
            .arg(etcd.voters.size())
            .arg(etcd.needed()),
        effect + QStringLiteral("; ") + cause,
        areApart
            ? Advice(AlertText::tr("Allow connections between the etcd members on TCP port %1.")
                         .arg(input.project.etcd.peerPort))
            : withCommand(AlertText::tr("Start etcd on %1, or recover the cluster if the loss is permanent.").arg(who),
                          taskCommand(TaskId::Recover, "PROJECT")));
    alert.failed = areApart ? running : missing;
    if (!etcd.isQuorumKnown()) {
        alert.what = AlertText::tr("etcd on %1 has no quorum.").arg(reached.join(comma));
        alert.cause = AlertText::tr("the other etcd members could not be checked");
        alert.next = AlertText::tr("Restore the connection to the other etcd members.");
    }
    return alert;
}

/// A member whose host does not answer counts as failed only if the other hosts cannot reach it either.
Alert weakQuorum(const AlertInput &input)
{
    const EtcdStatus &etcd = input.status.etcd;
    QStringList failed;
    QStringList unread;
    for (const EtcdVoterStatus &voter : etcd.voters) {
        if (!voter.healthy)
            (voter.reached || witnessesOf(input.facts, voter.host).confirmLoss() ? failed : unread) << voter.host;
    }
    const QString who = (failed.isEmpty() ? unread : failed).join(QStringLiteral(", "));
    const QString startIt = AlertText::tr("Make sure that etcd and its host are running: %1.").arg(who);
    Alert alert = about(AlertKind::QuorumWeak, AlertLevel::Unknown,
                        AlertText::tr("Could not check etcd on %1.").arg(who), {}, startIt);
    alert.failed = failed.isEmpty() ? unread : failed;
    if (failed.isEmpty())
        return alert;
    const qsizetype all = std::ssize(etcd.voters);
    alert.level = AlertLevel::Warning;
    alert.what = (all - failed.size() == etcd.needed()
                      ? AlertText::tr("etcd is unavailable on %1; one more failure loses quorum.")
                      : AlertText::tr("etcd is unavailable on %1."))
                     .arg(who);
    alert.cause = AlertText::tr("%1 of %2 etcd members are known to be healthy").arg(etcd.healthy()).arg(all)
                  + wordsOfAll(input, failed);
    if (etcd.reached() == all)
        alert.next = withCommand(
            AlertText::tr("Check the etcd log on %1, and recover the cluster if etcd has lost its data there.")
                .arg(who),
            taskCommand(TaskId::Logs, "PROJECT %1 --of etcd", failed.first()));
    return alert;
}

} // namespace

void addEtcd(const AlertSight &sight, std::vector<Alert> &found)
{
    const EtcdStatus &etcd = sight.input.status.etcd;
    if (etcd.reached() == 0 || !wereAllAsked(sight.input, Role::Etcd))
        return;
    for (const EtcdVoterStatus &voter : etcd.voters)
        addVoter(voter, sight.limits, found);
    if (etcd.isFull())
        addFullEtcd(etcd, found);
    if (etcd.healthy() == std::ssize(etcd.voters))
        return;
    // An etcd that does not answer says nothing about the quorum of those that were not reached.
    const bool isLost =
        etcd.spare() < 0 && (etcd.isQuorumKnown() || std::ranges::any_of(etcd.voters, &EtcdVoterStatus::answers));
    found.push_back(isLost ? lostQuorum(sight.input) : weakQuorum(sight.input));
}

} // namespace howdah
