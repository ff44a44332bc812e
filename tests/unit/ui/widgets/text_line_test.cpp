#include "ui/theme/fonts.h"
#include "ui/widgets/text_line.h"

#include <gtest/gtest.h>

#include <QPainter>

namespace howdah::test::text_line_test {
namespace {

constexpr QRect room(10, 4, 120, 25);

template <typename Paint> QImage painted(Paint paint)
{
    QImage image(200, 40, QImage::Format_RGB32);
    image.fill(Qt::white);
    QPainter painter(&image);
    paint(painter);
    return image;
}

TEST(TextLine, LooksAsQtDrawsIt)
{
    for (const QString &text : {QStringLiteral("pg1"), QStringLiteral("pg1.far-too-long-for-its-room.example.org")}) {
        for (const QFont &font : {QFont(), ui::nameFont(), ui::codeFont()}) {
            for (const Qt::Alignment across : {Qt::AlignLeft, Qt::AlignHCenter, Qt::AlignRight}) {
                const QImage ours = painted([&](QPainter &painter) {
                    ui::paintText(painter, room, text, font, Qt::red, Qt::ElideMiddle, across);
                });
                const QImage qts = painted([&](QPainter &painter) {
                    painter.setFont(font);
                    painter.setPen(Qt::red);
                    painter.drawText(room, static_cast<int>(across | Qt::AlignVCenter),
                                     QFontMetrics(font).elidedText(text, Qt::ElideMiddle, room.width()));
                });
                EXPECT_TRUE(ours == qts) << text.toStdString() << ", " << font.toString().toStdString() << ", "
                                         << across.toInt();
            }
        }
    }
}

TEST(TextLine, CountsTheSpaceAtItsEnd)
{
    EXPECT_EQ(ui::textWidth("LSN ", QFont()), QFontMetrics(QFont()).horizontalAdvance("LSN "));
    EXPECT_EQ(ui::textWidth({}, QFont()), 0);
}

TEST(TextLine, LosesWholePartsAndNeverHalfANumber)
{
    const auto inRoomOf = [](const QString &text, const QString &other) {
        return ui::fittingParts(text, QFont(), ui::textWidth(other, QFont()));
    };
    EXPECT_EQ(inRoomOf("full, 161 GiB", "full, 161 GiB"), "full, 161 GiB");
    EXPECT_EQ(inRoomOf("full, 161 GiB", "full, 161…"), "full");
    EXPECT_EQ(inRoomOf("pg2 · timeline 16", "pg2 · timeli…"), "pg2");
    EXPECT_EQ(inRoomOf("to any moment", "to any"), "to any moment");
}

TEST(TextLine, IsOneLine)
{
    EXPECT_EQ(ui::textWidth("no\nroute", QFont()), ui::textWidth("no route", QFont()));
}

TEST(TextLine, IsRightAfterMoreTextsThanAreKept)
{
    const int width = ui::textWidth("pg1", ui::nameFont());
    for (int i = 0; i < 2100; ++i)
        ASSERT_GT(ui::textWidth(QString::number(i), QFont()), 0);
    EXPECT_EQ(ui::textWidth("pg1", ui::nameFont()), width);
}

} // namespace
} // namespace howdah::test::text_line_test
