#include "core/cluster/alerts/alert_rules.h"
#include "core/cluster/config/setting_text.h"

#include <algorithm>

namespace howdah {

namespace {

/// Is the service interrupted, or are data in danger, while one member goes its own way with it?
bool isGrave(const UnmetSetting &setting)
{
    using Why = UnmetSetting::Why;
    static const QStringList ofSafety{QStringLiteral("archive_command"), QStringLiteral("archive_mode"),
                                      QStringLiteral("fsync"), QStringLiteral("full_page_writes")};
    const bool isOwn = setting.why == Why::Overridden || setting.why == Why::Alone;
    return isOwn && (stopsWrites(setting) || ofSafety.contains(setting.name));
}

/// One alert a member and cause, however many settings they are.
Alert alertOf(const std::vector<UnmetSetting> &settings)
{
    using Why = UnmetSetting::Why;
    const UnmetSetting &first = settings.front();
    QStringList all;
    for (const UnmetSetting &setting : settings)
        all << settingText(setting);
    Alert alert;
    alert.kind = first.why == Why::AwaitsRestart ? AlertKind::PendingRestart : AlertKind::Setting;
    const bool isOwn = first.why == Why::Overridden || first.why == Why::Alone;
    alert.subject = first.member + (isOwn ? QStringLiteral("/own") : QString())
                    + (first.why == Why::Alone ? first.name : QString());
    if (std::any_of(settings.begin(), settings.end(), isGrave))
        alert.level = AlertLevel::Problem;
    alert.host = first.member;
    alert.what = AlertText::tr("Settings on %1 differ from the cluster configuration: %2.")
                     .arg(first.member, all.join(QStringLiteral(", ")));
    alert.cause = causeOf(first);
    alert.next =
        first.why == Why::AwaitsRestart ? AlertText::tr("Restart the member at a convenient time.")
        : first.why == Why::Alone
            ? AlertText::tr("Reset the parameter on %1 (ALTER SYSTEM RESET %2; SELECT pg_reload_conf()), or add it to "
                            "the project to apply it to all members.")
                  .arg(first.member, first.name)
        : first.why == Why::Overridden
            ? AlertText::tr("Deploy to revert the change, or add the value to the project to apply it to all members.")
            : AlertText::tr("Correct the value in the project, then deploy.");
    return alert;
}

void addFaults(const HostFacts &member, std::vector<Alert> &found)
{
    for (const FileFault &fault : member.settings->faults) {
        Alert alert;
        alert.kind = AlertKind::ConfigFile;
        alert.level = AlertLevel::Problem;
        alert.subject = member.host + fault.file;
        alert.host = member.host;
        alert.what = AlertText::tr("%1: PostgreSQL rejected line %2 of %3: %4.")
                         .arg(member.host)
                         .arg(fault.line)
                         .arg(fault.file, fault.error);
        alert.cause =
            AlertText::tr("PostgreSQL is still running with the previous configuration, but would fail to restart");
        alert.next = AlertText::tr("Correct the file before the next restart.");
        found.push_back(alert);
    }
}

} // namespace

void addSettings(const AlertSight &sight, std::vector<Alert> &found)
{
    using Why = UnmetSetting::Why;
    for (const MemberStatus &status : sight.input.status.members) {
        const HostFacts &member = hostIn(sight.input.facts, status.name);
        if (!member.settings)
            continue;
        addFaults(member, found);
        // By what this member has read itself: a change reaches it a little later than others.
        const std::vector<UnmetSetting> all =
            unmetSettings(parametersIn(member.patroniConfig.value_or(QJsonObject())), member);
        for (const Why why : {Why::Overridden, Why::Refused, Why::AwaitsRestart}) {
            std::vector<UnmetSetting> some;
            std::copy_if(all.begin(), all.end(), std::back_inserter(some),
                         [&](const UnmetSetting &setting) { return setting.why == why; });
            const bool isTold = why == Why::AwaitsRestart && status.pendingRestart;
            if (!some.empty() && !isTold)
                found.push_back(alertOf(some));
        }
    }
    const auto config = std::find_if(sight.input.facts.begin(), sight.input.facts.end(),
                                     [](const HostFacts &host) { return host.patroniConfig.has_value(); });
    if (config == sight.input.facts.end())
        return;
    for (const UnmetSetting &setting : ownSettings(parametersIn(*config->patroniConfig), sight.input.facts))
        found.push_back(alertOf({setting}));
}

} // namespace howdah
