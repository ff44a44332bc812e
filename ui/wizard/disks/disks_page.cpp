#include "ui/wizard/disks/disks_page.h"

#include "core/base/moment.h"
#include "ui/document/field_bindings.h"
#include "ui/document/finding_messages.h"
#include "ui/theme/icons.h"
#include "ui/widgets/card.h"
#include "ui/widgets/cell_delegate.h"
#include "ui/widgets/data_role.h"
#include "ui/widgets/empty_text.h"
#include "ui/widgets/forms/field_labels.h"
#include "ui/widgets/text.h"
#include "ui/wizard/disks/choose_alike.h"
#include "ui/wizard/disks/device_inspector.h"
#include "ui/wizard/disks/device_model.h"
#include "ui/wizard/disks/mount_model.h"
#include "ui/wizard/disks/mount_table.h"
#include "ui/wizard/disks/purpose_row.h"
#include "ui/wizard/disks/use_for_data.h"

#include <QHBoxLayout>
#include <QHeaderView>
#include <QLabel>
#include <QPushButton>
#include <QShowEvent>
#include <QSignalBlocker>
#include <QSplitter>
#include <QTableView>
#include <QTreeView>
#include <QVBoxLayout>

#include <algorithm>

namespace howdah::ui {

namespace {

const auto messagesField = QStringLiteral("disks");
constexpr int devicesValidFor = 300; // seconds
constexpr int inspectorWidth = 340;
constexpr int narrow = 1080; // page width below which second columns hide

QString keyOf(const QModelIndex &index)
{
    return index.data(HostRole).toString() + QLatin1Char(' ') + index.data(DeviceModel::PathRole).toString();
}

} // namespace

DisksPage::DisksPage(Workspace &workspace, QWidget *parent)
    : Page(tr("Disks"), tr("Disks are formatted only when you deploy."), parent),
      workspace_(workspace),
      bindings_(new FieldBindings(workspace.document, this)),
      readAt_(mutedLabel()),
      add_(new QPushButton(icon(QStringLiteral("list-add")), tr("&Add mount point"))),
      read_(new QPushButton(icon(QStringLiteral("view-refresh")), tr("&Read devices again"))),
      alike_(new QPushButton(tr("Match on all h&osts"))),
      remove_(new QPushButton(icon(QStringLiteral("list-remove")), tr("Remove"))),
      mode_(new QComboBox),
      filesystem_(new QComboBox),
      mounts_(new MountTable(workspace)),
      purpose_(new PurposeRow(workspace)),
      messages_(new Form),
      devices_(new DeviceModel(workspace, this)),
      tree_(new QTreeView),
      inspector_(new DeviceInspector(workspace))
{
    addToHead(readAt_);
    addToHead(add_);
    addToHead(read_);
    auto *left = new QSplitter(Qt::Vertical);
    left->addWidget(makeMounts());
    left->addWidget(makeDevices());
    left->setStretchFactor(0, 0);
    left->setStretchFactor(1, 1);
    left->setChildrenCollapsible(false);
    auto *row = new QHBoxLayout;
    row->setSpacing(8);
    row->addWidget(left, 1);
    row->addWidget(inspector_);
    body()->addLayout(row, 1);

    connect(add_, &QPushButton::clicked, this, [this] {
        const QModelIndex added = mounts_->model()->index(mounts_->model()->add(), MountModel::pointColumn);
        mounts_->points()->setCurrentIndex(added);
        mounts_->points()->setFocus();
        mounts_->points()->edit(added);
    });
    connect(remove_, &QPushButton::clicked, this, [this] { mounts_->model()->remove(mounts_->currentRow()); });
    connect(alike_, &QPushButton::clicked, this, &DisksPage::chooseAlike);
    connect(read_, &QPushButton::clicked, this, &DisksPage::readAgain);
    connect(mounts_, &MountTable::currentChanged, this, [this] {
        remove_->setEnabled(mounts_->currentRow() >= 0);
        purpose_->setMountPoint(std::max(0, mounts_->currentRow()));
    });
    connect(mounts_, &MountTable::chosen, this, [this](const QString &host, const QString &point) {
        const Host *known = workspace_.document.project().findHost(host);
        const HostFacts *facts = workspace_.knowledge.facts(host);
        const BlockDevice *device =
            known == nullptr || facts == nullptr ? nullptr : facts->device(known->devices.value(point));
        if (device != nullptr)
            select(host, device->path);
    });
    // The model is built anew at every change; what somebody opened or closed stays so.
    const auto remember = [this](const QModelIndex &index, bool toggled) {
        if (toggled)
            toggled_.insert(keyOf(index));
        else
            toggled_.remove(keyOf(index));
    };
    connect(tree_, &QTreeView::expanded, this,
            [remember](const QModelIndex &index) { remember(index, index.parent().isValid()); });
    connect(tree_, &QTreeView::collapsed, this,
            [remember](const QModelIndex &index) { remember(index, !index.parent().isValid()); });
    connect(devices_, &DeviceModel::rebuilt, this, &DisksPage::afterRebuild);
    connect(tree_->selectionModel(), &QItemSelectionModel::currentChanged, this, [this](const QModelIndex &index) {
        if (!index.isValid())
            return;
        host_ = index.data(HostRole).toString();
        path_ = index.data(DeviceModel::PathRole).toString();
        inspector_->inspect(host_, path_);
    });
    connect(&workspace.document, &ProjectDocument::changed, this, &DisksPage::follow);
    connect(&workspace.knowledge, &HostKnowledge::changed, this, &DisksPage::follow);
    connect(&workspace.check, &HostCheck::runningChanged, this, &DisksPage::followCheck);
    remove_->setEnabled(false);
    purpose_->setMountPoint(0);
    afterRebuild();
    follow();
    followCheck();
}

QWidget *DisksPage::makeMounts()
{
    mountCard_ = new Card(tr("Mount points"));
    for (const char *field : {"disks.mode", "disks.mount_points", "hosts[].devices", "postgres.wal_parent",
                              "postgres.temp_parent", "postgres.tablespaces", "etcd.data_parent"})
        labelField(QLatin1String(field), tr("Mount points"), tr("Disks"));
    labelField(QStringLiteral("disks.allow_wipe"), tr("Devices found"), tr("Disks"));
    mode_->addItem(tr("No data disk"), static_cast<int>(DiskMode::None));
    mode_->addItem(tr("Use as mounted, set owner"), static_cast<int>(DiskMode::OwnershipOnly));
    mode_->addItem(tr("Format and mount"), static_cast<int>(DiskMode::FormatAndMount));
    mode_->setAccessibleName(tr("Disk mode"));
    filesystem_->addItem(QStringLiteral("XFS"), static_cast<int>(Filesystem::Xfs));
    filesystem_->addItem(QStringLiteral("ext4"), static_cast<int>(Filesystem::Ext4));
    filesystem_->setAccessibleName(tr("Filesystem"));
    bindings_->bind(
        mode_, QStringLiteral("disks.mode"), tr("Change the disk mode"),
        [](auto &project) -> auto & { return project.disks.mode; });
    bindings_->bind(
        filesystem_, QStringLiteral("disks.filesystem"), tr("Choose the filesystem"),
        [](auto &project) -> auto & { return project.disks.filesystem; });

    auto *tools = new QHBoxLayout;
    tools->setContentsMargins(8, 8, 8, 8);
    tools->setSpacing(8);
    tools->addWidget(mode_);
    tools->addWidget(filesystem_);
    tools->addStretch(1);
    tools->addWidget(alike_);
    tools->addWidget(remove_);

    auto *nothing = new QWidget;
    nothing->setFixedHeight(0);
    messages_->addField(messagesField, QString(), nothing);
    for (QLabel *label : messages_->findChildren<QLabel *>()) {
        if (label->buddy() == nothing)
            label->setFixedHeight(0);
    }
    messages_->layout()->setContentsMargins(0, 0, 8, 4);
    mountCard_->body()->setContentsMargins(0, 0, 0, 0);
    mountCard_->body()->setSpacing(0);
    mountCard_->body()->addLayout(tools);
    mountCard_->body()->addWidget(mounts_);
    mountCard_->body()->addWidget(purpose_);
    mountCard_->body()->addWidget(messages_);
    mountCard_->body()->addStretch(1);
    return mountCard_;
}

QWidget *DisksPage::makeDevices()
{
    deviceCard_ = new Card(tr("Devices found"));
    tree_->setModel(devices_);
    tree_->setItemDelegate(new CellDelegate(tree_));
    tree_->setAccessibleName(tr("Devices of the database hosts"));
    tree_->setSelectionBehavior(QAbstractItemView::SelectRows);
    tree_->setSelectionMode(QAbstractItemView::SingleSelection);
    tree_->setUniformRowHeights(true);
    tree_->setIndentation(14);
    tree_->setAllColumnsShowFocus(true);
    tree_->setMinimumHeight(100);
    new EmptyText(tree_, tr("Add database hosts on the Hosts page to see their devices here."));
    tree_->header()->setDefaultAlignment(Qt::AlignLeft | Qt::AlignVCenter);
    deviceCard_->fill(tree_);
    return deviceCard_;
}

void DisksPage::select(const QString &host, const QString &path)
{
    host_ = host;
    path_ = path;
    const QModelIndex index = devices_->indexOf(host, path);
    if (index.isValid()) {
        tree_->setCurrentIndex(index);
        tree_->scrollTo(index);
    }
    inspector_->inspect(host, path);
}

void DisksPage::fitMessages()
{
    // A splitter knows nothing of lines that wrap.
    if (isVisible())
        messages_->setMinimumHeight(std::max(0, messages_->heightForWidth(mountCard_->width() - 2)));
}

void DisksPage::selectBlankDisk()
{
    if (devices_->indexOf(host_, path_).isValid())
        return;
    for (const Host *host : workspace_.document.project().withRole(Role::Postgres)) {
        const HostFacts *facts = workspace_.knowledge.facts(host->name);
        if (facts == nullptr)
            continue;
        const BlockDevice *largest = nullptr;
        for (const BlockDevice &device : facts->devices) {
            if ((largest == nullptr || device.size > largest->size) && !device.isInstanceStorage()
                && devices_->indexOf(host->name, device.path).isValid()
                && dataDiskOffer(workspace_, host->name, device.path))
                largest = &device;
        }
        if (largest != nullptr) {
            select(host->name, largest->path);
            return;
        }
    }
}

void DisksPage::showEvent(QShowEvent *event)
{
    Page::showEvent(event);
    if (event->spontaneous() || !workspace_.knowledge.checkedAt().isValid() || workspace_.isBusy())
        return;
    const Project &project = workspace_.document.project();
    bool isOutdated = false;
    for (const Host &host : project.hosts) {
        const HostAnswer answer = workspace_.knowledge.answer(host.name);
        if (host.address.isEmpty() || answer.error)
            return; // a failed login is repeated only on request: it may prompt for a password
        isOutdated = isOutdated
                     || (host.has(Role::Postgres)
                         && (!answer.facts || answer.seen.secsTo(QDateTime::currentDateTimeUtc()) > devicesValidFor));
    }
    if (isOutdated)
        workspace_.check.startFacts(project);
}

void DisksPage::resizeEvent(QResizeEvent *event)
{
    Page::resizeEvent(event);
    const bool isNarrow = width() < narrow;
    inspector_->setFixedWidth(isNarrow ? inspectorWidth - 40 : inspectorWidth);
    afterRebuild();
    QMetaObject::invokeMethod(this, &DisksPage::fitMessages, Qt::QueuedConnection); // when the card has its width
}

void DisksPage::follow()
{
    const Project &project = workspace_.document.project();
    const bool formats = project.disks.mode == DiskMode::FormatAndMount;
    filesystem_->setVisible(formats);
    alike_->setVisible(formats);
    remove_->setVisible(!project.disks.mountPoints.isEmpty());
    mounts_->setVisible(!project.disks.mountPoints.isEmpty());
    mountCard_->setNote(project.disks.mode == DiskMode::None ? tr("data is stored on the system disk")
                                                             : tr("all database hosts use the same mount points"));
    std::vector<std::pair<QString, FieldMessage>> messages;
    std::vector<std::pair<QString, FieldMessage>> ofHosts;
    for (const auto &[field, message] : messagesOf(workspace_.document.project(), workspace_.document.openFindings())) {
        if (field.startsWith(QLatin1String("hosts[")) && field.contains(QLatin1String("].devices")))
            ofHosts.emplace_back(messagesField, message);
        else if (field.startsWith(QLatin1String("disks")) || field.endsWith(QLatin1String("_parent"))
                 || field.startsWith(QLatin1String("postgres.tablespaces")))
            messages.emplace_back(messagesField, message);
    }
    // Behind the others: one wrong mount point makes the devices of every host wrong.
    messages.insert(messages.end(), ofHosts.begin(), ofHosts.end());
    // Beyond a few, more lines take the place of what they are about.
    constexpr std::size_t most = 3;
    if (messages.size() > most) {
        const int more = static_cast<int>(messages.size() - most);
        messages.resize(most);
        messages.emplace_back(messagesField, FieldMessage{true, tr("and %n more", nullptr, more), {}});
    }
    static_cast<void>(messages_->setMessages(messages));
    messages_->setVisible(!messages.empty());
    fitMessages();

    QDateTime oldest;
    bool known = false;
    for (const Host *host : project.withRole(Role::Postgres)) {
        const HostAnswer answer = workspace_.knowledge.answer(host->name);
        known = known || answer.facts;
        if (answer.facts && (!oldest.isValid() || answer.when < oldest))
            oldest = answer.when;
    }
    readAt_->setText(oldest.isValid() ? tr("read %1").arg(clockText(oldest, QDateTime::currentDateTime()))
                                      : tr("not read yet"));
    alike_->setEnabled(known && !project.disks.mountPoints.isEmpty());
    selectBlankDisk();
    followCheck();
}

void DisksPage::followCheck()
{
    const bool running = workspace_.check.isRunning();
    const std::vector<const Host *> hosts = workspace_.document.project().withRole(Role::Postgres);
    const bool known = std::any_of(hosts.begin(), hosts.end(), [this](const Host *host) {
        return workspace_.knowledge.facts(host->name) != nullptr;
    });
    read_->setText(running ? tr("&Stop reading") : known ? tr("&Read devices again") : tr("&Read devices"));
    const bool hasAddress =
        std::any_of(hosts.begin(), hosts.end(), [](const Host *host) { return !host->address.isEmpty(); });
    read_->setEnabled(running || hasAddress);
    read_->setToolTip(!hasAddress ? tr("Add a database host first.") : QString());
}

void DisksPage::afterRebuild()
{
    {
        const QSignalBlocker quiet(tree_);
        for (int row = 0; row < devices_->rowCount(); ++row) {
            const QModelIndex host = devices_->index(row, 0);
            tree_->setFirstColumnSpanned(row, {}, true);
            tree_->setExpanded(host, !toggled_.contains(keyOf(host)));
            for (int disk = 0; disk < devices_->rowCount(host); ++disk) {
                const QModelIndex index = devices_->index(disk, 0, host);
                if (toggled_.contains(keyOf(index)))
                    tree_->expandRecursively(index);
            }
        }
    }
    QHeaderView *header = tree_->header();
    if (header->count() < DeviceModel::ColumnCount)
        return;
    const bool isNarrow = width() < narrow;
    header->setStretchLastSection(false);
    for (const auto &[column, wide, small] : {std::tuple(DeviceModel::Device, 150, 118),
                                              {DeviceModel::Size, 76, 74},
                                              {DeviceModel::Content, 140, 112},
                                              {DeviceModel::Mounted, 100, 0},
                                              {DeviceModel::Becomes, 160, 158}}) {
        header->setSectionResizeMode(column, QHeaderView::Interactive);
        header->resizeSection(column, isNarrow ? small : wide);
    }
    header->setSectionResizeMode(DeviceModel::Model, QHeaderView::Stretch);
    tree_->setColumnHidden(DeviceModel::Mounted, isNarrow);
    if (const QModelIndex index = devices_->indexOf(host_, path_); index.isValid()) {
        const QSignalBlocker quiet(tree_->selectionModel());
        tree_->setCurrentIndex(index);
    }
    const int hosts = devices_->rowCount();
    deviceCard_->setNote(hosts == 0                ? tr("no database hosts yet")
                         : devices_->devices() > 0 ? tr("%1 on %n host(s)", nullptr, hosts).arg(devices_->devices())
                                                   : QString());
}

void DisksPage::chooseAlike()
{
    const ClusterFacts facts = memberFacts(workspace_);
    workspace_.document.edit(tr("Match disks on all hosts"), {},
                             [&](Project &project) { project.hosts = ui::chooseAlike(project, facts); });
}

void DisksPage::readAgain()
{
    if (workspace_.check.isRunning())
        workspace_.check.requestStop();
    else
        workspace_.check.startFacts(workspace_.document.project());
}

} // namespace howdah::ui
