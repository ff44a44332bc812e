#include "ui/widgets/cell_delegate.h"
#include "ui/widgets/empty_text.h"
#include "ui/widgets/forms/form.h"
#include "ui/widgets/forms/form_page.h"
#include "ui/widgets/text.h"

#include <gtest/gtest.h>

#include <QLineEdit>
#include <QStandardItemModel>
#include <QStringListModel>
#include <QTableView>
#include <QTest>

#include <algorithm>

namespace howdah::test {
namespace {

TEST(CellDelegate, AWrappedTextAsksForMoreThanTwoLines)
{
    QStandardItemModel model(1, 1);
    const QModelIndex index = model.index(0, 0);
    model.setData(index, QString("start etcd on pg2 ").repeated(8));
    model.setData(index, true, ui::wrapRole);
    QStyleOptionViewItem option;
    option.rect = QRect(0, 0, 200, 30);
    EXPECT_GE(ui::CellDelegate().sizeHint(option, index).height(), 4 * QFontMetrics(option.font).height());
}

TEST(Breakable, LeavesShortWordsAlone)
{
    EXPECT_EQ(ui::breakable("a cluster of pg1.example.net, in /etc"), "a cluster of pg1.example.net, in /etc");
}

TEST(Breakable, LongNamesMayEndALineAtTheirBorders)
{
    const QString shown = ui::breakable("ask database-1.telemetry.example.net: no");
    EXPECT_EQ(shown, QStringLiteral("ask database-\u200b1.\u200btelemetry.\u200bexample.\u200bnet: no"));
    EXPECT_EQ(QString(shown).remove(QChar(0x200B)), "ask database-1.telemetry.example.net: no");
}

TEST(EmptyText, IsThereOnlyWhileTheModelIsEmpty)
{
    QStringListModel model;
    QTableView view;
    view.setModel(&model);
    const ui::EmptyText text(&view, "Add a host.");
    view.resize(300, 200);
    view.show();
    EXPECT_TRUE(text.isVisible());
    EXPECT_EQ(text.size(), view.viewport()->size());
    model.setStringList({"pg1"});
    EXPECT_FALSE(text.isVisible());
    model.removeRow(0);
    EXPECT_TRUE(text.isVisible());
}

TEST(Form, AFindingAndItsHintAreTwoSentences)
{
    ui::Form form;
    form.addField("cluster", "Name", new QLineEdit);
    const auto left = form.setMessages({{"cluster", {true, "The cluster has no name", "Give it one."}}});
    EXPECT_TRUE(left.empty());
    const auto labels = form.findChildren<QLabel *>();
    EXPECT_TRUE(std::any_of(labels.begin(), labels.end(), [](const QLabel *label) {
        return label->text() == "The cluster has no name. Give it one.";
    }));
}

TEST(FormPage, CanBeMadeNarrowerAgain)
{
    ui::FormPage page("Backups", "Where they go");
    page.addForm("Bucket")->addField("bucket", "Name", new QLineEdit);
    page.resize(1200, 600);
    page.show();
    ASSERT_TRUE(QTest::qWaitForWindowExposed(&page));
    QTest::qWait(20); // deferred layouts
    page.resize(940, 600);
    EXPECT_EQ(page.width(), 940);
}

} // namespace
} // namespace howdah::test
