#pragma once

#include <QCoreApplication>

namespace howdah {

/// Texts for people, in the language of the program: one that installs no translator reads English.
struct RecoveryText {
    Q_DECLARE_TR_FUNCTIONS(howdah::Recovery)
};

} // namespace howdah
