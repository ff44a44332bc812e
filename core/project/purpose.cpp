#include "core/project/purpose.h"

#include "core/project/file/project_reading.h"

#include <QRegularExpression>
#include <QStringList>

namespace howdah {

namespace {

/// Whether the key says where the cluster is: with another value, nothing or something else would be found there.
bool leadsToCluster(const QString &field)
{
    static const QRegularExpression way(QStringLiteral(
        R"(\A(id|cluster|hosts(\[\d+\](\.(name|address|cluster_address|roles.*))?)?|(hosts\[\d+\]\.)?ssh(\..*)?|)"
        R"(postgres(\.(port|data_parent))?|patroni(\.rest_port)?|etcd(\..*)?|haproxy(\.(primary|replica)_port)?|)"
        R"(backup(\.type)?|security(\.tls)?)\z)"));
    return way.match(field).hasMatch();
}

} // namespace

bool isInTheWay(const Finding &finding, Purpose purpose)
{
    if (finding.severity != Severity::Problem)
        return false;
    if (purpose == Purpose::Deploy)
        return true;
    if (finding.rule == QLatin1String(wrongValueRule) || finding.rule == QLatin1String("port-range"))
        return leadsToCluster(finding.field);
    static const QStringList rules{
        QStringLiteral("project-id"),     QStringLiteral("cluster-name"),     QStringLiteral("hosts"),
        QStringLiteral("host-name"),      QStringLiteral("host-name-unique"), QStringLiteral("address"),
        QStringLiteral("address-unique"), QStringLiteral("ssh-user"),         QStringLiteral("ssh-key"),
        QStringLiteral("jump-host"),      QStringLiteral("host-roles"),       QStringLiteral("foreign-patroni")};
    return rules.contains(finding.rule);
}

} // namespace howdah
