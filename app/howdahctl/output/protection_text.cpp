#include "app/howdahctl/output/protection_text.h"

namespace howdah::ctl {

QString protectionText(const Protection &protection)
{
    if (protection.lines.empty())
        return {};
    QString text =
        QStringLiteral("Protection%1: %2\n")
            .arg(protection.isFromCluster ? QString() : QStringLiteral(" (from the project)"), summaryOf(protection));
    if (protection.isMet())
        return text;
    for (const ProtectionLine &line : protection.lines) {
        text += QStringLiteral("  %1  %2  %3\n")
                    .arg(name(line.state).replace(u'-', u' '), -7)
                    .arg(name(line.id), -15)
                    .arg(line.text);
        if (!line.action.isEmpty())
            text += QString(28, u' ') + line.action + u'\n';
    }
    return text;
}

Protection protectionFromFacts(const Project &project, const ClusterFacts &facts)
{
    const QDateTime now = QDateTime::currentDateTimeUtc();
    const ClusterStatus status = clusterStatus(project, facts);
    return protectionOf({project, localEvidence(project), now, &status, alertsOf({project, status, facts, {}, now})});
}

} // namespace howdah::ctl
