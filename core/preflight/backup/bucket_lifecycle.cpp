#include "core/preflight/backup/bucket_lifecycle.h"

#include "core/preflight/preflight_text.h"

#include <QRegularExpression>

#include <algorithm>

namespace howdah {

namespace {

/// The contents of every element of that name. The response may be chunked, which an XML parser would reject.
QStringList xmlElements(const QString &xml, const char *name)
{
    const QRegularExpression element(QStringLiteral("<%1>(.*?)</%1>").arg(QLatin1String(name)),
                                     QRegularExpression::DotMatchesEverythingOption);
    QStringList contents;
    for (auto match = element.globalMatch(xml); match.hasNext();)
        contents << match.next().captured(1).trimmed();
    return contents;
}

/// Howdah does not tag objects, so a rule with a tag filter does not apply.
bool appliesToStanza(const QString &rule, const Project &project)
{
    if (xmlElements(rule, "Status").value(0) != QLatin1String("Enabled") || !xmlElements(rule, "Tag").isEmpty())
        return false;
    const QString prefix = xmlElements(rule, "Prefix").value(0);
    const QStringList areas{QStringLiteral("archive"), QStringLiteral("backup")};
    return std::any_of(areas.begin(), areas.end(), [&](const QString &area) {
        const QStringList parts = project.backup.path.split(QLatin1Char('/'), Qt::SkipEmptyParts)
                                  << area << project.cluster << QString();
        const QString folder = parts.join(QLatin1Char('/'));
        return folder.startsWith(prefix) || prefix.startsWith(folder);
    });
}

/// The age in days at which the rule makes an object unavailable; 0 for a fixed date, absent for never.
std::optional<int> daysUntilUnavailable(const QString &rule)
{
    QStringList actions = xmlElements(rule, "Expiration");
    for (const QString &transition : xmlElements(rule, "Transition")) {
        const QString storage = xmlElements(transition, "StorageClass").value(0);
        if (storage == QLatin1String("GLACIER") || storage == QLatin1String("DEEP_ARCHIVE"))
            actions << transition;
    }
    std::optional<int> earliest;
    for (const QString &action : actions) {
        const QStringList days = xmlElements(action, "Days");
        if (days.isEmpty() && xmlElements(action, "Date").isEmpty())
            continue;
        if (const int age = days.value(0).toInt(); !earliest || age < *earliest)
            earliest = age;
    }
    return earliest;
}

} // namespace

std::vector<PreflightItem> judgeLifecycle(const QString &xml, const Project &project, const QString &host)
{
    PreflightItems items;
    for (const QString &rule : xmlElements(xml, "Rule")) {
        const std::optional<int> days = daysUntilUnavailable(rule);
        if (!days || !appliesToStanza(rule, project))
            continue;
        const QString id = xmlElements(rule, "ID").value(0);
        const QString text =
            *days == 0
                ? PreflightText::tr("lifecycle rule \"%1\" deletes or archives the backups regardless of their age")
                      .arg(id)
                : PreflightText::tr(
                      "lifecycle rule \"%1\" deletes or archives backup files after %2 days; backup.retain_days is %3")
                      .arg(id, QString::number(*days), QString::number(project.backup.retainDays));
        const QString hint =
            PreflightText::tr("exclude %1 from the lifecycle rule, or limit the rule to noncurrent versions: "
                              "pgBackRest expires backups itself and needs some files indefinitely")
                .arg(project.backup.path);
        if (*days <= project.backup.retainDays)
            items.problem(host, "bucket", text, hint);
        else
            items.warning(host, "bucket", text, hint);
    }
    return items.take();
}

} // namespace howdah
