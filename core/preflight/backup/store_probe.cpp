#include "core/preflight/backup/store_probe.h"

#include "core/plan/recipes/pgbackrest/repository_trial.h"
#include "core/preflight/backup/bucket_faults.h"
#include "core/preflight/backup/bucket_probe.h"
#include "core/preflight/preflight_text.h"
#include "core/tools/host_script.h"

#include <QLocale>
#include <QMessageAuthenticationCode>
#include <QRegularExpression>
#include <QUuid>

namespace howdah {

namespace {

struct StoreProbe {
    const Project &project;
    const Repository &repository;
    const HostFacts &facts;
    const PlanInputs &inputs;
    Transport &transport;
    const std::stop_token &stop;

    [[nodiscard]] PreflightItem item(Verdict verdict, const QString &text, const QString &hint = {}) const
    {
        return {facts.host, {}, QStringLiteral("bucket"), verdict, text, hint};
    }
    [[nodiscard]] PreflightItem problem(const BucketFault &fault) const
    {
        return item(Verdict::Problem, QStringLiteral("%1: %2").arg(locationText(repository), fault.text), fault.hint);
    }
    [[nodiscard]] PreflightItem untested() const
    {
        return item(Verdict::NotChecked,
                    PreflightText::tr("%1 has no program to test %2 with; the deployment verifies access")
                        .arg(facts.host, locationText(repository)));
    }
};

/// The S3 probes know only the first repository.
std::vector<PreflightItem> probeS3(const StoreProbe &probe, ProbeDepth depth)
{
    Project project = probe.project;
    static_cast<RepositorySettings &>(project.backup) = static_cast<const RepositorySettings &>(probe.repository);
    PlanInputs inputs;
    inputs.backupCa = caOf(probe.repository, probe.inputs);
    for (const char *name : {secret_name::s3Key, secret_name::s3KeySecret})
        inputs.secrets.insert(QLatin1String(name), probe.inputs.secrets.value(probe.repository.secret(name)));
    const auto run = [&](auto part) { return part(project, probe.facts, inputs, probe.transport, probe.stop); };
    std::vector<PreflightItem> items = run(depth == ProbeDepth::Read ? probeBucketRoute : probeBucket);
    if (depth == ProbeDepth::Policy && !items.empty() && items.front().verdict == Verdict::Ok) {
        const std::vector<PreflightItem> rules = run(probeLifecycle);
        items.insert(items.end(), rules.begin(), rules.end());
    }
    return items;
}

/// From the error output of pgBackRest or sftp, or from Azure's response.
BucketFault storeFault(const QString &said, const StoreProbe &probe)
{
    const auto contains = [&](const char *pattern) {
        return said.contains(QRegularExpression(QLatin1String(pattern)));
    };
    const StoreAddress store = storeAddress(probe.repository);
    if (contains("known hosts failure|Host key verification failed"))
        return {PreflightText::tr("the server's host key is not the one in the project"),
                PreflightText::tr("verify that this is the right server, then put all keys from its "
                                  "/etc/ssh/ssh_host_*_key.pub in backup.sftp.host_key")};
    if (contains("public key authentication failed|Permission denied \\("))
        return {PreflightText::tr("the server rejected the user or the private key"),
                PreflightText::tr("check backup.sftp.user, and store a private key without a passphrase as the secret "
                                  "backup/sftp-key")};
    if (contains("ContainerNotFound|container does not exist"))
        return {PreflightText::tr("the container does not exist"),
                PreflightText::tr("create the container, or correct backup.azure.container")};
    if (contains("HTTP.* 40[13]|azure-key"))
        return {PreflightText::tr("Azure rejected the key"),
                PreflightText::tr("correct the secret backup/azure-key; also check backup.azure.key_type, the "
                                  "account's firewall and the host's clock")};
    if (contains("certificate"))
        return {PreflightText::tr("%1 does not trust the certificate of %2").arg(probe.facts.host, store.host),
                PreflightText::tr("check backup.azure.endpoint, backup.azure.uri_style and backup.azure.ca_file")};
    const QString first = said.section(QLatin1Char('\n'), 0, 0);
    const bool isSilent = first.isEmpty() || first.startsWith(QLatin1String("howdah-error"));
    return {PreflightText::tr("%1 could not communicate with %2: %3")
                .arg(probe.facts.host, QStringLiteral("%1:%2").arg(store.host).arg(store.port),
                     isSilent ? PreflightText::tr("no response") : first.simplified().left(200)),
            PreflightText::tr("check that the server is running, and that every PostgreSQL host can resolve its name "
                              "and connect to its port")};
}

tl::expected<HttpAnswer, PreflightItem> sendToAzure(const StoreProbe &probe, S3Request request)
{
    const AzureSettings &azure = probe.repository.azure;
    const QString server = storeAddress(probe.repository).host;
    const QString account = azure.uriStyle == S3UriStyle::Path ? QLatin1Char('/') + azure.account : QString();
    request.path.prepend((account + QLatin1Char('/') + azure.container).toUtf8());
    request.headers.insert("host",
                           (azure.port == 443 ? server : QStringLiteral("%1:%2").arg(server).arg(azure.port)).toUtf8());
    request = signedAzureRequest(std::move(request), azure.account,
                                 probe.inputs.secrets.value(probe.repository.secret(secret_name::azureKey)),
                                 QDateTime::currentDateTimeUtc().addMSecs(probe.facts.clockSkew));
    const Result<CommandOutput> output =
        probe.transport.run(sendCommand(server, azure.port, request, caOf(probe.repository, probe.inputs)), probe.stop);
    if (!output)
        return tl::unexpected(probe.item(Verdict::NotChecked, output.error().what, output.error().hint));
    if (output->status == noSender)
        return tl::unexpected(probe.untested());
    const std::optional<HttpAnswer> answer = parseHttpAnswer(output->out);
    if (answer && answer->status < 300)
        return *answer;
    const QString said = answer ? QStringLiteral("HTTP %1 %2")
                                      .arg(answer->status)
                                      .arg(QString::fromLatin1(answer->headers.value("x-ms-error-code")))
                                : QString::fromUtf8(output->err).trimmed();
    return tl::unexpected(probe.problem(storeFault(said, probe)));
}

PreflightItem probeAzure(const StoreProbe &probe, ProbeDepth depth)
{
    const QByteArray blob = (probe.repository.path + QStringLiteral("/howdah-preflight-")
                             + QUuid::createUuid().toString(QUuid::WithoutBraces))
                                .toUtf8()
                                .replace("//", "/");
    std::vector<S3Request> requests{
        {"GET", {}, {{"restype", "container"}, {"comp", "list"}, {"maxresults", "1"}}, {}, {}}};
    if (depth != ProbeDepth::Read) {
        requests.push_back(
            {"PUT", blob, {}, {{"content-type", "application/octet-stream"}, {"x-ms-blob-type", "BlockBlob"}}, "test"});
        requests.push_back({"DELETE", blob, {}, {}, {}});
    }
    for (const S3Request &request : requests) {
        if (const auto answer = sendToAzure(probe, request); !answer)
            return answer.error();
    }
    const auto account = sendToAzure(probe, {"GET", {}, {{"restype", "account"}, {"comp", "properties"}}, {}, {}});
    if (account && account->headers.value("x-ms-is-hns-enabled") == "true")
        return probe.problem(
            {PreflightText::tr("the storage account has a hierarchical namespace, so pgBackRest cannot expire backups"),
             PreflightText::tr("use a storage account without a hierarchical namespace")});
    return probe.item(Verdict::Ok, PreflightText::tr("can access %1").arg(locationText(probe.repository)));
}

PreflightItem probeWithClient(const StoreProbe &probe)
{
    const Repository &repository = probe.repository;
    const SftpSettings &sftp = repository.sftp;
    const QByteArray ca = caOf(repository, probe.inputs);
    const bool hasPgbackrest = probe.facts.installed.contains(QStringLiteral("pgbackrest"))
                               && probe.facts.users.contains(QStringLiteral("postgres"));
    if (!hasPgbackrest && repository.type != RepositoryType::Sftp)
        return probe.untested();
    const Command command =
        hasPgbackrest
            ? listTrialRepository(repository, probe.project.cluster, probe.inputs.secrets, ca)
            : Command::script(hostScript("list_sftp.sh"), {sftp.user, inUrl(sftp.host), QString::number(sftp.port)})
                  .as(QString())
                  .withSecretInput(trialInput(repository, probe.inputs.secrets, ca))
                  .shownAs(QStringLiteral("sftp %1@%2").arg(sftp.user, sftp.host));
    const Result<CommandOutput> output = probe.transport.run(command, probe.stop);
    if (!output)
        return probe.item(Verdict::NotChecked, output.error().what, output.error().hint);
    if (output->status == 0)
        return probe.item(Verdict::Ok, PreflightText::tr("can access %1").arg(locationText(repository)));
    const QString said = Redactor(probe.inputs.secrets).redact(QString::fromUtf8(output->err).trimmed());
    // A pgBackRest without SFTP is refused by the plan.
    if (output->status == noSender || said.contains(QLatin1String("'sftp' is not allowed")))
        return probe.untested();
    return probe.problem(storeFault(said, probe));
}

PreflightItem probeAzureOrSftp(const StoreProbe &probe, ProbeDepth depth)
{
    const Repository &repository = probe.repository;
    const bool isAzure = repository.type == RepositoryType::Azure;
    const QString secret = repository.secret(isAzure ? secret_name::azureKey : secret_name::sftpKey);
    if (probe.inputs.secrets.value(secret).isEmpty())
        return probe.item(Verdict::NotChecked,
                          PreflightText::tr("the key for %1 is not in the secret store").arg(locationText(repository)),
                          PreflightText::tr("add %1 to the secret store (--secrets FILE)").arg(secret));
    // A SAS token is part of the URL, which would be visible in the host's process list.
    return isAzure && repository.azure.keyType == AzureKeyType::Shared ? probeAzure(probe, depth)
                                                                       : probeWithClient(probe);
}

} // namespace

S3Request signedAzureRequest(S3Request request, const QString &account, const Secret &key, const QDateTime &when)
{
    request.headers.insert("x-ms-date",
                           QLocale::c().toString(when.toUTC(), u"ddd, dd MMM yyyy HH:mm:ss 'GMT'").toLatin1());
    request.headers.insert("x-ms-version", "2021-06-08");
    const QByteArray length = request.body.isEmpty() ? QByteArray() : QByteArray::number(request.body.size());
    QByteArray text =
        request.method + "\n\n\n" + length + "\n\n" + request.headers.value("content-type") + "\n\n\n\n\n\n\n";
    for (auto header = request.headers.cbegin(); header != request.headers.cend(); ++header) {
        if (header.key().startsWith("x-ms-"))
            text += header.key() + ':' + header.value() + '\n';
    }
    text += '/' + account.toUtf8() + request.path.toPercentEncoding("/");
    for (auto parameter = request.query.cbegin(); parameter != request.query.cend(); ++parameter)
        text += '\n' + parameter.key() + ':' + parameter.value();
    const QByteArray signature =
        QMessageAuthenticationCode::hash(text, QByteArray::fromBase64(key.reveal()), QCryptographicHash::Sha256);
    request.headers.insert("authorization", "SharedKey " + account.toUtf8() + ':' + signature.toBase64());
    return request;
}

std::vector<PreflightItem> probeRepository(const Project &project, const Repository &repository, ProbeDepth depth,
                                           const HostFacts &facts, const PlanInputs &inputs, Transport &transport,
                                           const std::stop_token &stop)
{
    if (storeAddress(repository).protocol.isEmpty())
        return {};
    const StoreProbe probe{project, repository, facts, inputs, transport, stop};
    std::vector<PreflightItem> items = repository.type == RepositoryType::S3
                                           ? probeS3(probe, depth)
                                           : std::vector<PreflightItem>{probeAzureOrSftp(probe, depth)};
    for (PreflightItem &item : items) {
        item.text = withNamesOf(repository, item.text);
        item.hint = withNamesOf(repository, item.hint);
    }
    return items;
}

} // namespace howdah
