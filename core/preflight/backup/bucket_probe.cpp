#include "core/preflight/backup/bucket_probe.h"

#include "core/base/text_only.h"
#include "core/preflight/backup/bucket_faults.h"
#include "core/preflight/backup/bucket_lifecycle.h"
#include "core/preflight/backup/deletion_result.h"
#include "core/preflight/preflight_text.h"
#include "core/project/required_secrets.h"

#include <QCryptographicHash>
#include <QUuid>

namespace howdah {

namespace {

/// Why there is no answer to judge: the fault is told, or the attempt could not be made.
struct NoAnswer {
    Verdict verdict = Verdict::Problem;
    BucketFault fault;
    int status = 0; ///< HTTP; 0 = no response
};

class Probe {
public:
    Probe(const Project &project, const HostFacts &facts, const PlanInputs &inputs, Transport &transport,
          std::stop_token stop)
        : s3_(project.backup.s3),
          facts_(facts),
          inputs_(inputs),
          transport_(transport),
          stop_(std::move(stop)),
          keys_{inputs.secrets.value(QLatin1String(secret_name::s3Key)),
                inputs.secrets.value(QLatin1String(secret_name::s3KeySecret))}
    {
        QString path = project.backup.path;
        while (path.startsWith(QLatin1Char('/')))
            path.remove(0, 1);
        folder_ = path.isEmpty() || path.endsWith(QLatin1Char('/')) ? path : path + QLatin1Char('/');
        key_ = folder_ + QStringLiteral("howdah-preflight-") + QUuid::createUuid().toString(QUuid::WithoutBraces);
    }

    [[nodiscard]] const QString &key() const { return key_; }
    [[nodiscard]] QByteArray content() const { return "howdah preflight " + key_.right(36).toLatin1(); }

    tl::expected<HttpAnswer, NoAnswer> put()
    {
        // A bucket with object lock takes nothing without its checksum.
        const QByteArray checksum = QCryptographicHash::hash(content(), QCryptographicHash::Md5).toBase64();
        S3Request request{"PUT",
                          objectPath(),
                          {},
                          {{"content-type", "application/octet-stream"}, {"content-md5", checksum}},
                          content()};
        if (!s3_.kmsKeyId.isEmpty()) {
            request.headers.insert("x-amz-server-side-encryption", "aws:kms");
            request.headers.insert("x-amz-server-side-encryption-aws-kms-key-id", s3_.kmsKeyId.toUtf8());
        }
        return send(request);
    }
    tl::expected<HttpAnswer, NoAnswer> get() { return send({"GET", objectPath(), {}, {}, {}}); }
    tl::expected<HttpAnswer, NoAnswer> remove() { return send({"DELETE", objectPath(), {}, {}, {}}); }
    tl::expected<HttpAnswer, NoAnswer> removeVersion(const QByteArray &version)
    {
        return send({"DELETE", objectPath(), {{"versionId", version}}, {}, {}});
    }
    tl::expected<HttpAnswer, NoAnswer> list()
    {
        return send({"GET",
                     bucketPath() + '/',
                     {{"list-type", "2"}, {"delimiter", "/"}, {"prefix", folder_.toUtf8() + "howdah-preflight-"}},
                     {},
                     {}});
    }
    tl::expected<HttpAnswer, NoAnswer> lifecycle()
    {
        return send({"GET", bucketPath() + '/', {{"lifecycle", ""}}, {}, {}});
    }

private:
    [[nodiscard]] QByteArray bucketPath() const
    {
        return s3_.uriStyle == S3UriStyle::Path ? '/' + s3_.bucket.toUtf8() : QByteArray();
    }
    [[nodiscard]] QByteArray objectPath() const { return bucketPath() + '/' + key_.toUtf8(); }

