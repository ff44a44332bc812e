#include "core/facts/postgres/output_plugins.h"

#include <QRegularExpression>

namespace howdah {

QStringList outputPluginsIn(const QString &value)
{
    static const QRegularExpression entry(QStringLiteral(R"re("((?:[^"]|"")*)"|[^\s,]+)re"));
    QStringList names;
    for (const QRegularExpressionMatch &match : entry.globalMatch(value))
        names << (match.hasCaptured(1) ? match.captured(1).replace(QStringLiteral("\"\""), QStringLiteral("\""))
                                       : match.captured());
    return names;
}

std::vector<Requirement> slotPluginsOn(const HostFacts &member)
{
    std::vector<Requirement> plugins = member.member ? member.member->requirements : std::vector<Requirement>();
    std::erase_if(plugins, [](const Requirement &one) { return !one.object.startsWith(u"slot "); });
    return plugins;
}

} // namespace howdah
