#include "core/facts/facts.h"

#include <QRegularExpression>

#include <algorithm>

namespace howdah {

bool BlockDevice::isInstanceStorage() const
{
    // The models of EC2, Azure and Google Compute Engine.
    static const QRegularExpression models(
        QStringLiteral("Instance Storage|NVMe Direct Disk|EphemeralDisk|^nvme_card\\d*$"));
    return models.match(model).hasMatch();
}

const HostFacts &hostIn(const ClusterFacts &facts, const QString &host)
{
    static const HostFacts unknown;
    const auto found = facts.constFind(host);
    return found == facts.constEnd() ? unknown : *found;
}

const FileFact &HostFacts::file(const QString &path) const
{
    static const FileFact absent;
    const auto it = files.constFind(path);
    return it == files.constEnd() ? absent : *it;
}

UnitFact HostFacts::unit(const QString &name) const
{
    return units.value(name);
}

const BlockDevice *HostFacts::device(const QString &anyName) const
{
    const auto it = std::find_if(devices.begin(), devices.end(), [&](const BlockDevice &device) {
        return device.path == anyName || device.stableId == anyName || device.links.contains(anyName);
    });
    return it == devices.end() ? nullptr : &*it;
}

const Mount *HostFacts::mountAt(const QString &target) const
{
    // The last one hides those mounted at the same place before it.
    const auto it =
        std::find_if(mounts.rbegin(), mounts.rend(), [&](const Mount &mount) { return mount.target == target; });
    return it == mounts.rend() ? nullptr : &*it;
}

bool HostFacts::isListening(int port) const
{
    return std::any_of(listeners.begin(), listeners.end(),
                       [&](const Listener &listener) { return listener.port == port; });
}

bool HostFacts::hasQuorum() const
{
    return etcdHealth && etcdHealth->value(QLatin1String("health")).toVariant().toString() == QLatin1String("true");
}

QStringList HostFacts::etcdAlarms() const
{
    QStringList found;
    const QStringList errors = etcd ? etcd->errors : QStringList();
    for (const QString &alarm : {QStringLiteral("NOSPACE"), QStringLiteral("CORRUPT")}) {
        if (std::any_of(errors.begin(), errors.end(),
                        [&](const QString &error) { return error.contains(QLatin1String("alarm:") + alarm); }))
            found << alarm;
    }
    return found;
}

} // namespace howdah