    tl::expected<HttpAnswer, NoAnswer> send(S3Request request)
    {
        const QString server =
            s3_.uriStyle == S3UriStyle::Host ? s3_.bucket + QLatin1Char('.') + s3_.endpoint : s3_.endpoint;
        const QString inUrl = server.contains(QLatin1Char(':')) ? QLatin1Char('[') + server + QLatin1Char(']') : server;
        request.headers.insert("host",
                               (s3_.port == 443 ? inUrl : QStringLiteral("%1:%2").arg(inUrl).arg(s3_.port)).toUtf8());
        const QDateTime hostTime = QDateTime::currentDateTimeUtc().addMSecs(facts_.clockSkew);
        const Command command =
            sendCommand(server, s3_.port, signedRequest(std::move(request), keys_, s3_.region.toUtf8(), hostTime),
                        inputs_.backupCa);
        const Result<CommandOutput> output = transport_.run(command, stop_);
        if (!output)
            return tl::unexpected(NoAnswer{Verdict::NotChecked, {output.error().what, textOnly(output.error().hint)}});
        if (std::optional<HttpAnswer> answer = parseHttpAnswer(output->out)) {
            if (std::optional<BucketFault> fault = faultOf(*answer, s3_, facts_.host))
                return tl::unexpected(NoAnswer{Verdict::Problem, *fault, answer->status});
            return *answer;
        }
        if (output->status == noSender)
            return tl::unexpected(NoAnswer{Verdict::NotChecked,
                                           {PreflightText::tr("%1 has no curl, python3 or openssl to test the bucket "
                                                              "with; access is verified when the stanza is created")
                                                .arg(facts_.host),
                                            {}}});
        QString said = QString::fromUtf8(output->err).trimmed();
        if (said.isEmpty() && (output->status == 124 || output->status == 137))
            said = QStringLiteral("timed out"); // ended by the script's own limit
        return tl::unexpected(NoAnswer{Verdict::Problem, connectionFault(said, s3_, facts_.host)});
    }

