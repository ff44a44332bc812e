#include "ui/wizard/backups/backup_host_fields.h"

#include "core/base/amount.h"
#include "core/facts/host/fstab.h"
#include "core/plan/backup_space.h"
#include "core/project/backup_host.h"
#include "ui/widgets/forms/form.h"

#include <QComboBox>

#include <algorithm>

namespace howdah::ui {

BackupHostFields::BackupHostFields(Workspace &workspace, Form *form, int number, QObject *parent)
    : QObject(parent), workspace_(workspace), form_(form), number_(number), host_(new QComboBox), disk_(new QComboBox)
{
    const Repository names = repositoryOf(Project(), number);
    host_->setPlaceholderText(tr("Choose a host"));
    for (QComboBox *box : {host_, disk_})
        box->setMaximumWidth(320);
    form->addField(names.key("host"), tr("Backup host"), host_,
                   tr("Any host that is not a member. Add one on the Hosts step."));
    form->addField(names.key("disk"), tr("Disk"), disk_);
    connect(host_, &QComboBox::activated, this, &BackupHostFields::chooseHost);
    connect(disk_, &QComboBox::activated, this, &BackupHostFields::chooseDisk);
    connect(&workspace.knowledge, &HostKnowledge::changed, this, &BackupHostFields::follow);
}

ClusterFacts BackupHostFields::knownFacts() const
{
    ClusterFacts facts;
    for (const Host &host : workspace_.document.project().hosts) {
        if (const HostFacts *found = workspace_.knowledge.facts(host.name))
            facts.insert(host.name, *found);
    }
    return facts;
}

/// A host keeps the role if it has no other, or if its disk is in use.
void BackupHostFields::releaseHost(Project &project, const QString &host) const
{
    const auto former = std::ranges::find(project.hosts, host, &Host::name);
    const HostFacts *facts = workspace_.knowledge.facts(host);
    if (former == project.hosts.end() || isBackupHost(project, *former) || former->has(Role::Postgres)
        || (facts != nullptr && facts->mountAt(backupMountPoint) != nullptr))
        return;
    former->devices.remove(backupMountPoint);
    if (former->roles.size() > 1)
        former->roles.erase(Role::Backup);
}

void BackupHostFields::applyType(Project &project) const
{
    RepositorySettings &repository = number_ == 2 ? project.backup.second : project.backup;
    if (repository.type == RepositoryType::Host) {
        const ClusterFacts facts = knownFacts();
        return useBackupHost(project, number_,
                             repository.host.name.isEmpty() ? proposedBackupHost(project, facts) : repository.host.name,
                             facts);
    }
    releaseHost(project, std::exchange(repository.host.name, {}));
    if (repository.path == backupMountPoint + u'/' + project.cluster)
        repository.path = RepositorySettings().path;
}

void BackupHostFields::chooseHost()
{
    const Repository before = repositoryOf(workspace_.document.project(), number_);
    workspace_.document.edit(tr("Choose the backup host"), before.key("host"), [&](Project &project) {
        useBackupHost(project, number_, host_->currentText(), knownFacts());
        releaseHost(project, before.host.name);
    });
}

void BackupHostFields::chooseDisk()
{
    const Repository repository = repositoryOf(workspace_.document.project(), number_);
    const QString device = disk_->currentData().toString();
    workspace_.document.edit(tr("Choose the backup disk"), repository.key("disk"), [&](Project &project) {
        const auto host = std::ranges::find(project.hosts, repository.host.name, &Host::name);
        if (host == project.hosts.end())
            return;
        const QString mountPoint = host->devices.isEmpty() ? QString(backupMountPoint) : host->devices.firstKey();
        if (device.isEmpty())
            host->devices.remove(mountPoint);
        else
            host->devices.insert(mountPoint, device);
    });
}

void BackupHostFields::listDisks(const Host *host)
{
    disk_->clear();
    if (host == nullptr)
        return;
    const HostFacts *known = workspace_.knowledge.facts(host->name);
    const HostFacts facts = known == nullptr ? HostFacts() : *known;
    const Mount *mount = mountOf(repositoryOf(workspace_.document.project(), number_).path, facts);
    disk_->addItem(mount == nullptr
                       ? tr("Use as mounted")
                       : tr("Use %1 as mounted (%2 free)").arg(mount->target, bytesText(mount->available)));
    const QString chosen = host->devices.isEmpty() ? QString() : host->devices.first();
    for (const BlockDevice &device : facts.devices) {
        const QString link = QStringLiteral("/dev/disk/by-id/") + device.stableId;
        const bool isChosen = facts.device(chosen) == &device;
        if (device.isBlank() && !device.readOnly && device.size > 0)
            disk_->addItem(tr("Format %1 (%2)").arg(device.path, bytesText(device.size)), isChosen ? chosen
                                                                                          : device.links.contains(link)
                                                                                              ? link
                                                                                              : device.path);
    }
    if (!chosen.isEmpty() && disk_->findData(chosen) < 0)
        disk_->addItem(chosen, chosen);
    disk_->setCurrentIndex(chosen.isEmpty() ? 0 : disk_->findData(chosen));
}

void BackupHostFields::follow()
{
    const Project &project = workspace_.document.project();
    const Repository repository = repositoryOf(project, number_);
    const bool isUsed = repository.type == RepositoryType::Host;
    host_->clear();
    for (const Host &host : project.hosts) {
        if (!host.has(Role::Postgres))
            host_->addItem(host.name);
    }
    host_->setCurrentIndex(host_->findText(repository.host.name));
    listDisks(isUsed ? project.findHost(repository.host.name) : nullptr);
    form_->setFieldVisible(repository.key("host"), isUsed);
    form_->setFieldVisible(repository.key("disk"), disk_->count() > 0);
}

} // namespace howdah::ui
