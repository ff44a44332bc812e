#include "app/howdahctl/terminal/console.h"

#include "app/howdahctl/exit_code.h"
#include "app/howdahctl/output/json_result.h"
#include "core/base/line_splitter.h"

#include <cstdio>
#include <unistd.h>

namespace howdah::ctl {

namespace {

void write(FILE *stream, const QByteArray &bytes)
{
    std::fwrite(bytes.constData(), 1, static_cast<size_t>(bytes.size()), stream);
    std::fflush(stream);
}

} // namespace

QByteArray plain(const QString &text)
{
    QString harmless;
    qsizetype from = 0;
    for (qsizetype at = 0; at < text.size(); ++at) {
        if (text[at] == u'\n' || text[at] == u'\t') {
            harmless += printable(text.mid(from, at - from)) + text[at];
            from = at + 1;
        }
    }
    return (harmless + printable(text.mid(from))).toUtf8();
}

void print(const QString &line)
{
    write(stdout, plain(line) + '\n');
}

void clearScreen()
{
    write(stdout, "\x1b[H\x1b[2J");
}

void tell(const QString &line)
{
    write(stderr, plain(line) + '\n');
}

int report(const Error &error)
{
    setJsonError(error);
    if (error.kind == ErrorKind::Cancelled)
        tell(QStringLiteral("howdahctl: %1").arg(error.what));
    else
        tell(QStringLiteral("howdahctl: error: %1").arg(describe(error)));
    return exitCodeOf(error.kind);
}

bool stdoutIsTerminal()
{
    return isatty(STDOUT_FILENO) == 1;
}

bool stderrIsTerminal()
{
    return isatty(STDERR_FILENO) == 1;
}

} // namespace howdah::ctl
