#include "core/project/services.h"

#include "tests/support/case_files.h"

#include <gtest/gtest.h>

#include <QRegularExpression>

namespace howdah::test::services_test {

TEST(Services, RowsAreFoundByIdNameAndPort)
{
    for (const ClusterService &service : clusterServices()) {
        EXPECT_EQ(&clusterService(service.id), &service);
        EXPECT_EQ(findService(service.name), &service);
        EXPECT_NE(service.role.has_value(), service.whileStopped != nullptr) << service.name;
        for (const ServicePort &port : service.ports) {
            EXPECT_EQ(&serviceWithPort(port.user), &service);
            EXPECT_STREQ(servicePort(port.user).field, port.field);
        }
    }
    EXPECT_EQ(findService("postgres"), nullptr);
}

TEST(Services, EachPortHasItsOwnSetting)
{
    Project project;
    int number = 20000;
    for (const ServicePort *port : servicePorts())
        port->number.write(project) = ++number;
    number = 20000;
    for (const ServicePort *port : servicePorts())
        EXPECT_EQ(port->number.read(project), ++number) << port->field;
    EXPECT_EQ(project.postgres.port, 20001);
}

TEST(Services, TheManualHasEveryPortWithItsSources)
{
    const QMap<PortSource, QString> words{
        {PortSource::Members, "members"},          {PortSource::EtcdHosts, "etcd hosts"},
        {PortSource::Balancers, "load balancers"}, {PortSource::Clients, "clients"},
        {PortSource::Scrapers, "scrapers"},        {PortSource::VirtualIpPeers, "virtual IP peers"}};
    QStringList expected;
    for (const ServicePort *port : servicePorts()) {
        QStringList sources;
        for (const PortSource source : port->from)
            sources << words.value(source);
        expected << QStringLiteral("%1|`%2`|%3|%4")
                        .arg(QString::number(port->number.read(Project())), port->field, name(port->user),
                             sources.isEmpty() ? "no other host" : sources.join(", "));
    }
    QStringList documented;
    const QRegularExpression row(R"(\n\| (\d+) \| (.*?) \| (.*?) \| .*? \| (.*?) \|)");
    for (const QRegularExpressionMatch &match :
         row.globalMatch(QString::fromUtf8(readAll(sourcePath("/resources/help/network.md")))))
        documented << match.capturedTexts().mid(1).join('|');
    EXPECT_EQ(documented.join('\n').toStdString(), expected.join('\n').toStdString());
}

} // namespace howdah::test::services_test
