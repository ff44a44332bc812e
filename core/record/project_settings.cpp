#include "core/record/project_settings.h"

#include "core/project/file/project_file.h"
#include "core/project/file/project_writer.h"
#include "core/project/file/yaml_writer.h"
#include "core/record/placed_setting.h"
#include "core/record/record_text.h"
#include "core/record/shared_project.h"

#include <QCryptographicHash>

#include <algorithm>

namespace howdah {

namespace {

void keepOwnAccess(const Project &ours, Project &merged)
{
    for (Host &host : merged.hosts) {
        const Host *own = ours.findHost(host.name);
        if (own == nullptr)
            continue;
        host.ssh = own->ssh;
        if (own->memberAddress() == host.memberAddress()) {
            host.address = own->address;
            host.clusterAddress = own->clusterAddress;
        }
    }
    const auto isForRemovedHost = [&](const auto &permission) { return merged.findHost(permission.host) == nullptr; };
    std::erase_if(merged.disks.allowWipe, isForRemovedHost);
    std::erase_if(merged.postgres.stopOtherServers, isForRemovedHost);
}

} // namespace

ProjectSettings settingsOf(Project shared)
{
    return settingTexts(sharedSettings(std::move(shared)));
}

QString digestOf(ProjectSettings settings)
{
    Project any;
    for (const LocalFile &file : localFilesOf(any))
        settings.remove(file.key);
    QCryptographicHash hash(QCryptographicHash::Sha256);
    for (auto it = settings.cbegin(); it != settings.cend(); ++it)
        hash.addData(it.key().toUtf8() + '\0' + it->toUtf8() + '\0');
    return QString::fromLatin1(hash.result().toHex());
}

Result<Project> takeSettings(const Project &ours, const Project &theirs, const QStringList &keys)
{
    const QMap<QString, PlacedSetting> own = placedSettings(ours);
    const QMap<QString, PlacedSetting> other = placedSettings(theirs);
    YamlValue document = projectDocument(ours);
    // In their order, so that added hosts are listed in the same order for everybody.
    QStringList ordered;
    for (const Host &host : theirs.hosts)
        ordered << QStringLiteral("hosts[%1]").arg(host.name);
    ordered.removeIf([&](const QString &key) { return !keys.contains(key); });
    ordered += keys;
    for (const QString &key : std::as_const(ordered)) {
        if (other.contains(key))
            putSetting(document, other.value(key));
        else if (own.contains(key))
            removeSetting(document, own.value(key));
    }
    Result<Project> merged = parseProject(writeYaml(document), RecordText::tr("merged project"));
    if (merged && !keys.isEmpty()) {
        keepOwnAccess(ours, *merged);
        merged->acceptedWarnings += theirs.acceptedWarnings;
        merged->acceptedWarnings.removeDuplicates();
    }
    return merged;
}

} // namespace howdah
