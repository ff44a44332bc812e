#include "core/plan/restore/restore_report.h"

#include "core/base/moment.h"
#include "core/plan/plan_text.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QVariant>

#include <span>

namespace howdah {

QStringList RestoreReport::sentences() const
{
    const QString comma = QStringLiteral(", ");
    QStringList lines;
    if (!damaged.isEmpty())
        lines << PlanText::tr("Skipped damaged backups (%1) and used an older backup.").arg(damaged.join(comma));
    lines << (lastCommit.isEmpty()
                  ? PlanText::tr("Restored backup %1 on timeline %2. No later transaction was replayed.")
                        .arg(backup, QString::number(timeline))
                  : PlanText::tr("Restored backup %1 and replayed WAL along timeline %2. Last replayed commit: %3.")
                        .arg(backup, QString::number(timeline),
                             momentText(QDateTime::fromString(lastCommit, Qt::ISODateWithMs))));
    constexpr std::size_t mostFilesShown = 10;
    for (const BadPages &bad : std::span(badPages).first(std::min(badPages.size(), mostFilesShown)))
        lines << PlanText::tr("The backup has checksum errors in %1, pages %2. They remain unless WAL replay has "
                              "overwritten them.")
                     .arg(bad.relation.isEmpty() ? bad.file : QStringLiteral("%1 (%2)").arg(bad.file, bad.relation),
                          bad.pages.isEmpty() ? QStringLiteral("?") : bad.pages);
    if (badPages.size() > mostFilesShown)
        lines << PlanText::tr("The run log lists all %1 files with checksum errors.").arg(badPages.size());
    if (!targetLsn.isEmpty())
        lines << PlanText::tr("The recovery target was reached at LSN %1.").arg(targetLsn);
    if (!archiveEnd.isEmpty())
        lines << PlanText::tr("The WAL of this timeline in repository %1 ends with segment %2.")
                     .arg(repository)
                     .arg(archiveEnd);
    lines << (unusable.isEmpty()
                  ? PlanText::tr("All databases accept connections.")
                  : PlanText::tr("These databases do not accept connections: %1.").arg(unusable.join(comma)));
    if (!subscriptions.isEmpty())
        lines << PlanText::tr("Resynchronize these subscriptions: %1. Their publishers do not resend the changes that "
                              "arrived after the recovery target.")
                     .arg(subscriptions.join(comma));
    return lines;
}

std::optional<RestoreReport> parseRestoreReport(const QString &line)
{
    constexpr QLatin1String marker("howdah-restored ");
    if (!line.startsWith(marker))
        return std::nullopt;
    const QJsonObject json = QJsonDocument::fromJson(line.mid(marker.size()).toUtf8()).object();
    if (json.isEmpty())
        return std::nullopt;
    const auto list = [&](const char *key) { return json[QLatin1String(key)].toVariant().toStringList(); };
    std::vector<TableDrop> drops;
    for (const QJsonValue drop : json[u"drops"].toArray())
        drops.push_back({drop[u"command"].toString(), drop[u"time"].toString(), drop[u"xid"].toString()});
    std::vector<BadPages> badPages;
    for (const QJsonValue bad : json[u"bad_pages"].toArray())
        badPages.push_back({bad[u"file"].toString(), bad[u"pages"].toString(), bad[u"relation"].toString()});
    return RestoreReport{json[QLatin1String("backup")].toString(),
                         json[QLatin1String("timeline")].toInt(),
                         json[QLatin1String("last_commit")].toString(),
                         list("damaged"),
                         list("unusable"),
                         list("subscriptions"),
                         json[QLatin1String("target_lsn")].toString(),
                         json[QLatin1String("repository")].toInt(1),
                         json[QLatin1String("archive_end")].toString(),
                         drops,
                         badPages};
}

std::optional<RestoreReport> restoreReportIn(const QByteArray &output)
{
    const QStringList lines = QString::fromUtf8(output).split(QLatin1Char('\n'));
    for (auto line = lines.crbegin(); line != lines.crend(); ++line) {
        if (std::optional<RestoreReport> report = parseRestoreReport(*line))
            return report;
    }
    return std::nullopt;
}

QJsonObject toJson(const RestoreReport &report)
{
    QJsonArray badPages;
    for (const BadPages &bad : report.badPages)
        badPages.append(QJsonObject{{QStringLiteral("file"), bad.file},
                                    {QStringLiteral("pages"), bad.pages},
                                    {QStringLiteral("relation"), bad.relation}});
    return {{QStringLiteral("backup"), report.backup},
            {QStringLiteral("bad_pages"), badPages},
            {QStringLiteral("timeline"), report.timeline},
            {QStringLiteral("last_commit"), report.lastCommit},
            {QStringLiteral("target_lsn"), report.targetLsn},
            {QStringLiteral("repository"), report.repository},
            {QStringLiteral("archive_end"), report.archiveEnd},
            {QStringLiteral("damaged_backups"), QJsonArray::fromStringList(report.damaged)}};
}

} // namespace howdah
