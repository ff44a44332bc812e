#include "core/remote/ssh/shell_protocol.h"

#include <algorithm>

#include <QCryptographicHash>

namespace howdah::ssh {

namespace {

// The first loop runs each command in the background, so that it sees the end of stdin while a command hangs. The output passes through pipes,
// so the final mark follows everything that the command and its children write. The second loop is the watchdog, and cleans up; with -t, the first
// would read its requests forty times slower. LC_ALL=C makes read count bytes. sudo logs this text: keep it short.
constexpr auto shellLoop =
    R"sh(dir=$(mktemp -d /run/howdah-shell.XXXXXX); export HOWDAH_SHELL_DIR=$dir; )sh"
    R"sh(LC_ALL=C limit=$1; set -o pipefail; exec 4>&1; echo howdah-ready; )sh"
    R"sh(while read -r mark seconds a b n && echo "$seconds" && read -r -N "$a" words && read -r -N "$b" input; )sh"
    R"sh(do wait; [[ $input == "=" ]] || kept[n]=$input; input=${kept[n]}; ( echo "$mark"; echo "$mark" >&2; )sh"
    R"sh({ { trap '' PIPE; printf %b "$input" 2>&- || :; } | eval "$words" 2>&1 >&3 3>&- | cat >&2; } 3>&1 | cat; )sh"
    R"sh(printf -v end '%s %03d' "$mark" $?; echo "$end" >&2; echo "$end" ) >&4 4>&- & done | )sh"
    R"sh({ trap 'trap "" TERM; kill -TERM 0; rm -rf -- "$dir"; sleep 1; kill -KILL 0' EXIT; )sh"
    R"sh(while read -r -t "$limit" seconds; do limit=$((seconds + $1)); done; })sh";

constexpr qsizetype statusSize = 5; // " 000\n"

/// For printf %b. A shell variable cannot hold NUL, and bash uses 0x01 and 0x7f internally.
QByteArray escapedForPrintf(QByteArray bytes)
{
    return bytes.replace('\\', "\\\\").replace('\0', "\\0000").replace('\1', "\\0001").replace('\177', "\\0177");
}

} // namespace

Command shellCommand(std::chrono::seconds idleLimit)
{
    // setsid: the process group must contain nothing but this shell and its commands.
    return Command::program({QStringLiteral("setsid"), QStringLiteral("-w"), QStringLiteral("bash"),
                             QStringLiteral("--norc"), QStringLiteral("-c"), QString::fromLatin1(shellLoop),
                             QStringLiteral("howdah-monitor"), QString::number(idleLimit.count())});
}

QByteArray ShellRequests::encode(const Command &command, const QByteArray &mark)
{
    const QByteArray digest = QCryptographicHash::hash(command.input(), QCryptographicHash::Sha256);
    auto slot = static_cast<std::size_t>(std::ranges::find(kept_, digest) - kept_.begin());
    QByteArray input = "="; // the one that is kept in the slot
    if (slot == kept_.size()) {
        slot = next_++ % kept_.size();
        kept_.at(slot) = digest;
        // printf is built into bash, so the input is never an argument of a process. \c prints nothing, and keeps the size above 0.
        input = escapedForPrintf(command.input()) + "\\c";
    }
    const QByteArray words = "LC_ALL=C.UTF-8 exec " + command.shellWords().toUtf8();
    return mark + ' ' + QByteArray::number(static_cast<qint64>(command.limit().count())) + ' '
           + QByteArray::number(words.size()) + ' ' + QByteArray::number(input.size()) + ' '
           + QByteArray::number(static_cast<qint64>(slot)) + '\n' + words + input;
}

void ShellReply::feed(const QByteArray &chunk)
{
    if (status_)
        return;
    pending_ += chunk;
    if (!started_) {
        const qsizetype start = pending_.indexOf(mark_ + '\n');
        if (start < 0) {
            pending_ = pending_.right(mark_.size());
            return;
        }
        pending_.remove(0, start + mark_.size() + 1);
        started_ = true;
    }
    const qsizetype end = pending_.indexOf(mark_ + ' ');
    consume(end >= 0 ? end : std::max<qsizetype>(pending_.size() - mark_.size(), 0));
    if (end < 0 || pending_.size() < mark_.size() + statusSize)
        return;
    bool isNumber = false;
    const int status = pending_.mid(mark_.size() + 1, 3).toInt(&isNumber);
    status_ = isNumber ? status : 255;
}

void ShellReply::consume(qsizetype count)
{
    const qsizetype kept = std::min(count, limit_ - bytes_.size());
    truncated_ = truncated_ || kept < count;
    bytes_.append(pending_.constData(), kept);
    pending_.remove(0, count);
}

} // namespace howdah::ssh
