#include "core/monitoring/export.h"

#include "core/base/task_table.h"
#include "core/monitoring/prometheus_files.h"
#include "core/monitoring/prometheus_template.h"
#include "core/project/tls_names.h"

#include <QCoreApplication>
#include <QDir>
#include <QSaveFile>

namespace howdah {

namespace {

struct MonitoringExportText {
    Q_DECLARE_TR_FUNCTIONS(howdah::MonitoringExportText)
};

/// Every exported file has this near its beginning.
constexpr auto exportMark = "Written by Howdah.";

bool isForeignToExport(const QString &path)
{
    const QFileInfo info(path);
    if (!info.exists() && !info.isSymLink())
        return false;
    QFile file(path);
    return !info.isFile() || !file.open(QIODevice::ReadOnly) || !file.read(64).contains(exportMark);
}

} // namespace

Result<QStringList> exportMonitoring(const Project &project, const Secrets &secrets, const QString &directory)
{
    const QByteArray header = QByteArray("# ") + exportMark + " Changes to this file are overwritten.\n";
    // Prometheus looks for a relative path beside the file that names it.
    const QString caFile = project.cluster + QStringLiteral("-ca.pem");
    std::vector<std::pair<QString, QByteArray>> files{
        {project.cluster + QStringLiteral("-scrape.yml"),
         header + emitYaml({{QStringLiteral("scrape_configs"), scrapeConfigs(project, caFile, false)}})},
        {project.cluster + QStringLiteral("-rules.yml"), alertRules(project, false)},
        {QStringLiteral("howdah-dashboard.json"), renderWithBraces(QStringLiteral("dashboard.json"), {})}};
    if (project.security.tls) {
        const QByteArray certificate = secrets.value(QLatin1String(secret_name::authority)).reveal();
        if (certificate.isEmpty())
            return fail({ErrorKind::Usage,
                         MonitoringExportText::tr("the CA certificate of cluster %1 is not stored on this computer")
                             .arg(project.cluster),
                         advise(MonitoringExportText::tr(
                                    "deploy the cluster first, or fetch the secrets of a deployed cluster with %1"),
                                {taskCommand(TaskId::Pull, "--with-secrets")}),
                         {}});
        files.emplace_back(caFile, header + certificate);
    }

    const QDir folder(directory);
    for (const auto &file : files) {
        if (const QString path = folder.filePath(file.first); isForeignToExport(path))
            return fail(
                ErrorKind::Usage,
                MonitoringExportText::tr("%1 already exists and is not from an earlier export; nothing was written")
                    .arg(path),
                MonitoringExportText::tr("choose another directory, or move that file"));
    }
    if (directory.isEmpty() || !QDir().mkpath(directory))
        return fail(ErrorKind::Io, MonitoringExportText::tr("could not create the directory \"%1\"").arg(directory),
                    MonitoringExportText::tr("choose a directory in which you can write"));
    QStringList paths;
    for (const auto &[fileName, content] : files) {
        QSaveFile file(folder.filePath(fileName));
        if (!file.open(QIODevice::WriteOnly) || file.write(content) != content.size() || !file.commit())
            return fail(ErrorKind::Io,
                        MonitoringExportText::tr("could not write %1: %2").arg(file.fileName(), file.errorString()));
        paths << file.fileName();
    }
    return paths;
}

QString monitoringExportWarning(const Project &project)
{
    if (!project.monitoring.scrapers.isEmpty())
        return {};
    return MonitoringExportText::tr("monitoring.scrapers is empty, so your Prometheus cannot read the metrics. Add its "
                                    "address there, and deploy.");
}

} // namespace howdah
