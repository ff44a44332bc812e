#include "core/base/whole_file.h"

#include <gtest/gtest.h>

#include <QTemporaryFile>

namespace howdah::test::whole_file_test {
namespace {

TEST(WholeFile, IsReadUpToTheLimit)
{
    const QByteArray content(200'000, 'x');
    QTemporaryFile file;
    ASSERT_TRUE(file.open());
    file.write(content);
    file.seek(0);
    EXPECT_EQ(readWholeFile(file, content.size()).value_or(QByteArray()), content);
    file.seek(0);
    const Result<QByteArray> refused = readWholeFile(file, content.size() - 1);
    ASSERT_FALSE(refused);
    EXPECT_TRUE(refused.error().what.contains(file.fileName()));
}

TEST(WholeFile, ADeviceWithoutAnEndIsRefused)
{
    QFile file("/dev/zero");
    ASSERT_TRUE(file.open(QIODevice::ReadOnly));
    EXPECT_FALSE(readWholeFile(file));
}

} // namespace
} // namespace howdah::test::whole_file_test
