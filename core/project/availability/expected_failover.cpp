#include "core/project/availability/expected_failover.h"

#include "core/base/amount.h"

#include <QCoreApplication>

#include <algorithm>

namespace howdah {

namespace {

/// howdahctl installs no translator, so these texts cannot use %n.
struct FailoverText {
    Q_DECLARE_TR_FUNCTIONS(howdah::ExpectedFailover)
};

/// A project that is being edited can have any value.
int plausibleSeconds(int seconds)
{
    return std::clamp(seconds, 0, 100'000'000);
}

QString dataLossText(const PatroniSettings &patroni, const QMap<QString, QString> &parameters)
{
    if (patroni.synchronousMode != SynchronousMode::Off && commitsLocally(parameters))
        return FailoverText::tr("Recent commits can be lost: with synchronous_commit off or local, they do not wait "
                                "for the synchronous standby.");
    switch (patroni.synchronousMode) {
    case SynchronousMode::On:
        return FailoverText::tr("No data is lost while a synchronous standby is available. Without one, commits exist "
                                "only on the leader.");
    case SynchronousMode::Strict: return FailoverText::tr("No data is lost. Writes stop if no replica is available.");
    case SynchronousMode::Off: break;
    }
    // The lag is measured against the position that the leader last wrote to etcd.
    QString text = FailoverText::tr("Unreplicated commits are lost: at most %1 of WAL, plus that of the last %2 s.")
                       .arg(bytesText(std::max<qint64>(0, patroni.maximumLagOnFailover)))
                       .arg(patroni.ttl);
    if (patroni.primaryStartTimeout.value_or(defaultPrimaryStartTimeout) < defaultPrimaryStartTimeout)
        text += QLatin1Char(' ')
                + FailoverText::tr("A failover after a crash can lose commits that a restart would have kept.");
    return text;
}

} // namespace

bool isLocalCommit(const QString &value)
{
    return QStringList{"off", "false", "no", "0", "local"}.contains(value.trimmed(), Qt::CaseInsensitive);
}

bool commitsLocally(const QMap<QString, QString> &parameters)
{
    return std::ranges::any_of(parameters.keys(), [&](const QString &name) {
        return name.toLower() == u"synchronous_commit" && isLocalCommit(parameters.value(name));
    });
}

ExpectedFailover expectedFailover(const PatroniSettings &patroni, const QMap<QString, QString> &parameters)
{
    // The replicas query the old leader and each other, one is promoted, and HAProxy checks it.
    constexpr int promotion = 5;
    // The lock lasts longer if the lost host was also etcd's leader, and Patroni has to find another etcd member.
    constexpr int etcdDelay = 5;
    const int ttl = plausibleSeconds(patroni.ttl);
    const int loop = plausibleSeconds(patroni.loopWait);
    const int start = plausibleSeconds(patroni.primaryStartTimeout.value_or(defaultPrimaryStartTimeout));

    ExpectedFailover expected;
    expected.hostLossFrom = std::max(0, ttl - loop); // the lock was renewed at most one loop ago
    expected.hostLossTo = ttl + std::max(loop, etcdDelay) + promotion;
    // Patroni needs up to one loop to detect the crash, and another to detect the timeout.
    expected.crashTo = loop + (start > 0 ? start + loop : 0) + promotion;
    expected.hostLoss = FailoverText::tr("If the leader’s host fails, writes stop for about %1 to %2 s.")
                            .arg(expected.hostLossFrom)
                            .arg(expected.hostLossTo);
    expected.crash = (start > 0 ? FailoverText::tr("If PostgreSQL crashes, it is restarted, or a replica is promoted "
                                                   "within about %1 s.")
                                : FailoverText::tr("If PostgreSQL crashes, a replica is promoted within about %1 s."))
                         .arg(expected.crashTo);
    expected.dataLoss = dataLossText(patroni, parameters);
    return expected;
}

QString titleOf(FailoverPreset preset)
{
    switch (preset) {
    case FailoverPreset::Automatic: return FailoverText::tr("Automatic");
    case FailoverPreset::Fast: return FailoverText::tr("Fast");
    case FailoverPreset::Normal: return FailoverText::tr("Normal");
    case FailoverPreset::Patient: return FailoverText::tr("Patient");
    case FailoverPreset::None: break;
    }
    return FailoverText::tr("Custom");
}

QString replicationModeText(const PatroniSettings &patroni)
{
    if (patroni.synchronousMode == SynchronousMode::Off)
        return FailoverText::tr("asynchronous");
    QString text =
        patroni.quorumCommit == QuorumCommit::On ? FailoverText::tr("quorum commit") : FailoverText::tr("synchronous");
    if (const int count = patroni.synchronousNodeCount.value_or(defaultSynchronousNodeCount); count > 1)
        text = FailoverText::tr("%1 (%2 replicas)").arg(text).arg(count);
    return patroni.synchronousMode == SynchronousMode::Strict ? FailoverText::tr("%1, strict").arg(text) : text;
}

} // namespace howdah
