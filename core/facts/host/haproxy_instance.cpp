#include "core/facts/host/haproxy_instance.h"

#include <QRegularExpression>

namespace howdah {

namespace {

QString haproxyFileText(const QString &path, const HostFacts &facts)
{
    const FileFact &file = facts.file(path);
    return file.content ? QString::fromUtf8(file.content->reveal()) : QString();
}

/// The mark is the first line of templates/haproxy.cfg. Hosts of every release have it, so it never changes.
HaproxyInstance configuredHaproxy(HaproxyInstance instance, const HostFacts &facts)
{
    static const QRegularExpression mark(QStringLiteral(R"(HAProxy of cluster ([a-z][a-z0-9_-]*)\.)"));
    static const QRegularExpression socket(QStringLiteral(R"(^[ \t]*stats socket (\S+))"),
                                           QRegularExpression::MultilineOption);
    const QString text = haproxyFileText(instance.config, facts);
    instance.cluster = mark.match(text).captured(1);
    if (instance.isPackaged)
        instance.socket = socket.match(text).captured(1);
    return instance;
}

bool isPackagedHaproxyInUse(const HaproxyInstance &packaged, const HostFacts &facts)
{
    static const QRegularExpression proxy(QStringLiteral(R"(^[ \t]*(?:frontend|listen|backend)[ \t])"),
                                          QRegularExpression::MultilineOption);
    // The facts have no content of a link or of a very large file. Neither comes from Howdah or from the package.
    const FileFact &file = facts.file(packaged.config);
    const bool isUnread = file.kind == FileKind::Link || file.size > 1024 * 1024;
    return isUnread || !packaged.cluster.isEmpty() || haproxyConfigText(packaged, facts).contains(proxy);
}

} // namespace

HaproxyInstance packagedHaproxy()
{
    return {QStringLiteral("haproxy.service"), QStringLiteral("/etc/haproxy/haproxy.cfg"), {}, {}, true};
}

// The socket is directly in /run: /run/haproxy belongs to the package's unit, and SELinux lets HAProxy create files in /run.
HaproxyInstance separateHaproxy(const QString &cluster)
{
    const QString name = QStringLiteral("haproxy_") + cluster;
    return {name + QStringLiteral(".service"), QStringLiteral("/etc/haproxy/%1.cfg").arg(name),
            QStringLiteral("/etc/systemd/system/%1.service").arg(name), QStringLiteral("/run/%1.sock").arg(name),
            false};
}

void askForHaproxy(const QString &cluster, FactRequest &request)
{
    const HaproxyInstance packaged = packagedHaproxy();
    const HaproxyInstance separate = separateHaproxy(cluster);
    request.files << packaged.config << separate.config << separate.unitFile;
    request.units << packaged.unit << separate.unit;
    request.files.removeDuplicates();
    request.units.removeDuplicates();
    request.proxies = true;
    request.proxyCluster = cluster;
}

HaproxyInstance haproxyInstance(const QString &cluster, const HostFacts &facts)
{
    const HaproxyInstance separate = configuredHaproxy(separateHaproxy(cluster), facts);
    if (separate.cluster == cluster)
        return separate;
    const HaproxyInstance packaged = configuredHaproxy(packagedHaproxy(), facts);
    if (packaged.cluster == cluster)
        return packaged;
    const bool hasUnit = facts.file(separate.unitFile).kind == FileKind::File;
    return hasUnit || isPackagedHaproxyInUse(packaged, facts) ? separate : packaged;
}

std::vector<HaproxyInstance> otherHaproxyInstances(const QString &cluster, const HostFacts &facts)
{
    static const QRegularExpression separateConfig(QStringLiteral(R"(^/etc/haproxy/haproxy_([a-z0-9_-]+)\.cfg$)"));
    std::vector<HaproxyInstance> others;
    const HaproxyInstance packaged = configuredHaproxy(packagedHaproxy(), facts);
    if (!haproxyInstance(cluster, facts).isPackaged && isPackagedHaproxyInUse(packaged, facts))
        others.push_back(packaged);
    for (auto file = facts.files.cbegin(); file != facts.files.cend(); ++file) {
        const QString name = separateConfig.match(file.key()).captured(1);
        if (name.isEmpty() || name == cluster)
            continue;
        // Without the mark it may be anything, such as a backup copy of haproxy.cfg.
        if (const HaproxyInstance other = configuredHaproxy(separateHaproxy(name), facts); other.cluster == name)
            others.push_back(other);
    }
    return others;
}

QString haproxyConfigText(const HaproxyInstance &instance, const HostFacts &facts)
{
    // The file that an RPM package brings has sample proxies, which nobody uses.
    QString text = facts.untouched.contains(instance.config) ? QString() : haproxyFileText(instance.config, facts);
    for (auto file = facts.files.cbegin(); instance.isPackaged && file != facts.files.cend(); ++file) {
        if (file.key().startsWith(QLatin1String("/etc/haproxy/conf.d/")))
            text += QLatin1Char('\n') + haproxyFileText(file.key(), facts);
    }
    return text;
}

QStringList haproxyAddressesOn(int port, const HaproxyInstance &instance, const HostFacts &facts)
{
    static const QRegularExpression line(QStringLiteral(R"(^[ \t]*(?:bind|stats[ \t]+socket)[ \t]+["']?([^\s#"']+))"),
                                         QRegularExpression::MultilineOption);
    static const QRegularExpression socket(
        QStringLiteral(R"(^(?:(?:ipv|tcp)[46]?@)?\[?([^@/\]]*)\]?:(\d+)(?:-(\d+))?$)"));
    const QString text = haproxyConfigText(instance, facts);
    QStringList addresses;
    for (const QRegularExpressionMatch &found : line.globalMatch(text)) {
        for (const QString &word : found.captured(1).split(QLatin1Char(','))) {
            const QRegularExpressionMatch match = socket.match(word);
            const int first = match.captured(2).toInt();
            if (match.hasMatch() && first <= port && port <= qMax(first, match.captured(3).toInt()))
                addresses << (match.captured(1).isEmpty() ? QStringLiteral("*") : match.captured(1));
        }
    }
    return addresses;
}

} // namespace howdah
