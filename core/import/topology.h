#pragma once

#include "core/base/result.h"
#include "core/import/value_reader.h"
#include "core/project/project.h"

namespace howdah::importing {

/// A project is one cluster whose members each have a host and stream directly from the leader. Other topologies are refused.
enum class Topology { StandbyCluster, Citus, Cascading, Delayed, ArchiveOnly, SharedHost, OtherServer };

/// `key`: the setting that asks for the topology.
[[nodiscard]] Error unsupported(Topology topology, const ValueReader::Found &at, const QString &key);

/// Whether the key has a value that is not empty or zero. An expression that Howdah cannot evaluate counts as one.
[[nodiscard]] bool isConfigured(const ValueReader &reader, const QString &key);

/// The variables of one member of an Ansible inventory.
[[nodiscard]] Result<> checkMemberVariables(const VariableView &view);

/// Fails if two PostgreSQL members are on the same host.
[[nodiscard]] Result<> checkOneMemberPerHost(const Project &project);

} // namespace howdah::importing
