#include "core/workflow/alerting/test_delivery.h"

#include "core/base/line_splitter.h"
#include "core/base/redactor.h"
#include "core/monitoring/alertmanager_config.h"
#include "core/workflow/workflow_text.h"

#include <QRegularExpression>
#include <QUrl>

namespace howdah {

namespace {

QString maskedReport(const TestDelivery &delivery, QString report)
{
    static const QRegularExpression url(QStringLiteral(R"(https?://[^\s"]+)"));
    static const QRegularExpression separator(QStringLiteral("[/?&=:@]"));
    Redactor redactor(delivery.inputs.secrets);
    // A server may quote any part of the URL in its answer.
    if (const QString secret = QString::fromUtf8(delivery.secret().reveal()); secret.contains(url)) {
        const QString server = QUrl(secret).host();
        for (const QString &part : secret.split(separator)) {
            if (part.size() >= 8 && part != server)
                redactor.add(Secret(part));
        }
    }
    report.replace(url, QString::fromUtf8(Redactor::mask));
    return printable(redactor.redact(report).simplified().left(400));
}

} // namespace

QJsonObject TestDelivery::alert() const
{
    return {{"labels", QJsonObject{{"alertname", testAlertName},
                                   {"severity", "test"},
                                   {"monitor", host},
                                   {testReceiverLabel, name(receiver)},
                                   {"test_id", id}}},
            {"annotations", QJsonObject{{"cluster", project.cluster},
                                        {"host", host},
                                        {"summary", "This is a test alert from Howdah."},
                                        {"next_step", "No action is required."}}}};
}

Error TestDelivery::failure(QString report) const
{
    const QString evidence = maskedReport(*this, std::move(report));
    const auto has = [&](const char *pattern) { return evidence.contains(QRegularExpression(QLatin1String(pattern))); };
    const auto error = [&](const QString &what, const QString &hint) {
        return Error{ErrorKind::RemoteExit, what, hint, evidence};
    };
    const QString secretName = receiverSecretName(receiver);
    const bool isEmail = receiver == Receiver::Email;
    if (has("status code 5\\d\\d|status code 429"))
        return error(WorkflowText::tr("the receiver is overloaded or has an internal error"),
                     WorkflowText::tr("Check the receiving service, then test again."));
    if (has("status code \\d"))
        return error(WorkflowText::tr("the receiver rejected the request"),
                     WorkflowText::tr("Check the secret %1.").arg(secretName));
    if (has("x509|CERTIFICATE_VERIFY_FAILED|doesn't match"))
        return error(WorkflowText::tr("the server's certificate is not trusted"),
                     WorkflowText::tr("Use a host name that the certificate contains. For a private CA, set "
                                      "monitoring.ca_file to its certificate."));
    if (isEmail && has("(?i)(^|: )530 .*STARTTLS"))
        return error(WorkflowText::tr("the SMTP server requires TLS"),
                     WorkflowText::tr("Turn on monitoring.email.tls."));
    if (isEmail && has("(^|: )53[045]\\b"))
        return error(WorkflowText::tr("the SMTP server rejected the login"),
                     WorkflowText::tr("Check monitoring.email.user and the secret %1.").arg(secretName));
    if (isEmail && has("advertise the STARTTLS"))
        return error(
            WorkflowText::tr("the SMTP server does not offer STARTTLS"),
            WorkflowText::tr("Use port 587 or 465. For a relay without TLS and login, turn off monitoring.email.tls."));
    if (isEmail && has("(^|: )[45]\\d\\d[ -]"))
        return error(
            WorkflowText::tr("the SMTP server rejected the message"),
            WorkflowText::tr("Check that the server accepts this sender and these recipients from %1.").arg(host));
    if (has("dial tcp|Errno|timed out|timeout|deadline exceeded"))
        return error(WorkflowText::tr("the server is not reachable from %1").arg(host),
                     WorkflowText::tr("Check its name and port, and that DNS and firewalls allow %1 to connect to it.")
                         .arg(host));
    return error(WorkflowText::tr("the test alert was not delivered"),
                 WorkflowText::tr("Check the address, port and TLS setting of the receiver."));
}

} // namespace howdah
