#include "core/project/file/project_file.h"
#include "core/record/revert.h"
#include "core/record/staleness.h"
#include "tests/unit/record/former_record.h"

#include <gtest/gtest.h>

namespace howdah::test::revision_upgrade_test {
namespace {

QJsonArray changesOf(const QList<QStringList> &changes)
{
    QJsonArray all;
    for (const QStringList &change : changes)
        all.append(QJsonArray::fromStringList(change));
    return all;
}

/// The projects of four deployments, and what release 0.11.0 recorded for them.
class FormerRecord : public testing::Test {
protected:
    static Project deployed(const QString &further)
    {
        return parseDeployedProject(formerProjectText(further).toUtf8(), "test").value_or(Project());
    }

    const QStringList projects_{
        "backup: {type: posix}\n",
        "backup: {type: posix, test: {schedule: daily}}\npatroni: {failover_preset: normal, self_fencing: true}\n",
        "backup: {type: none}\npatroni: {ttl: 40}\npostgres: {tuning: scaled, private_databases: true}\n",
        "backup: {type: none}\npatroni: {ttl: 40}\npostgres: {parameters: {work_mem: 8MB}}\nmonitoring: {scrapers: "
        "[10.1.0.50]}\n"};
    const ClusterRecord record_ = parseRecord(formerRecord(formerProjectText(projects_.last()),
                                                           {changesOf({{"backup.test.schedule", "", "daily"},
                                                                       {"patroni.failover_preset", "", "normal"},
                                                                       {"patroni.self_fencing", "", "true"}}),
                                                            changesOf({{"backup.test.schedule", "daily", ""},
                                                                       {"backup.type", "posix", "none"},
                                                                       {"patroni.failover_preset", "normal", ""},
                                                                       {"patroni.self_fencing", "true", ""},
                                                                       {"patroni.ttl", "", "40"},
                                                                       {"postgres.private_databases", "", "true"},
                                                                       {"postgres.tuning", "", "scaled"}}),
                                                            changesOf({{"monitoring.scrapers[10.1.0.50]", "", "listed"},
                                                                       {"postgres.parameters.work_mem", "", "8MB"},
                                                                       {"postgres.private_databases", "true", ""},
                                                                       {"postgres.tuning", "scaled", ""}})}),
                                              "prod")
                                      .value_or(ClusterRecord());
};

TEST_F(FormerRecord, HasTheValuesThatRan)
{
    EXPECT_TRUE(record_.hasFormerDefaults);
    EXPECT_FALSE(record_.project.patroni.selfFencing);
    EXPECT_EQ(record_.project.patroni.loopWait, 10);
    EXPECT_EQ(record_.project.patroni.primaryStartTimeout, std::nullopt);
    EXPECT_EQ(parseRecord(formatRecord(record_), "prod"), record_);
}

TEST_F(FormerRecord, RevertsToTheValuesOfEachRevision)
{
    for (int revision = 1; revision < projects_.size(); ++revision) {
        const Result<Revert> revert = planRevert(record_, revision, record_.project, {}, {});
        ASSERT_TRUE(revert) << describe(revert.error()).toStdString();
        EXPECT_EQ(formatProject(revert->project).toStdString(),
                  formatProject(deployed(projects_[revision - 1])).toStdString());
    }
}

TEST_F(FormerRecord, TakesTheCurrentFileOfAColleagueForCurrent)
{
    const auto missedBy = [&](const QString &further) {
        const Project project = parseProject(formerProjectText(further).toUtf8(), "test").value_or(Project());
        return stalenessOf(record_, {project, {}}, {.author = "bob"}).missed.size();
    };
    EXPECT_EQ(missedBy(projects_.last()), 0U);
    EXPECT_GT(missedBy(projects_[2]), 0U);
}

TEST_F(FormerRecord, HasFormerDefaultsUntilADeployment)
{
    const Revision stamp{0, "next", "ada@laptop", "ada", record_.latest().when, false};
    EXPECT_TRUE(withState(record_, {record_.project, {}}, stamp).hasFormerDefaults);
    EXPECT_FALSE(withState(record_, {record_.project, {}, {}, QStringList()}, stamp).hasFormerDefaults);
}

} // namespace
} // namespace howdah::test::revision_upgrade_test
