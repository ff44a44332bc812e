#pragma once

#include "core/cluster/activity/activity.h"
#include "core/run/survey/watch.h"
#include "ui/document/workspace.h"

namespace howdah::test {

/// A live cluster as its hosts would tell it, to be bent into any situation: the first database host leads, the second is synchronous.
class LiveSample {
public:
    explicit LiveSample(Project project);

    Project project;
    qint64 when; ///< of the samples, milliseconds since the epoch

    QJsonObject &member(const QString &name); ///< its entry in Patroni's list
    HostFacts &host(const QString &name) { return facts_[name]; }
    void lose(const QString &host, const QString &why); ///< it does not answer now
    void setLag(const QString &member, qint64 bytes);
    void noLeader(); ///< the one that led is lost, and the list has no leader
    void pause() { paused_ = true; }
    /// HAProxy sends it no readers, although Patroni finds it well.
    void takeOut(const QString &member, const QString &check) { out_.insert(member, check); }
    void withoutStatistics() { statistics_ = false; } ///< of HAProxy
    void loseVote(const QString &host);               ///< its etcd does not answer
    void schedule(const QString &to);
    void giveRoom(); ///< for another copy of the data, on every member
    /// Gives every backup page checksum errors.
    void corruptBackups();

    /// One sample of every host; of those that are lost two: they answered, once.
    [[nodiscard]] std::vector<HostSample> samples() const;
    /// As if it had been watched for half an hour, with a gap.
    [[nodiscard]] std::vector<HostSample> halfAnHour() const;
    void showIn(ui::Workspace &workspace) const;

private:
    [[nodiscard]] HostFacts factsOf(const QString &host, bool before) const;
    [[nodiscard]] QJsonObject list(bool before) const;

    QMap<QString, QJsonObject> members_;
    QMap<QString, HostFacts> facts_;
    QMap<QString, QString> lost_;
    QString scheduledTo_;
    bool leaderless_ = false;
    [[nodiscard]] std::vector<ProxyFact> proxies(bool before) const;

    QMap<QString, QString> out_;
    bool statistics_ = true;
    bool paused_ = false;
};

/// One session that idles in its transaction, one that waits for it, one that waits for that, and a long report.
inline Activity sampleActivity()
{
    Activity activity{{{"active", 3}, {"idle", 38}, {"idle in transaction", 1}}, {}, 0, 2};
    const auto add = [&](int pid, const char *user, const char *state, qint64 seconds, const char *query,
                         std::vector<int> waitsFor) {
        ServerSession session;
        session.pid = pid;
        session.user = user;
        session.database = "shop";
        session.client = "10.1.0.31";
        session.state = state;
        session.stateSeconds = seconds;
        session.transactionSeconds = seconds + 4;
        session.heldBack = 310 * seconds;
        session.waits = waitsFor.empty() ? QString() : QStringLiteral("Lock: transactionid");
        session.query = query;
        session.waitsFor = std::move(waitsFor);
        activity.sessions.push_back(session);
    };
    add(4711, "app", "idle in transaction", 760, "UPDATE orders SET state = 'paid' WHERE id = 81723", {});
    add(4718, "app", "active", 640, "UPDATE orders SET state = 'sent' WHERE id = 81723", {4711});
    add(4730, "app", "active", 12, "DELETE FROM orders WHERE id = 81723", {4718});
    add(4802, "report", "active", 3720, "SELECT customer, sum(total) FROM orders GROUP BY customer ORDER BY 2 DESC",
        {});
    return activity;
}

} // namespace howdah::test
