#include "ui/document/workspace.h"

#include "core/project/required_secrets.h"
#include "core/remote/ssh/ssh_transport.h"
#include "core/secrets/chosen_secret_store.h"
#include "core/secrets/file_secret_store.h"
#include "core/workflow/deploy/secret_changes.h"

#include <QDateTime>

#include <algorithm>
#include <utility>

namespace howdah::ui {

namespace {

Access completed(Access access, const std::shared_ptr<WindowInteraction> &interaction)
{
    if (!access.connectUnattended)
        access.connectUnattended =
            access.connect ? access.connect : sshTransportFactory(std::make_shared<NoInteraction>());
    if (!access.connect)
        access.connect = sshTransportFactory(interaction);
    if (!access.secrets && !access.secretsFile.isEmpty())
        access.secrets = std::make_shared<FileSecretStore>(access.secretsFile);
    if (!access.secrets)
        access.secrets = makeSecretStore();
    return access;
}

/// By which door each host is entered: what is known of a host holds for one door only.
QMap<QString, QString> doorsOf(const Project &project)
{
    QMap<QString, QString> doors;
    for (const Host &host : project.hosts) {
        const SshAccess ssh = project.sshOf(host);
        doors.insert(host.name, QStringLiteral("%1 %2 %3").arg(host.address, ssh.jumpHost).arg(ssh.port));
    }
    return doors;
}

/// What is new in `now`, or another one than in `before`.
Secrets changedBetween(const Secrets &before, const Secrets &now)
{
    Secrets changed;
    for (auto it = now.cbegin(); it != now.cend(); ++it) {
        if (before.value(it.key()) != it.value())
            changed.insert(it.key(), it.value());
    }
    return changed;
}

} // namespace

Workspace::Workspace(Access access, QObject *parent)
    : QObject(parent),
      interaction(std::make_shared<WindowInteraction>()),
      access_(completed(std::move(access), interaction)),
      check(knowledge, access_.connect, access_.knownHostsFile),
      comparison(knowledge, access_.connect, access_.knownHostsFile),
      deployment(access_.connect, access_.knownHostsFile),
      monitor(access_.connect, access_.knownHostsFile)
{
    vault.setStore(access_.secrets);
    const auto changed = [this] { changedHosts_ = QDateTime::currentDateTimeUtc(); };
    connect(&deployment, &Deployment::finished, this, changed);
    connect(&deployment, &Deployment::finished, this, [this] {
        comparison.setOverwriteUpTo(0);
        comparison.setRevertedDigest({});
        if (!monitor.isWatching())
            seenFault_.reset();
        const std::optional<DeploymentEnd> &end = deployment.end();
        if (end && !end->error && end->left && end->left->isEmpty()) {
            deployed_ = changedHosts_;
            const std::shared_ptr<const ComparedPlan> deployed = deployment.compared();
            if (deployed && knowledge.isRefused(deployed->project.backup))
                knowledge.setRepositoryTried(deployed->project.backup, true);
        }
        vault.open(document.project().id); // the workflow may have changed the store
    });
    connect(&operations, &Operations::ended, this, changed);
    connect(&monitor, &ClusterMonitor::changed, this,
            [this] { served_ = hasServed(); }); // a restart forgets the leader
    connect(&document, &ProjectDocument::changed, &knowledge, [this, doors = doorsOf(document.project())]() mutable {
        QMap<QString, QString> now = doorsOf(document.project());
        QStringList others;
        for (auto it = doors.cbegin(); it != doors.cend(); ++it) {
            if (now.value(it.key()) != it.value())
                others << it.key();
        }
        doors = std::move(now);
        if (!others.isEmpty())
            knowledge.forget(others);
    });
}

Workspace::~Workspace()
{
    // A worker that waits for an answer would keep its thread from ending.
    check.requestStop();
    comparison.requestStop();
    deployment.requestStop();
    operations.requestStop();
    monitor.stop();
    interaction->close();
}

void Workspace::recordInProject(const QString &title, const std::function<void(Project &)> &change)
{
    const Project before = document.project();
    document.edit(title, {}, change);
    if (document.project() != before)
        Q_EMIT saveRequested();
}

bool Workspace::hasChangedHostsSince(const QDateTime &then) const
{
    return changedHosts_.isValid() && then < changedHosts_;
}

bool Workspace::hasChangedDesignSince(Project then) const
{
    then.acceptedWarnings = document.project().acceptedWarnings; // accepting one changes nothing on a host
    return then != document.project();
}

void Workspace::setSeenFault(std::optional<SeenFault> fault)
{
    seenFault_ = std::move(fault);
    Q_EMIT seenFaultChanged();
}

void Workspace::setUnfinishedDeployment(bool unfinished)
{
    if (std::exchange(unfinished_, unfinished) != unfinished)
        Q_EMIT seenFaultChanged();
}

void Workspace::reset(const Project &project, const QString &path, bool modified)
{
    knowledge.clear();
    comparison.clear();
    comparison.setOverwriteUpTo(0);
    deployment.clear();
    operations.clear();
    monitor.clear();
    bucketTest_ = {};
    comparedSecrets_.clear();
    changedHosts_ = {};
    deployed_ = {};
    served_ = false;
    unfinished_ = false;
    seenFault_.reset();
    document.reset(project, path, modified);
    const auto isSuggested = [](const Host &host) { return host.address.isEmpty(); };
    if (path.isEmpty() && !modified && std::ranges::all_of(project.hosts, isSuggested))
        vault.begin(project.id);
    else
        vault.open(project.id);
    Q_EMIT wasReset();
}

void Workspace::setUndeployedKeys(const QStringList &keys)
{
    if (std::exchange(undeployed_, keys) != keys)
        Q_EMIT undeployedKeysChanged();
}

Secrets Workspace::completedSecrets()
{
    Secrets all = vault.secrets();
    all.removeIf([](const auto &secret) { return secret.value().isEmpty(); });
    // What fails here, with the DBA's own CA, fails again in the comparison, which says so.
    static_cast<void>(generateMissingSecrets(document.project(), all));
    Secrets made;
    Secrets renewed; // certificates near their end: these take the place of the old ones
    const Secrets changed = changedBetween(vault.secrets(), all);
    for (auto it = changed.cbegin(); it != changed.cend(); ++it)
        (vault.has(it.key()) ? renewed : made).insert(it.key(), it.value());
    // Stored before anything uses them: a password that is on a host and nowhere else is lost.
    if (!made.isEmpty())
        vault.complete(made);
    if (!renewed.isEmpty())
        vault.set(renewed);
    return vault.secrets();
}

void Workspace::compare()
{
    comparedSecrets_ = completedSecrets();
    comparison.start(document.project(), comparedSecrets_, vault.store(), document.path());
    vault.open(document.project().id);
}

bool Workspace::needsComparison() const
{
    const std::shared_ptr<const ComparedPlan> latest = comparison.latest();
    if (!latest || hasChangedHostsSince(latest->when) || hasChangedDesignSince(latest->project)
        || latest->hasExpired(QDateTime::currentDateTimeUtc()))
        return true;
    // A comparison may renew a certificate in its own copy of the secrets; that must not start the next one.
    return vault.secrets() != comparedSecrets_ && (latest->error || !vault.agreesWith(latest->inputs.secrets));
}

QStringList Workspace::missingSecrets() const
{
    QStringList labels;
    for (const RequiredSecret &required : requiredSecrets(document.project())) {
        if (vault.isRead() && !required.generated && !vault.has(required.name))
            labels << required.label;
    }
    return labels;
}

bool Workspace::isBusy() const
{
    return check.isRunning() || comparison.isRunning() || deployment.isRunning() || !operations.titles().isEmpty();
}

} // namespace howdah::ui
