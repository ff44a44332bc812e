#include "core/base/pause.h"
#include "core/monitoring/alertmanager_config.h"
#include "core/project/monitoring/monitoring_names.h"
#include "core/workflow/alerting/alertmanager_client.h"
#include "core/workflow/alerting/test_delivery.h"
#include "core/workflow/workflow_text.h"

#include <QJsonArray>
#include <QRegularExpression>

// Alertmanager has no API for the result of a notification. It logs failures by receiver, and counts successes by integration.

namespace howdah {

namespace {

constexpr int testAlertWaitSeconds = testAlertSeconds + 4;

struct NotificationCounts {
    double started = 0;
    double delivered = 0;
};

Result<NotificationCounts> notificationCounts(AlertmanagerClient &client, Receiver receiver)
{
    const Result<QByteArray> metrics = client.call("GET", QStringLiteral("/metrics"));
    if (!metrics)
        return fail(metrics.error());
    const QString integration = name(receiver == Receiver::Heartbeat ? Receiver::Webhook : receiver);
    const auto count = [&, text = QString::fromUtf8(*metrics)](const char *metric) {
        const QRegularExpression sample(QStringLiteral(R"(\nalertmanager_%1_total\{integration="%2"\} (\S+))")
                                            .arg(QLatin1String(metric), integration));
        return sample.match(text).captured(1).toDouble();
    };
    return NotificationCounts{count("notifications"),
                              count("notification_requests") - count("notification_requests_failed")};
}

/// The first failure of this receiver in Alertmanager's log; "" = none.
Result<QString> loggedFailure(const TestDelivery &delivery, const QDateTime &since, Transport &transport,
                              const std::stop_token &stop)
{
    static const QRegularExpression cause(QStringLiteral(R"re( err="((?:[^"\\]|\\.)*+)")re"));
    static const QRegularExpression escape(QStringLiteral(R"(\\(["\\]))"));
    const Result<CommandOutput> log =
        transport.run(Command::program({QStringLiteral("journalctl"), QStringLiteral("-u"),
                                        MonitoringNames(delivery.project.cluster).alertmanagerUnit(),
                                        QStringLiteral("--since=@%1").arg(since.toSecsSinceEpoch()),
                                        QStringLiteral("--no-pager"), QStringLiteral("-o"), QStringLiteral("cat")}),
                      stop);
    if (!log)
        return fail(log.error());
    const QRegularExpression ofReceiver(
        QStringLiteral(R"( receiver=%1 |[" ]%1/\w+\[0\]: )").arg(name(delivery.receiver)));
    for (const QString &line : QString::fromUtf8(log->out).split(QLatin1Char('\n'))) {
        if (QString found = cause.match(line).captured(1); !found.isEmpty() && line.contains(ofReceiver))
            return found.replace(escape, QStringLiteral("\\1"));
    }
    return QString();
}

Result<> awaitDelivery(const TestDelivery &delivery, const NotificationCounts &before, const QDateTime &since,
                       AlertmanagerClient &client, Transport &transport, const std::stop_token &stop)
{
    for (int round = 0; round < 4 * testAlertWaitSeconds && pauseFor(std::chrono::milliseconds(400), stop); ++round) {
        const Result<NotificationCounts> now = notificationCounts(client, delivery.receiver);
        if (!now)
            return fail(now.error());
        const Result<QString> logged = loggedFailure(delivery, since, transport, stop);
        if (!logged)
            return fail(logged.error());
        if (!logged->isEmpty())
            return fail(delivery.failure(*logged));
        // The webhook and the heartbeat share their counters, so a success counts only if nothing else is under way.
        const double started = now->started - before.started;
        const double delivered = now->delivered - before.delivered;
        const bool isOver = since.secsTo(client.hostTime()) >= testAlertWaitSeconds;
        if (delivered > 0 && (delivered >= started || isOver))
            return {};
        if (isOver && started > 0)
            return fail(delivery.failure(QStringLiteral("timed out")));
        if (isOver)
            break;
    }
    return fail(ErrorKind::Timeout, WorkflowText::tr("Alertmanager did not send the test alert"),
                WorkflowText::tr("Check on %1 for a silence that matches all alerts: amtool silence "
                                 "--alertmanager.url=http://127.0.0.1:%2")
                    .arg(delivery.host, QString::number(delivery.project.monitoring.ports.alertmanager)));
}

} // namespace

Result<> deliverThroughAlertmanager(const TestDelivery &delivery, Transport &transport, const std::stop_token &stop)
{
    AlertmanagerClient client(transport, delivery.project.monitoring.ports.alertmanager, stop);
    const Result<NotificationCounts> before = notificationCounts(client, delivery.receiver);
    if (!before)
        return fail(before.error());
    const QDateTime since = client.hostTime();
    const auto post = [&](const QString &end) {
        QJsonObject alert = delivery.alert();
        alert.insert(QLatin1String("startsAt"), since.toString(Qt::ISODate));
        alert.insert(QLatin1String("endsAt"), end);
        return client.call("POST", QStringLiteral("/api/v2/alerts"), QJsonDocument(QJsonArray{alert}));
    };
    // With an end, the alert also resolves if this connection is lost.
    if (const Result<QByteArray> posted = post(client.timeIn(testAlertWaitSeconds + 5)); !posted)
        return fail(posted.error());
    Result<> delivered = awaitDelivery(delivery, *before, since, client, transport, stop);
    (void)post(client.timeIn(0));
    return delivered;
}

} // namespace howdah
