#pragma once

#include "core/facts/facts.h"
#include "core/project/project.h"

#include <QDateTime>
#include <QJsonArray>

namespace howdah {

struct ClusterStatus;

/// A host of the project that is not expected to serve.
struct HostAbsence {
    enum class Kind {
        OutOfService,
        Joining, ///< it has not been deployed yet, or is being deployed
        Leaving  ///< it is being removed
    };
    QString host;
    Kind kind = Kind::OutOfService;
    QString who{};          ///< who took it out of service
    QDateTime since{};      ///< UTC
    bool isServing = false; ///< its services are running nevertheless, so its alerts count
};

/// Pure. `status` must have its members and services.
[[nodiscard]] std::vector<HostAbsence> hostAbsences(const Project &project, const ClusterFacts &facts,
                                                    const ClusterStatus &status);

/// Translated: "out of service".
[[nodiscard]] QString absenceText(HostAbsence::Kind kind);
[[nodiscard]] QJsonArray toJson(const std::vector<HostAbsence> &absences);

} // namespace howdah
