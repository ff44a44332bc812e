#include "ui/wizard/step.h"

#include "core/monitoring/receivers.h"
#include "core/plan/summary/plan_summary.h"
#include "core/project/monitoring/monitoring.h"
#include "core/project/required_secrets.h"
#include "ui/document/open_checks.h"

#include <QCoreApplication>
#include <QTimer>

#include <algorithm>

namespace howdah::ui {

namespace {

struct Text {
    Q_DECLARE_TR_FUNCTIONS(Step)
};

struct Counts {
    int problems = 0;
    int warnings = 0;
};

/// A required field that is still empty is a prompt, not a problem.
bool isUnfilled(const Finding &finding, const Project &project)
{
    if (finding.field == u"cluster")
        return project.cluster.isEmpty();
    for (std::size_t i = 0; i < project.hosts.size(); ++i) {
        if (project.hosts[i].address.isEmpty() && finding.field == QStringLiteral("hosts[%1].address").arg(i))
            return true;
    }
    return project.hosts.empty() && finding.field == u"hosts";
}

Counts countFindings(const Workspace &workspace, const std::function<bool(const Finding &)> &isCounted)
{
    Counts counts;
    for (const Finding &finding : findingsWithHosts(workspace)) {
        if (isCounted(finding) && !isUnfilled(finding, workspace.document.project()))
            ++(finding.severity == Severity::Problem ? counts.problems : counts.warnings);
    }
    return counts;
}

StepStatus withFindings(Step step, const Workspace &workspace, const StepStatus &otherwise)
{
    const Counts counts = countFindings(workspace, [step](const Finding &finding) {
        // The etcd members are chosen on two pages.
        return stepOf(finding.field) == step || (step == Step::Network && finding.rule == u"etcd-voters");
    });
    if (counts.problems > 0)
        return {State::Problem, Text::tr("%n problem(s)", nullptr, counts.problems)};
    if (counts.warnings > 0 && worse(State::Warning, otherwise.state) != otherwise.state)
        return {State::Warning, Text::tr("%n warning(s)", nullptr, counts.warnings)};
    return otherwise;
}

/// Nothing while the store is open or at work.
std::optional<StepStatus> storeStatus(const SecretVault &vault)
{
    if (vault.status() == SecretVault::Status::Open || vault.status() == SecretVault::Status::Busy)
        return std::nullopt;
    return StepStatus{State::NeedsYou, vault.needs() == StoreNeed::Passphrase ? Text::tr("secrets are locked")
                                                                              : Text::tr("secrets not stored yet")};
}

/// Considers the secrets that the user enters on the step's page.
StepStatus withSecrets(Step step, const Workspace &workspace, const StepStatus &otherwise)
{
    const SecretVault &vault = workspace.vault;
    int needed = 0;
    int missing = 0;
    for (const RequiredSecret &secret : requiredSecrets(workspace.document.project())) {
        if (secret.generated || stepOf(secret.name) != step) // a secret's name starts with its section of the project
            continue;
        ++needed;
        missing += vault.has(secret.name) ? 0 : 1;
    }
    const std::optional<StepStatus> store = storeStatus(vault);
    const bool mayBeLockedAway = store && vault.needs() == StoreNeed::Passphrase;
    if (missing > 0 && !mayBeLockedAway)
        return {vault.status() == SecretVault::Status::Busy ? State::Waiting : State::NeedsYou,
                Text::tr("%n secret(s) missing", nullptr, missing)};
    return needed > 0 && store ? *store : otherwise;
}

/// What the Hosts page still asks for; "" = nothing.
QString hostsPrompt(const Project &project)
{
    if (project.hosts.empty())
        return Text::tr("add the hosts");
    if (std::ranges::any_of(project.hosts, [](const Host &host) { return host.address.isEmpty(); }))
        return Text::tr("enter the addresses");
    return project.cluster.isEmpty() ? Text::tr("enter the cluster name") : QString();
}

StepStatus checkStatus(const Workspace &workspace)
{
    const std::vector<Host> &hosts = workspace.document.project().hosts;
    int answered = 0;
    int lost = 0;
    for (const Host &host : hosts) {
        const HostAnswer answer = workspace.knowledge.answer(host.name);
        answered += answer.facts && !answer.error ? 1 : 0;
        lost += answer.error && answer.error->kind != ErrorKind::Cancelled ? 1 : 0;
    }
    if (lost > 0)
        return {State::Problem, Text::tr("no SSH session on %n host(s)", nullptr, lost)};
    const std::vector<OpenCheck> failed = openChecks(workspace, Verdict::Problem);
    if (const auto current = static_cast<int>(std::ranges::count(failed, false, &OpenCheck::isOutdated)); current > 0)
        return {State::Problem, Text::tr("%n check(s) failed", nullptr, current)};
    if (!failed.empty())
        return {State::Warning, Text::tr("check the hosts again")};
    const auto count = static_cast<int>(hosts.size());
    return answered < count ? StepStatus{State::Waiting, Text::tr("%n host(s), not checked", nullptr, count)}
                            : StepStatus{State::Ok, Text::tr("%n host(s), all reached", nullptr, count)};
}

StepStatus hostsStatus(const Workspace &workspace)
{
    const Project &project = workspace.document.project();
    if (const auto questions = static_cast<int>(workspace.interaction->questions().size()); questions > 0)
        return {State::NeedsYou, Text::tr("%n question(s) to answer", nullptr, questions)};
    if (workspace.check.isRunning())
        return {State::Running, Text::tr("checking %n host(s)", nullptr, static_cast<int>(project.hosts.size()))};
    const QString prompt = hostsPrompt(project);
    if (prompt.isEmpty())
        return withFindings(Step::Hosts, workspace, checkStatus(workspace));
    const StepStatus status = withFindings(Step::Hosts, workspace, {State::Waiting, prompt});
    return status.state == State::Problem ? status : StepStatus{State::Waiting, prompt};
}

QString versionLine(const Workspace &workspace)
{
    const Project &project = workspace.document.project();
    int version = project.postgres.version;
    for (const Host *member : project.withRole(Role::Postgres)) {
        if (const HostFacts *facts = workspace.knowledge.facts(member->name); version == 0 && facts != nullptr)
            version = postgresVersionOn(project, facts->os);
    }
    return version == 0 ? Text::tr("automatic version") : Text::tr("version %1").arg(version);
}

QString backupsLine(const BackupSettings &backup)
{
    if (backup.type == RepositoryType::S3)
        return backup.s3.bucket.isEmpty() ? Text::tr("S3, no bucket yet") : Text::tr("S3: %1").arg(backup.s3.bucket);
    if (backup.type == RepositoryType::Azure)
        return QStringLiteral("Azure: ") + backup.azure.container;
    if (backup.type == RepositoryType::Sftp)
        return QStringLiteral("SFTP: ") + backup.sftp.host;
    if (backup.type == RepositoryType::Host)
        return Text::tr("on %1").arg(backup.host.name);
    if (backup.type == RepositoryType::Posix)
        return backup.path;
    return backup.isDeclined ? Text::tr("none") : Text::tr("not chosen yet");
}

QString alertingLine(const Project &project)
{
    if (!exportsMetrics(project) && project.isForeign())
        return Text::tr("not available");
    if (!exportsMetrics(project))
        return project.monitoring.isDeclined ? Text::tr("none") : Text::tr("not chosen yet");
    if (!project.monitoring.prometheus)
        return Text::tr("your own Prometheus");
    std::vector<Receiver> receivers = receiversOf(project.monitoring);
    std::erase(receivers, Receiver::Heartbeat);
    return receivers.size() == 1 ? receiverLabel(receivers.front())
                                 : Text::tr("%n receiver(s)", nullptr, static_cast<int>(receivers.size()));
}

StepStatus alertingStatus(const Workspace &workspace, const QString &line)
{
    const Project &project = workspace.document.project();
    const auto invalid = std::ranges::count_if(monitoringSecrets(project), [&](const RequiredSecret &secret) {
        return workspace.vault.has(secret.name)
               && receiverSecretError(secret.name, workspace.vault.secrets().value(secret.name)).has_value();
    });
    if (invalid > 0)
        return {State::Problem, Text::tr("%n invalid secret(s)", nullptr, static_cast<int>(invalid))};
    return withSecrets(Step::Alerting, workspace, {exportsMetrics(project) ? State::Ok : State::Off, line});
}

/// What is chosen on a page of settings.
QString settingsLine(Step step, const Workspace &workspace)
{
    const Project &project = workspace.document.project();
    if (step == Step::Postgres)
        return versionLine(workspace);
    if (step == Step::Backups)
        return backupsLine(project.backup);
    if (step == Step::Alerting)
        return alertingLine(project);
    if (step > Step::Deploy)
        return {};
    if (project.hosts.empty())
        return Text::tr("not started");
    if (step == Step::Network)
        return Text::tr("etcd tolerates %n failure(s)", nullptr,
                        (static_cast<int>(project.withRole(Role::Etcd).size()) - 1) / 2);
    return project.disks.mode == DiskMode::None
               ? Text::tr("no data disk")
               : Text::tr("%n disk(s) per member", nullptr, static_cast<int>(project.disks.mountPoints.size()));
}

StepStatus settingsStatus(Step step, const Workspace &workspace, const VisitedSteps &visited)
{
    const Project &project = workspace.document.project();
    const QString line = settingsLine(step, workspace);
    if (!visited.contains(step) || project.hosts.empty())
        return {State::Waiting, line};
    if (step == Step::Alerting)
        return withFindings(step, workspace, alertingStatus(workspace, line));
    if (step == Step::Backups && workspace.knowledge.isRefused(project.backup))
        return withFindings(step, workspace, {State::Problem, Text::tr("bucket test failed")});
    return withFindings(step, workspace, withSecrets(step, workspace, {State::Ok, line}));
}

StepStatus planStatus(const Workspace &workspace, const ComparedPlan &compared)
{
    if (!compared.failures.isEmpty())
        return {State::Problem,
                Text::tr("no SSH session on %n host(s)", nullptr, static_cast<int>(compared.failures.size()))};
    if (const int blockers = static_cast<int>(compared.plan.blocked.size()) + (compared.error ? 1 : 0); blockers > 0)
        return {State::Problem, Text::tr("%n blocker(s)", nullptr, blockers)};
    if (const auto open = static_cast<int>(workspace.document.openFindings().size()); open > 0)
        return {State::Warning, Text::tr("%n warning(s) to accept", nullptr, open)};
    if (compared.plan.steps.empty())
        return {State::Ok, Text::tr("no changes")};
    const QString steps = Text::tr("%n step(s)", nullptr, static_cast<int>(compared.plan.steps.size()));
    return compared.plan.losses().empty() ? StepStatus{State::Ok, steps}
                                          : StepStatus{State::Warning, Text::tr("%1, data is erased").arg(steps)};
}

StepStatus reviewStatus(const Workspace &workspace, const VisitedSteps &visited)
{
    if (workspace.comparison.isRunning())
        return {State::Running, Text::tr("comparing")};
    if (const std::optional<StepStatus> store = storeStatus(workspace.vault); store && visited.contains(Step::Review))
        return *store;
    const std::shared_ptr<const ComparedPlan> compared = workspace.comparison.latest();
    if (!compared)
        return {State::Waiting, Text::tr("not compared yet")};
    if (workspace.needsComparison() || !workspace.vault.agreesWith(compared->inputs.secrets)
        || !workspace.missingSecrets().isEmpty())
        return {State::Waiting, Text::tr("needs a new comparison")};
    return planStatus(workspace, *compared);
}

/// A past success is reported only while Monitor has not seen a fault.
StepStatus unlessSeenOtherwise(const QString &success, const Workspace &workspace)
{
    const std::optional<SeenFault> &fault = workspace.seenFault();
    if (!fault)
        return {State::Ok, success};
    return {fault->isProblem ? State::Problem : State::Warning, Text::tr("last seen: %1").arg(fault->verdict)};
}

StepStatus deployStatus(const Workspace &workspace)
{
    if (workspace.deployment.isScheduled())
        return {State::Waiting, Text::tr("scheduled")};
    if (workspace.deployment.isRunning()) {
        const RunSummary &run = workspace.deployment.summary();
        const auto planned = static_cast<int>(workspace.deployment.compared()->plan.steps.size());
        return {State::Running, Text::tr("%1 of %2 steps").arg(run.count(StepState::Finished)).arg(planned)};
    }
    const std::optional<DeploymentEnd> &end = workspace.deployment.end();
    if (!end && workspace.hasUnfinishedDeployment())
        return {State::NeedsYou, Text::tr("interrupted; can be resumed")};
    if (!end)
        return workspace.hasServed() ? unlessSeenOtherwise(Text::tr("deployed earlier"), workspace)
                                     : StepStatus{State::Waiting, Text::tr("no deployment seen")};
    if (end->run && end->run->outcome == RunOutcome::Cancelled)
        return {State::NeedsYou, Text::tr("stopped; can be resumed")};
    if (end->run && end->run->outcome == RunOutcome::Failed)
        return {State::Problem, Text::tr("%n step(s) failed", nullptr, end->run->failed)};
    if (end->isProven())
        return unlessSeenOtherwise(Text::tr("healthy, verified"), workspace);
    if (end->hasSucceeded() && !end->problems.empty())
        return {State::NeedsYou, Text::tr("completed; not healthy")};
    if (end->hasSucceeded())
        return {State::Ok, Text::tr("completed")};
    if (!end->run && end->error && end->error->kind == ErrorKind::Blocked)
        return {State::NeedsYou, Text::tr("not started")};
    return {State::Problem, Text::tr("verification failed")};
}

/// The footer when no visited step needs attention.
StepStatus quietStatus(const Workspace &workspace, const StepStatus &review)
{
    if (!hostsPrompt(workspace.document.project()).isEmpty())
        return {State::Waiting, Text::tr("Enter the cluster name and the address of each host.")};
    if (workspace.deployment.isRunning())
        return {State::Running, workspace.deployment.isScheduled() ? Text::tr("A deployment is scheduled.")
                                                                   : Text::tr("A deployment is running.")};
    if (const std::optional<DeploymentEnd> &end = workspace.deployment.end();
        review.state != State::Ok && end && end->isProven()
        && !workspace.hasChangedDesignSince(workspace.deployment.compared()->project))
        return {State::Waiting, Text::tr("The project is deployed.")};
    if (review.state != State::Ok)
        return {State::Waiting, Text::tr("Review shows every change before it is made.")};
    return {State::Ok, workspace.comparison.latest()->plan.steps.empty() ? Text::tr("The hosts match the project.")
                                                                         : Text::tr("Ready to deploy.")};
}

} // namespace

QString title(Step step)
{
    switch (step) {
    case Step::Hosts: return Text::tr("Hosts");
    case Step::Disks: return Text::tr("Disks");
    case Step::Postgres: return Text::tr("PostgreSQL");
    case Step::Backups: return Text::tr("Backup storage");
    case Step::Network: return Text::tr("Network");
    case Step::Alerting: return Text::tr("Alerting");
    case Step::Review: return Text::tr("Review");
    case Step::Databases: return Text::tr("Databases");
    case Step::Parameters: return Text::tr("Parameters");
    case Step::Deploy: break;
    }
    return Text::tr("Deploy");
}

QString iconName(Step step)
{
    switch (step) {
    case Step::Hosts: return QStringLiteral("computer-laptop");
    case Step::Disks: return QStringLiteral("drive-harddisk");
    case Step::Postgres: return QStringLiteral("server-database");
    case Step::Backups: return QStringLiteral("backup");
    case Step::Network: return QStringLiteral("network-connect");
    case Step::Alerting: return QStringLiteral("alerting");
    case Step::Review: return QStringLiteral("task-complete");
    case Step::Databases: return QStringLiteral("users");
    case Step::Parameters: return QStringLiteral("configure");
    case Step::Deploy: break;
    }
    return QStringLiteral("media-playback-start");
}

Step stepOf(const QString &field)
{
    if (field.contains(QLatin1String(".devices")) || field.startsWith(QLatin1String("disks")))
        return Step::Disks;
    for (const char *layout :
         {"postgres.wal_parent", "postgres.temp_parent", "postgres.tablespaces", "etcd.data_parent"}) {
        if (field.startsWith(QLatin1String(layout)))
            return Step::Disks;
    }
    if (field.startsWith(QLatin1String("hosts")) || field.startsWith(QLatin1String("ssh"))
        || field == QLatin1String("cluster"))
        return Step::Hosts;
    for (const char *users : {"postgres.users", "postgres.private_databases", "postgres.superuser_clients",
                              "postgres.hba", "postgres.ldap", "ldap/"}) {
        if (field.startsWith(QLatin1String(users)))
            return Step::Databases;
    }
    if (field.startsWith(QLatin1String("postgres.parameters")) || field == u"postgres.unmanaged_parameters")
        return Step::Parameters;
    if (field.startsWith(QLatin1String("backup")))
        return Step::Backups;
    if (field.startsWith(QLatin1String("monitoring")) || field.startsWith(QLatin1String("thresholds")))
        return Step::Alerting;
    for (const char *network : {"haproxy", "pooler", "etcd", "security", "postgres.port", "patroni.rest_port"}) {
        if (field.startsWith(QLatin1String(network)))
            return Step::Network;
    }
    return Step::Postgres;
}

StepStatus statusOf(Step step, const Workspace &workspace, const VisitedSteps &visited)
{
    switch (step) {
    case Step::Hosts: return hostsStatus(workspace);
    case Step::Review: return reviewStatus(workspace, visited);
    case Step::Deploy: return deployStatus(workspace);
    default: return settingsStatus(step, workspace, visited);
    }
}

StepStatus overall(const Workspace &workspace, const VisitedSteps &visited)
{
    QMap<Step, StepStatus> statuses;
    for (const Step step : allSteps) {
        if (step != Step::Deploy) // its page reports the run
            statuses.insert(step, statusOf(step, workspace, visited));
    }
    const Counts open =
        countFindings(workspace, [&](const Finding &finding) { return visited.contains(stepOf(finding.field)); });
    for (const State state : {State::Problem, State::NeedsYou, State::Warning}) {
        if (state == State::Warning && open.warnings > 0 && hostsPrompt(workspace.document.project()).isEmpty())
            return {state, Text::tr("%n warning(s) to fix, or to accept in Review.", nullptr, open.warnings)};
        QStringList parts;
        QStringList lines;
        for (auto it = statuses.cbegin(); it != statuses.cend(); ++it) {
            const bool repeats = it.key() == Step::Review && lines.contains(it->line);
            if (it->state == state && !repeats) {
                parts << QStringLiteral("%1: %2").arg(title(it.key()), it->line);
                lines << it->line;
            }
        }
        if (!parts.isEmpty())
            return {state, parts.join(QStringLiteral("; ")) + QLatin1Char('.')};
    }
    return quietStatus(workspace, statuses.value(Step::Review));
}

void followStatus(Workspace &workspace, QObject *receiver, const std::function<void()> &update)
{
    const auto on = [&](const auto *sender, auto signal) { QObject::connect(sender, signal, receiver, update); };
    on(&workspace.document, &ProjectDocument::changed);
    on(&workspace.knowledge, &HostKnowledge::changed);
    on(&workspace.vault, &SecretVault::changed);
    on(&workspace.vault, &SecretVault::statusChanged);
    on(&workspace.check, &HostCheck::runningChanged);
    on(&workspace.comparison, &Comparison::runningChanged);
    on(&workspace.comparison, &Comparison::changed);
    on(&workspace.deployment, &Deployment::started);
    on(&workspace.deployment, &Deployment::finished);
    on(&workspace.operations, &Operations::ended);
    on(&workspace, &Workspace::seenFaultChanged);
    QObject::connect(workspace.interaction.get(), &WindowInteraction::questionsChanged, receiver, update,
                     Qt::QueuedConnection);
    auto *expiry = new QTimer(receiver); // of the comparison
    on(expiry, &QTimer::timeout);
    expiry->start(20'000);
}

} // namespace howdah::ui