    const S3Settings &s3_;
    const HostFacts &facts_;
    const PlanInputs &inputs_;
    Transport &transport_;
    const std::stop_token stop_;
    const S3Keys keys_;
    QString folder_;
    QString key_;
};

PreflightItem itemOf(const QString &host, const QString &act, const NoAnswer &failure)
{
    return {host,
            {},
            QStringLiteral("bucket"),
            failure.verdict,
            QStringLiteral("%1: %2").arg(act, failure.fault.text),
            failure.fault.hint};
}

/// Every member has the bucket's key. What it removes is only safe as an older version that it cannot end, too: tried with the probe's own object.
DeletionResult::Verdict judgeVersions(Probe &probe, const HttpAnswer &put, const QString &host, const S3Settings &s3,
                                      PreflightItems &items)
{
    using enum DeletionResult::Verdict;
    const QByteArray version = put.headers.value("x-amz-version-id");
    if (version.isEmpty() || version == "null") {
        items.warning(
            host, "bucket",
            PreflightText::tr(
                "versioning is disabled on bucket %1: an attacker who compromises a member can delete all backups")
                .arg(s3.bucket),
            PreflightText::tr(
                "enable versioning on the bucket; see the manual for the permissions that the access key needs"));
        return Unversioned;
    }
    const auto ended = probe.removeVersion(version);
    if (ended) {
        items.warning(
            host, "bucket",
            PreflightText::tr("the access key can delete object versions in bucket %1: an attacker who compromises a "
                              "member can delete all backups")
                .arg(s3.bucket),
            PreflightText::tr("revoke s3:DeleteObjectVersion from the access key, because pgBackRest does not need it; "
                              "on MinIO, use a bucket with Object Lock"));
        return KeyDeletes;
    }
    if (put.headers.value("server").startsWith("MinIO")) { // a policy does not prevent its forced deletion
        items.notChecked(
            host, "bucket",
            PreflightText::tr("on MinIO, only Object Lock protects the versions in bucket %1").arg(s3.bucket),
            PreflightText::tr("check that the bucket has a default retention: mc retention info --default"));
        return Unverifiable;
    }
    // Only a refusal proves it; a timeout or a server error does not.
    if (const int status = ended.error().status; status < 400 || status >= 500)
        return Untested;
    items.ok(host, "bucket",
             PreflightText::tr("bucket %1 keeps deleted objects as versions, which the access key cannot delete")
                 .arg(s3.bucket));
    return Protected;
}

void carryOut(Probe &probe, const QString &host, const Project &project, PreflightItems &items)
{
    const S3Settings &s3 = project.backup.s3;
    const auto put = probe.put();
    if (!put)
        return items.add(itemOf(host, PreflightText::tr("writing to bucket %1").arg(s3.bucket), put.error()));

    bool whole = true;
    const auto failed = [&](const QString &act, const NoAnswer &failure) {
        whole = false;
        items.add(itemOf(host, act, failure));
    };
    const auto got = probe.get();
    if (!got)
        failed(PreflightText::tr("reading from bucket %1").arg(s3.bucket), got.error());
    else if (!got->body.contains(probe.content()))
        failed(PreflightText::tr("reading from bucket %1").arg(s3.bucket),
               {Verdict::Problem,
                {PreflightText::tr("the test object differs from the data that was written"),
                 PreflightText::tr("check that the endpoint is a single object store with no cache in front of it")}});
    if (const auto listed = probe.list(); !listed)
        failed(PreflightText::tr("listing bucket %1").arg(s3.bucket), listed.error());
    if (const auto removed = probe.remove(); !removed)
        failed(PreflightText::tr("deleting %1 from bucket %2 (the object was left behind)").arg(probe.key(), s3.bucket),
               removed.error());
    if (!whole)
        return;
    items.ok(
        host, "bucket",
        PreflightText::tr("can write, read, list and delete objects in bucket %1 at %2").arg(s3.bucket, s3.endpoint));
    const DeletionResult result{judgeVersions(probe, *put, host, s3, items), QDateTime::currentDateTimeUtc()};
    if (result.verdict != DeletionResult::Verdict::Untested)
        rememberDeletionResult(project.id, project.backup, result);
}

} // namespace

std::vector<PreflightItem> probeBucket(const Project &project, const HostFacts &facts, const PlanInputs &inputs,
                                       Transport &transport, std::stop_token stop)
{
    PreflightItems items;
    const S3Settings &s3 = project.backup.s3;
    if (project.backup.type != RepositoryType::S3)
        return {};
    if (s3.credentials == S3Credentials::InstanceRole) {
        items.notChecked(
            facts.host, "bucket",
            PreflightText::tr(
                "bucket %1 is accessed with the instance role; access is verified when the stanza is created")
                .arg(s3.bucket));
    } else if (inputs.secrets.value(QLatin1String(secret_name::s3Key)).isEmpty()
               || inputs.secrets.value(QLatin1String(secret_name::s3KeySecret)).isEmpty()) {
        items.notChecked(
            facts.host, "bucket",
            PreflightText::tr("the access keys for bucket %1 are not in the secret store").arg(s3.bucket),
            PreflightText::tr("add backup/s3-key and backup/s3-key-secret to the secret store (--secrets FILE)"));
    } else {
        Probe probe(project, facts, inputs, transport, std::move(stop));
        carryOut(probe, facts.host, project, items);
    }
    return items.take();
}

std::vector<PreflightItem> probeBucketRoute(const Project &project, const HostFacts &facts, const PlanInputs &inputs,
                                            Transport &transport, std::stop_token stop)
{
    const auto listed = Probe(project, facts, inputs, transport, std::move(stop)).list();
    if (listed)
        return {};
    return {itemOf(facts.host, PreflightText::tr("listing bucket %1").arg(project.backup.s3.bucket), listed.error())};
}

std::vector<PreflightItem> probeLifecycle(const Project &project, const HostFacts &facts, const PlanInputs &inputs,
                                          Transport &transport, std::stop_token stop)
{
    const auto rules = Probe(project, facts, inputs, transport, std::move(stop)).lifecycle();
    if (rules)
        return judgeLifecycle(QString::fromUtf8(rules->body), project, facts.host);
    PreflightItems items;
    // 404: the bucket has no rules. 501: the server has no such feature.
    if (const int status = rules.error().status; status != 404 && status != 501)
        items.notChecked(
            facts.host, "bucket",
            PreflightText::tr("could not read the lifecycle rules of bucket %1").arg(project.backup.s3.bucket),
            PreflightText::tr("grant s3:GetLifecycleConfiguration to the access key, or verify that no lifecycle rule "
                              "deletes current objects in %1")
                .arg(project.backup.path));
    return items.take();
}

} // namespace howdah
