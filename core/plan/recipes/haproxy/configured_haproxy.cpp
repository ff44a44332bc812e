#include "core/plan/recipes/haproxy/configured_haproxy.h"

#include "core/facts/host/haproxy_instance.h"

#include <QRegularExpression>

namespace howdah {

namespace {

QString ownHaproxyConfig(const PlanContext &context, const Host &host)
{
    const HostFacts &facts = context.factsOf(host);
    const HaproxyInstance instance = haproxyInstance(context.project.cluster, facts);
    const std::optional<Secret> &content = facts.file(instance.config).content;
    return content && instance.cluster == context.project.cluster ? QString::fromUtf8(content->reveal()) : QString();
}

} // namespace

QStringList configuredServers(const PlanContext &context, const Host &host)
{
    static const QRegularExpression server(QStringLiteral(R"(^\s*server (\S+) )"), QRegularExpression::MultilineOption);
    const QString config = ownHaproxyConfig(context, host);
    QStringList names;
    for (auto found = server.globalMatch(config); found.hasNext();)
        names << found.next().captured(1);
    names.removeDuplicates();
    return names;
}

int configuredPort(const PlanContext &context, const Host &host, const QString &section)
{
    const QRegularExpression bind(QStringLiteral(R"(\nlisten %1\s+bind \S*:(\d+))").arg(section));
    return bind.match(ownHaproxyConfig(context, host)).captured(1).toInt();
}

} // namespace howdah
