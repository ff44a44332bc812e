#include "core/workflow/restore/recover/recovery_picture.h"

#include "core/workflow/restore/recover/recovery_request.h"
#include "tests/unit/workflow/restore/found.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <QJsonArray>

namespace howdah::test::held_lock_test {
namespace {

using testing::HasSubstr;

/// pg2 and pg3 are running replicas, etcd has its quorum, and pg1 does not answer.
class HeldLock : public testing::Test {
protected:
    void letHold(const QString &holder, const QStringList &listed)
    {
        QJsonArray members;
        for (const QString &name : listed)
            members.append(
                QJsonObject{{"name", name}, {"role", name == holder ? "leader" : "replica"}, {"state", "running"}});
        for (const char *name : {"pg2", "pg3"}) {
            HostFacts &host = facts_[name];
            host.host = name;
            host.etcdHealth = QJsonObject{{"health", "true"}};
            host.etcdStore.emplace();
            host.units["patroni_demo.service"].load = "loaded";
            host.patroni = QJsonObject{{"state", "running"}, {"role", "replica"}};
            host.patroniCluster = QJsonObject{{"members", members}};
            host.patroniKeys = PatroniKeys{"7711", holder};
            host.control.insert(recoveryRequest(project_, *project_.findHost(name)).dataDirectories.first(),
                                ControlData{"7711", "in archive recovery", 17, "3", {}, {}});
        }
    }
    void stopPatroniOnPg2()
    {
        facts_["pg2"].patroni.reset();
        facts_["pg2"].patroniCluster.reset();
    }
    void dropPg1FromProject() { project_.hosts.erase(project_.hosts.begin()); }
    [[nodiscard]] RecoveryPicture picture() const
    {
        return recoveryPicture(project_, recoveryLook(project_, facts_, {}));
    }

    Project project_ = Found().project;
    ClusterFacts facts_;
};

TEST_F(HeldLock, ALeaderThatIsNotInTheProjectNeedsNoRecovery)
{
    dropPg1FromProject();
    letHold("pg1", {"pg1", "pg2", "pg3"});
    EXPECT_EQ(picture().verdict, RecoveryVerdict::Nothing);
    EXPECT_THAT(picture().summary.toStdString(), HasSubstr("pg1 holds the leader lock"));
    stopPatroniOnPg2();
    EXPECT_EQ(picture().verdict, RecoveryVerdict::Refused);
    EXPECT_EQ(stepsOf(picture()), QStringList());
}

TEST_F(HeldLock, NothingIsStoppedWhileALeaderThatDoesNotAnswerHoldsTheLock)
{
    letHold("pg1", {"pg1", "pg2", "pg3"});
    EXPECT_EQ(picture().verdict, RecoveryVerdict::Heals);
    stopPatroniOnPg2();
    EXPECT_EQ(picture().verdict, RecoveryVerdict::Refused);
    EXPECT_THAT(picture().summary.toStdString(), HasSubstr("for the lock to expire"));

    letHold({}, {"pg3"});
    stopPatroniOnPg2();
    EXPECT_EQ(picture().verdict, RecoveryVerdict::Start) << "the lock has expired";
}

TEST_F(HeldLock, WithoutALeaderAMemberThatIsNotInTheProjectMayBeNewer)
{
    dropPg1FromProject();
    letHold({}, {"pg1", "pg3"});
    stopPatroniOnPg2();
    EXPECT_EQ(picture().unknown, QStringList{"pg1"});
    EXPECT_FALSE(picture().forecast.peril.isNone());
}

} // namespace
} // namespace howdah::test::held_lock_test
