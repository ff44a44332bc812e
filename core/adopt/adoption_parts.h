#pragma once

#include "core/adopt/adoption.h"

namespace howdah {

// The parts of adoptionOf().

/// Settings, databases and slots of the primary, into the project.
void takeServer(const FoundHost &primary, Adoption &adoption);

/// The primary's pg_hba.conf, the listen addresses and the client networks, with a note or an obstacle wherever access would widen.
void takeAccess(const FoundHost &primary, const std::vector<FoundHost> &hosts, Adoption &adoption);

/// Ports and units for Patroni and etcd beside those that the hosts have already, and what a Patroni of before was told.
void takePatroni(const FoundHost &primary, const std::vector<FoundHost> &hosts, Adoption &adoption);

/// What no project can say, and what applications have to do.
void addAdoptionNotes(const FoundHost &primary, const std::vector<FoundHost> &hosts, Adoption &adoption);

} // namespace howdah
