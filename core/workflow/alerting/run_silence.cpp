#include "core/workflow/alerting/run_silence.h"

#include "core/monitoring/alert_catalog.h"
#include "core/project/monitoring/monitoring.h"
#include "core/workflow/alerting/alertmanager_client.h"
#include "core/workflow/workflow_text.h"

#include <QJsonArray>
#include <QJsonObject>
#include <QRegularExpression>

namespace howdah {

namespace {

constexpr QLatin1String silenceAuthor("Howdah");
/// Patroni starts a scheduled operation within one HA loop of its time.
constexpr std::chrono::seconds scheduledSilenceLength{300};

constexpr QLatin1String outOfServiceComment("out of service: ");

QJsonObject silenceMatcher(const char *label, const QString &value, bool isRegex = false)
{
    return {{"name", label}, {"value", value}, {"isRegex", isRegex}};
}

/// The silence of one run on one monitor host.
class MonitorSilence {
public:
    MonitorSilence(const PlannedSilence &planned, const QString &task, const Project &project)
        : planned_(planned),
          comment_(planned.schedule.isEmpty() ? task : planned.schedule),
          cluster_(project.cluster),
          isMember_(project.findHost(planned.takenOut) != nullptr
                    && project.findHost(planned.takenOut)->has(Role::Postgres))
    {}

    Result<> update(AlertmanagerClient &client, RunSilence::Phase phase, std::chrono::seconds lifetime)
    {
        using Phase = RunSilence::Phase;
        if (const Result<> updated = updateHost(client, phase); !updated)
            return updated;
        if (planned_.schedule.isEmpty() && phase == Phase::Failed)
            return expire(client, comment_, true);
        if (planned_.schedule.isEmpty())
            return extend(client,
                          phase == Phase::Running ? lifetime : std::chrono::seconds(plannedAlertsLingerSeconds));
        if (phase != Phase::Succeeded)
            return {};
        return planned_.cancels() ? expire(client, comment_, false) : extend(client, scheduledSilenceLength);
    }

private:
    /// For a host that is taken out of service, or returned. The loss of the last replica stays a problem.
    Result<> updateHost(AlertmanagerClient &client, RunSilence::Phase phase) const
    {
        if (!planned_.returned.isEmpty() && phase != RunSilence::Phase::Running)
            return expire(client, outOfServiceComment + planned_.returned, false);
        if (planned_.takenOut.isEmpty() || phase != RunSilence::Phase::Succeeded)
            return {};
        const Result<QByteArray> firing = client.call("GET", QStringLiteral("/api/v2/alerts?silenced=false"));
        if (!firing)
            return fail(firing.error());
        const QString alerts = withoutFiring(silencedAlerts({}), *firing).join(u'|');
        std::vector<QJsonArray> selections{
            {silenceMatcher("host", planned_.takenOut), silenceMatcher("alertname", alerts, true)}};
        if (isMember_ && alerts.contains(u"replicas-missing"))
            selections.push_back({silenceMatcher("alertname", QStringLiteral("replicas-missing")),
                                  silenceMatcher("severity", QStringLiteral("warning"))});
        for (QJsonArray &selection : selections) {
            const QJsonObject silence{{"matchers", selection << silenceMatcher("cluster", cluster_)},
                                      {"startsAt", client.timeIn(0)},
                                      {"endsAt", client.timeIn(std::chrono::seconds(outOfServiceSilence).count())},
                                      {"createdBy", silenceAuthor},
                                      {"comment", QString(outOfServiceComment + planned_.takenOut)}};
            if (const Result<QByteArray> answer =
                    client.call("POST", QStringLiteral("/api/v2/silences"), QJsonDocument(silence));
                !answer)
                return fail(answer.error());
        }
        return {};
    }

