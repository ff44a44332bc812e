#include "core/plan/recipes/packages/required_versions.h"

#include "core/base/task_table.h"
#include "core/facts/host/upstream_version.h"
#include "core/facts/postgres/running_versions.h"
#include "core/plan/plan_text.h"
#include "core/plan/recipes/patroni/planned_patroni.h"
#include "core/plan/restore/clone_recipe.h"
#include "core/project/availability/patroni_keys.h"
#include "core/project/availability/pooler.h"
#include "core/project/clone/clone_source.h"
#include "core/project/repositories.h"
#include "core/project/site/peer_site.h"
#include "core/resource/act.h"
#include "core/tools/host_script.h"

#include <QRegularExpression>

#include <algorithm>

namespace howdah {

namespace {

struct VersionLimit {
    QVersionNumber version;
    QString reason;        ///< "patroni.quorum_commit", "an SFTP repository"
    QString alternative{}; ///< what to change instead of the version; may be empty
};

/// What a host requires of one program.
struct ProgramLimits {
    Component component;
    QString name;
    QStringList command; ///< prints its version
    std::vector<VersionLimit> least{};
    VersionLimit below{}; ///< the reason is another member and its version
};

/// Earlier versions of PostgreSQL are not checked, because clusters run them with older programs than the release notes name.
constexpr int firstCheckedPostgres = 19;

VersionLimit settingLimit(const QVersionNumber &version, const char *key, const char *without)
{
    return {version, QLatin1String(key), PlanText::tr("set %1 to %2").arg(QLatin1String(key), QLatin1String(without))};
}

VersionLimit postgresLimit(const QVersionNumber &version, int postgres)
{
    return {version, QStringLiteral("PostgreSQL %1").arg(postgres)};
}

QVersionNumber installedVersion(const Platform &platform, const HostFacts &facts, Component component)
{
    return upstreamVersion(facts.installed.value(platform.packagesOf(component).value(0)));
}

QString versionOnMember(const QVersionNumber &version, const Host &member)
{
    return PlanText::tr("a cluster in which %1 runs version %2").arg(member.name, version.toString());
}

/// Failover may not work while Patroni 4 is mixed with a version before 3.1.
void addLimitsOfOtherPatronis(const PlanContext &context, ProgramLimits &limits)
{
    const QVersionNumber transition(3, 1);
    for (const Host *other : context.project.withRole(Role::Postgres)) {
        const QVersionNumber running = runningPatroni(context.factsOf(*other));
        if (!running.isNull() && running < transition)
            limits.below = {QVersionNumber(4), versionOnMember(running, *other)};
        else if (running.majorVersion() >= 4)
            limits.least.push_back({transition, versionOnMember(running, *other)});
    }
}

ProgramLimits patroniLimits(const PlanContext &context, const Host &member)
{
    const PatroniSettings &patroni = context.project.patroni;
    ProgramLimits limits{
        Component::Patroni, QStringLiteral("Patroni"), {QStringLiteral("patroni"), QStringLiteral("--version")}};
    if (const int postgres = context.platformOf(member).postgresVersion; postgres >= firstCheckedPostgres)
        limits.least.push_back(postgresLimit(oldestPatroniFor(firstCheckedPostgres), postgres));
    if (hasPeerSite(context.project))
        limits.least.push_back(settingLimit(QVersionNumber(4), "peer_site", "{}"));
    if (plannedPatroni(context).quorumCommit == QuorumCommit::On)
        limits.least.push_back(settingLimit(oldestPatroniForQuorumCommit(), "patroni.quorum_commit", "false"));
    if (patroni.failsafeMode == FailsafeMode::On)
        limits.least.push_back(settingLimit(QVersionNumber(3), "patroni.failsafe_mode", "unmanaged"));
    if (patroni.primaryStartTimeout) // earlier versions know it only as master_start_timeout
        limits.least.push_back(settingLimit(QVersionNumber(3), "patroni.primary_start_timeout", "unmanaged"));
    if (patroni.synchronousNodeCount)
        limits.least.push_back(settingLimit(QVersionNumber(2), "patroni.synchronous_node_count", "unmanaged"));
    if (const HostFacts &facts = context.factsOf(member); facts.control.isEmpty() && !facts.patroni)
        addLimitsOfOtherPatronis(context, limits);
    return limits;
}

bool isBlockIncrementalConfigured(const PlanContext &context)
{
    return std::any_of(context.facts.begin(), context.facts.end(), [](const HostFacts &facts) {
        const FileFact &config = facts.file(QLatin1String(ClusterPaths::pgbackrestConfig));
        return config.content && config.content->reveal().contains("\nrepo1-block=y\n");
    });
}

ProgramLimits pgbackrestLimits(const PlanContext &context, const Host &member)
{
    const Project &project = context.project;
    ProgramLimits limits{
        Component::PgBackRest, QStringLiteral("pgBackRest"), {QStringLiteral("pgbackrest"), QStringLiteral("version")}};
    std::vector<Repository> repositories = repositoriesOf(project);
    if (&member == context.leader && clonesSource(context))
        repositories.push_back(sourceRepository(project));
    if (repositories.empty())
        return limits;
    if (const int postgres = context.platformOf(member).postgresVersion; postgres >= firstCheckedPostgres)
        limits.least.push_back(postgresLimit({2, 60}, postgres));
    for (const Repository &repository : repositories) {
        if (repository.type == RepositoryType::S3 && repository.s3.bucket.contains(u'.'))
            limits.least.push_back({{2, 58},
                                    PlanText::tr("the dot in the name of bucket %1").arg(repository.s3.bucket),
                                    PlanText::tr("change %1").arg(repository.key("s3.bucket"))});
        if (repository.type == RepositoryType::Host) // the first that takes a backup from a host without the repository
            limits.least.push_back(
                {{2, 55}, PlanText::tr("a backup host"), PlanText::tr("change %1").arg(repository.key("type"))});
        if (repository.type == RepositoryType::Sftp) // SFTP came with 2.46, and known hosts with 2.48
            limits.least.push_back(
                {{2, 48}, PlanText::tr("an SFTP repository"), PlanText::tr("change %1").arg(repository.key("type"))});
    }
    if (clusterService(ServiceId::BackupServer).runsOn(project, member) && parseIpAddress(member.memberAddress()))
        limits.least.push_back({{2, 53},
                                PlanText::tr("backups from a replica that is addressed by its IP address"),
                                PlanText::tr("set %1 to %2").arg(u"backup.from_replica", u"false")});
    if (isBlockIncrementalConfigured(context)) // versions before 2.51 have defects in restoring them
        limits.least.push_back({{2, 51}, PlanText::tr("the cluster's block incremental backups")});
    return limits;
}

/// etcd members must not differ by more than one minor version.
ProgramLimits etcdLimits(const PlanContext &context, const Host &host)
{
    ProgramLimits limits{
        Component::Etcd, QStringLiteral("etcd"), {QStringLiteral("/usr/bin/etcd"), QStringLiteral("--version")}};
    if (context.factsOf(host).unit(context.project.etcdUnit()).active == u"active")
        return limits;
    for (const Host *other : context.project.withRole(Role::Etcd)) {
        const QVersionNumber version =
            installedVersion(context.platformOf(*other), context.factsOf(*other), Component::Etcd);
        const QVersionNumber below(version.majorVersion(), version.minorVersion() + 2);
        if (context.factsOf(*other).hasQuorum() && !version.isNull()
            && (limits.below.version.isNull() || below < limits.below.version))
            limits.below = {below, versionOnMember(version, *other)};
    }
    return limits;
}

/// Only programs that have a limit. The highest of their least versions comes first.
std::vector<ProgramLimits> limitsOn(const PlanContext &context, const Host &host)
{
    std::vector<ProgramLimits> all;
    if (host.has(Role::Postgres))
        all = {patroniLimits(context, host), pgbackrestLimits(context, host)};
    if (host.has(Role::Etcd))
        all.push_back(etcdLimits(context, host));
    if (runsPooler(context.project,
                   host)) // the first with prepared statements in transaction mode, and with auth_dbname
        all.push_back({Component::PgBouncer,
                       QStringLiteral("PgBouncer"),
                       {context.platformOf(host).pgbouncerProgram, QStringLiteral("--version")},
                       {settingLimit({1, 21}, "pooler.enabled", "false")}});
    std::erase_if(all, [](const ProgramLimits &one) { return one.least.empty() && one.below.version.isNull(); });
    for (ProgramLimits &one : all)
        std::ranges::stable_sort(one.least, std::greater(), &VersionLimit::version);
    return all;
}

std::optional<Error> tooOldRefusal(const Host &host, const ProgramLimits &program, const VersionLimit &limit,
                                   const QVersionNumber &packaged, const QVersionNumber &running)
{
    const auto isTooOld = [&](const QVersionNumber &version) { return !version.isNull() && version < limit.version; };
    const QVersionNumber &found = isTooOld(packaged) ? packaged : running;
    if (!isTooOld(found))
        return std::nullopt;
    Advice hint = limit.alternative.isEmpty()
                      ? PlanText::tr("install a later %1 (PGDG has one: set packages.source to pgdg)").arg(program.name)
                      : PlanText::tr("install a later %1 (PGDG has one: set packages.source to pgdg), or %2")
                            .arg(program.name, limit.alternative);
    if (!packaged.isNull() && !isTooOld(packaged))
        hint = advise(PlanText::tr("restart Patroni on %1 to use the installed version, %2: %3"),
                      {host.name, packaged.toString(), taskCommand(TaskId::Update, "PROJECT")});
    return refusal("version-too-old",
                   PlanText::tr("%1 %2 on %3 does not support %4, which requires version %5 or later")
                       .arg(program.name, found.toString(), host.name, limit.reason, limit.version.toString()),
                   hint);
}

/// A vendor's package may have another version number than the program in it.
std::vector<ProgramLimits> limitsToVerify(const PlanContext &context, const Host &host)
{
    const Platform &platform = context.platformOf(host);
    const HostFacts &facts = context.factsOf(host);
    const bool isNewToVendor =
        platform.source == PackageSource::Custom && host.has(Role::Postgres) && facts.control.isEmpty();
    std::vector<ProgramLimits> all = limitsOn(context, host);
    std::erase_if(all, [&](const ProgramLimits &one) {
        return !isNewToVendor && facts.installed.contains(platform.packagesOf(one.component).value(0));
    });
    return all;
}

} // namespace

QVersionNumber packagedVersion(const Project &project, const PlanInputs &inputs, const Platform &platform,
                               const HostFacts &facts, Component component)
{
    const QString package = platform.packagesOf(component).value(0);
    if (facts.installed.contains(package))
        return installedVersion(platform, facts, component);
    if (!project.packages.folder.isEmpty()) {
        const QRegularExpression name(
            QStringLiteral(R"((?:^|/)%1[_-](\d[\d.]*\d)[-+~_])").arg(QRegularExpression::escape(package)));
        QVersionNumber newest;
        for (const CarriedFile &file : inputs.packages)
            newest = std::max(newest, upstreamVersion(name.match(file.name).captured(1)));
        return newest;
    }
    const QVersionNumber offered = upstreamVersion(facts.candidates.value(package));
    if (platform.source == PackageSource::Distribution && project.packages.additional.empty())
        return offered.isNull() ? platform.ownVersions.value(component) : offered;
    const bool hasCustomSource = platform.source == PackageSource::Custom && facts.hasAllPackageLists
                                 && facts.file(platform.repositoryFile).kind == FileKind::File;
    return hasCustomSource ? offered : QVersionNumber();
}

QVersionNumber oldestPatroniFor(int postgres)
{
    switch (postgres) {
    case 15: return {2, 1, 5};
    case 16: return {3, 0, 3};
    case 17: return {4, 0, 0};
    case 18: return {4, 0, 7};
    case 19: return {4, 1, 5}; // the oldest that was tested; it still lacks a fix for unnecessary rewinds
    default: return {};
    }
}

void refuseUnsupportedVersions(const PlanContext &context, PlanBuilder &plan)
{
    QSet<QString> reported; // the other hosts would repeat it
    const auto refuseOnce = [&](const QString &key, const std::optional<Error> &error) {
        if (error && !reported.contains(key)) {
            plan.refuse(*error);
            reported.insert(key);
        }
    };
    for (const Host &host : context.project.hosts) {
        const HostFacts &facts = context.factsOf(host);
        for (const ProgramLimits &program : limitsOn(context, host)) {
            const QVersionNumber packaged =
                packagedVersion(context.project, context.inputs, context.platformOf(host), facts, program.component);
            const QVersionNumber running =
                program.component == Component::Patroni ? runningPatroni(facts) : QVersionNumber();
            for (const VersionLimit &limit : program.least)
                refuseOnce(program.name + limit.reason, tooOldRefusal(host, program, limit, packaged, running));
            if (!program.below.version.isNull() && packaged >= program.below.version)
                refuseOnce(
                    program.name,
                    refusal("version-mismatch",
                            PlanText::tr("%1 %2 on %3 cannot safely join %4")
                                .arg(program.name, packaged.toString(), host.name, program.below.reason),
                            PlanText::tr("update %1 on the other members first, or install a version before %2 on %3")
                                .arg(program.name, program.below.version.toString(), host.name)));
        }
    }
}

void planVersionChecks(const PlanContext &context, PlanBuilder &plan)
{
    for (const Host &host : context.project.hosts) {
        StepBuilder step(stepId(host, "versions"), context.factsOf(host), PlanText::tr("Check the installed versions"));
        step.needs(stepId(host, "packages"));
        for (const ProgramLimits &program : limitsToVerify(context, host)) {
            const QString least = program.least.empty() ? QString() : program.least.front().version.toString();
            const QStringList limits{program.name, least, program.below.version.toString()};
            step.add(Act::always(PlanText::tr("Check the version of %1").arg(program.name),
                                 {Command::script(hostScript("require_version.sh"), limits + program.command)
                                      .shownAs(program.command.join(u' '))}));
        }
        plan.add(std::move(step));
    }
}

QStringList versionSteps(const PlanContext &context)
{
    QStringList steps;
    for (const Host &host : context.project.hosts) {
        if (!limitsToVerify(context, host).empty())
            steps << stepId(host, "versions");
    }
    return steps;
}

} // namespace howdah
