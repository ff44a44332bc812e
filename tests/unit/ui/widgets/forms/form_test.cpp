#include "ui/widgets/forms/field_labels.h"
#include "ui/widgets/forms/form.h"

#include <gtest/gtest.h>

#include <QCoreApplication>
#include <QFocusEvent>
#include <QLabel>
#include <QLineEdit>
#include <QTest>
#include <QVBoxLayout>

namespace howdah::test {
namespace {

const QLabel *labelSaying(const QWidget &form, const QString &text)
{
    for (const QLabel *label : form.findChildren<QLabel *>()) {
        if (label->text() == text)
            return label;
    }
    return nullptr;
}

TEST(Form, NoMessageMovesTheFieldsDuringTheFirstEntryOrAClick)
{
    ui::Form form;
    auto *address = new QLineEdit;
    auto *server = new QLineEdit;
    form.addField("to", "Address", address);
    form.addField("server", "Server", server);
    form.show();
    form.activateWindow();
    ASSERT_TRUE(QTest::qWaitFor([&] { return address->hasFocus(); }));
    address->setText("d");
    EXPECT_TRUE(form.setMessages({{"to", {true, "no address", {}}}}).empty());
    const QLabel *message = labelSaying(form, "no address");
    ASSERT_NE(message, nullptr);
    EXPECT_FALSE(message->isVisible());
    server->setFocus(Qt::MouseFocusReason);
    EXPECT_FALSE(message->isVisible());
    EXPECT_TRUE(form.setMessages({{"to", {true, "no address", {}}}}).empty());
    EXPECT_TRUE(message->isVisible());
}

TEST(Form, AnEmptyFieldHasNoMessageUntilItWasVisited)
{
    ui::Form form;
    auto *name = new QLineEdit;
    form.addField("cluster", "Name", name);
    form.show();
    EXPECT_TRUE(form.setMessages({{"cluster", {true, "no name", {}}}}).empty());
    const QLabel *message = labelSaying(form, "no name");
    ASSERT_NE(message, nullptr);
    EXPECT_FALSE(message->isVisible());
    QFocusEvent left(QEvent::FocusOut);
    QCoreApplication::sendEvent(name, &left);
    EXPECT_TRUE(message->isVisible());
}

TEST(Form, AMessageThatWrapsIsCutAtNoWidth)
{
    QWidget page;
    auto *form = new ui::Form;
    auto *column = new QVBoxLayout(&page);
    column->addWidget(form);
    column->addStretch(1);
    form->addField("bucket", "Name", new QLineEdit);
    const QString text = QString("no such bucket ").repeated(12).trimmed();
    EXPECT_TRUE(form->setMessages({{"bucket", {true, text, {}}}}).empty());
    page.show();
    const QLabel *message = labelSaying(*form, text);
    ASSERT_NE(message, nullptr);
    for (int width = 220; width < 1400; width += 20) {
        page.setFixedSize(width, 700);
        QCoreApplication::processEvents();
        ASSERT_GE(message->height(), message->heightForWidth(message->width())) << width;
    }
}

TEST(FieldLabels, NameAFieldAsTheWindowDoes)
{
    ui::Form form("Backups");
    form.addField("backup.type", "&Repository", new QLineEdit);
    EXPECT_EQ(ui::withFieldLabels("Set backup.type to s3, or ask s3.example.net."),
              "Set “Repository” (Backups) to s3, or ask s3.example.net.");
}

TEST(FieldLabels, AreNotRepeatedBeneathTheirOwnField)
{
    ui::Form form("Backups");
    form.addField("backup.path", "Path", new QLineEdit);
    form.addField("backup.type", "Repository", new QLineEdit);
    const QString hint = ui::withFieldLabels("Enter one in backup.path, or change backup.type.");
    EXPECT_TRUE(form.setMessages({{"backup.path", {true, "No path", hint}}}).empty());
    EXPECT_NE(labelSaying(form, "No path. Enter one in this field, or change “Repository” (Backups)."), nullptr);
}

} // namespace
} // namespace howdah::test