    /// Creates the silence, or changes its end.
    Result<> extend(AlertmanagerClient &client, std::chrono::seconds length)
    {
        // This also reads the host's clock.
        const Result<QByteArray> firing = client.call("GET", QStringLiteral("/api/v2/alerts?silenced=false"));
        if (!firing)
            return fail(firing.error());
        const QStringList alerts = withoutFiring(silencedAlerts(planned_), *firing);
        if (alerts.isEmpty())
            return {};
        const qint64 delay = planned_.at.isValid() ? std::max<qint64>(0, client.hostTime().secsTo(planned_.at)) : 0;
        QJsonObject silence{{"matchers", matchers(alerts)},
                            {"startsAt", client.timeIn(delay)},
                            {"endsAt", client.timeIn(delay + length.count())},
                            {"createdBy", silenceAuthor},
                            {"comment", comment_}};
        // Alertmanager refuses an id that it has lost in a crash, so the next attempt has none.
        if (!id_.isEmpty())
            silence.insert(QLatin1String("id"), std::exchange(id_, {}));
        const Result<QByteArray> answer =
            client.call("POST", QStringLiteral("/api/v2/silences"), QJsonDocument(silence));
        if (!answer)
            return fail(answer.error());
        id_ = QJsonDocument::fromJson(*answer)[QLatin1String("silenceID")].toString();
        return {};
    }

    /// Expires the silences with this comment. `withOthers`: also those of earlier runs that are still active.
    static Result<> expire(AlertmanagerClient &client, const QString &comment, bool withOthers)
    {
        static const QRegularExpression uuid(QStringLiteral(R"(\A[0-9a-f-]{36}\z)"));
        const Result<QByteArray> listed = client.call("GET", QStringLiteral("/api/v2/silences"));
        if (!listed)
            return fail(listed.error());
        const QJsonArray silences = QJsonDocument::fromJson(*listed).array();
        for (const QJsonValue silence : silences) {
            const QString id = silence[QLatin1String("id")].toString();
            const QString state = silence[QLatin1String("status")][QLatin1String("state")].toString();
            const bool isOwn = silence[QLatin1String("comment")] == comment;
            const bool isOfRun = !silence[QLatin1String("comment")].toString().startsWith(outOfServiceComment);
            if (silence[QLatin1String("createdBy")] != silenceAuthor || state == u"expired"
                || !(isOwn || (withOthers && isOfRun && state == u"active")) || !uuid.match(id).hasMatch())
                continue;
            if (const Result<QByteArray> done = client.call("DELETE", QStringLiteral("/api/v2/silence/") + id); !done)
                return fail(done.error());
        }
        return {};
    }

    /// Alertmanager does not send the resolution of a silenced alert, so one that has been notified must stay unsilenced.
    static QStringList withoutFiring(QStringList names, const QByteArray &firing)
    {
        const QJsonArray alerts = QJsonDocument::fromJson(firing).array();
        for (const QJsonValue alert : alerts)
            names.removeAll(alert[QLatin1String("labels")][QLatin1String("alertname")].toString());
        return names;
    }

    [[nodiscard]] QJsonArray matchers(const QStringList &alerts) const
    {
        QJsonArray all{silenceMatcher("cluster", cluster_),
                       silenceMatcher("alertname", alerts.join(QLatin1Char('|')), true)};
        // The empty alternative matches the alerts of the whole cluster, such as a missing replica.
        if (!planned_.replica.isEmpty())
            all << silenceMatcher("host", QRegularExpression::escape(planned_.replica) + QLatin1Char('|'), true);
        return all;
    }

