#include "core/workflow/operation/handlers/handlers.h"

#include "core/base/task_table.h"
#include "core/cluster/config/asynchronous_limits.h"
#include "core/cluster/config/config_effect.h"
#include "core/facts/postgres/role_specific_keys.h"
#include "core/project/availability/patroni_keys.h"
#include "core/workflow/operation/config_guard.h"

#include <QVersionNumber>

namespace howdah {

namespace {

std::optional<Error> refusedQuorumCommit(const ClusterStatus &status)
{
    const QVersionNumber required = oldestPatroniForQuorumCommit();
    for (const MemberStatus &member : status.members) {
        if (!member.patroni.isEmpty() && QVersionNumber::fromString(member.patroni) < required)
            return refusal(
                "version-too-old",
                Words::tr("Patroni %1 on %2 does not support quorum commit").arg(member.patroni, member.name),
                Words::tr("update every member to Patroni %1 or later first").arg(required.toString()));
    }
    return std::nullopt;
}

class PatchConfigHandler final : public OrderHandler<PatchConfig> {
public:
    using OrderHandler::OrderHandler;

    [[nodiscard]] OperationTraits traits() const override
    {
        return {.command = QStringLiteral("config"),
                .description = QStringLiteral("configuration change"),
                .returnsConfig = true};
    }

    [[nodiscard]] OperationForecast forecast(const Project & /*project*/, const ClusterStatus &status) const override
    {
        OperationForecast f;
        f.danger = 1;
        f.title = Words::tr("Change the dynamic configuration of %1").arg(status.cluster);
        f.effects << Words::tr("Every member applies the change within loop_wait seconds.");
        const ConfigEffect effect = configEffect(order_.changes);
        const auto tell = [&](const QStringList &settings, const QString &sentence) {
            if (!settings.isEmpty())
                f.effects << sentence.arg(settings.join(QStringLiteral(", ")));
        };
        tell(effect.restart, Words::tr("Takes effect after a rolling restart: %1."));
        tell(effect.reload, Words::tr("Takes effect without a restart: %1."));
        tell(effect.patroni, Words::tr("Takes effect in Patroni’s next HA loop: %1."));
        if (!effect.restart.isEmpty())
            f.warnings << f.effects.at(1);
        if (effect.hostRules)
            f.warn(Words::tr("All pg_hba.conf rules are replaced. Existing connections are not affected."));
        if (const QStringList keys = roleSpecificKeys(order_.changes); !keys.isEmpty())
            f.warn(Words::tr("Howdah does not try these role-specific keys first: %1.").arg(keys.join(u", ")));
        if (order_.changes.isEmpty())
            f.refused = refusal("nothing-to-do", Words::tr("there are no changes to apply"), {});
        else if (status.site
                 && (order_.changes.contains(u"standby_cluster") || order_.changes.contains(u"howdah_site")))
            f.refused = refusal("site-role", Words::tr("this change would bypass the fence between the two sites"),
                                advise(Words::tr("Use %1."), {taskCommand(TaskId::SiteSwitch)}));
        else if (liveSettings({}, order_.changes).quorumCommit == QuorumCommit::On)
            f.refused = refusedQuorumCommit(status);
        return f;
    }

    [[nodiscard]] Operation decided(const ClusterStatus &status) const override
    {
        return PatchConfig{withAsynchronousLimits(order_.changes, status)};
    }

    [[nodiscard]] OperationCall call(const ClusterStatus &status) const override
    {
        return patchCall(status, order_.changes);
    }

    void addStepsAfter(Plan &plan, const OperationContext &context) const override
    {
        guardConfigChange(plan, order_, context.project, context.before, context.facts);
    }
};

} // namespace

std::shared_ptr<const OperationHandler> makeHandler(const PatchConfig &order)
{
    return std::make_shared<PatchConfigHandler>(order);
}

} // namespace howdah
