#pragma once

#include <QCoreApplication>

namespace howdah {

/// What is said of files, in the language of the program: one that installs no translator reads English.
struct ReaderText {
    Q_DECLARE_TR_FUNCTIONS(howdah::ProjectReader)
};

} // namespace howdah
