#pragma once

#include "core/base/result.h"
#include "core/base/secret.h"

#include <functional>
#include <vector>

namespace howdah {

/// The value that one host has for a secret.
struct SecretCopy {
    QString host;
    QString path;
    Secret value;
};
using SecretCopies = std::vector<SecretCopy>;

/// Keeps only the copies that pass the test, if any does.
void preferCopies(SecretCopies &copies, const std::function<bool(const SecretCopy &)> &isPreferred);

/// Keeps only the copies with the highest rank.
void keepHighestRanked(SecretCopies &copies, const std::function<qsizetype(const SecretCopy &)> &rankOf);

/// Keeps only the copies of the most frequent value, or of all such values if there is a tie.
void keepMostFrequent(SecretCopies &copies);

/// The value that most hosts have; empty without copies. Error: Blocked, if there is a tie.
[[nodiscard]] Result<Secret> agreedValue(const QString &name, SecretCopies copies);

} // namespace howdah
