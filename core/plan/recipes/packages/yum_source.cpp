#include "core/plan/recipes/packages/package_sources.h"

#include "core/plan/recipes/packages/covered_versions.h"
#include "core/project/availability/pooler.h"
#include "core/project/backup_host.h"
#include "core/project/monitoring/monitoring.h"

#include <QRegularExpression>

#include <algorithm>
#include <array>

namespace howdah {

namespace {

/// The hosts that install from a repository.
enum class YumUsers { Postgres, Extras, Epel };

struct YumRepository {
    YumUsers users;
    const char *id;
    const char *title;
    /// Of a repository that has the same packages, in its name or address. %1 = PostgreSQL's version, here and below.
    const char *known;
    const char *address;
    const char *key;
    const char *more = "";
};

constexpr auto pgdgKey =
    "https://download.postgresql.org/pub/repos/yum/keys/PGDG-RPM-GPG-KEY-%3RHEL"; // %3: another architecture has another

// pgBackRest and Patroni lean on EPEL. Of PGDG's extras only what the system has not, or has too old: EL 8's HAProxy is of 2018.
constexpr std::array<YumRepository, 4> yumRepositories{{
    {YumUsers::Postgres, "howdah-pgdg%1", "PostgreSQL %1", R"(pgdg[-_]?%1\b|/%1/redhat/)",
     "https://download.postgresql.org/pub/repos/yum/%1/redhat/rhel-$releasever-$basearch", pgdgKey},
    {YumUsers::Postgres, "howdah-pgdg-common", "PostgreSQL, packages of all versions",
     R"(pgdg[-_]?common|/common/redhat/)",
     "https://download.postgresql.org/pub/repos/yum/common/redhat/rhel-$releasever-$basearch", pgdgKey},
    {YumUsers::Extras, "howdah-pgdg-extras", "PostgreSQL, what its clusters need", R"(pgdg.*extras|/extras/redhat/)",
     "https://download.postgresql.org/pub/repos/yum/extras/redhat/rhel-$releasever-$basearch", pgdgKey,
     "includepkgs=etcd%4\n"},
    {YumUsers::Epel, "howdah-epel", "Extra Packages for Enterprise Linux", R"(epel(?!-?(testing|debug|source|next)))",
     "https://dl.fedoraproject.org/pub/epel/%2/Everything/$basearch",
     "https://dl.fedoraproject.org/pub/epel/RPM-GPG-KEY-EPEL-%2"},
}};

/// Name and addresses of each repository of the host that is switched on, but for ours.
QStringList activeOn(const HostFacts &facts, const QString &ownFile)
{
    static const QRegularExpression section(QStringLiteral("^\\s*\\["), QRegularExpression::MultilineOption);
    static const QRegularExpression off(QStringLiteral("^\\s*enabled\\s*=\\s*(0|no|false|off)\\b"),
                                        QRegularExpression::MultilineOption
                                            | QRegularExpression::CaseInsensitiveOption);
    static const QRegularExpression address(QStringLiteral("^\\s*(baseurl|mirrorlist|metalink)\\s*=.*(\\n[ \\t]+.*)*"),
                                            QRegularExpression::MultilineOption);
    QStringList found;
    for (auto file = facts.files.cbegin(); file != facts.files.cend(); ++file) {
        if (!file.key().startsWith(QLatin1String("/etc/yum.repos.d/")) || file.key() == ownFile || !file->content)
            continue;
        const QStringList parts = QString::fromUtf8(file->content->reveal()).split(section).mid(1);
        for (const QString &part : parts) {
            if (!part.contains(off))
                found << part.section(QLatin1Char(']'), 0, 0) + QLatin1Char(' ') + address.match(part).captured();
        }
    }
    return found;
}

/// dnf reads the metadata of every repository into memory, and a load balancer is usually the smallest host.
bool needsYumRepository(YumUsers users, const Project &project, const Platform &platform, const Host *host)
{
    if (host == nullptr || host->has(Role::Postgres) || !project.packages.extra.isEmpty()
        || ((runsPooler(project, *host) || isBackupHost(project, *host)) && users != YumUsers::Extras))
        return true;
    if (users == YumUsers::Extras)
        return host->has(Role::Etcd) || platform.modules == Modules::On;
    return users == YumUsers::Epel && exportsMetrics(project);
}

} // namespace

std::vector<ManagedFile> yumSource(const Project &project, const Platform &platform, const HostFacts &facts)
{
    const QStringList active = activeOn(facts, platform.pgdgFile);
    const bool isArm = facts.os.architecture == QLatin1String("aarch64");
    const auto filled = [&](const char *text, const QString &version) {
        return QString::fromLatin1(text)
            .replace(QLatin1String("%1"), version)
            .replace(QLatin1String("%2"), platform.release)
            .replace(QLatin1String("%3"), isArm ? QStringLiteral("AARCH64-") : QString())
            .replace(QLatin1String("%4"), platform.modules == Modules::On ? QStringLiteral(" haproxy") : QString());
    };
    QString text = QStringLiteral("# Written by Howdah: the PGDG repositories and their dependencies.\n");
    bool isComplete = true;
    // Installed packages get their updates from a repository that was added earlier.
    const QString present = QString::fromUtf8(facts.file(platform.pgdgFile).content.value_or(Secret()).reveal());
    const QStringList versions = coveredVersions(platform, facts, platform.pgdgFile, QStringLiteral("[howdah-pgdg%1]"));
    for (const YumRepository &one : yumRepositories) {
        const bool isPerVersion = QLatin1String(one.id).contains(QLatin1String("%1"));
        for (const QString &version : isPerVersion ? versions : versions.first(1)) {
            if (!needsYumRepository(one.users, project, platform, project.findHost(facts.host))
                && !present.contains(u'[' + filled(one.id, version) + u']'))
                continue;
            const QRegularExpression known(filled(one.known, version), QRegularExpression::CaseInsensitiveOption);
            if (std::any_of(active.begin(), active.end(), [&](const QString &found) { return found.contains(known); }))
                continue;
            isComplete = false;
            text += QStringLiteral("\n[%1]\nname=%2\nbaseurl=%3\ngpgcheck=1\ngpgkey=%4\n%5")
                        .arg(filled(one.id, version), filled(one.title, version), filled(one.address, version),
                             filled(one.key, version), filled(one.more, version));
        }
    }
    if (isComplete && facts.file(platform.pgdgFile).kind == FileKind::Absent)
        return {};
    return {{platform.pgdgFile, Secret(text)}};
}

} // namespace howdah
