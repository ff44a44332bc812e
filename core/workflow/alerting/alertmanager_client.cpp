#include "core/workflow/alerting/alertmanager_client.h"

#include "core/base/line_splitter.h"
#include "core/tools/host_script.h"
#include "core/workflow/workflow_text.h"

#include <QRegularExpression>

namespace howdah {

Result<QByteArray> AlertmanagerClient::call(const char *method, const QString &path, const QJsonDocument &body)
{
    static const QRegularExpression success(QStringLiteral(R"(\AHTTP/1\.\d 2\d\d)"));
    static const QRegularExpression date(QStringLiteral(R"(\nDate: \w+, ([^\r]+) GMT)"));
    const QByteArray content = body.toJson(QJsonDocument::Compact);
    const QString line = QStringLiteral("%1 %2").arg(QLatin1String(method), path);
    const QByteArray request = line.toUtf8() + " HTTP/1.0\r\nContent-Type: application/json\r\nContent-Length: "
                               + QByteArray::number(content.size()) + "\r\n\r\n" + content;
    const Result<CommandOutput> output =
        transport_.run(Command::script(hostScript("call_local_port.sh"), {QString::number(port_)})
                           .as(QString())
                           .withInput(request)
                           .within(std::chrono::seconds(10))
                           .shownAs(QStringLiteral("Alertmanager: ") + line),
                       stop_);
    if (!output)
        return fail(output.error());
    const qsizetype end = output->out.indexOf("\r\n\r\n");
    const QString head = QString::fromLatin1(output->out.left(end));
    if (end < 0 || !success.match(head).hasMatch())
        return fail(
            ErrorKind::RemoteExit,
            WorkflowText::tr("Alertmanager on 127.0.0.1:%1 is not running, or refused the request").arg(port_),
            WorkflowText::tr("Deploy the project to configure and start it."),
            printable(QString::fromUtf8(end < 0 ? output->err : output->out.mid(end + 4)).simplified().left(300)));
    const QDateTime time =
        QDateTime::fromString(date.match(head).captured(1) + QLatin1String(" +0000"), Qt::RFC2822Date);
    hostTime_ = time.isValid() ? time.toUTC() : QDateTime::currentDateTimeUtc();
    return output->out.mid(end + 4);
}

} // namespace howdah
