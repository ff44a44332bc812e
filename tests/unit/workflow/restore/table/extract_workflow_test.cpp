#include "core/workflow/restore/table/extract_workflow.h"

#include "tests/support/local_script.h"
#include "tests/support/promised_fields.h"
#include "tests/unit/workflow/fake_cluster.h"

#include <gmock/gmock.h>

#include <QCryptographicHash>
#include <QDir>

namespace howdah::test::extract_workflow_test {
namespace {

using testing::HasSubstr;

TEST(ExtractOrders, TableNamesFollowSql)
{
    const ExtractOrder plain = readExtractOrder("App", "Orders", "Orders_Old", {}).value();
    EXPECT_EQ(plain.subject(), "table public.orders of database App");
    EXPECT_EQ(plain.destination(), "public.orders_old");
    const ExtractOrder odd = readExtractOrder("app", R"(Sales."A.""b")", R"("Ä b")", {}).value();
    EXPECT_EQ((QStringList{odd.schema, odd.table, odd.newSchema, odd.newName}),
              (QStringList{"sales", "A.\"b", "sales", "Ä b"}));
    EXPECT_EQ(readExtractOrder("app", {}, "A.b", {}).value().newName, "A.b");
}

TEST(ExtractOrders, InvalidInputIsRefused)
{
    for (const char *table : {"a.b.c", "a b", "\"a", "\"\"", "a.", " ", "a;b", "\"a\nb\""})
        EXPECT_FALSE(readExtractOrder("app", table, "b", {})) << table;
    EXPECT_TRUE(readExtractOrder("app", "a", QString(63, 'x'), {}));
    EXPECT_FALSE(readExtractOrder("app", "a", QString(32, QChar(0xe4)), {}));
    EXPECT_FALSE(readExtractOrder({}, "a", "b", {}));
    EXPECT_FALSE(readExtractOrder("app", "a", {}, {}));
    EXPECT_FALSE(readExtractOrder("app", "a", "b", "file"));
}

TEST(ExtractReports, NameWhatDiffersFromTheOriginal)
{
    const ExtractReport report =
        parseExtractReport(
            "LOG: ready\n"
            R"(howdah-extracted {"tables": 1, "rows": 5000000000, "unlogged": [], "omitted": ["audited"], )"
            R"("paused_jobs": 2, "pending": [{"statement": "ALTER TABLE t", "error": "locked"}]})"
            "\nLOG: stopped\n")
            .value();
    EXPECT_EQ(report.rows, 5'000'000'000);
    EXPECT_EQ(report.notes.size(), 3);
    EXPECT_THAT(report.notes.join(' ').toStdString(), testing::ContainsRegex("audited.*2.*locked.*ALTER TABLE t"));
    ExtractReport dropped = report;
    dropped.differences = {{"", "wider", "app", {"bi"}, {"SELECT ON TABLE public.t"}, 1, 1}};
    addDrops(dropped, {{"DROP", "2026-11-22T11:00:00.250Z", "900"}, {"TRUNCATE", "2026-11-22T10:00:00.000Z", "800"}});
    EXPECT_EQ(toJson(ExtractOrder{.newName = "b"}, dropped).value("drop")["xid"], "900");
    expectPromised("extracted.txt",
                   {toJson(ExtractOrder{.newName = "b"}, dropped), toJson(ExtractOrder{.file = "/f"}, report)});
    EXPECT_FALSE(parseExtractReport("howdah-extracted {\n"));
    const QByteArray missing = R"(howdah-extracted {"missing": [{"object": "view v", "statement": "CREATE VIEW v"}, )"
                               R"({"object": "policy p", "statement": ""}]})";
    EXPECT_THAT(parseExtractReport(missing).value().notes.join('|').toStdString(),
                testing::MatchesRegex("[^|]*view v, policy p[^|]*[|][^|]*CREATE VIEW v"));
    EXPECT_EQ(parseExtractReport(missing).value().statements.at(0).code, "CREATE VIEW v");
    EXPECT_TRUE(report.statements.at(0).code.endsWith(';')) << "another statement may follow it";
}

/// Every command succeeds, unless answers() says otherwise.
class Extract : public testing::Test, protected FakeCluster {
protected:
    void answers(const QString &part, const QByteArray &out, int status = 0)
    {
        for (const Host &member : project.hosts)
            host(member.name).expect({.contains = part, .out = out, .status = status, .repeats = true});
    }

    Outcome extract()
    {
        for (const Host &member : project.hosts)
            host(member.name).expect({.matches = [](const Command &) { return true; }, .repeats = true});
        ExtractWorkflow workflow(restore_, order_);
        return run(workflow);
    }

    Outcome dump(const QByteArray &downloaded)
    {
        order_ = readExtractOrder("app", {}, {}, folder_.filePath("app.dump")).value();
        answers("detached restore-extract", R"(howdah-extracted {"tables": 2, "rows": 7, "bytes": 5, "sha256": ")"
                                                + QCryptographicHash::hash("PGDMP", QCryptographicHash::Sha256).toHex()
                                                + "\"}\n");
        answers("cat /data1", downloaded);
        return extract();
    }

    [[nodiscard]] bool ran(const char *part) const { return !trace().filter(part).isEmpty(); }

    RestoreOrder restore_{timeTarget(QDateTime::currentDateTimeUtc().addSecs(-3600))};
    ExtractOrder order_ = readExtractOrder("app", "orders", "orders_old", {}).value();
    const QTemporaryDir folder_;
};

TEST_F(Extract, LoadsOnTheLeaderAndRemovesOnlyItsOwnCopy)
{
    answers("detached restore-extract", "howdah-extracted {\"tables\": 1, \"rows\": 12}\n");
    const Outcome outcome = extract();
    EXPECT_EQ(errorOf(outcome), "");
    EXPECT_EQ(outcome.details, QStringList{"Rows: 12"});
    EXPECT_TRUE(ran("pg1: detached restore-copy"));
    EXPECT_TRUE(ran("pg1: remove /data1/data_demo.restored-temporary-"));
    EXPECT_FALSE(ran("systemctl"));
}

TEST_F(Extract, ANameInUseIsRefusedBeforeTheRestore)
{
    answers("system catalogs", "howdah-error extract-exists orders_old\n", 1);
    const Outcome outcome = extract();
    EXPECT_EQ(errorKindOf(outcome), ErrorKind::Blocked);
    EXPECT_THAT(errorOf(outcome), HasSubstr("orders_old already exists"));
    EXPECT_FALSE(ran("restore-copy"));
}

TEST_F(Extract, ALoadFromAReplicaIsRefused)
{
    restore_.on = "pg2";
    EXPECT_THAT(errorOf(extract()), HasSubstr("must run on the leader, pg1"));
}

TEST_F(Extract, AFailureKeepsTheCopyAndSaysSo)
{
    answers("detached restore-extract", "howdah-error extract-missing orders\n", 1);
    EXPECT_THAT(errorOf(extract()), HasSubstr("The temporary copy pg1:/data1/data_demo.restored-temporary-"));
    EXPECT_FALSE(ran(": remove "));
}

TEST_F(Extract, ADumpIsPrivateAndNeverReplacesAFile)
{
    EXPECT_EQ(errorOf(dump("PGDMP")), "");
    EXPECT_EQ(contentOf(order_.file), "PGDMP");
    EXPECT_EQ(QFile::permissions(order_.file).toInt() & 0x77, 0);
    EXPECT_TRUE(ran("rm -f /data1/data_demo.restored-temporary-"));
    ExtractWorkflow again(restore_, order_);
    EXPECT_THAT(prepareWorkflow(again, session(), {}, {}).error().what.toStdString(), HasSubstr("already exists"));
}

TEST_F(Extract, ADamagedDownloadLeavesNoFileAndKeepsTheDumpOnTheHost)
{
    EXPECT_THAT(errorOf(dump("PGD")), HasSubstr("The complete dump remains on"));
    EXPECT_TRUE(QDir(folder_.path()).isEmpty());
    EXPECT_FALSE(ran("rm -f"));
}

} // namespace
} // namespace howdah::test::extract_workflow_test
