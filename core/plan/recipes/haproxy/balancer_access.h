#pragma once

#include "core/base/error.h"
#include "core/facts/facts.h"
#include "core/project/project.h"

namespace howdah {

// PostgreSQL sees the load balancer's address instead of the client's, so rules of pg_hba.conf that depend on the address change their meaning.

/// An error for each of these rules that would let the clients of a load balancer in without a password.
[[nodiscard]] std::vector<Error> passwordlessRules(const QStringList &rules, const Project &project,
                                                   const ClusterFacts &facts);

/// The reject rules of postgres.hba that a client in this network or at this address can bypass through a load balancer.
[[nodiscard]] QStringList bypassedRules(const QString &source, const Project &project, const ClusterFacts &facts);

/// The addresses and networks of other hosts from which this load balancer accepts connections.
[[nodiscard]] QStringList admittedSources(const Project &project, const Host &balancer, const ClusterFacts &facts);

/// Whether every load balancer accepts connections from this address.
[[nodiscard]] bool isAdmitted(const QString &address, const Project &project, const ClusterFacts &facts);

} // namespace howdah
