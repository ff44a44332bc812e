#include "ui/window/help/manual.h"

#include <QCoreApplication>
#include <QFile>

namespace howdah::ui {

namespace {

QString manualFile(const QString &page)
{
    const QString translated = QStringLiteral(":/help/%1/%2.md").arg(QCoreApplication::translate("Help", "en"), page);
    return QFile::exists(translated) ? translated : QStringLiteral(":/help/%1.md").arg(page);
}

} // namespace

QStringList manualPages()
{
    QStringList pages =
        QStringLiteral(
            "index requirements install wsl quickstart concepts "
            "hosts bastion disks packages postgresql network deploy connecting users pooler virtual-ip migrate "
            "migrate-sources import "
            "take-over "
            "monitor alerting high-availability standby-site member-check failure-modes drill logical-replication "
            "maintenance "
            "scaling updates upgrade team decommission "
            "backups repositories restore-tests restore recover-table kept-copies clone recovery "
            "recovery-kit tls company-ca secrets secret-manager aws "
            "cli cli-reference error-codes project-file alerts host-layout troubleshooting performance keyboard")
            .split(QLatin1Char(' '));
    pages.removeIf([](const QString &page) { return !QFile::exists(manualFile(page)); });
    return pages;
}

QString manualText(const QString &page)
{
    QFile file(manualFile(page));
    return file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll()) : QString();
}

QString manualTitle(const QString &page)
{
    const QString text = QLatin1Char('\n') + manualText(page);
    return text.section(QLatin1String("\n# "), 1, 1).section(QLatin1Char('\n'), 0, 0).remove(QLatin1Char('`'));
}

} // namespace howdah::ui
