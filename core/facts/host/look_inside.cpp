#include "core/facts/host/look_inside.h"

#include "core/base/amount.h"
#include "core/facts/facts_text.h"
#include "core/facts/postgres/data_directory.h"
#include "core/tools/host_script.h"

namespace howdah {

namespace {

/// How the filesystem is mounted so that not even its journal is replayed; "" = no way is known.
QString quietOptions(const QString &filesystem)
{
    const QString common = QStringLiteral("ro,nosuid,nodev,noexec");
    if (filesystem == QLatin1String("xfs"))
        return common + QStringLiteral(",norecovery,nouuid");
    if (filesystem == QLatin1String("ext3") || filesystem == QLatin1String("ext4"))
        return common + QStringLiteral(",noload");
    if (filesystem == QLatin1String("ext2"))
        return common;
    return {};
}

} // namespace

bool canLookInside(const BlockDevice &device)
{
    return device.mountPoints.isEmpty() && device.children.isEmpty() && !quietOptions(device.signature).isEmpty();
}

Command lookInsideCommand(const BlockDevice &device)
{
    return Command::program({QStringLiteral("unshare"), QStringLiteral("--mount"), QStringLiteral("--propagation"),
                             QStringLiteral("private"), QStringLiteral("sh"), QStringLiteral("-eu"),
                             QStringLiteral("-c"), hostScript("look_inside.sh"), QStringLiteral("howdah"), device.path,
                             device.signature, quietOptions(device.signature)})
        .within(std::chrono::seconds(90))
        .shownAs(FactsText::tr("mount %1 read-only, inspect it, unmount").arg(device.path));
}

Result<DiskInside> parseInside(const BlockDevice &device, const QByteArray &output)
{
    DiskInside inside;
    inside.filesystem = device.signature;
    std::vector<RawDataDirectory> found;
    bool whole = false;
    for (const QByteArray &line : output.split('\n')) {
        const QByteArrayList words = line.split(' ');
        const QByteArray &key = words.first();
        const QByteArray value = words.size() > 1 ? words.at(1) : QByteArray();
        if (key == "end")
            whole = true;
        else if (key == "space" && words.size() == 4) {
            const qint64 block = value.toLongLong();
            inside.size = block * words.at(2).toLongLong();
            inside.used = inside.size - block * words.at(3).toLongLong();
        } else if (key == "name")
            inside.names << QString::fromUtf8(QByteArray::fromBase64(value));
        else if (key == "data") {
            found.emplace_back();
            found.back().path = QString::fromUtf8(QByteArray::fromBase64(value));
        } else if (found.empty())
            continue;
        else if (key == "version")
            found.back().version = QByteArray::fromBase64(value).trimmed();
        else if (key == "control")
            found.back().control = QByteArray::fromBase64(value);
        else if (key == "databases")
            found.back().databases = QByteArray::fromBase64(value);
        else if (key == "size" && words.size() == 3)
            found.back().sizes.insert(value.toUInt(), words.at(2).toLongLong() * 1024);
    }
    if (!whole)
        return fail(ErrorKind::Parse, FactsText::tr("The inspection of %1 did not complete").arg(device.path),
                    FactsText::tr("The host may be busy. Try again."));
    for (const RawDataDirectory &raw : found)
        inside.dataDirectories.push_back(readDataDirectory(raw));
    return inside;
}

QStringList insideText(const DiskInside &inside)
{
    QStringList lines;
    for (const DataDirectoryInside &data : inside.dataDirectories) {
        lines << FactsText::tr("PostgreSQL %1 data in %2, system identifier %3, last checkpoint %4")
                     .arg(data.version, data.path, data.systemId.isEmpty() ? FactsText::tr("unknown") : data.systemId,
                          data.lastUsed.isValid() ? data.lastUsed.toString(QStringLiteral("yyyy-MM-dd HH:mm 'UTC'"))
                                                  : FactsText::tr("unknown"));
        QStringList databases;
        for (const DatabaseInside &database : data.databases.value_or(std::vector<DatabaseInside>()))
            databases << (database.size < 0 ? database.name
                                            : QStringLiteral("%1 (%2)").arg(database.name, bytesText(database.size)));
        if (!databases.isEmpty())
            lines << FactsText::tr("databases: %1").arg(databases.join(QStringLiteral(", ")));
    }
    if (inside.dataDirectories.empty())
        lines << (inside.names.isEmpty() ? FactsText::tr("empty file system")
                                         : FactsText::tr("contents: %1").arg(inside.names.join(QStringLiteral(", "))));
    return lines << FactsText::tr("%1 of %2 in use").arg(bytesText(inside.used), bytesText(inside.size));
}

Result<DiskInside> lookInside(const QString &host, const BlockDevice &device, Transport &transport,
                              std::stop_token stop)
{
    const Result<CommandOutput> output = transport.run(lookInsideCommand(device), std::move(stop));
    if (!output)
        return fail(output.error());
    if (output->status != 0)
        return fail(ErrorKind::RemoteExit, FactsText::tr("could not inspect %1 on %2").arg(device.path, host),
                    FactsText::tr(
                        "The file system may be damaged or may not have been unmounted cleanly. Nothing was written."),
                    QString::fromUtf8(output->err.trimmed().split('\n').last()));
    return parseInside(device, output->out);
}

} // namespace howdah
