#pragma once

#include "core/adopt/found_server.h"
#include "core/facts/facts.h"
#include "core/remote/transport.h"

#include <QCoreApplication>

namespace howdah {

struct AdoptText {
    Q_DECLARE_TR_FUNCTIONS(howdah::Adoption)
};

/// Which hosts shall be a cluster, as SSH finds them.
struct AdoptionWish {
    QStringList members; ///< the primary, its standbys, and hosts without a server, which get a copy
    QStringList balancers{};
    SshAccess ssh{};
    QString cluster = QStringLiteral("prod");
    int port = 5432;
};

struct FoundHost {
    QString address; ///< as the wish has it
    HostFacts facts;
    FoundServer server;
};

/// A project that says what the servers do now. Deploying it takes them over.
struct Adoption {
    Project project;
    std::vector<Error> obstacles; ///< with any of these the project is of no use
    QStringList notes;            ///< what was found, what will change, and what clients will notice
};

/// Asks every host, and changes none. Errors: of the first that cannot be asked.
[[nodiscard]] Result<Adoption> readForAdoption(const AdoptionWish &wish, const TransportFactory &connect,
                                               const QString &knownHostsFile, const std::stop_token &stop);

/// Pure, but for the project's id.
[[nodiscard]] Adoption adoptionOf(const AdoptionWish &wish, const std::vector<FoundHost> &hosts);

} // namespace howdah
