#include "ui/wizard/disks/purpose_row.h"

#include "ui/widgets/text.h"
#include "ui/wizard/disks/disk_purpose.h"
#include "ui/wizard/disks/use_for_data.h"

#include <QComboBox>
#include <QHBoxLayout>
#include <QLabel>
#include <QLineEdit>
#include <QStandardItemModel>

namespace howdah::ui {

PurposeRow::PurposeRow(Workspace &workspace, QWidget *parent)
    : QWidget(parent),
      workspace_(workspace),
      label_(textLabel()),
      purpose_(new QComboBox),
      name_(new QLineEdit),
      hint_(mutedLabel())
{
    for (const DiskPurpose purpose : {DiskPurpose::Data, DiskPurpose::Wal, DiskPurpose::Tablespace, DiskPurpose::Temp,
                                      DiskPurpose::Etcd, DiskPurpose::None})
        purpose_->addItem(purposeName(purpose), static_cast<int>(purpose));
    purpose_->setAccessibleName(tr("Purpose of the mount point"));
    name_->setAccessibleName(tr("Tablespace name"));
    name_->setPlaceholderText(tr("Tablespace name"));
    name_->setMaximumWidth(200);
    label_->setWordWrap(false);
    hint_->setWordWrap(true);
    auto *row = new QHBoxLayout(this);
    row->setContentsMargins(8, 4, 8, 4);
    row->addWidget(label_);
    row->addWidget(purpose_);
    row->addWidget(name_);
    row->addWidget(hint_, 1);

    connect(purpose_, &QComboBox::activated, this, &PurposeRow::choose);
    connect(name_, &QLineEdit::textEdited, this, &PurposeRow::rename);
    connect(&workspace_.document, &ProjectDocument::changed, this, &PurposeRow::follow);
    connect(&workspace_.knowledge, &HostKnowledge::changed, this, &PurposeRow::follow);
}

void PurposeRow::setMountPoint(int index)
{
    index_ = index;
    follow();
}

QString PurposeRow::mountPoint() const
{
    return workspace_.document.project().disks.mountPoints.value(index_);
}

void PurposeRow::follow()
{
    const Project &project = workspace_.document.project();
    const QString point = mountPoint();
    setVisible(!point.isEmpty());
    label_->setText(tr("Purpose of %1").arg(point));
    const std::vector<DiskPurpose> purposes = purposesOf(project, point);
    const DiskPurpose first = purposes.empty() ? DiskPurpose::None : purposes.front();
    purpose_->setCurrentIndex(purpose_->findData(static_cast<int>(first)));

    const bool deployed = isDeployed(workspace_);
    purpose_->setEnabled(!deployed || first != DiskPurpose::Data);
    if (auto *items = qobject_cast<QStandardItemModel *>(purpose_->model()))
        items->item(purpose_->findData(static_cast<int>(DiskPurpose::Data)))->setEnabled(!deployed);
    hint_->setText(purpose_->isEnabled()
                       ? QString()
                       : tr("The purpose is fixed. To move a member to another disk, choose its device."));

    const int tablespace = tablespaceOn(project, point);
    name_->setVisible(tablespace >= 0);
    const QString name =
        tablespace < 0 ? QString() : project.postgres.tablespaces[static_cast<std::size_t>(tablespace)].name;
    if (name_->text() != name)
        name_->setText(name);
}

void PurposeRow::choose()
{
    const QString point = mountPoint();
    const auto purpose = static_cast<DiskPurpose>(purpose_->currentData().toInt());
    workspace_.document.edit(tr("Change the purpose of a mount point"), {},
                             [&](Project &project) { setPurpose(project, point, purpose); });
}

void PurposeRow::rename(const QString &name)
{
    const int index = tablespaceOn(workspace_.document.project(), mountPoint());
    if (index < 0)
        return;
    workspace_.document.edit(
        tr("Rename a tablespace"), QStringLiteral("postgres.tablespaces[%1].name").arg(index),
        [&](Project &project) { project.postgres.tablespaces[static_cast<std::size_t>(index)].name = name; });
}

} // namespace howdah::ui
