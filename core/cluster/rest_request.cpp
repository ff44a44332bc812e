#include "core/cluster/rest_request.h"

#include "core/cluster/cluster_text.h"
#include "core/project/tls_names.h"
#include "core/tools/host_script.h"

#include <QJsonDocument>

namespace howdah {

namespace {

QByteArray requestText(const RestAddress &address, const RestRequest &request)
{
    const QByteArray body = request.body ? QJsonDocument(*request.body).toJson(QJsonDocument::Compact) : QByteArray();
    QByteArray text = request.method.toLatin1() + ' ' + request.path.toLatin1()
                      + " HTTP/1.0\r\nHost: " + address.host.toLatin1() + "\r\nConnection: close\r\n";
    if (!address.password.isEmpty())
        text += "Authorization: Basic " + (address.user.toUtf8() + ':' + address.password.reveal()).toBase64() + "\r\n";
    if (request.body)
        text += "Content-Type: application/json\r\nContent-Length: " + QByteArray::number(body.size()) + "\r\n";
    return text + "\r\n" + body;
}

} // namespace

RestAddress restAddressOf(const Project &project, const QString &member, const Secret &password)
{
    const Host *host = project.findHost(member);
    return {host == nullptr ? member : host->memberAddress(),
            project.patroni.restPort,
            project.security.tls ? tlsAuthorityFile(project.cluster) : QString(),
            password,
            project.patroni.foreign.restUser,
            project.isForeign()};
}

Command restCommand(const RestAddress &address, const RestRequest &request)
{
    const QString body =
        request.body ? QLatin1Char(' ') + QString::fromUtf8(QJsonDocument(*request.body).toJson(QJsonDocument::Compact))
                     : QString();
    const QStringList arguments{address.host, QString::number(address.port), address.authorityFile};
    return (address.isForeign ? Command::script(hostScript("foreign_rest_request.sh"), arguments)
                              : Command::script(hostScript("rest_request.sh"), arguments).as({}))
        .withSecretInput(Secret(requestText(address, request)))
        .within(request.limit)
        .shownAs(ClusterText::tr("%1 %2 on %3:%4")
                     .arg(request.method, request.path + body, address.host, QString::number(address.port)));
}

Result<RestAnswer> ask(const RestAddress &address, const RestRequest &request, Transport &through, std::stop_token stop)
{
    const Command command = restCommand(address, request);
    Result<CommandOutput> output = through.run(command, stop, {});
    if (!output)
        return fail(output.error());
    if (output->status != 0 || output->out.isEmpty())
        return fail(ErrorKind::Connect, ClusterText::tr("Patroni is not responding: %1").arg(command.label()),
                    ClusterText::tr("check the status of the Patroni service on that host"),
                    QString::fromUtf8(output->err).trimmed());
    return parseRestAnswer(output->out);
}

Result<RestAnswer> parseRestAnswer(const QByteArray &text)
{
    const qsizetype end = text.indexOf('\n');
    const QByteArray line = (end < 0 ? text : text.left(end)).trimmed();
    const QList<QByteArray> words = line.split(' ');
    bool isNumber = false;
    const int status = words.size() < 2 ? 0 : words.at(1).toInt(&isNumber);
    if (!line.startsWith("HTTP/") || !isNumber)
        return fail(ErrorKind::Parse, ClusterText::tr("the response is not valid HTTP"), {},
                    QString::fromUtf8(line.left(120)));
    RestAnswer answer{status, {}};
    for (const char *gap : {"\r\n\r\n", "\n\n"}) {
        if (const qsizetype at = text.indexOf(gap); at >= 0) {
            answer.body = text.mid(at + static_cast<qsizetype>(qstrlen(gap)));
            break;
        }
    }
    // Python's default error page adds nothing to the status line.
    if (answer.body.trimmed().toLower().startsWith("<!doctype html"))
        answer.body = line.mid(words.first().size() + 1);
    return answer;
}

} // namespace howdah
