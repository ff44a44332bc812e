#include "core/run/survey/key_figures.h"

#include "core/base/amount.h"
#include "core/cluster/status/member_detail.h"
#include "core/run/run_text.h"

#include <algorithm>

namespace howdah {

namespace {

std::optional<AlertLevel> worstOf(const ClusterView &view, const QList<AlertKind> &kinds)
{
    const auto worst = std::ranges::find_if(view.alerts(), [&](const Alert &alert) {
        return kinds.contains(alert.kind) && (alert.level == AlertLevel::Problem || alert.level == AlertLevel::Warning);
    });
    return worst == view.alerts().end() ? std::nullopt : std::optional(worst->level);
}

QString lastBackupText(const ClusterView &view, const QDateTime &now)
{
    const std::vector<BackupStatus> &backups = view.status().backups;
    if (backups.empty())
        return view.project().backup.type == RepositoryType::None || view.status().repositoryRead ? RunText::tr("none")
                                                                                                  : QString();
    const qint64 last = std::ranges::max(backups, {}, &BackupStatus::stopped).stopped;
    return spanText(std::max<qint64>(0, now.toSecsSinceEpoch() - last));
}

} // namespace

std::vector<KeyFigure> keyFigures(const ClusterView &view, const QDateTime &now)
{
    using enum AlertKind;
    std::optional<int> waiting;
    std::optional<qint64> lag;
    std::optional<double> disk;
    for (const MemberStatus &member : view.status().members) {
        const HostFacts &facts = hostIn(view.facts(), member.name);
        if (facts.live)
            waiting = waiting.value_or(0) + facts.live->risks.blocked.waiting;
        if (member.name != view.status().leader)
            lag = std::max(lag, member.behind());
        disk = std::max(disk, fullestDataDisk(view.project(), facts));
    }
    const std::optional<double> transactions = view.transactionsPerSecond();
    return {{RunText::tr("Transactions/s"),
             transactions ? fractionText(*transactions, *transactions < 10 ? 1 : 0) : QString(),
             worstOf(view, {StatementsFailing, CommitsStalled})},
            {RunText::tr("Waiting sessions"), waiting ? QString::number(*waiting) : QString(),
             worstOf(view, {SessionsBlocked, LockWait})},
            {RunText::tr("Largest lag"), lag ? bytesText(*lag) : QString(), worstOf(view, {Lag})},
            {RunText::tr("Fullest data disk"), disk ? fractionText(*disk, 0) + QStringLiteral(" %") : QString(),
             disk >= view.project().thresholds.diskWarningPercent ? worstOf(view, {DiskFilling}) : std::nullopt},
            {RunText::tr("Since last backup"), lastBackupText(view, now),
             worstOf(view, {BackupMissing, BackupFailed, BackupOverdue})}};
}

} // namespace howdah
