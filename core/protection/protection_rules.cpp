#include "core/protection/protection_rules.h"

namespace howdah::protection {

Assessment met(const QString &text)
{
    return {ProtectionState::Met, text};
}

Assessment notMet(const QString &text, const Advice &action)
{
    return {ProtectionState::NotMet, text, action};
}

Assessment unknown(const QString &text, const Advice &action)
{
    return {ProtectionState::Unknown, text, action};
}

Advice editSetting(const QString &sentence, const QString &key, TaskId then)
{
    Advice command = taskCommand(then, "PROJECT");
    command.tasks.front().id = TaskId::ShowSetting;
    command.tasks.front().subject = key;
    return withCommand(sentence, command);
}

Advice deployProject()
{
    return withCommand(ProtectionText::tr("Deploy the project."), taskCommand(TaskId::Deploy, "PROJECT"));
}

Advice resolveAlerts()
{
    return withCommand(ProtectionText::tr("Resolve the cluster’s alerts."), taskCommand(TaskId::Status, "PROJECT"));
}

Assessment withoutLeader(const ClusterStatus &status)
{
    return unknown(status.isLeaderUnknown() ? ProtectionText::tr("Cannot be checked while the leader is unknown.")
                                            : ProtectionText::tr("Cannot be checked without a leader."),
                   resolveAlerts());
}

bool isStandbySite(const ProtectionInput &input)
{
    return input.status != nullptr && input.status->site && input.status->site->role == SiteRole::Standby;
}

} // namespace howdah::protection
