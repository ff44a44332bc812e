#include "core/workflow/alerting/run_silence.h"

#include "core/monitoring/alert_catalog.h"
#include "core/workflow/operation/operation_handler.h"
#include "tests/support/fake_transport.h"

#include <gmock/gmock.h>

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

namespace howdah::test::run_silence_test {
namespace {

using namespace std::chrono_literals;

/// A monitor host whose clock stands at noon.
class Silences : public testing::Test {
protected:
    static constexpr auto id = "00000000-0000-0000-0000-000000000001";

    Silences()
    {
        project_.cluster = "demo";
        project_.hosts.emplace_back().name = "lb1";
        project_.monitoring.prometheus = true;
    }

    void serve()
    {
        monitor_->expect({.contains = "Alertmanager: ",
                          .answer = [this](const Command &command) { return answer(command.input()); },
                          .repeats = true});
    }

    Result<CommandOutput> answer(const QByteArray &request)
    {
        const std::scoped_lock lock(mutex_);
        QByteArray body = firing_;
        if (request.startsWith("POST")) {
            posted_.push_back(QJsonDocument::fromJson(request.mid(request.indexOf("\r\n\r\n"))).object());
            body = QJsonDocument(QJsonObject{{"silenceID", id}}).toJson();
            changed_.notify_all();
        } else if (request.startsWith("DELETE")) {
            deleted_ << QString::fromUtf8(request.split(' ').at(1)).right(1);
        } else if (request.startsWith("GET /api/v2/silences")) {
            const auto entry = [](char last, const char *author, const char *comment, const char *state) {
                return QJsonObject{{"id", QString(QString(id).chopped(1) + QLatin1Char(last))},
                                   {"createdBy", author},
                                   {"comment", comment},
                                   {"status", QJsonObject{{"state", state}}}};
            };
            body =
                QJsonDocument(QJsonArray{entry('1', "Howdah", "task", "active"), entry('2', "alice", "task", "active"),
                                         entry('3', "Howdah", "scheduled switchover", "pending"),
                                         entry('4', "Howdah", "task", "expired")})
                    .toJson();
        }
        return CommandOutput{0, "HTTP/1.0 200 OK\r\nDate: Wed, 01 May 2030 12:00:00 GMT\r\n\r\n" + body, {}};
    }

    /// Runs one step, and finishes once so many silences were posted.
    QStringList run(const PlannedSilence &planned, bool succeeded, std::size_t posts = 0)
    {
        const ClusterSession session(project_, {fakeTransportFactory({monitor_})},
                                     {{"lb1", std::make_shared<FakeTransport>(monitor_)}});
        RunSilence silence(planned, "task", project_, session, timing_);
        silence.stepStarted("pg1/a");
        std::unique_lock lock(mutex_);
        EXPECT_TRUE(changed_.wait_for(lock, 60s, [&] { return posted_.size() >= posts; }));
        lock.unlock();
        return silence.finish(succeeded);
    }

    [[nodiscard]] QString matcher(int index) const
    {
        return posted_.back().value("matchers")[index]["value"].toString();
    }

