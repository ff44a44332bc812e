#include "core/import/ansible/inventory_words.h"

#include <gtest/gtest.h>

namespace howdah::test::inventory_words_test {
namespace {

using namespace importing;

QString words(const char *line)
{
    const Result<std::vector<InventoryWord>> split = splitInventoryLine(QString::fromUtf8(line));
    if (!split)
        return QStringLiteral("!") + split.error().what;
    QStringList list;
    for (const InventoryWord &word : *split)
        list.append(word.text);
    return list.join(QLatin1Char('|'));
}

TEST(InventoryWords, QuotesBackslashesAndComments)
{
    EXPECT_EQ(words(""), QString());
    EXPECT_EQ(words("  a\tb=c  # d e"), QStringLiteral("a|b=c"));
    EXPECT_EQ(words("a b='c d' \"e=f g\""), QStringLiteral("a|b=c d|e=f g"));
    EXPECT_EQ(words("a b=c#d e"), QStringLiteral("a|b=c"));
    EXPECT_EQ(words("a b=\"it's # here\""), QStringLiteral("a|b=it's # here"));
    EXPECT_EQ(words("a b=''"), QStringLiteral("a|b="));
    EXPECT_EQ(words(R"(a u=SHOP\\dba v="SHOP\\dba" w='SHOP\dba' x="a\b")"),
              QStringLiteral(R"(a|u=SHOP\dba|v=SHOP\dba|w=SHOP\dba|x=a\b)"));
}

TEST(InventoryWords, ValuesOfGroups)
{
    EXPECT_EQ(inventoryValue(QStringLiteral(" centos ")), QStringLiteral("centos"));
    EXPECT_EQ(inventoryValue(QStringLiteral("\"a # b\" # c")), QStringLiteral("a # b"));
    EXPECT_EQ(inventoryValue(QStringLiteral("a#b # c")), QStringLiteral("a#b"));
    EXPECT_EQ(inventoryValue(QStringLiteral("# c")), QString());
    EXPECT_EQ(inventoryValue(QStringLiteral(R"('SHOP\\dba')")), QStringLiteral(R"(SHOP\dba)"));
}

TEST(InventoryWords, ValuesMayBeLists)
{
    const YamlValue list = inventoryVariable(QStringLiteral("['a', 'b c']"), {3, 7});
    ASSERT_EQ(list.items.size(), 2U);
    EXPECT_EQ(list.items[1].text, QStringLiteral("b c"));
    EXPECT_EQ(list.position, (YamlPosition{3, 7}));
    EXPECT_EQ(inventoryVariable(QStringLiteral("[not closed"), {}).text, QStringLiteral("[not closed"));
}

TEST(InventoryWords, PatternsOfHosts)
{
    const auto expanded = [](const char *pattern) {
        const Result<HostPattern> found = expandHostPattern(QString::fromUtf8(pattern));
        if (!found)
            return std::string("!");
        const QString port = found->port.isEmpty() ? QString() : QStringLiteral(" :") + found->port;
        return (found->names.join(QLatin1Char(' ')) + port).toStdString();
    };
    EXPECT_EQ(expanded("pg"), "pg");
    EXPECT_EQ(expanded("pg[1:3]"), "pg1 pg2 pg3");
    EXPECT_EQ(expanded("pg[08:10].eu:2222"), "pg08.eu pg09.eu pg10.eu :2222");
    EXPECT_EQ(expanded("pg[1:5:2]"), "pg1 pg3 pg5");
    EXPECT_EQ(expanded("[a:b][1:2]"), "a1 a2 b1 b2");
    EXPECT_EQ(expanded("2001:db8::12"), "2001:db8::12");
    EXPECT_EQ(expanded("[2001:db8::12]"), "2001:db8::12");
    EXPECT_EQ(expanded("[2001:db8::12]:2222"), "2001:db8::12 :2222");
    EXPECT_EQ(expanded("192.0.2.1:2222"), "192.0.2.1 :2222");
    EXPECT_EQ(expanded("pg[1:50001]"), "!");
    EXPECT_EQ(expanded("pg[1:3:0]"), "!");
}

} // namespace
} // namespace howdah::test::inventory_words_test
