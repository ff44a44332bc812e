#include <gtest/gtest.h>

#include <QCoreApplication>

int main(int argc, char **argv)
{
    qputenv("TZ", "UTC"); // times are shown in the zone of the process, and tests name them
    const QCoreApplication application(argc, argv);
    testing::InitGoogleTest(&argc, argv);
    return RUN_ALL_TESTS();
}
