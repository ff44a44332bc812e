#include "core/preflight/backup/http_sender.h"

#include "core/plan/context.h"
#include "core/tools/host_script.h"

namespace howdah {

namespace {

using namespace std::chrono_literals;

std::optional<HttpAnswer> parseOne(const QByteArray &output)
{
    const QByteArray text = QByteArray(output).replace("\r\n", "\n");
    const qsizetype begin = text.startsWith("HTTP/") ? 0 : text.indexOf("\nHTTP/") + 1;
    const qsizetype end = text.indexOf("\n\n", begin);
    if (!text.mid(begin).startsWith("HTTP/") || end < 0)
        return std::nullopt;
    HttpAnswer answer;
    const QByteArrayList lines = text.mid(begin, end - begin).split('\n');
    answer.status = lines.first().split(' ').value(1).toInt();
    for (const QByteArray &line : lines.mid(1)) {
        const qsizetype colon = line.indexOf(':');
        if (colon > 0)
            answer.headers.insert(line.left(colon).toLower(), line.mid(colon + 1).trimmed());
    }
    answer.body = text.mid(end + 2);
    return answer;
}

} // namespace

Command sendCommand(const QString &server, int port, const S3Request &request, const QByteArray &ca)
{
    QByteArray input;
    for (auto it = request.headers.begin(); it != request.headers.end(); ++it)
        input += it.key() + ": " + it.value() + '\n';
    input += '\n' + request.body + '\n' + ca;
    return Command::script(hostScript("send_https.sh"),
                           {server, QString::number(port), inUrl(server), QString::fromLatin1(request.method),
                            QString::fromLatin1(request.target()), hostScript("send_https.py")})
        .as(QString())
        .withSecretInput(Secret(input)) // the access key is part of the signature's header
        .within(25s)
        .shownAs(QStringLiteral("%1 https://%2:%3%4")
                     .arg(QString::fromLatin1(request.method), inUrl(server))
                     .arg(port)
                     .arg(QString::fromLatin1(request.target())));
}

std::optional<HttpAnswer> parseHttpAnswer(const QByteArray &output)
{
    std::optional<HttpAnswer> answer = parseOne(output);
    while (answer && answer->status >= 100 && answer->status < 200) // "go on", before the answer itself
        answer = parseOne(answer->body);
    return answer;
}

} // namespace howdah
