#include "core/facts/host/out_of_service.h"

#include "core/base/line_splitter.h"

#include <QHostAddress>
#include <QJsonDocument>

#include <algorithm>

namespace howdah {

namespace {

constexpr int outOfServiceFormat = 1;

QJsonObject objectOfTexts(const QMap<QString, QString> &texts)
{
    QJsonObject object;
    for (const auto &[key, text] : texts.asKeyValueRange())
        object.insert(key, text);
    return object;
}

/// Configuration files get these, so anything else is dropped.
QStringList ipAddressesIn(const QJsonValue &array)
{
    QStringList addresses = array.toVariant().toStringList();
    addresses.removeIf([](const QString &text) { return QHostAddress(text).isNull() || text.contains(u'%'); });
    return addresses;
}

} // namespace

QString outOfServiceMarker(const QString &cluster)
{
    return QStringLiteral("/var/lib/howdah/clusters/%1/out-of-service").arg(cluster);
}

QString outOfServiceFile(const QString &cluster)
{
    return outOfServiceMarker(cluster) + QStringLiteral(".json");
}

OutOfServiceRecord parseOutOfServiceRecord(const QByteArray &text)
{
    const QJsonDocument json = QJsonDocument::fromJson(text);
    const QJsonObject hosts = json[u"format"] == outOfServiceFormat ? json[u"hosts"].toObject() : QJsonObject();
    OutOfServiceRecord record;
    for (auto host = hosts.begin(); host != hosts.end(); ++host) {
        const QJsonValue entry = *host;
        record.insert(host.key(), {std::clamp(entry[u"serial"].toInt(), 0, 1'000'000'000), entry[u"out"].toBool(),
                                   printable(entry[u"who"].toString().left(100)),
                                   QDateTime::fromString(entry[u"since"].toString(), Qt::ISODate).toUTC(),
                                   entry[u"facts"].toObject()});
    }
    return record;
}

QByteArray formatOutOfServiceRecord(const OutOfServiceRecord &record)
{
    QJsonObject hosts;
    for (const auto &[host, entry] : record.asKeyValueRange())
        hosts.insert(host, QJsonObject{{"serial", entry.serial},
                                       {"out", entry.isOut},
                                       {"who", entry.who},
                                       {"since", entry.since.toString(Qt::ISODate)},
                                       {"facts", entry.facts}});
    return QJsonDocument(QJsonObject{{"format", outOfServiceFormat}, {"hosts", hosts}}).toJson(QJsonDocument::Compact)
           + '\n';
}

OutOfServiceRecord outOfServiceCopyOn(const QString &cluster, const HostFacts &host)
{
    return parseOutOfServiceRecord(host.file(outOfServiceFile(cluster)).content.value_or(Secret()).reveal());
}

OutOfServiceRecord outOfServiceRecordIn(const QString &cluster, const ClusterFacts &facts)
{
    OutOfServiceRecord latest;
    for (const HostFacts &host : facts) {
        const OutOfServiceRecord copy = outOfServiceCopyOn(cluster, host);
        for (const auto &[name, entry] : copy.asKeyValueRange()) {
            if (const ServiceEntry &known = latest[name];
                std::tie(entry.serial, entry.since) > std::tie(known.serial, known.since))
                latest.insert(name, entry);
        }
    }
    for (const auto &[name, host] : facts.asKeyValueRange()) {
        if (host.file(outOfServiceMarker(cluster)).kind == FileKind::File && !latest[name].isOut)
            latest.insert(name, {latest[name].serial + 1, true});
    }
    return latest;
}

QJsonObject rememberedFacts(const HostFacts &facts)
{
    QJsonArray disks;
    for (const Mount &mount : facts.mounts) {
        if (const BlockDevice *device = facts.device(mount.source))
            disks.append(QJsonArray{device->path, device->size, mount.target, mount.type, mount.size});
        else if (mount.source.startsWith(u'/') || mount.target == u"/")
            disks.append(QJsonArray{mount.source, 0, mount.target, mount.type, mount.size});
    }
    QJsonArray interfaces;
    for (const InterfaceAddress &own : facts.network.interfaces) {
        if (!own.isVirtual && !own.secondary)
            interfaces.append(QJsonArray{own.address, own.prefix, own.interface});
    }
    const OsFacts &os = facts.os;
    return {{"os", QJsonArray{os.id, os.idLike, os.versionId, os.codename, os.architecture}},
            {"cores", facts.cores},
            {"memory", facts.memory},
            {"libc", facts.libc},
            {"package_manager", facts.packageManager},
            {"packages", objectOfTexts(facts.installed)},
            {"addresses", QJsonArray::fromStringList(facts.addresses)},
            {"first_of_subnet", objectOfTexts(facts.firstOfSubnet)},
            {"interfaces", interfaces},
            {"disks", disks}};
}

HostFacts recalledFacts(const QString &host, const QJsonObject &remembered)
{
    HostFacts facts;
    facts.host = host;
    const QStringList os = remembered[u"os"].toVariant().toStringList();
    facts.os = {os.value(0), os.value(1), os.value(2), os.value(3), {}, os.value(4)};
    facts.cores = remembered[u"cores"].toInt();
    facts.memory = remembered[u"memory"].toInteger();
    facts.libc = remembered[u"libc"].toString();
    facts.packageManager = remembered[u"package_manager"].toString();
    const QVariantMap packages = remembered[u"packages"].toVariant().toMap();
    for (const auto &[package, version] : packages.asKeyValueRange())
        facts.installed.insert(package, version.toString());
    facts.addresses = ipAddressesIn(remembered[u"addresses"]);
    for (const QString &address : std::as_const(facts.addresses)) {
        if (const QString first = remembered[u"first_of_subnet"][address].toString(); facts.addresses.contains(first))
            facts.firstOfSubnet.insert(address, first);
    }
    const QJsonArray interfaces = remembered[u"interfaces"].toArray();
    for (const QJsonValue own : interfaces) {
        if (facts.addresses.contains(own[0].toString()))
            facts.network.interfaces.push_back({own[2].toString(), own[0].toString(), own[1].toInt()});
    }
    const QJsonArray disks = remembered[u"disks"].toArray();
    for (const QJsonValue disk : disks) {
        facts.mounts.push_back({disk[0].toString(), disk[2].toString(), disk[3].toString(), {}, disk[4].toInteger()});
        if (disk[1].toInteger() > 0) {
            BlockDevice &device = facts.devices.emplace_back();
            device.path = disk[0].toString();
            device.size = disk[1].toInteger();
        }
    }
    return facts;
}

} // namespace howdah
