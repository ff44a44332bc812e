#pragma once

#include "core/facts/facts.h"

#include <concepts>

namespace howdah {

/// The state of a member's PostgreSQL, in Patroni's words. As text it is only for output; decide with these predicates.
class MemberState : public QString {
public:
    MemberState() = default;
    template <std::convertible_to<QString> Text> MemberState(const Text &text) : QString(text) {}

    /// Before Patroni 3.0.4, a replica that streams is "running" too.
    [[nodiscard]] bool isHealthy() const { return is(u"running") || isStreaming(); }
    [[nodiscard]] bool isStreaming() const { return is(u"streaming"); }
    [[nodiscard]] bool isInArchiveRecovery() const { return is(u"in archive recovery"); }
    [[nodiscard]] bool acceptsConnections() const { return isHealthy() || isInArchiveRecovery(); }
    [[nodiscard]] bool isStarting() const { return is(u"starting"); }
    [[nodiscard]] bool isCatchingUp() const { return isStarting() || isInArchiveRecovery(); }
    [[nodiscard]] bool isBeingCreated() const { return is(u"creating replica"); }
    [[nodiscard]] bool isStopped() const { return is(u"stopped"); }
    /// A start, a restart, a stop or a bootstrap.
    [[nodiscard]] bool hasFailed() const { return contains(u"fail"); }
    [[nodiscard]] bool hasCrashed() const { return is(u"crashed"); }

private:
    [[nodiscard]] bool is(QStringView word) const { return compare(word) == 0; }
};

/// What the host's own Patroni reports; empty if it does not answer.
[[nodiscard]] inline MemberState reportedState(const HostFacts &facts)
{
    return facts.patroni ? facts.patroni->value(u"state").toString() : QString();
}

} // namespace howdah
