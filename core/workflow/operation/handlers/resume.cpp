#include "core/workflow/operation/handlers/handlers.h"

#include "core/base/task_table.h"
#include "core/cluster/status/writers.h"

namespace howdah {

namespace {

class ResumeHandler final : public OrderHandler<Resume> {
public:
    using OrderHandler::OrderHandler;

    [[nodiscard]] OperationTraits traits() const override
    {
        return {.command = QStringLiteral("resume"),
                .description = QStringLiteral("resume"),
                .isObservable = true,
                .returnsConfig = true};
    }

    [[nodiscard]] OperationForecast forecast(const Project & /*project*/, const ClusterStatus &status) const override
    {
        OperationForecast f{Words::tr("Resume automatic failover for %1").arg(status.cluster),
                            {Words::tr("Patroni resumes managing the cluster: it starts stopped members and elects a "
                                       "leader if there is none.")}};
        if (!status.paused)
            f.refused = refusal("nothing-to-do", Words::tr("cluster %1 is not paused").arg(status.cluster), {});
        for (const QString &writer : secondWriters(status)) {
            f.danger = 3;
            f.peril.name = status.cluster;
            f.peril.losses.push_back({Words::tr("the transactions that only %1 has").arg(writer), {}});
            f.warn(
                advise(Words::tr("%1 accepts writes although it is not the leader, and Patroni will rewind it. To keep "
                                 "its data, stop it first: %2."),
                       {writer, taskCommand(TaskId::Stop, "PROJECT %1 patroni", writer)}));
        }
        for (const MemberStatus &member : status.members) {
            if (status.unreachable.contains(member.name) || !member.inProject
                || (member.isRoleUnread && member.name != status.leader))
                f.warn(
                    Words::tr("%1 cannot be checked. If it is running as a primary, the commits that only it has are "
                              "discarded when it rejoins.")
                        .arg(member.name));
        }
        return f;
    }

    [[nodiscard]] OperationCall call(const ClusterStatus &status) const override
    {
        return patchCall(status, {{QStringLiteral("pause"), QJsonValue::Null}});
    }

    [[nodiscard]] bool isSettled(const ClusterStatus & /*before*/, const ClusterStatus &now) const override
    {
        return !now.paused && std::ranges::any_of(now.members, &MemberStatus::isListed);
    }
};

} // namespace

std::shared_ptr<const OperationHandler> makeHandler(const Resume &order)
{
    return std::make_shared<ResumeHandler>(order);
}

} // namespace howdah
