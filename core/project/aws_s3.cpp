#include "core/project/aws_s3.h"

namespace howdah {

QString awsEndpoint(const QString &region)
{
    if (region.isEmpty())
        return QStringLiteral("s3.amazonaws.com");
    if (region.startsWith(QLatin1String("cn-")))
        return QStringLiteral("s3.%1.amazonaws.com.cn").arg(region);
    if (region.startsWith(QLatin1String("eusc-")))
        return QStringLiteral("s3.%1.amazonaws.eu").arg(region);
    return QStringLiteral("s3.%1.amazonaws.com").arg(region);
}

S3Settings asAwsS3(S3Settings s3)
{
    const S3Settings standard;
    s3.endpoint = awsEndpoint(s3.region);
    s3.port = standard.port;
    s3.uriStyle = standard.uriStyle;
    s3.caFile.clear();
    return s3;
}

} // namespace howdah
