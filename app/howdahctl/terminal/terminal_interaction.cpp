#include "app/howdahctl/terminal/terminal_interaction.h"

#include "app/howdahctl/terminal/console.h"

#include <algorithm>
#include <atomic>
#include <csignal>
#include <fcntl.h>
#include <poll.h>
#include <termios.h>
#include <unistd.h>

namespace howdah::ctl {

namespace {

std::atomic<bool> isEnded = false; ///< by Ctrl-C at a question

/// The terminal itself: stdin and stdout may be pipes. As long as it lives Ctrl-C ends the line that is typed, and not the program, which
/// would leave the terminal without its echo.
class Terminal {
public:
    explicit Terminal(bool echoes)
        : descriptor_(open("/dev/tty", O_RDWR | O_CLOEXEC)), when_(echoes ? TCSADRAIN : TCSAFLUSH)
    {
        if (!isOpen())
            return;
        tcgetattr(descriptor_, &before_);
        termios asking = before_;
        if (!echoes)
            asking.c_lflag &= ~static_cast<tcflag_t>(ECHO);
        asking.c_cc[VEOL] = before_.c_cc[VINTR];
        asking.c_cc[VINTR] = _POSIX_VDISABLE;
        tcsetattr(descriptor_, when_, &asking);
    }
    ~Terminal()
    {
        if (!isOpen())
            return;
        tcsetattr(descriptor_, when_, &before_);
        close(descriptor_);
    }
    Terminal(const Terminal &) = delete;
    Terminal &operator=(const Terminal &) = delete;

    [[nodiscard]] bool isOpen() const { return descriptor_ >= 0; }
    void write(const QString &text) const
    {
        const QByteArray bytes = plain(text);
        [[maybe_unused]] const ssize_t written = ::write(descriptor_, bytes.constData(), bytes.size());
    }
    /// With the character that ended it; empty at the end of the input, and when it is to stop.
    [[nodiscard]] QByteArray readLine(const std::stop_token &stop) const
    {
        pollfd typed{descriptor_, POLLIN, 0};
        while (poll(&typed, 1, 100) <= 0) {
            if (stop.stop_requested())
                return {};
        }
        QByteArray line(4096, '\0'); // a terminal gives no longer one
        line.truncate(std::max<ssize_t>(::read(descriptor_, line.data(), line.size()), 0));
        return line;
    }
    [[nodiscard]] bool isInterrupt(char typed) const
    {
        return before_.c_cc[VINTR] != _POSIX_VDISABLE && typed == static_cast<char>(before_.c_cc[VINTR]);
    }

private:
    int descriptor_;
    int when_;
    termios before_{};
};

/// nullopt: there is no terminal, or whoever sits there wants an end of it all.
std::optional<QByteArray> prompt(const QString &question, bool echoes, const std::stop_token &stop)
{
    if (isEnded || stop.stop_requested())
        return std::nullopt;
    QByteArray line;
    bool isInterrupted = false;
    {
        const Terminal terminal(echoes);
        if (!terminal.isOpen())
            return std::nullopt;
        terminal.write(question + QStringLiteral(": "));
        line = terminal.readLine(stop);
        isInterrupted = !line.isEmpty() && terminal.isInterrupt(line.back());
        if (!echoes || !line.endsWith('\n'))
            terminal.write(QStringLiteral("\n"));
    }
    if (isInterrupted) {
        isEnded = true;
        kill(getpid(), SIGINT);
        return std::nullopt;
    }
    while (line.endsWith('\n') || line.endsWith('\r'))
        line.chop(1);
    return line;
}

} // namespace

bool wasInterrupted()
{
    return isEnded;
}

std::optional<Secret> promptSecret(const QString &question, const std::stop_token &stop)
{
    const std::optional<QByteArray> line = prompt(question, false, stop);
    return line && !line->isEmpty() ? std::optional(Secret(*line)) : std::nullopt;
}

std::optional<QString> promptLine(const QString &question, const std::stop_token &stop)
{
    const std::optional<QByteArray> line = prompt(question, true, stop);
    return line ? std::optional(QString::fromUtf8(*line).trimmed()) : std::nullopt;
}

bool promptYes(const QString &question, const std::stop_token &stop)
{
    const QString answer = promptLine(question + QStringLiteral(" [y/N]"), stop).value_or(QString()).toLower();
    return answer == QLatin1String("y") || answer == QLatin1String("yes");
}

bool TerminalInteraction::acceptHostKey(const HostKeyQuestion &question, const std::stop_token &stop)
{
    const std::scoped_lock lock(mutex_);
    if (acceptNewKeys_) {
        tell(QStringLiteral("%1: new host key accepted, %2 %3")
                 .arg(question.host, question.keyType, question.fingerprint));
        return true;
    }
    return mayAsk_
           && promptYes(
               QStringLiteral("The host key of %1 (%2) is unknown.\n  %3 %4\nTrust this host and save its key?")
                   .arg(question.host, question.address, question.keyType, question.fingerprint),
               stop);
}

std::optional<Secret> TerminalInteraction::askSecret(const SecretQuestion &question, const std::stop_token &stop)
{
    const std::scoped_lock lock(mutex_);
    if (!mayAsk_)
        return std::nullopt;
    const QString prompt = QStringLiteral("%1: %2").arg(question.host, question.what);
    return promptSecret(question.reason.isEmpty() ? prompt : question.reason + QLatin1Char('\n') + prompt, stop);
}

} // namespace howdah::ctl
