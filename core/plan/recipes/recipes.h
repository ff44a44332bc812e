#pragma once

#include "core/plan/context.h"
#include "core/plan/plan_builder.h"
#include "core/render/yaml.h"

namespace howdah {

/// What a deployment must not do to a cluster that is there: give it other secrets, another port or another's repository, or forget a member.
void refuseUnsafeChanges(const PlanContext &context, PlanBuilder &plan);

/// Edits that no deployment can apply to a cluster that exists.
void refuseFixedSettings(const PlanContext &context, PlanBuilder &plan);

/// No member has any data, and etcd or the repository tells that there was a cluster: a new one must not take its place.
void refuseToReplaceLostCluster(const PlanContext &context, PlanBuilder &plan);

/// One recipe a component: each adds its steps for every host that the component concerns. Pure, like the planner.

void planOperatingSystem(const PlanContext &context, PlanBuilder &plan); ///< <host>/os, /reboot, /time, /journal
void planFirewall(const PlanContext &context, PlanBuilder &plan);        ///< <host>/firewall
void planPackages(const PlanContext &context, PlanBuilder &plan);        ///< <host>/packages
void planDisks(const PlanContext &context, PlanBuilder &plan);           ///< <host>/disks
void planEtcd(const PlanContext &context, PlanBuilder &plan);            ///< <host>/etcd, <host>/etcd-health
void planRevocation(const PlanContext &context, PlanBuilder &plan);      ///< <host>/etcd-revoked
void planStartFromBackup(const PlanContext &context, PlanBuilder &plan); ///< <leader>/restore
void planOtherServers(const PlanContext &context, PlanBuilder &plan);    ///< <host>/other-servers
void planWatchdog(const PlanContext &context, PlanBuilder &plan);        ///< <host>/watchdog
void planPatroni(const PlanContext &context, PlanBuilder &plan);         ///< <host>/patroni
void planBackups(const PlanContext &context,
                 PlanBuilder &plan); ///< <leader>/repository, /stanza, /first-backup, <host>/backup-schedule
void planPasswords(const PlanContext &context, PlanBuilder &plan);     ///< <leader>/passwords
void planDatabases(const PlanContext &context, PlanBuilder &plan);     ///< <leader>/databases
void planDynamicConfig(const PlanContext &context, PlanBuilder &plan); ///< <leader>/settings, <leader>/dynamic-config
void planRestarts(const PlanContext &context, PlanBuilder &plan);      ///< <host>/address, <host>/libraries
void planOwnSettings(const PlanContext &context, PlanBuilder &plan);   ///< <host>/own-settings
void planLostSlots(const PlanContext &context, PlanBuilder &plan);     ///< <host>/lost-slots
void planHaproxy(const PlanContext &context, PlanBuilder &plan);       ///< <host>/haproxy
void planReloadWatch(const PlanContext &context, PlanBuilder &plan);   ///< <host>/reload-watch

void planRepositoryAccess(const PlanContext &context, PlanBuilder &plan); ///< <host>/repository-access
void planRestoreTests(const PlanContext &context, PlanBuilder &plan);     ///< <host>/restore-test

/// The project's databases, and `postgres` if it gets an extension.
[[nodiscard]] std::vector<Database> deployedDatabases(const PostgresSettings &postgres);

/// Restarts the host, unless nothing on it asks for that when the time has come.
[[nodiscard]] Command rebootIfNeeded();

/// Ends when the host's etcd serves with its quorum, or keeps failing.
[[nodiscard]] Command awaitEtcd(const Project &project);

/// Writes etcd's unit or drop-in, which selects option names by the version that starts. True if the file changes.
bool addEtcdUnitFile(const PlanContext &context, const Host &host, StepBuilder &step);

/// Before etcd is installed: keeps the packaged service from starting at boot until it is configured.
void holdBackPackagedEtcd(const PlanContext &context, const Host &host, StepBuilder &step);

/// What a reload of HAProxy interrupts, for Change::restarts.
[[nodiscard]] QString haproxyReloadInterruption();

/// `pgbackrest stanza-create`, such that it can be cut at any point and repeated.
[[nodiscard]] Command createStanza(const Project &project, const QStringList &options = {});

/// pgBackRest's own configuration of a member; empty when the project has no backups.
[[nodiscard]] std::vector<struct ManagedFile> backupFiles(const PlanContext &context, const Host &host);

/// The dynamic configuration that the project wants in the DCS.
[[nodiscard]] YamlNode::Map dynamicConfig(const PlanContext &context);
/// PostgreSQL's parameters in it.
[[nodiscard]] QMap<QString, QString> wantedParameters(const PlanContext &context);
/// The parameters that the deployment changes in Patroni's configuration, and that take effect only after a restart.
[[nodiscard]] QStringList parametersAwaitingRestart(const PlanContext &context, const HostFacts &leader);
/// What PostgreSQL archives with into the project's repository.
[[nodiscard]] QString archiveCommand(const Project &project);
/// The same, until there is a full backup: what the repository held before PostgreSQL archived to it is cut off from what follows. A shell takes
/// the difference for a comment, and whoever plans next finds it in the DCS.
[[nodiscard]] QString beginningArchiveCommand(const Project &project);
/// What the DCS says that the cluster archives with; "" = not known, or nothing.
[[nodiscard]] QString presentArchiveCommand(const PlanContext &context);
/// Is that `archiveCommand`, or what earlier releases had for it?
[[nodiscard]] bool archivesToRepository(const PlanContext &context);
/// Does the archive go on from what the repository holds? Not when PostgreSQL archived elsewhere, or nowhere, and has made no full backup since.
[[nodiscard]] bool isArchivedTo(const PlanContext &context);

/// Does a running cluster get other parameters or access rules? Then these come before what builds on them: a new member is let in by them, the
/// repository is archived to, an extension finds its library. Else a deployment ends with the dynamic configuration.
[[nodiscard]] bool settingsComeFirst(const PlanContext &context);

/// The steps that must finish before new parameters or access rules reach the DCS.
[[nodiscard]] QStringList settingsPrerequisites(const PlanContext &context);

/// Drains the replicas and pauses the pooler around the steps of planRestarts().
void protectClientsFromRestarts(const PlanContext &context, Plan &plan, const PlanOptions &options);

} // namespace howdah
