#include "core/plan/recipes/packages/package_sources.h"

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

/// In files of their own, for the servers of the source alone.
void tellApt(const Access &access, const Platform &platform, std::vector<ManagedFile> &files)
{
    static const QRegularExpression address(QStringLiteral("\\bhttps?://[^\\s\\]]+"));
    QStringList servers;
    for (auto each = address.globalMatch(QString::fromUtf8(files.front().content.reveal())); each.hasNext();)
        servers << QUrl(each.next().captured()).host();
    servers.removeDuplicates();
    QByteArray proxies;
    QByteArray logins;
    for (const QString &server : servers) {
        for (const char *scheme : {"http", "https"})
            proxies += "Acquire::" + QByteArray(scheme) + "::Proxy::" + server.toUtf8() + " \"" + access.proxy.toUtf8()
                       + "\";\n";
        logins += "machine " + server.toUtf8() + " login " + access.user.toUtf8() + " password "
                  + access.password.reveal() + '\n';
    }
    if (!access.proxy.isEmpty())
        files.push_back({platform.accessFiles[0], Secret(proxies)});
    if (!access.user.isEmpty())
        files.push_back(
            {platform.accessFiles[1], Secret(logins), QStringLiteral("root"), QStringLiteral("root"), 0600});
}

std::vector<ManagedFile> wantedSources(const Project &project, const PlanInputs &inputs, const Platform &platform,
                                       const HostFacts &facts)
{
    if (!project.packages.folder.isEmpty() || platform.source == PackageSource::Distribution)
        return {};
    const bool isYum = facts.packageManager == QLatin1String("dnf");
    std::vector<ManagedFile> files;
    if (platform.source == PackageSource::Pgdg)
        files = isYum ? yumSource(platform, facts) : aptSource(platform, facts);
    else
        files = {{platform.repositoryFile, Secret(project.packages.repository.definition)}};
    if (platform.source == PackageSource::Custom && !inputs.repositoryKey.isEmpty())
        files.push_back({platform.repositoryKeyFile, Secret(inputs.repositoryKey)});
    const Access access{project.packages.proxy, project.packages.repository.user,
                        inputs.secrets.value(QLatin1String(secret_name::packages))};
    if (!files.empty())
        isYum ? tellYum(access, files.front()) : tellApt(access, platform, files);
    return files;
}

} // namespace

std::vector<ManagedFile> packageSources(const Project &project, const PlanInputs &inputs, const Platform &platform,
                                        const HostFacts &facts)
{
    std::vector<ManagedFile> files = wantedSources(project, inputs, platform, facts);
    // What an earlier project said of proxies and logins is no longer so.
    for (const QString &path : platform.accessFiles) {
        const bool isWanted =
            std::any_of(files.begin(), files.end(), [&](const ManagedFile &file) { return file.path == path; });
        if (!isWanted && facts.file(path).kind == FileKind::File && !facts.file(path).empty)
            files.push_back({path, Secret(QByteArray())});
    }
    return files;
}

} // namespace howdah
