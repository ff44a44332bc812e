#include "core/preflight/backup/bucket_faults.h"

#include "core/preflight/preflight_text.h"

#include <QDateTime>
#include <QRegularExpression>

#include <cstdlib>

namespace howdah {

namespace {

/// The text of an element of S3's error document, which is flat and small.
QString element(const HttpAnswer &answer, const char *name)
{
    const QRegularExpression pattern(QStringLiteral("<%1>([^<]*)</%1>").arg(QLatin1String(name)));
    return pattern.match(QString::fromUtf8(answer.body)).captured(1).trimmed();
}

QString otherRegion(const HttpAnswer &answer)
{
    const QString told = element(answer, "Region");
    return told.isEmpty() ? QString::fromLatin1(answer.headers.value("x-amz-bucket-region")) : told;
}

BucketFault regionFault(const HttpAnswer &answer, const S3Settings &s3)
{
    const QString region = otherRegion(answer);
    const QString endpoint = element(answer, "Endpoint");
    if (region.isEmpty() || region == s3.region)
        return {PreflightText::tr("bucket %1 is not available at %2%3")
                    .arg(s3.bucket, s3.endpoint,
                         endpoint.isEmpty() ? QString() : PreflightText::tr("; its endpoint is %1").arg(endpoint)),
                PreflightText::tr("set backup.s3.endpoint and backup.s3.region to the bucket's endpoint and region")};
    return {PreflightText::tr("bucket %1 is in region %2, not %3").arg(s3.bucket, region, s3.region),
            PreflightText::tr("set backup.s3.region to %1%2")
                .arg(region, s3.endpoint.contains(s3.region) ? PreflightText::tr(", and use that region's endpoint")
                                                             : QString())};
}

BucketFault clockFault(const HttpAnswer &answer, const QString &host)
{
    const auto time = [](QString text) {
        if (text.size() == 16 && text[8] == QLatin1Char('T')) // 20260101T120000Z
            text = QStringLiteral("%1-%2-%3T%4:%5:%6Z")
                       .arg(text.left(4), text.mid(4, 2), text.mid(6, 2), text.mid(9, 2), text.mid(11, 2),
                            text.mid(13, 2));
        return QDateTime::fromString(text, Qt::ISODate);
    };
    const QDateTime ours = time(element(answer, "RequestTime"));
    const QDateTime theirs = time(element(answer, "ServerTime"));
    QString apart;
    if (ours.isValid() && theirs.isValid())
        apart = PreflightText::tr(" (%1 min %2)")
                    .arg(std::llabs(theirs.secsTo(ours)) / 60)
                    .arg(ours < theirs ? PreflightText::tr("behind") : PreflightText::tr("ahead"));
    return {PreflightText::tr("the clock on %1 differs too much from the S3 server's clock%2").arg(host, apart),
            PreflightText::tr("correct the clock and enable time synchronization (os.time_sync)")};
}

/// The message names the missing permission, which may be one of KMS.
BucketFault accessFault(const HttpAnswer &answer, const S3Settings &s3)
{
    const QString message = element(answer, "Message").left(500);
    QString what = PreflightText::tr("the credentials are valid, but access to bucket %1 was denied").arg(s3.bucket);
    if (!message.isEmpty())
        what += QStringLiteral(": ") + message;
    if (message.contains(QLatin1String("kms"), Qt::CaseInsensitive))
        return {what, PreflightText::tr(
                          "the bucket is encrypted with KMS: allow kms:GenerateDataKey and kms:Decrypt on its key")};
    return {what, PreflightText::tr("the access policy must allow s3:PutObject, s3:GetObject and s3:DeleteObject under "
                                    "the backup path, and s3:ListBucket on the bucket")};
}

std::optional<BucketFault> namedFault(const QString &code, const HttpAnswer &answer, const S3Settings &s3,
                                      const QString &host)
{
    if (code == QLatin1String("RequestTimeTooSkewed"))
        return clockFault(answer, host);
    if (code == QLatin1String("InvalidAccessKeyId"))
        return BucketFault{
            PreflightText::tr("the S3 server does not recognize the access key"),
            PreflightText::tr(
                "correct the secret backup/s3-key; the key may have been deleted or may belong to another provider")};
    if (code == QLatin1String("SignatureDoesNotMatch"))
        return BucketFault{PreflightText::tr("the secret key does not match the access key"),
                           PreflightText::tr("correct the secret backup/s3-key-secret")};
    if (code == QLatin1String("ExpiredToken") || code == QLatin1String("InvalidToken"))
        return BucketFault{
            PreflightText::tr("the S3 credentials are temporary (%1)").arg(code),
            PreflightText::tr("use long-term access keys, or set backup.s3.credentials to instance-role")};
    if (code == QLatin1String("NoSuchBucket"))
        return BucketFault{PreflightText::tr("bucket %1 does not exist at %2").arg(s3.bucket, s3.endpoint),
                           PreflightText::tr("create the bucket (Howdah does not create buckets) or correct "
                                             "backup.s3.bucket; a self-hosted S3 server may need uri_style: path")};
    if (code == QLatin1String("AccessDenied") || code == QLatin1String("AllAccessDisabled"))
        return accessFault(answer, s3);
    if (code == QLatin1String("AuthorizationHeaderMalformed") || code == QLatin1String("PermanentRedirect")
        || code == QLatin1String("TemporaryRedirect") || code == QLatin1String("IllegalLocationConstraintException"))
        return regionFault(answer, s3);
    if (code == QLatin1String("QuotaExceeded") || code == QLatin1String("XMinioStorageFull") || answer.status == 507)
        return BucketFault{PreflightText::tr("the S3 server is out of space (%1)").arg(code),
                           PreflightText::tr("free up space on the server, or raise the bucket's quota")};
    return std::nullopt;
}

} // namespace

std::optional<BucketFault> faultOf(const HttpAnswer &answer, const S3Settings &s3, const QString &host)
{
    if (answer.status >= 200 && answer.status < 300)
        return std::nullopt;
    const QString code = element(answer, "Code");
    if (std::optional<BucketFault> fault = namedFault(code, answer, s3, host))
        return fault;
    if (code.isEmpty() && (answer.status == 301 || answer.status == 307) && !otherRegion(answer).isEmpty())
        return regionFault(answer, s3);
    if (code.isEmpty())
        return BucketFault{
            PreflightText::tr("%1 returned HTTP %2, which is not an S3 response").arg(s3.endpoint).arg(answer.status),
            PreflightText::tr(
                "check that the endpoint is the S3 API (not a console or a proxy) and that its port is %1")
                .arg(s3.port)};
    return BucketFault{
        PreflightText::tr("the S3 server returned error %1: %2").arg(code, element(answer, "Message").left(200)),
        answer.status >= 500 ? PreflightText::tr("this is a server-side error; try again later") : QString()};
}

BucketFault connectionFault(const QString &said, const S3Settings &s3, const QString &host)
{
    const auto contains = [&](const char *pattern) {
        return said.contains(QRegularExpression(QLatin1String(pattern), QRegularExpression::CaseInsensitiveOption));
    };
    const QString server = s3.uriStyle == S3UriStyle::Host ? s3.bucket + QLatin1Char('.') + s3.endpoint : s3.endpoint;
    const QString where = QStringLiteral("%1:%2").arg(server).arg(s3.port);
    if (contains("certificate.*(has )?expired|certificate is not yet valid"))
        return {PreflightText::tr("the certificate of %1 has expired, or the clock on %2 is wrong").arg(where, host),
                PreflightText::tr("renew the server's certificate, or correct the host's clock")};
    if (contains(
            "hostname mismatch|no alternative certificate|does not match target|not valid for|ip address mismatch"))
        return {
            PreflightText::tr("the certificate of %1 does not match the host name").arg(where),
            s3.uriStyle == S3UriStyle::Host
                ? PreflightText::tr("set backup.s3.uri_style to path, or use a certificate for *.%1").arg(s3.endpoint)
                : PreflightText::tr("set backup.s3.endpoint to the host name in the certificate")};
    if (contains("self.signed certificate|unable to get (local )?issuer|unable to verify the first|unknown "
                 "ca|certificate verify failed")
        || (contains("error setting certificate") && !contains("/dev/fd/3"))) // curl, of a host without any authority
        return {PreflightText::tr("%1 does not trust the certificate of %2").arg(host, where),
                s3.caFile.isEmpty()
                    ? PreflightText::tr("set backup.s3.ca_file to the issuing CA's certificate, or check that "
                                        "ca-certificates is installed on the host")
                    : PreflightText::tr("the certificate was not issued by the CA in %1").arg(s3.caFile)};
    if (contains("error setting certificate|error adding trust anchors|no start line|not enough data|cadata|loading "
                 "CAfile|error loading|X509_load_cert"))
        return {PreflightText::tr("could not load the CA certificate in %1").arg(s3.caFile),
                PreflightText::tr("use a PEM file (-----BEGIN CERTIFICATE-----)")};
    if (contains("could not resolve|not known|name resolution|no address associated|getaddrinfo|bio_lookup"))
        return {PreflightText::tr("%1 could not resolve the host name %2").arg(host, server),
                s3.uriStyle == S3UriStyle::Host
                    ? PreflightText::tr("correct backup.s3.endpoint or the host's DNS configuration; if the server has "
                                        "no per-bucket host names, set backup.s3.uri_style to path")
                    : PreflightText::tr("correct backup.s3.endpoint or the host's DNS configuration")};
    if (contains("timed out|timeout"))
        return {PreflightText::tr("the connection from %2 to %1 timed out").arg(where, host),
                PreflightText::tr(
                    "allow TCP port %1 from the PostgreSQL hosts to the S3 server; backups do not use a proxy")
                    .arg(s3.port)};
    if (contains("refused|errno=111"))
        return {PreflightText::tr("%1 refused the connection").arg(where),
                PreflightText::tr("check that the S3 server is running and listening on port %1").arg(s3.port)};
    if (contains("no route|unreachable"))
        return {PreflightText::tr("%1 has no route to %2").arg(host, where),
                PreflightText::tr("make the S3 server reachable from the PostgreSQL hosts")};
    if (contains("wrong version number|record layer|unknown protocol|packet length too long|http request"))
        return {PreflightText::tr("%1 does not accept TLS connections").arg(where),
                PreflightText::tr("backups always use TLS: set backup.s3.port to the server's TLS port")};
    return {PreflightText::tr("%1 could not communicate with %2: %3")
                .arg(host, where, said.isEmpty() ? PreflightText::tr("unknown error") : said.simplified().right(200)),
            {}};
}

} // namespace howdah
