#include "core/plan/recipes/packages/covered_versions.h"

#include <QRegularExpression>

namespace howdah {

QStringList coveredVersions(const Platform &platform, const HostFacts &facts, const QString &file,
                            const QString &marker)
{
    const QString own = QString::number(platform.postgresVersion);
    const QString server = platform.packagesOf(Component::Postgresql).value(0);
    const QRegularExpression named(QRegularExpression::escape(marker.arg(QStringLiteral("VERSION")))
                                       .replace(QLatin1String("VERSION"), QLatin1String(R"((\d\d))")));
    const QString text = QString::fromUtf8(facts.file(file).content.value_or(Secret()).reveal());
    QStringList versions{own};
    for (const QRegularExpressionMatch &match : named.globalMatch(text)) {
        if (server.contains(own) && facts.installed.contains(QString(server).replace(own, match.captured(1))))
            versions << match.captured(1);
    }
    versions.removeDuplicates();
    versions.sort();
    return versions;
}

} // namespace howdah