    Project project_;
    SilenceTiming timing_{.lastCall = 60s};
    std::shared_ptr<FakeHost> monitor_ = std::make_shared<FakeHost>("lb1", FakeHost::Order::Any);
    std::mutex mutex_;
    std::condition_variable changed_;
    QByteArray firing_ = "[]";
    std::vector<QJsonObject> posted_;
    QStringList deleted_;
};

TEST_F(Silences, AreRenewedAndEndShortlyAfterASuccess)
{
    serve();
    timing_.renewal = 1ms;
    EXPECT_EQ(run({}, true, 2), QStringList());
    EXPECT_EQ(posted_.front().value("endsAt").toString(), "2030-05-01T12:05:00Z");
    EXPECT_EQ(posted_.back().value("id").toString(), id);
    EXPECT_EQ(QDateTime::fromString(posted_.back().value("endsAt").toString(), Qt::ISODate),
              QDateTime(QDate(2030, 5, 1), QTime(12, 0), Qt::UTC).addSecs(plannedAlertsLingerSeconds));
    EXPECT_EQ(matcher(0), "demo");
    EXPECT_TRUE(matcher(1).split('|').contains("no-leader"));
    for (const char *alert : {"heartbeat", "disk-filling", "second-writer", "backup-damaged", "test-alert"})
        EXPECT_FALSE(matcher(1).split('|').contains(alert)) << alert;
}

TEST_F(Silences, EndAtOnceAfterAFailure)
{
    serve();
    EXPECT_EQ(run({}, false, 1), QStringList());
    EXPECT_EQ(deleted_, QStringList{"1"});
}

TEST_F(Silences, OfAReplicaLeaveTheLossOfWriteServiceAudible)
{
    serve();
    EXPECT_EQ(run({.replica = "pg2.a"}, true), QStringList());
    EXPECT_FALSE(matcher(1).contains("no-leader"));
    EXPECT_FALSE(matcher(1).contains("no-synchronous-standby"));
    EXPECT_EQ(matcher(2), "pg2\\.a|");
}

TEST_F(Silences, LeaveOutAnAlertThatIsFiringAlready)
{
    serve();
    firing_ = R"([{"labels": {"alertname": "no-leader"}}])";
    EXPECT_EQ(run({}, true), QStringList());
    EXPECT_FALSE(matcher(1).contains("no-leader"));
}

TEST_F(Silences, FollowASchedule)
{
    serve();
    const QDateTime at(QDate(2030, 5, 2), QTime(2, 0), Qt::UTC);
    const PlannedSilence scheduled = handlerOf(Switchover{{}, at})->silence("pg1").value();
    EXPECT_EQ(run(scheduled, false), QStringList());
    EXPECT_TRUE(posted_.empty() && deleted_.isEmpty());
    EXPECT_EQ(run(scheduled, true), QStringList());
    ASSERT_EQ(posted_.size(), 1);
    EXPECT_EQ(posted_.front().value("startsAt").toString(), "2030-05-02T02:00:00Z");
    EXPECT_EQ(run(handlerOf(CancelSwitchover{})->silence("pg1").value(), true), QStringList());
    EXPECT_EQ(deleted_, QStringList{"3"});
}

TEST_F(Silences, AreNotSetBeforeTheirStep)
{
    EXPECT_EQ(run({.steps = {"pg1/later"}}, false), QStringList());
    EXPECT_EQ(monitor_->connects(), 0);
}

TEST_F(Silences, EndShortlyAfterTheirStepsAlthoughTheRunContinues)
{
    serve();
    const ClusterSession session(project_, {fakeTransportFactory({monitor_})},
                                 {{"lb1", std::make_shared<FakeTransport>(monitor_)}});
    RunSilence silence({.steps = {"pg1/a", "pg1/c"}}, "task", project_, session, timing_);
    const auto endOfPost = [&](std::size_t number) {
        std::unique_lock lock(mutex_);
        const bool arrived = changed_.wait_for(lock, 60s, [&] { return posted_.size() >= number; });
        return arrived ? posted_.at(number - 1).value("endsAt").toString() : QString();
    };
    silence.stepStarted("pg1/a");
    EXPECT_EQ(endOfPost(1), "2030-05-01T12:05:00Z");
    silence.stepFinished("pg1/a");
    silence.stepStarted("pg1/b");
    EXPECT_EQ(endOfPost(2), "2030-05-01T12:01:30Z");
    silence.stepStarted("pg1/c");
    EXPECT_EQ(endOfPost(3), "2030-05-01T12:05:00Z");
    silence.stepFinished("pg1/c");
    EXPECT_EQ(endOfPost(4), "2030-05-01T12:01:30Z");
    EXPECT_EQ(silence.finish(true), QStringList());
    EXPECT_EQ(posted_.size(), 4);
}

TEST_F(Silences, AreOnlyAWarningIfTheMonitorHangs)
{
    monitor_->expect({.contains = "Alertmanager: ", .delay = 1h, .repeats = true});
    timing_.lastCall = 1ms;
    EXPECT_THAT(run({}, true).join('\n').toStdString(), testing::HasSubstr("alert silences on lb1"));
}

TEST_F(Silences, AreOnlyForPlannedInterruptions)
{
    for (const Operation &operation : std::vector<Operation>{Failover{"pg2"}, Reload{"pg2"}, Pause{}, Resume{},
                                                             ServiceOrder{"pg2", ServiceId::Patroni, true}})
        EXPECT_FALSE(handlerOf(operation)->silence("pg1")) << handlerOf(operation)->traits().description.toStdString();
    EXPECT_EQ(handlerOf(Restart{"pg1"})->silence("pg1").value().replica, "");
    EXPECT_EQ(handlerOf(Reinitialize{"pg2"})->silence("pg1").value().replica, "pg2");
}

} // namespace
} // namespace howdah::test::run_silence_test
