#pragma once

#include "core/base/result.h"
#include "core/base/secret.h"

#include <optional>
#include <vector>

namespace howdah {

/// A named profile of the AWS command line tools.
struct AwsProfile {
    QString name;
    QString region; ///< "" = not set
    Secret accessKey;
    Secret secretKey;
    /// Why the profile cannot be used for backups; the keys are empty then. pgBackRest on the hosts needs keys that do not expire.
    std::optional<Error> unusable;
};

/// The profiles in the text of the credentials file and of the config file, sorted by name. Lines that are not understood are skipped.
[[nodiscard]] std::vector<AwsProfile> parseAwsProfiles(const QByteArray &credentials, const QByteArray &config);

/// Reads ~/.aws/credentials and ~/.aws/config, or the files in AWS_SHARED_CREDENTIALS_FILE and AWS_CONFIG_FILE. Fails if there is no profile.
[[nodiscard]] Result<std::vector<AwsProfile>> readAwsProfiles();

} // namespace howdah
