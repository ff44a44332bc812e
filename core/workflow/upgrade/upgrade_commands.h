#pragma once

#include "core/workflow/upgrade/upgrade_cluster.h"

namespace howdah {

/// What an upgrade, its check, its rehearsal and its rollback run on the members.
class UpgradeCommands {
public:
    UpgradeCommands(const Snapshot &snapshot, UpgradeState state) : snapshot_(snapshot), state_(std::move(state)) {}

    [[nodiscard]] Command check(const QString &member) const;
    /// `source`: a restored data directory on that member.
    [[nodiscard]] Command rehearse(const QString &member, const QString &source) const;
    /// Removes the member's copy with that suffix, if it has one.
    [[nodiscard]] Command discard(const QString &member, const QString &suffix = upgradingSuffix) const;

    [[nodiscard]] Command writeState(UpgradeState::Phase phase) const;
    [[nodiscard]] Command removeState() const;

    // These run on the leader.
    [[nodiscard]] Command prepare() const;
    [[nodiscard]] Command pause() const;
    /// For a rollback; startLeader() sets them again. If the server does not respond, `rotated` is saved instead; without that, the
    /// passwords that an earlier run has saved remain.
    [[nodiscard]] Command savePasswords(const std::optional<QMap<QString, Secret>> &rotated) const;
    [[nodiscard]] Command runPgUpgrade() const;
    [[nodiscard]] Command send(const QStringList &replicas) const;
    [[nodiscard]] Command printPosition() const;
    [[nodiscard]] Command printSystemIdentifier() const;
    /// Reads the output of printSystemIdentifier(), and runs on an etcd member.
    [[nodiscard]] Command setSystemIdentifier() const;
    /// Also resumes the cluster. `isCertain`: no other member can have become the leader, so the server may start as the primary.
    [[nodiscard]] std::vector<Command> startLeader(bool isCertain) const;

    [[nodiscard]] Command requireRollbackData(const QString &member) const;
    [[nodiscard]] Command stop(const QString &member) const;
    /// Reads the output of printPosition().
    [[nodiscard]] Command requirePosition(const QString &member) const;
    [[nodiscard]] Command copyReplica(const QString &member) const;
    [[nodiscard]] Command receive(const QString &member) const;
    [[nodiscard]] Command swap(const QString &member) const;
    [[nodiscard]] Command startPatroni(const QString &member) const;

    /// Runs on a load balancer.
    [[nodiscard]] Command reconnectPooler() const;

    // These run on the member that is the leader by then.
    [[nodiscard]] Command upgradeStanza() const;
    [[nodiscard]] Command analyze(const QString &member) const;

private:
    [[nodiscard]] Command program(const char *module, const char *mode, const QString &member,
                                  const QJsonObject &more = {}) const;
    [[nodiscard]] Command controlScript(const char *script, const QString &member, int version,
                                        const char *label) const;
    [[nodiscard]] QString bin(const QString &member, int version) const;
    [[nodiscard]] QString data(const QString &member) const;
    [[nodiscard]] int jobs(const QString &member) const;
    [[nodiscard]] QString stoppedFile() const;

    const Snapshot &snapshot_;
    const UpgradeState state_;
};

} // namespace howdah
