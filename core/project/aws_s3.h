#pragma once

#include "core/project/project.h"

namespace howdah {

/// "s3.eu-central-1.amazonaws.com"; without a region, the global endpoint.
[[nodiscard]] QString awsEndpoint(const QString &region);

/// The settings with the endpoint, port, address style and CA that AWS S3 has in their region.
[[nodiscard]] S3Settings asAwsS3(S3Settings s3);

/// True if bucket, region and credentials describe the repository completely.
[[nodiscard]] inline bool isAwsS3(const S3Settings &s3)
{
    return s3 == asAwsS3(s3);
}

} // namespace howdah
