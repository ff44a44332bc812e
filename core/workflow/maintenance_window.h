#pragma once

#include "core/base/result.h"

#include <QDateTime>

#include <stop_token>

namespace howdah {

/// When hosts may be taken away. It is this computer that waits for it: nothing is scheduled on a host.
struct MaintenanceWindow {
    QDateTime from{};  ///< invalid = now
    QDateTime until{}; ///< no host begins after it; invalid = without an end

    /// Of what people write (readMoment); "" = none. A time without a day is the next such one, for the end the next after the beginning.
    /// Error: Usage.
    [[nodiscard]] static Result<MaintenanceWindow> read(const QString &from, const QString &until,
                                                        const QDateTime &now);

    [[nodiscard]] bool isOver(const QDateTime &now) const { return until.isValid() && now >= until; }
    /// Until it begins. Errors: Cancelled; Blocked where the computer has slept past it: what was meant for the night is not done by day.
    [[nodiscard]] Result<> await(const std::stop_token &stop) const;
};

} // namespace howdah
