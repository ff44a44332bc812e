#include "core/project/services.h"

#include <gtest/gtest.h>

namespace howdah::test::services_test {

TEST(Services, RowsAreFoundByRoleNameAndPort)
{
    for (const ClusterService &service : clusterServices()) {
        EXPECT_EQ(&serviceOf(service.role), &service);
        EXPECT_EQ(findService(service.name), &service);
        EXPECT_EQ(roleFromName(name(service.role)), service.role);
        for (const ServicePort &port : service.ports) {
            EXPECT_EQ(roleOf(port.user), service.role);
            EXPECT_STREQ(servicePort(port.user).field, port.field);
        }
    }
    EXPECT_EQ(findService("postgres"), nullptr);
}

TEST(Services, EachPortHasItsOwnSetting)
{
    Project project;
    int number = 20000;
    for (const ServicePort &port : servicePorts())
        port.number.write(project) = ++number;
    number = 20000;
    for (const ServicePort &port : servicePorts())
        EXPECT_EQ(port.number.read(project), ++number) << port.field;
    EXPECT_EQ(project.postgres.port, 20001);
}

} // namespace howdah::test::services_test
