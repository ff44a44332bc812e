#include "ui/theme/icons.h"

#include <gtest/gtest.h>

#include <QPixmap>
#include <QStringList>

namespace howdah::test::icons_test {
namespace {

// A narrow window hides the icons of its tabs by giving them no size.
TEST(Icons, PrintNoWarningAtSizeZero)
{
    static QStringList warnings;
    const auto previous =
        qInstallMessageHandler([](QtMsgType, const QMessageLogContext &, const QString &text) { warnings << text; });
    const QPixmap drawn = ui::icon("view-refresh").pixmap(0, 0);
    qInstallMessageHandler(previous);
    EXPECT_TRUE(drawn.isNull());
    EXPECT_EQ(warnings.join('\n').toStdString(), "");
}

} // namespace
} // namespace howdah::test::icons_test
