#include "core/preflight/backup/bucket_lifecycle.h"
#include "core/preflight/preflight.h"
#include "tests/support/fake_transport.h"
#include "tests/unit/preflight/preflight_fixture.h"

#include <gtest/gtest.h>

namespace howdah::test::bucket_lifecycle_test {
namespace {

QByteArray ruleWith(const QByteArray &content)
{
    return "<Rule><ID>cleanup</ID><Status>Enabled</Status>" + content + "</Rule>";
}

constexpr auto afterFiveDays = "<Expiration><Days>5</Days></Expiration>";

TEST(BucketLifecycle, OnlyRulesThatRemoveCurrentObjectsOfTheStanzaCount)
{
    const World world;
    const auto verdictOf = [&](const QByteArray &rule) {
        const std::vector<PreflightItem> items = judgeLifecycle(QString::fromUtf8(rule), world.project, "pg1");
        return items.empty() ? Verdict::Ok : items.front().verdict;
    };
    EXPECT_EQ(verdictOf(ruleWith(afterFiveDays)), Verdict::Problem);
    EXPECT_EQ(verdictOf(ruleWith(QByteArray("<Prefix>pgbackrest/archive/prod/17</Prefix>") + afterFiveDays)),
              Verdict::Problem);
    EXPECT_EQ(verdictOf(ruleWith("<Transition><Days>90</Days><StorageClass>GLACIER</StorageClass></Transition>")),
              Verdict::Warning);
    EXPECT_EQ(verdictOf(ruleWith(afterFiveDays).replace("Enabled", "Disabled")), Verdict::Ok);
    for (const QByteArray &harmless :
         {QByteArray("<Filter><Prefix>logs/</Prefix></Filter>") + afterFiveDays,
          QByteArray("<Filter><Tag><Key>a</Key></Tag></Filter>") + afterFiveDays,
          QByteArray("<NoncurrentVersionExpiration><NoncurrentDays>1</NoncurrentDays></NoncurrentVersionExpiration>"),
          QByteArray("<Expiration><ExpiredObjectDeleteMarker>true</ExpiredObjectDeleteMarker></Expiration>"),
          QByteArray("<Transition><Days>1</Days><StorageClass>GLACIER_IR</StorageClass></Transition>")})
        EXPECT_EQ(verdictOf(ruleWith(harmless)), Verdict::Ok) << harmless.toStdString();
}

TEST(BucketLifecycle, ThePreflightReadsTheRulesAndListsTheBucketFromEveryMember)
{
    const World world;
    const QByteArray fine = "HTTP/1.1 200 OK\r\n\r\n";
    std::vector<std::shared_ptr<FakeHost>> fakes;
    HostTransports transports;
    QByteArray stored;
    for (const Host &host : world.project.hosts) {
        const auto answer = [&, name = host.name](const Command &command) -> Result<CommandOutput> {
            const QString shown = command.display();
            if (!shown.contains("https://backups."))
                return CommandOutput{0, "ready\n", {}};
            if (name == "pg3")
                return CommandOutput{7, {}, "Connection timed out"};
            if (shown.startsWith("PUT "))
                stored = command.input();
            return CommandOutput{0, fine + (shown.endsWith("?lifecycle=") ? ruleWith(afterFiveDays) : stored), {}};
        };
        fakes.push_back(std::make_shared<FakeHost>(host.name));
        fakes.back()->expect({.matches = [](const Command &) { return true; }, .answer = answer, .repeats = true});
        transports.insert(host.name, std::make_shared<FakeTransport>(fakes.back()));
    }
    const TransportFactory factory = fakeTransportFactory(fakes);
    const auto report =
        preflight(world.input(), transports,
                  [&](const Host &host, std::stop_token stop) { return factory(HostAddress{host.name}, stop); }, {});
    ASSERT_TRUE(report);
    QStringList problems;
    for (const PreflightItem &item : report->items) {
        if (item.check == "bucket" && item.verdict == Verdict::Problem)
            problems << item.host + ' ' + item.text.section(' ', 0, 1);
    }
    EXPECT_EQ(problems, (QStringList{"pg1 lifecycle rule", "pg3 listing bucket"}));
}

} // namespace
} // namespace howdah::test::bucket_lifecycle_test