    const PlannedSilence &planned_;
    const QString comment_;
    const QString cluster_;
    const bool isMember_; ///< PlannedSilence::takenOut is one
    QString id_;
};

QString silenceWarning(const QString &host, const QString &cause)
{
    return WorkflowText::tr("warning: could not update the alert silences on %1: %2").arg(host, cause);
}

QString noResponseWarning(const QString &host)
{
    return silenceWarning(host, WorkflowText::tr("the host or its Alertmanager is not responding"));
}

} // namespace

RunSilence::RunSilence(PlannedSilence planned, QString task, const Project &project, const ClusterSession &session,
                       SilenceTiming timing)
    : planned_(std::move(planned)),
      task_(std::move(task)),
      project_(project),
      options_(session.options()),
      timing_(timing)
{
    const Transports reachable = session.reachable();
    const std::scoped_lock lock(mutex_);
    for (const Host *monitor : monitorHosts(project_)) {
        warnings_.insert(monitor->name, noResponseWarning(monitor->name));
        if (!reachable.contains(monitor->name))
            continue;
        working_ << monitor->name;
        threads_.emplace_back([this, monitor] {
            keep(*monitor);
            const std::scoped_lock finished(mutex_);
            working_.removeOne(monitor->name);
            changed_.notify_all();
        });
    }
}

void RunSilence::stepStarted(const QString &id)
{
    const std::scoped_lock lock(mutex_);
    if (planned_.steps.contains(id))
        runningSteps_ << id;
    if (planned_.steps.isEmpty() || !runningSteps_.isEmpty()) {
        phase_ = Phase::Running;
        changed_.notify_all();
    }
}

void RunSilence::stepFinished(const QString &id)
{
    const std::scoped_lock lock(mutex_);
    if (runningSteps_.removeOne(id) && runningSteps_.isEmpty()) {
        phase_ = Phase::Paused;
        changed_.notify_all();
    }
}

QStringList RunSilence::finish(bool succeeded)
{
    std::unique_lock lock(mutex_);
    const bool hasBegun = phase_ != Phase::Waiting;
    if (hasBegun) {
        phase_ = succeeded ? Phase::Succeeded : Phase::Failed;
        changed_.notify_all();
        changed_.wait_for(lock, timing_.lastCall, [this] { return working_.isEmpty(); });
        // A silence that outlasts a failure hides its alerts.
        for (const QString &monitor : succeeded &&planned_.returned.isEmpty() ? QStringList() : working_)
            warnings_.insert(monitor, noResponseWarning(monitor));
    }
    const QStringList warnings = hasBegun ? warnings_.values() : QStringList();
    lock.unlock();
    abandon_.request_stop();
    return warnings;
}

RunSilence::Phase RunSilence::awaitPhase(Phase current, std::chrono::milliseconds limit)
{
    std::unique_lock lock(mutex_);
    changed_.wait_for(lock, abandon_.get_token(), limit, [&] { return phase_ != current; });
    return phase_;
}

void RunSilence::setWarning(const QString &monitor, const QString &cause)
{
    const std::scoped_lock lock(mutex_);
    if (cause.isEmpty())
        warnings_.remove(monitor);
    else
        warnings_.insert(monitor, silenceWarning(monitor, cause));
}

void RunSilence::keep(const Host &monitor)
{
    const std::stop_token stop = abandon_.get_token();
    MonitorSilence silence(planned_, task_, project_);
    std::unique_ptr<Transport> transport;
    const auto update = [&](Phase phase) -> Result<> {
        if (!transport) {
            auto connected = options_.connect(addressOf(project_, monitor, options_.knownHostsFile), stop);
            if (!connected)
                return fail(connected.error());
            transport = std::move(*connected);
        }
        AlertmanagerClient client(*transport, project_.monitoring.ports.alertmanager, stop);
        Result<> updated = silence.update(client, phase, timing_.lifetime);
        if (!updated && updated.error().kind != ErrorKind::RemoteExit)
            transport.reset();
        return updated;
    };

    Phase phase = Phase::Waiting;
    std::chrono::milliseconds pause = timing_.renewal;
    bool wasSet = false;
    bool isEnding = false; // the silence expires shortly
    while (phase != Phase::Succeeded && phase != Phase::Failed) {
        phase = awaitPhase(phase, pause);
        if (stop.stop_requested())
            return;
        if (phase == Phase::Waiting || (isEnding && phase != Phase::Running && phase != Phase::Failed))
            continue;
        const Result<> updated = update(phase);
        isEnding = updated && phase != Phase::Running;
        pause = updated ? timing_.renewal : timing_.retry;
        wasSet =
            wasSet
            || (updated && planned_.schedule.isEmpty() && planned_.takenOut.isEmpty() && planned_.returned.isEmpty());
        // The run may have removed this monitor. A silence that was set expires by itself.
        const bool isHarmless = updated || (wasSet && phase != Phase::Failed);
        setWarning(monitor.name, isHarmless ? QString() : updated.error().what);
    }
}

} // namespace howdah
