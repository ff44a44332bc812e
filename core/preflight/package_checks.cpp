#include "core/preflight/fact_checks.h"

#include "core/facts/host/upstream_version.h"
#include "core/plan/package_folder.h"
#include "core/plan/recipes/packages/additional_sources.h"
#include "core/plan/recipes/packages/required_versions.h"
#include "core/platform/platform.h"
#include "core/preflight/preflight_text.h"
#include "core/project/availability/pooler.h"
#include "core/project/repositories.h"

#include <algorithm>

namespace howdah {

namespace {

/// The repository file that the plan lays down; "" = the packages come from the distribution.
QString sourceFile(const Platform &platform)
{
    switch (platform.source) {
    case PackageSource::Distribution: return {};
    case PackageSource::Pgdg: return platform.pgdgFile;
    case PackageSource::Custom: return platform.repositoryFile;
    }
    return {};
}

/// What an rpm provides, its name does not tell: dnf finds that out when the files are there.
void checkFolder(const PreflightInput &input, const HostFacts &facts, const QStringList &missing, PreflightItems &items)
{
    QStringList absent;
    for (const QString &package : missing) {
        if (facts.packageManager == QLatin1String("apt") && !hasPackage(input.inputs.packages, package))
            absent << package;
    }
    if (absent.isEmpty())
        items.ok(facts.host, "packages",
                 PreflightText::tr("the package directory contains all required packages (%1 to install)")
                     .arg(missing.size()));
    else
        items.problem(
            facts.host, "packages",
            PreflightText::tr("missing from the package directory: %1").arg(absent.join(QStringLiteral(", "))),
            PreflightText::tr("add the missing packages and their dependencies to %1")
                .arg(input.project.packages.folder));
}

void checkHost(const PreflightInput &input, const Host &host, const HostFacts &facts, PreflightItems &items)
{
    const Project &project = input.project;
    const Result<QStringList> wanted = wantedPackages(project, host, facts);
    const Result<Platform> platform = platformFor(project, facts.os);
    if (!wanted || !platform)
        return; // the operating system is not supported, which "os" says
    QStringList missing;
    QStringList unknown;
    for (const QString &package : *wanted) {
        if (facts.installed.contains(package))
            continue;
        missing << package;
        if (!facts.candidates.contains(package))
            unknown << package;
    }
    const QString source = sourceFile(*platform);
    const bool addsRepository =
        std::holds_alternative<Change>(Files{additionalSources(project, *platform, false)}.check(facts));
    const QString names = unknown.join(QStringLiteral(", "));
    if (missing.isEmpty())
        items.ok(host.name, "packages", PreflightText::tr("all packages are installed (%1)").arg(wanted->size()));
    else if (!project.packages.folder.isEmpty())
        checkFolder(input, facts, missing, items);
    else if (facts.packageManager != QLatin1String("apt"))
        return; // asked itself: package_probe.h
    else if (unknown.isEmpty())
        items.ok(host.name, "packages",
                 PreflightText::tr("all packages are available (%1 to install)").arg(missing.size()));
    else if (!facts.hasAllPackageLists)
        items.notChecked(
            host.name, "packages",
            PreflightText::tr("the host has not downloaded all package lists yet; the deployment will do that first"),
            PreflightText::tr("to verify the packages now, run apt-get update on %1 and repeat the checks")
                .arg(host.name));
    else if ((!source.isEmpty() && facts.file(source).kind != FileKind::File) || addsRepository)
        items.notChecked(
            host.name, "packages",
            PreflightText::tr("these packages are not available until the deployment adds their source: %1")
                .arg(names));
    else
        items.problem(host.name, "packages", PreflightText::tr("no package source on the host provides %1").arg(names),
                      PreflightText::tr("run apt-get update on the host if its package lists are outdated; otherwise "
                                        "add a source that provides %1, or change the project")
                          .arg(unknown.size() == 1 ? PreflightText::tr("it") : PreflightText::tr("them")));
}

void checkKnownDefects(const PreflightInput &input, const Host &host, const HostFacts &facts, PreflightItems &items)
{
    const Project &project = input.project;
    const Result<Platform> platform = platformFor(project, facts.os);
    if (!platform)
        return;
    const auto isOlderThan = [&](const QVersionNumber &fixed, Component component) {
        const QVersionNumber version = packagedVersion(project, input.inputs, *platform, facts, component);
        return !version.isNull() && version < fixed;
    };
    const QString hint = PreflightText::tr("install a later version, for example with packages.source set to pgdg");
    const bool poolsTransactions = runsPooler(project, host) && project.pooler.mode == PoolMode::Transaction;
    if (poolsTransactions && isOlderThan({1, 26, 2}, Component::PgBouncer))
        items.warning(host.name, "package-defect",
                      PreflightText::tr("with PgBouncer before 1.26.2, a client in transaction mode can run SQL as "
                                        "another user (CVE-2026-145683), unless the package has a backported fix"),
                      PreflightText::tr("install a fixed package, or set pooler.mode to session"));
    if (poolsTransactions && isOlderThan({1, 22, 1}, Component::PgBouncer))
        items.warning(host.name, "package-defect",
                      PreflightText::tr("PgBouncer before 1.22.1 can keep a server connection after COPY, which "
                                        "exhausts the pool and prevents a pause"),
                      hint);
    const bool usesSftp = std::ranges::any_of(repositoriesOf(project),
                                              [](const Repository &one) { return one.type == RepositoryType::Sftp; });
    if (host.has(Role::Postgres) && usesSftp && isOlderThan({2, 59}, Component::PgBackRest))
        items.warning(host.name, "package-defect",
                      PreflightText::tr(
                          "with pgBackRest before 2.59, a long backup fails if the SFTP server closes an idle session"),
                      hint);
}

void checkKnownVersions(const PreflightInput &input, const Host &host, const HostFacts &facts, PreflightItems &items)
{
    struct KnownSeries {
        Component component;
        const char *program;
        QVersionNumber newest; ///< without the segments that compatible releases change
    };
    static const std::vector<KnownSeries> known{{Component::Patroni, "Patroni", {5}},
                                                {Component::Etcd, "etcd", {3, 7}},
                                                {Component::PgBackRest, "pgBackRest", {2}}};
    const Result<Platform> platform = platformFor(input.project, facts.os);
    const Result<QStringList> wanted = wantedPackages(input.project, host, facts);
    if (!platform || !wanted)
        return;
    for (const auto &[component, program, newest] : known) {
        const QString package = platform->packagesOf(component).value(0);
        QVersionNumber version = packagedVersion(input.project, input.inputs, *platform, facts, component);
        if (version.isNull()) // a source that the deployment adds can only offer a later one
            version = upstreamVersion(facts.candidates.value(package));
        if (wanted->contains(package) && version > newest && !newest.isPrefixOf(version))
            items.warning(
                host.name, "unknown-version",
                PreflightText::tr("%1 %2 is newer than version %3, the latest that this release of Howdah knows")
                    .arg(QLatin1String(program), version.toString(), newest.toString()),
                PreflightText::tr("upgrade Howdah, or try this version on a test cluster first"));
    }
}

} // namespace

void fact_check::packages(const PreflightInput &input, PreflightItems &items)
{
    for (const Host &host : input.project.hosts) {
        if (const auto facts = input.facts.constFind(host.name); facts != input.facts.constEnd()) {
            checkHost(input, host, *facts, items);
            checkKnownDefects(input, host, *facts, items);
            checkKnownVersions(input, host, *facts, items);
        }
    }
}

} // namespace howdah
