#include "ui/monitor/scaling/new_host_disks.h"

#include "ui/monitor/scaling/scaling_edits.h"
#include "ui/widgets/text.h"
#include "ui/wizard/disks/device_class.h"

#include <QComboBox>
#include <QFormLayout>

namespace howdah::ui {

NewHostDisks::NewHostDisks(const QStringList &mountPoints, QFormLayout &form, QObject *parent)
    : QObject(parent), form_(form)
{
    for (const QString &point : mountPoints) {
        auto *box = new QComboBox;
        QLabel *label = textLabel(tr("Disk for %1").arg(point));
        label->setWordWrap(false);
        box->setAccessibleName(label->text());
        form.addRow(label, box);
        boxes_.insert(point, box);
        connect(box, &QComboBox::currentIndexChanged, this, [this, box] {
            deselectDuplicates(box);
            Q_EMIT changed();
        });
    }
}

void NewHostDisks::reset(bool needed)
{
    for (QComboBox *box : std::as_const(boxes_)) {
        const QSignalBlocker quiet(box);
        box->clear();
        box->addItem(tr("Check the host to list its disks"));
        box->setEnabled(false);
        form_.setRowVisible(box, needed);
    }
}

std::optional<Error> NewHostDisks::offer(const Project &project, const Host &host, const ClusterFacts &facts)
{
    const QStringList points = mountPointsToFormat(project, host);
    const HostFacts own = facts.value(host.name);
    std::vector<const BlockDevice *> blank;
    for (const BlockDevice &device : own.devices) {
        const DeviceClass kind = classOf(device, project, host, own);
        if (kind == DeviceClass::Blank || kind == DeviceClass::Ours)
            blank.push_back(&device);
    }
    if (std::ssize(blank) < points.size())
        return Error{ErrorKind::Blocked,
                     tr("%1 has too few blank disks for %2").arg(host.name, points.join(QStringLiteral(", "))),
                     tr("Attach a blank disk and check the host again. To erase a disk that holds data, add the host "
                        "in Set up > Hosts instead."),
                     {}};
    const QMap<QString, QString> suggested = suggestedDevices(project, host, facts);
    for (const QString &point : points) {
        QComboBox *box = boxes_.value(point);
        if (box == nullptr)
            continue;
        const QSignalBlocker quiet(box);
        box->clear();
        box->addItem(tr("Select a disk"));
        for (const BlockDevice *device : blank) {
            const QString text =
                device->isBlank() ? tr("%1, %2, blank: will be formatted") : tr("%1, %2, formatted by Howdah");
            box->addItem(text.arg(shortName(*device), sizeText(device->size)), storedName(*device));
        }
        box->setCurrentIndex(suggested.contains(point) ? box->findData(suggested.value(point)) : 0);
        box->setEnabled(true);
    }
    return std::nullopt;
}

QMap<QString, QString> NewHostDisks::devices() const
{
    QMap<QString, QString> devices;
    for (auto it = boxes_.cbegin(); it != boxes_.cend(); ++it) {
        if (const QString device = it.value()->currentData().toString(); !device.isEmpty())
            devices.insert(it.key(), device);
    }
    return devices;
}

void NewHostDisks::deselectDuplicates(const QComboBox *kept)
{
    for (QComboBox *box : std::as_const(boxes_)) {
        if (box != kept && box->currentIndex() > 0 && box->currentData() == kept->currentData())
            box->setCurrentIndex(0);
    }
}

} // namespace howdah::ui
