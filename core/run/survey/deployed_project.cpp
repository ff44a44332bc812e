#include "core/run/survey/deployed_project.h"

#include "core/facts/postgres/unmet_settings.h"
#include "core/record/project_settings.h"
#include "core/record/shared_project.h"

namespace howdah {

Result<ClusterRecord> readRecordFrom(const HostAddress &member, const QString &cluster, const TransportFactory &connect,
                                     const std::stop_token &stop)
{
    const Result<std::unique_ptr<Transport>> transport = connect(member, stop);
    return transport ? readRecordFrom(**transport, cluster, stop) : fail(transport.error());
}

Result<ClusterRecord> readRecordFrom(Transport &member, const QString &cluster, const std::stop_token &stop)
{
    const Result<CommandOutput> output =
        member.run(Command::program({QStringLiteral("cat"), recordFile(cluster)}), stop);
    return output ? parseRecord(output->out, cluster) : fail(output.error());
}

QStringList undeployedSettings(const Project &project, const ClusterRecord &record, const QJsonObject &patroniConfig)
{
    const ProjectSettings ours = settingsOf(sharedProject(project));
    const ProjectSettings deployed = settingsOf(record.project);
    QStringList keys = ours.keys() + deployed.keys();
    keys.sort();
    keys.removeDuplicates();
    keys.removeAll(QStringLiteral("postgres.version")); // an upgrade changes it, without a deployment
    const QMap<QString, QString> live = parametersIn(patroniConfig);
    for (const auto &[name, value] : project.postgres.parameters.asKeyValueRange()) {
        if (live.contains(name) && live.value(name) == value)
            keys.removeAll(QStringLiteral("postgres.parameters.") + name);
    }
    keys.removeIf([&](const QString &key) {
        const auto isFile = [&](const ProjectSettings &settings) {
            return isPlaceholder(settings.value(key).remove(u'"'));
        };
        return ours.value(key) == deployed.value(key) || (isFile(ours) && isFile(deployed));
    });
    return keys;
}

} // namespace howdah
