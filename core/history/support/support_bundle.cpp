#include "core/history/support/support_bundle.h"

#include "core/cluster/alerts/alerts.h"
#include "core/cluster/journal/cluster_journal.h"
#include "core/cluster/journal/journal_line.h"
#include "core/cluster/status/cluster_status.h"
#include "core/cluster/status/status_json.h"
#include "core/history/history_text.h"
#include "core/history/support/support_masks.h"
#include "core/plan/planner.h"
#include "core/project/cluster_paths.h"
#include "core/project/file/project_file.h"
#include "core/project/secret_parameters.h"
#include "core/project/services.h"
#include "core/run/journal/journal_folder.h"
#include "core/run/survey/host_files.h"
#include "core/run/survey/survey.h"
#include "core/run/survey/watch.h"

#include <QCoreApplication>
#include <QDir>
#include <QJsonDocument>
#include <QProcess>
#include <QRegularExpression>
#include <QSaveFile>
#include <QTemporaryDir>

#include <algorithm>
#include <future>

namespace howdah {

namespace {

constexpr int bundledLogLines = 2000;
constexpr std::size_t bundledRuns = 5;

QString jsonFileText(const QJsonObject &json)
{
    return QString::fromUtf8(QJsonDocument(json).toJson());
}

void addStatus(SupportBundle &bundle, const Project &project, const Survey &found)
{
    const ClusterStatus status = clusterStatus(project, found.facts);
    const std::vector<Alert> alerts =
        alertsOf({project, status, found.facts, found.failures, QDateTime::currentDateTimeUtc()});
    bundle.files.insert(QStringLiteral("status.json"), jsonFileText(statusJson(project, status, alerts, found.facts)));
    for (const HostFacts &facts : found.facts) {
        if (facts.patroniConfig)
            bundle.files.insert(QStringLiteral("dynamic-configuration.json"), jsonFileText(*facts.patroniConfig));
    }
}

FactRequest filesAndVersionsRequest(const Project &project, const Host &host)
{
    FactRequest request = hostFilesRequest(project, host);
    // Only kinds of files whose secrets have a name that withoutSecrets() knows.
    static const QRegularExpression wanted(QStringLiteral(R"(\.(conf|cfg|ini|yml|service|timer)$|/etcd$)"));
    static const QRegularExpression unwanted(QStringLiteral("alertmanager|/apt/|/dnf/"));
    request.files.removeIf([](const QString &path) { return !path.contains(wanted) || path.contains(unwanted); });
    request.packages = factRequest(project, host).packages;
    return request;
}

void addFilesAndVersions(SupportBundle &bundle, const Project &project, const HostFacts &facts)
{
    QStringList versions{facts.os.prettyName};
    for (const auto &[package, version] : facts.installed.asKeyValueRange())
        versions << package + u' ' + version;
    bundle.files.insert(facts.host + QStringLiteral("/versions.txt"), versions.join(u'\n') + u'\n');
    for (const HostFile &file : hostFiles(project.cluster, facts, {})) {
        if (file.problem.isEmpty())
            bundle.files.insert(facts.host + QStringLiteral("/files") + file.path, file.text);
        else
            bundle.missing << QStringLiteral("%1:%2: %3").arg(facts.host, file.path, file.problem);
    }
}

SupportBundle logsOf(const Project &project, const Host &host, Transport &transport, bool withStatements,
                     const std::stop_token &stop)
{
    QMap<QString, QStringList> units;
    for (const ClusterService *service : servicesOn(project, host))
        units.insert(QLatin1String(service->name), service->units(project));
    if (host.has(Role::Postgres))
        units[QStringLiteral("backups")]
            << ClusterPaths(project.cluster).backupService().replace(u'@', QStringLiteral("@*"));
    SupportBundle logs;
    for (const auto &[name, ofService] : units.asKeyValueRange()) {
        const QString path = QStringLiteral("%1/logs/%2.log").arg(host.name, name);
        const Result<CommandOutput> output =
            transport.run(withOwnHaproxyUnit(journalUntil(ofService, bundledLogLines, {}), project.cluster), stop, {});
        if (!output || output->status != 0) {
            logs.missing << path + QStringLiteral(": ")
                                + (output ? QString::fromUtf8(output->err).trimmed() : output.error().what);
            continue;
        }
        QStringList lines;
        for (const QString &text : QString::fromUtf8(output->out).split(u'\n', Qt::SkipEmptyParts)) {
            const JournalLine line = parseJournalLine(text);
            const QString time = QDateTime::fromMSecsSinceEpoch(line.when, Qt::UTC).toString(Qt::ISODateWithMs);
            lines.prepend(time + u' ' + line.text);
        }
        logs.files.insert(path, (withStatements ? lines : withoutStatements(lines)).join(u'\n') + u'\n');
    }
    return logs;
}

void addRunLogs(SupportBundle &bundle, const QString &cluster)
{
    const std::vector<RunLogFile> runs = runLogsOf(journalFolder(), cluster);
    for (std::size_t i = runs.size() - std::min(runs.size(), bundledRuns); i < runs.size(); ++i) {
        if (QFile file(runs[i].path); file.open(QIODevice::ReadOnly))
            bundle.files.insert(QStringLiteral("runs/") + QFileInfo(file).fileName(),
                                QString::fromUtf8(file.readAll()));
        else
            bundle.missing << runs[i].path + QStringLiteral(": ") + file.errorString();
    }
}

bool writeBundleFile(const QString &path, const QByteArray &bytes)
{
    QSaveFile file(path);
    return file.open(QIODevice::WriteOnly) && file.setPermissions(QFile::ReadOwner | QFile::WriteOwner)
           && file.write(bytes) == bytes.size() && file.commit();
}

} // namespace

SupportBundle collectSupportBundle(const Project &project, const TransportFactory &connect,
                                   const SupportBundleOptions &options, const std::stop_token &stop)
{
    SupportBundle bundle;
    bundle.files.insert(QStringLiteral("project.howdah"), QString::fromUtf8(formatProject(project)));
    const Survey found = survey(project, connect, {}, {false, options.knownHostsFile, true, healthRequest}, {}, stop);
    addStatus(bundle, project, found);
    Project reachable = project;
    std::erase_if(reachable.hosts, [&](const Host &host) { return !found.transports.contains(host.name); });
    const auto request = [&project](const Project &, const Host &host) {
        return filesAndVersionsRequest(project, host);
    };
    const Survey files =
        survey(reachable, connect, found.transports, {false, options.knownHostsFile, false, request}, {}, stop);
    for (const HostFacts &facts : files.facts)
        addFilesAndVersions(bundle, project, facts);
    for (const Error &failure : found.failures.values() + files.failures.values())
        bundle.missing << failure.what;

    std::vector<std::future<SupportBundle>> logs;
    for (const Host &host : reachable.hosts) {
        if (const std::shared_ptr<Transport> transport = files.transports.value(host.name))
            logs.push_back(std::async(std::launch::async, [&, transport] {
                return logsOf(project, host, *transport, options.withStatements, stop);
            }));
    }
    for (std::future<SupportBundle> &pending : logs) {
        const SupportBundle ofHost = pending.get();
        bundle.files.insert(ofHost.files);
        bundle.missing += ofHost.missing;
    }
    addRunLogs(bundle, project.cluster);

    Redactor redactor = options.redactor;
    for (const auto &[name, value] : project.postgres.parameters.asKeyValueRange()) {
        if (looksSecret(name, value))
            redactor.add(Secret(value.toUtf8()));
    }
    for (QString &text : bundle.files)
        text = withoutSecrets(text, redactor);
    for (QString &text : bundle.missing)
        text = withoutSecrets(text, redactor);
    bundle.missing.removeDuplicates();
    return bundle;
}

Result<> saveSupportBundle(const SupportBundle &bundle, const QString &fileName)
{
    const auto failed = [&](const QString &why) {
        return fail(ErrorKind::Io, HistoryText::tr("could not write the support bundle %1: %2").arg(fileName, why),
                    HistoryText::tr("Choose another location, and check that tar and gzip are installed."));
    };
    QStringList contents{
        QStringLiteral("Written by Howdah %1 at %2")
            .arg(QCoreApplication::applicationVersion(), QDateTime::currentDateTimeUtc().toString(Qt::ISODate)),
        {}};
    contents += bundle.files.keys();
    for (const QString &line : bundle.missing)
        contents << QStringLiteral("Missing: ") + line;
    QMap<QString, QString> files = bundle.files;
    files.insert(QStringLiteral("contents.txt"), contents.join(u'\n') + u'\n');

    const QTemporaryDir folder;
    const QString top = QStringLiteral("howdah-support");
    for (const auto &[name, text] : files.asKeyValueRange()) {
        const QString path =
            folder.filePath(top + QDir::cleanPath(u'/' + name).replace(QStringLiteral("/../"), QStringLiteral("/_/")));
        if (!folder.isValid() || !QDir().mkpath(QFileInfo(path).path()) || !writeBundleFile(path, text.toUtf8()))
            return failed(HistoryText::tr("%1 is not writable").arg(QDir::tempPath()));
    }
    QProcess tar;
    tar.start(QStringLiteral("tar"),
              {QStringLiteral("-czf"), QStringLiteral("-"), QStringLiteral("-C"), folder.path(), top});
    if (!tar.waitForFinished(120'000) || tar.exitStatus() != QProcess::NormalExit || tar.exitCode() != 0)
        return failed(HistoryText::tr("tar failed"));
    if (!writeBundleFile(fileName, tar.readAllStandardOutput()))
        return failed(HistoryText::tr("%1 is not writable").arg(QFileInfo(fileName).absolutePath()));
    return {};
}

QString supportBundleName(const QString &cluster)
{
    return QStringLiteral("%1-support-%2.tar.gz")
        .arg(cluster, QDateTime::currentDateTime().toString(QStringLiteral("yyyyMMdd-HHmmss")));
}

} // namespace howdah
