#include "core/plan/upgrade_state.h"

#include "core/base/task_table.h"
#include "core/plan/plan_text.h"
#include "core/record/cluster_record.h"

#include <QJsonDocument>
#include <QRegularExpression>

#include <algorithm>

namespace howdah {

namespace {

const QStringList &upgradePhaseNames()
{
    static const QStringList names{QStringLiteral("starting"), QStringLiteral("paused"), QStringLiteral("committed"),
                                   QStringLiteral("serving")};
    return names;
}

std::optional<UpgradeState> parseUpgradeState(const QByteArray &text)
{
    static const QRegularExpression stamp(QStringLiteral(R"(\A\d{8}-\d{6}\z)"));
    const QJsonObject json = QJsonDocument::fromJson(text).object();
    const qsizetype phase = upgradePhaseNames().indexOf(json[u"phase"].toString());
    const UpgradeState state{json[u"rollback"].toBool(),
                             json[u"from"].toInt(),
                             json[u"to"].toInt(),
                             json[u"leader"].toString(),
                             json[u"stamp"].toString(),
                             json[u"restored_stamp"].toString(),
                             json[u"linked"].toVariant().toStringList(),
                             json[u"rebuilt"].toVariant().toStringList(),
                             static_cast<UpgradeState::Phase>(std::max<qsizetype>(phase, 0))};
    const bool isValid = phase >= 0 && std::min(state.from, state.to) > 0 && state.from != state.to
                         && state.isRollback == (state.to < state.from) && state.stamp.contains(stamp)
                         && (!state.isRollback || state.restoredStamp.contains(stamp)) && !state.leader.isEmpty();
    return isValid ? std::optional(state) : std::nullopt;
}

} // namespace

UpgradeState UpgradeState::in(Phase other) const
{
    UpgradeState state = *this;
    state.phase = other;
    return state;
}

Advice UpgradeState::command() const
{
    return taskCommand(TaskId::Upgrade,
                       isRollback ? QStringLiteral("PROJECT --rollback") : QStringLiteral("PROJECT --to %1").arg(to));
}

QString upgradeStateFile(const QString &cluster)
{
    return QStringLiteral("%1/%2/upgrade.json").arg(QLatin1String(recordsDirectory), cluster);
}

QString formatUpgradeState(const UpgradeState &state)
{
    const QJsonObject json{{QStringLiteral("rollback"), state.isRollback},
                           {QStringLiteral("from"), state.from},
                           {QStringLiteral("to"), state.to},
                           {QStringLiteral("leader"), state.leader},
                           {QStringLiteral("stamp"), state.stamp},
                           {QStringLiteral("restored_stamp"), state.restoredStamp},
                           {QStringLiteral("linked"), QJsonArray::fromStringList(state.linked)},
                           {QStringLiteral("rebuilt"), QJsonArray::fromStringList(state.rebuilt)},
                           {QStringLiteral("phase"), upgradePhaseNames().at(static_cast<int>(state.phase))}};
    return QString::fromUtf8(QJsonDocument(json).toJson(QJsonDocument::Compact));
}

/// A rollback replaces the upgrade that it undoes. The replicas store an upgrade just before its leader commits to it, so the leader's file decides
/// whether that has happened.
Result<std::optional<UpgradeState>> upgradeStateIn(const Project &project, const ClusterFacts &facts)
{
    const QString path = upgradeStateFile(project.cluster);
    QMap<QString, UpgradeState> states;
    for (auto host = facts.cbegin(); host != facts.cend(); ++host) {
        const FileFact &file = host->file(path);
        if (file.kind != FileKind::File)
            continue;
        const std::optional<UpgradeState> own = parseUpgradeState(file.content.value_or(Secret()).reveal());
        if (!own)
            return fail(refusal(
                "upgrade-unfinished",
                PlanText::tr("%1 on %2, which records an unfinished major upgrade, is damaged").arg(path, host.key()),
                advise(
                    PlanText::tr("Replace it with the file of another member. If none has one, remove it, and run %1."),
                    {taskCommand(TaskId::Recover)})));
        states.insert(host.key(), *own);
    }
    if (states.isEmpty())
        return std::nullopt;
    UpgradeState state =
        *std::max_element(states.cbegin(), states.cend(), [](const UpgradeState &a, const UpgradeState &b) {
            return std::pair(a.isRollback, a.phase) < std::pair(b.isRollback, b.phase);
        });
    if (!state.isRollback && state.phase == UpgradeState::Phase::Committed && facts.contains(state.leader))
        state.phase = states.value(state.leader).phase;
    return state;
}

Error unfinishedUpgrade(const QString &cluster, const UpgradeState &state)
{
    return refusal("upgrade-unfinished",
                   (state.isRollback
                        ? PlanText::tr("the rollback of cluster %1 from PostgreSQL %2 to %3 has not finished")
                        : PlanText::tr("the upgrade of cluster %1 from PostgreSQL %2 to %3 has not finished"))
                       .arg(cluster, QString::number(state.from), QString::number(state.to)),
                   advise(PlanText::tr("Run %1 first (desktop app: Maintenance > Major upgrade)."), {state.command()}));
}

std::optional<Error> refusalOfInterruptedUpgrade(const Project &project, const ClusterFacts &facts)
{
    const Result<std::optional<UpgradeState>> found = upgradeStateIn(project, facts);
    if (!found)
        return found.error();
    const std::optional<UpgradeState> &state = *found;
    if (!state || state->phase == UpgradeState::Phase::Serving)
        return std::nullopt;
    return unfinishedUpgrade(project.cluster, *state);
}

} // namespace howdah
