#include "core/history/prometheus_client.h"

#include "core/base/line_splitter.h"
#include "core/history/history_text.h"
#include "core/project/monitoring/monitoring.h"
#include "core/run/survey/survey.h"
#include "core/tools/host_script.h"

#include <QJsonDocument>
#include <QUrl>

#include <algorithm>

namespace howdah {

PrometheusClient::PrometheusClient(Project project, TransportFactory connect, QString knownHostsFile)
    : project_(std::move(project)), connect_(std::move(connect)), knownHostsFile_(std::move(knownHostsFile))
{}

Result<QJsonArray> PrometheusClient::ask(const char *endpoint, const QMap<QString, QString> &parameters,
                                         const std::stop_token &stop)
{
    QByteArrayList form;
    for (const auto &[name, value] : parameters.asKeyValueRange())
        form << name.toUtf8() + '=' + QUrl::toPercentEncoding(value);
    const QByteArray body = form.join('&');
    const QByteArray request = "POST /api/v1/" + QByteArray(endpoint)
                               + " HTTP/1.0\r\nContent-Type: application/x-www-form-urlencoded\r\nContent-Length: "
                               + QByteArray::number(body.size()) + "\r\n\r\n" + body;
    Result<QJsonArray> answer =
        fail(refusal("dependency-missing",
                     HistoryText::tr("cluster %1 has no Prometheus that keeps its history").arg(project_.cluster),
                     HistoryText::tr("Set monitoring.prometheus to true, and deploy.")));
    std::vector<const Host *> hosts = monitorHosts(project_);
    std::stable_partition(hosts.begin(), hosts.end(), [&](const Host *host) { return host->name == connected_; });
    for (const Host *host : hosts) {
        answer = askHost(*host, request, stop);
        if (answer || stop.stop_requested())
            break;
        transport_.reset();
    }
    return answer;
}

Result<QJsonArray> PrometheusClient::askHost(const Host &host, const QByteArray &request, const std::stop_token &stop)
{
    if (!transport_) {
        HostAddress address = addressOf(project_, host, knownHostsFile_);
        address.compress = true;
        address.isAutomatic = true;
        Result<std::unique_ptr<Transport>> made = connect_(address, stop);
        if (!made)
            return fail(made.error());
        transport_ = std::move(*made);
        connected_ = host.name;
    }
    const Result<CommandOutput> output = transport_->run(
        Command::script(hostScript("call_local_port.sh"), {QString::number(project_.monitoring.ports.prometheus)})
            .as(QString())
            .withInput(request)
            .within(std::chrono::seconds(10))
            .shownAs(HistoryText::tr("query Prometheus")),
        stop);
    if (!output)
        return fail(output.error());
    const QJsonDocument answer = QJsonDocument::fromJson(output->out.mid(output->out.indexOf("\r\n\r\n") + 4));
    if (answer[u"status"].toString() != u"success")
        return fail(ErrorKind::RemoteExit, HistoryText::tr("Prometheus on %1 did not answer the query").arg(host.name),
                    HistoryText::tr("Deploy the project to configure and start it."),
                    printable(answer[u"error"].toString().left(300)));
    return answer[u"data"][u"result"].toArray();
}

} // namespace howdah
