#pragma once

#include "ui/document/cluster_monitor.h"
#include "ui/document/comparison.h"
#include "ui/document/deployment.h"
#include "ui/document/host_check.h"
#include "ui/document/operations.h"
#include "ui/document/project_document.h"
#include "ui/document/protection_watch.h"
#include "ui/document/questions/window_interaction.h"
#include "ui/document/secrets/secret_vault.h"

namespace howdah::ui {

/// How a window reaches hosts and secrets; the defaults are a DBA's desk, tests and the demo narrow them.
struct Access {
    QString knownHostsFile;                 ///< "" = ~/.ssh/known_hosts
    QString secretsFile;                    ///< "" = the keychain, or where there is none the sealed file
    TransportFactory connect;               ///< absent = SSH
    std::shared_ptr<SecretStore> secrets{}; ///< absent = by secretsFile
    TransportFactory connectUnattended{}; ///< asks no person anything; absent = `connect`, or where that is absent SSH
};

/// What Monitor found wrong with the cluster.
struct SeenFault {
    bool isProblem = false; ///< otherwise a warning
    QString verdict;        ///< "needs attention"
};

/// The result of the last test on the Backups page.
struct BucketTest {
    BackupSettings settings;
    std::vector<PreflightItem> items;
    QDateTime when; ///< UTC; invalid = there was none
};

/// Everything that the pages of one window share: the project, its secrets, what is known of its hosts, and the work under way.
/// A page is handed a Workspace, reads values from it, follows their signals, and edits through the document.
class Workspace final : public QObject {
    Q_OBJECT

public:
    explicit Workspace(Access access = {}, QObject *parent = nullptr);
    ~Workspace() override;

    ProjectDocument document;
    SecretVault vault;
    HostKnowledge knowledge;
    std::shared_ptr<WindowInteraction> interaction;

private:
    Access access_;

public:
    HostCheck check;
    Comparison comparison;
    Deployment deployment;
    ClusterMonitor monitor;
    Operations operations;
    ProtectionWatch protection{*this};

    /// Another project: everything that was known of the last one's hosts is forgotten, its secrets are closed. Not while work is under way.
    void reset(const Project &project, const QString &path, bool modified);

    /// An edit for what a run has already changed in the cluster. The project is then saved, because an older file would undo the change.
    void recordInProject(const QString &title, const std::function<void(Project &)> &change);

    [[nodiscard]] const Access &access() const { return access_; }
    /// The project's secrets, with those added that Howdah makes by itself and that were missing; what was made is stored.
    [[nodiscard]] Secrets completedSecrets();
    /// Compares the project with its hosts. Beside that the store is read again: where another program changed the secrets meanwhile, the
    /// vault no longer agrees with what was compared.
    void compare();
    /// Whether compare() is due: there is no comparison, or the project, the secrets or the hosts have changed since, or it has expired.
    [[nodiscard]] bool needsComparison() const;
    /// Labels of secrets that only the DBA knows and that are missing: without them nothing can be planned.
    [[nodiscard]] QStringList missingSecrets() const;
    /// Has a deployment or an operation of this window ended since? What was seen of the hosts before is old.
    [[nodiscard]] bool hasChangedHostsSince(const QDateTime &then) const;
    /// Whether a deployment of this window has since succeeded and left nothing to do.
    [[nodiscard]] bool hasDeployedSince(const QDateTime &then) const { return deployed_.isValid() && then < deployed_; }
    /// Does the project ask anything else of its hosts than this one did?
    [[nodiscard]] bool hasChangedDesignSince(Project then) const;
    /// Was this cluster ever seen with a leader, by this window or an earlier one?
    [[nodiscard]] bool hasServed() const { return served_ || !monitor.lastLeader().isEmpty(); }
    void setServed(bool served) { served_ = served; }
    /// At Monitor's last look, unless a deployment has ended since.
    [[nodiscard]] const std::optional<SeenFault> &seenFault() const { return seenFault_; }
    void setSeenFault(std::optional<SeenFault> fault);
    /// Has a deployment begun and not finished? It may have been started by another window or computer.
    [[nodiscard]] bool hasUnfinishedDeployment() const { return unfinished_; }
    void setUnfinishedDeployment(bool unfinished);
    /// The keys of the settings that differ from the last deployment, as far as that was read.
    [[nodiscard]] const QStringList &undeployedKeys() const { return undeployed_; }
    void setUndeployedKeys(const QStringList &keys);
    [[nodiscard]] const BucketTest &bucketTest() const { return bucketTest_; }
    void setBucketTest(BucketTest test) { bucketTest_ = std::move(test); }
    /// In read-only mode, nothing that writes starts automatically.
    [[nodiscard]] bool isReadOnly() const { return readOnly_; }
    void setReadOnly(bool readOnly) { readOnly_ = readOnly; }
    /// Is any work under way that a closing window would end, or would no longer look at?
    [[nodiscard]] bool isBusy() const;

Q_SIGNALS:
    void seenFaultChanged(); ///< or hasUnfinishedDeployment()
    void undeployedKeysChanged();
    void saveRequested();
    void wasReset(); ///< it holds another project

private:
    std::optional<SeenFault> seenFault_;
    QStringList undeployed_;
    BucketTest bucketTest_;
    Secrets comparedSecrets_; ///< those of the last compare()
    QDateTime changedHosts_;
    QDateTime deployed_;
    bool served_ = false;
    bool unfinished_ = false;
    bool readOnly_ = false;
};

} // namespace howdah::ui
