#pragma once

#include "core/plan/context.h"
#include "core/plan/plan_builder.h"

namespace howdah {

/// What becomes of the voters of an etcd that runs. Each change goes through one that serves, so that the quorum is never given up.
struct EtcdVoters {
    QJsonArray running;           ///< as etcd lists them; empty when none answers
    const Host *server = nullptr; ///< serves with the quorum and stays; null: the list cannot be changed now
    std::vector<const Host *>
        joining;         ///< of the project, and no member yet, or one whose data are gone, or that has a new address
    QStringList leaving; ///< peer URLs of members that the project does not have, or that join anew
    std::vector<const Host *> learners; ///< that a cut run left without a vote

    [[nodiscard]] bool isJoining(const Host &host) const;
    [[nodiscard]] bool isToBePromoted(const Host &host) const;
};

[[nodiscard]] EtcdVoters etcdVoters(const PlanContext &context);

/// Refuses what the running etcd could not take: too many at once, or a voter whose disk is only not mounted.
void refuseUnsafeVoters(const PlanContext &context, const EtcdVoters &voters, PlanBuilder &plan);

/// <server>/etcd-members takes off the list who leaves. For each H that joins there are <server>/etcd-add-H before its own step H/etcd, and
/// <server>/etcd-promote-H behind it; one after the other. On hosts that give up the role: H/etcd-stop.
void planEtcdVoters(const PlanContext &context, const EtcdVoters &voters, PlanBuilder &plan);
[[nodiscard]] QString addingStep(const EtcdVoters &voters, const Host &joining);
[[nodiscard]] QString promotingStep(const EtcdVoters &voters, const Host &joining);

/// What the host does to join, before it runs as a service.
void joinEtcd(const PlanContext &context, const EtcdVoters &voters, const Host &host, StepBuilder &step);

[[nodiscard]] bool runsEtcd(const PlanContext &context, const Host &host);
/// Are its settings of this cluster?
[[nodiscard]] bool isOurEtcd(const PlanContext &context, const Host &host);
/// What they say under that key; "" = nothing.
[[nodiscard]] QString etcdSetting(const PlanContext &context, const Host &host, const QByteArray &key);

} // namespace howdah
