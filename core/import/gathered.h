#pragma once

#include "core/import/found_secrets.h"
#include "core/import/key_ledger.h"
#include "core/project/project.h"

namespace howdah::importing {

/// What an import has made of the files so far.
struct Gathered {
    Project project;
    QStringList notes;
    FoundSecrets secrets;
    KeyLedger keys;
    int fullBackups = 0; ///< so many were kept; 0 = for days
};

} // namespace howdah::importing
