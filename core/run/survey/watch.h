#pragma once

#include "core/facts/facts.h"
#include "core/project/project.h"
#include "core/remote/transport.h"

#include <condition_variable>
#include <functional>
#include <mutex>
#include <thread>
#include <vector>

namespace howdah {

struct WatchOptions {
    /// Between an answer and the next question, for each host; at least as long as the answer took (the repository's aside), so that a busy
    /// host has as much rest.
    std::chrono::milliseconds interval{2000};
    std::chrono::milliseconds hurried{500}; ///< while hurry() is on, however long answers take
    /// Members are asked about all but Patroni no sooner than so long after the last time: that costs a host five times as much.
    std::chrono::milliseconds services{6000};
    /// The same while hurry() is on. Longer than a takeover with Patroni's defaults (ttl 30 s, loop_wait 10 s): a new leader that is busy
    /// with such an answer is not seen to lead.
    std::chrono::milliseconds hurriedServices{45000};
    int backupsEvery = 6;     ///< the repository is read with every so many of those: it may be far away
    QString knownHostsFile{}; ///< "" = ~/.ssh/known_hosts
    /// A host whose kernel acknowledges nothing for so long is lost: a busy one does that at once, and a dead leader is to be seen in seconds.
    std::chrono::milliseconds silence{3000};
    /// Interval of the health checks on the primary. They also run after lookAgain() and when the list of backups changes.
    std::chrono::milliseconds healthChecks = std::chrono::minutes(5);
    /// When no member has reported a change for this long, `interval` is doubled and `services` is quadrupled.
    std::chrono::milliseconds calm = std::chrono::minutes(1);
};

/// What a host is asked about: each of these takes in the one before it.
enum class Look {
    Patroni,    ///< who leads
    Services,   ///< the host's others, too, and how long the certificates last
    Repository, ///< its backups, too, Patroni's history, and what is in force in PostgreSQL
};

/// What one host said at one moment, or why it said nothing.
struct HostSample {
    QString host;
    qint64 when = 0; ///< milliseconds since the epoch
    Result<HostFacts> facts;
    Look look = Look::Services;
};

/// Called from the watch's threads, one call at a time; must not block.
using HostSampleSink = std::function<void(const HostSample &)>;

/// What a live cluster is asked for, again and again. No packages, and no files but certificates.
[[nodiscard]] FactRequest watchRequest(const Project &project, const Host &host, Look look);

/// When PostgreSQL started, as Patroni reports it; "" = unknown. Settings read before another start are out of date.
[[nodiscard]] QString serverStart(const HostFacts &facts);

/// For FactRequest::links: the connections that a member and its etcd need. Empty for other hosts, which may lack Python.
[[nodiscard]] QStringList linksOf(const Project &project, const Host &host);

/// Look::Repository with the health checks and the links.
[[nodiscard]] FactRequest healthRequest(const Project &project, const Host &host);

/// Asks every host of a project again and again, each in a thread of its own: a host that is lost keeps nobody else waiting. Begins with the
/// object and ends with it.
class ClusterWatch {
public:
    ClusterWatch(const Project &project, TransportFactory connect, WatchOptions options, HostSampleSink sink);
    ClusterWatch(const ClusterWatch &) = delete;
    ClusterWatch &operator=(const ClusterWatch &) = delete;
    ~ClusterWatch();

    /// While seconds count, members are asked more often who leads, and less often about all that takes its time. Any thread.
    void hurry(bool hurried);
    /// Every host is asked at once, and about all but its backups: something was changed. Any thread.
    void lookAgain();

    /// Any thread. Polls stay frequent while there is an outage or somebody watches the figures. During an outage, the members also
    /// test their connections to each other.
    void attend(bool hasOutage, bool showsFigures);

    struct Request {
        std::function<Command(const QString &host)> command;
        /// Both are called from the watch's threads, possibly from several at once.
        std::function<void(const QString &host, const CommandOutput &)> handler;
    };
    /// Runs a read-only command once on each host, after its next poll that succeeds outside a hurry. Replaces an earlier request of
    /// that name. Any thread.
    void runOnHosts(const QString &name, Request request);

private:
    /// What the watch keeps of one host between two questions.
    struct Talk {
        std::unique_ptr<Transport> transport;
        std::optional<std::chrono::steady_clock::time_point> servicesAsked; // over this connection
        bool etcdListened = false;                                          // at the last answer
        int wholeLooks = 0;
        bool hasBegun = false;
        bool isWished = false; // this poll follows an action of the user, so it may prompt
        int wish = 0;          // the last that was followed
        std::chrono::steady_clock::time_point healthDue;
        QJsonValue backups; // as last listed
        bool isReplica = false;
        std::optional<QString> serverStart;
        int request = 0; // the last of runOnHosts() that was served
        QString signal;  // what its last answer said of roles, states and ports
        bool knewOfOutage = false;
        int leaderList = 0; // the last version of leader_ that was followed
    };

    void watch(const Host &host, const std::stop_token &stop);
    [[nodiscard]] Look nextLook(const Host &host, Talk &talk);
    [[nodiscard]] Result<HostFacts> ask(const Host &host, Look look, Talk &talk, const std::stop_token &stop);
    void shareRequirements(HostFacts &facts, Talk &talk, const std::stop_token &stop);
    void followSignal(const HostFacts &facts, Talk &talk);
    [[nodiscard]] bool isCalm() const; // with paceMutex_
    void serveRequests(const QString &host, Talk &talk, const std::stop_token &stop);
    [[nodiscard]] bool pause(const Host &host, const Talk &talk, std::chrono::milliseconds atLeast,
                             const std::stop_token &stop);

    const Project project_;
    const TransportFactory connect_;
    const WatchOptions options_;
    const HostSampleSink sink_;
    std::mutex mutex_;
    std::mutex paceMutex_;
    std::condition_variable_any paceChanges_;
    bool hurried_ = false;
    bool hasOutage_ = false;
    bool showsFigures_ = false;
    std::chrono::steady_clock::time_point lastChange_ = std::chrono::steady_clock::now();
    QMap<QString, std::pair<int, Request>> pending_; // with the number of its call
    MemberFacts leader_;                             // for replicas that skip their databases
    int leaderLists_ = 0;                            // how often its requirements have changed
    int requests_ = 0;                               // how often runOnHosts() was called
    int wishes_ = 0;                                 // how often lookAgain() was called
    std::vector<std::jthread> threads_;              // last: they end first
};

} // namespace howdah
