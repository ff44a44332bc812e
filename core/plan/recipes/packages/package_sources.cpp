#include "core/plan/recipes/packages/package_sources.h"

#include "core/plan/recipes/packages/additional_sources.h"
#include "core/project/required_secrets.h"

#include <QRegularExpression>
#include <QUrl>

#include <algorithm>

namespace howdah {

namespace {

/// How the host gets to the source.
struct Access {
    QString proxy;
    QString user;
    Secret password;
};

/// In each section, as the file of a repository has it.
void tellYum(const Access &access, ManagedFile &file)
{
    QByteArray more;
    if (!access.proxy.isEmpty())
        more += "proxy=" + access.proxy.toUtf8() + '\n';
    if (!access.user.isEmpty()) {
        more += "username=" + access.user.toUtf8() + "\npassword=" + access.password.reveal() + '\n';
        file.mode = 0600;
    }
    static const QRegularExpression head(QStringLiteral("^[ \\t]*\\[[^\\]\\n]+\\][ \\t]*\\n"),
                                         QRegularExpression::MultilineOption);
    const QString text = QString::fromUtf8(file.content.reveal());
    QByteArray told;
    qsizetype from = 0;
    for (auto each = head.globalMatch(text); !more.isEmpty() && each.hasNext();) {
        const qsizetype end = each.next().capturedEnd();
        told += QStringView(text).mid(from, end - from).toUtf8() + more;
        from = end;
    }
    file.content = Secret(told + QStringView(text).mid(from).toUtf8());
}

QStringList serversIn(const std::vector<ManagedFile> &source)
{
    static const QRegularExpression address(QStringLiteral("\\bhttps?://[^\\s\\]]+"));
    QStringList servers;
    const QString text = source.empty() ? QString() : QString::fromUtf8(source.front().content.reveal());
    for (const QRegularExpressionMatch &match : address.globalMatch(text))
        servers << QUrl(match.captured()).host();
    servers.removeDuplicates();
    return servers;
}

/// In files of their own, for the servers of the sources alone. The login is that of the main source.
std::vector<ManagedFile> aptAccess(const Access &access, const Platform &platform, const QStringList &main,
                                   const QStringList &additional)
{
    QStringList servers = main + additional;
    servers.removeDuplicates();
    QByteArray proxies;
    QByteArray logins;
    for (const QString &server : std::as_const(servers)) {
        for (const char *scheme : {"http", "https"})
            proxies += "Acquire::" + QByteArray(scheme) + "::Proxy::" + server.toUtf8() + " \"" + access.proxy.toUtf8()
                       + "\";\n";
    }
    for (const QString &server : main)
        logins += "machine " + server.toUtf8() + " login " + access.user.toUtf8() + " password "
                  + access.password.reveal() + '\n';
    std::vector<ManagedFile> files;
    if (!access.proxy.isEmpty() && !proxies.isEmpty())
        files.push_back({platform.accessFiles[0], Secret(proxies)});
    if (!access.user.isEmpty() && !logins.isEmpty())
        files.push_back(
            {platform.accessFiles[1], Secret(logins), QStringLiteral("root"), QStringLiteral("root"), 0600});
    return files;
}

std::vector<ManagedFile> wantedSources(const Project &project, const PlanInputs &inputs, const Platform &platform,
                                       const HostFacts &facts)
{
    if (!project.packages.folder.isEmpty())
        return {};
    const bool isYum = facts.packageManager == QLatin1String("dnf");
    std::vector<ManagedFile> files;
    if (platform.source == PackageSource::Pgdg)
        files = isYum ? yumSource(project, platform, facts) : aptSource(platform, facts);
    if (platform.source == PackageSource::Custom)
        files = {{platform.repositoryFile, Secret(project.packages.repository.definition)}};
    if (platform.source == PackageSource::Custom && !inputs.repositoryKey.isEmpty())
        files.push_back({platform.repositoryKeyFile, Secret(inputs.repositoryKey)});
    std::vector<ManagedFile> additional = additionalSources(project, platform, isYum);
    const Access access{project.packages.proxy, project.packages.repository.user,
                        inputs.secrets.value(QLatin1String(secret_name::packages))};
    if (isYum && !files.empty())
        tellYum(access, files.front());
    if (isYum && !additional.empty())
        tellYum({access.proxy, {}, {}}, additional.front());
    if (!isYum)
        std::ranges::copy(aptAccess(access, platform, serversIn(files), serversIn(additional)),
                          std::back_inserter(files));
    files.insert(files.end(), additional.begin(), additional.end());
    return files;
}

} // namespace

std::vector<ManagedFile> packageSources(const Project &project, const PlanInputs &inputs, const Platform &platform,
                                        const HostFacts &facts)
{
    std::vector<ManagedFile> files = wantedSources(project, inputs, platform, facts);
    // What an earlier project said of proxies, logins and additional repositories is no longer so.
    for (const QString &path : platform.accessFiles + QStringList{platform.additionalFile}) {
        const bool isWanted =
            std::any_of(files.begin(), files.end(), [&](const ManagedFile &file) { return file.path == path; });
        if (!isWanted && facts.file(path).kind == FileKind::File && !facts.file(path).empty)
            files.push_back({path, Secret(QByteArray())});
    }
    return files;
}

} // namespace howdah
