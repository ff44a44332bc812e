#include "ui/theme/howdah_style.h"
#include "ui/theme/icons.h"

#include <gtest/gtest.h>

#include <QApplication>
#include <QPushButton>

namespace howdah::test {
namespace {

TEST(DefaultButton, DrawsItsIconInTheColorOfItsText)
{
    QApplication::setStyle(new ui::HowdahStyle);
    const auto picture = [](const QIcon &icon, bool isDefault) {
        QPushButton button(icon, "Check");
        button.setDefault(isDefault);
        return button.grab().toImage();
    };
    const QIcon plain = ui::icon("view-refresh");
    const QIcon onAccent = ui::iconOnAccent("view-refresh");
    ASSERT_TRUE(picture(plain, false) != picture(onAccent, false));
    EXPECT_TRUE(picture(plain, true) == picture(onAccent, true));
}

} // namespace
} // namespace howdah::test
