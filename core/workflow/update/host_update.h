#pragma once

#include "core/plan/context.h"
#include "core/plan/plan_builder.h"
#include "core/plan/recipes/unread_settings.h"
#include "core/workflow/host/evacuation.h"

namespace howdah {

/// One host with everything on it, in one interruption.
class HostUpdate {
public:
    HostUpdate(const PlanContext &context, const Host &host, bool system);

    /// Its member or voter does not serve.
    [[nodiscard]] bool isAway() const;
    /// An earlier update has begun here, and has not come to its end.
    [[nodiscard]] bool wasCut() const;
    [[nodiscard]] bool restartsPostgres() const;

    /// Whether the member has clients, and another member can serve them meanwhile.
    [[nodiscard]] bool leavesService() const;

    /// Adds nothing where the host is up to date.
    void addTo(StepBuilder &step);
    /// For that step.
    [[nodiscard]] Evacuation evacuation() const;

private:
    [[nodiscard]] bool restartsEtcd() const;
    [[nodiscard]] bool restartsHaproxy() const;
    [[nodiscard]] bool runsOldPostgres() const;
    [[nodiscard]] bool touches(Component component) const;
    [[nodiscard]] bool upgradesAll() const { return system_ && facts_.upgradable > 0; }
    [[nodiscard]] bool mayReboot() const;
    [[nodiscard]] bool restartsAll() const { return upgradesAll() || mayReboot() || isAway(); }
    [[nodiscard]] bool isOnlyOneWith(Role role) const;

    void addPackages(StepBuilder &step) const;
    void addRestarts(StepBuilder &step) const;
    void addKeepalivedRestart(StepBuilder &step) const;

    const PlanContext &context_;
    const Host &host_;
    const HostFacts &facts_;
    const Platform &platform_;
    QMap<QString, QString> newer_;
    bool system_;
    QString haproxyUnit_;
    UnreadSettings patroni_;
    UnreadSettings etcd_;
    UnreadSettings haproxy_;
    UnreadSettings keepalived_;
};

} // namespace howdah
