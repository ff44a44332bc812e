#include "core/remote/ssh/ssh_transport.h"

#include "core/remote/polling.h"
#include "core/remote/ssh/connector.h"
#include "core/remote/ssh/exec_channel.h"
#include "core/remote/ssh/privilege.h"
#include "core/remote/ssh/shell_channel.h"

#include <QRandomGenerator>

#include <map>

namespace howdah {

namespace {

// Linux takes 128 KiB for one argument, and the login shell gets the whole line as one.
constexpr qsizetype longestLine = 120 * 1024;

/// The first line of what people read stands for the command in messages.
QString shownName(const Command &command)
{
    QString text = command.label().isEmpty() ? command.shellWords() : command.label();
    text = text.simplified();
    return text.size() > 80 ? text.left(79) + QStringLiteral("…") : text;
}

/// For a command that is too long for a line. With the braces, one that is cut off does not run.
Command readFromInput(const Command &command)
{
    const QByteArray words = "{ exec " + command.shellWords().toUtf8() + "\n}";
    return Command::script(QStringLiteral(R"sh(eval "$(head -c "$1")")sh"), {QString::number(words.size())})
        .as(command.user())
        .withInput(words)
        .withSecretInput(Secret(command.input()));
}

Result<ssh::Connection> logIn(const HostAddress &address, ssh::SharedState &shared, bool isReconnect,
                              const std::stop_token &stop)
{
    if (const std::optional<Error> refusal =
            address.isAutomatic ? shared.refusals.pending(address, isReconnect) : std::nullopt)
        return fail(*refusal);
    Result<ssh::Connection> connection = ssh::connectTo(address, shared, stop);
    if (!connection)
        shared.refusals.note(address, connection.error(), ssh::needsPerson(connection.error()));
    else if (!address.isAutomatic)
        shared.refusals.forget(address);
    return connection;
}

class SshTransport final : public PollingTransport {
public:
    SshTransport(HostAddress address, std::shared_ptr<ssh::SharedState> shared, ssh::Connection connection)
        : address_(std::move(address)),
          shared_(std::move(shared)),
          privilege_(*shared_->interaction, shared_->answers),
          endpoint_(connection.link->endpoint()),
          connection_(std::move(connection))
    {
        address_.isAutomatic = true; // every later attempt is a reconnect
    }

    Result<CommandOutput> run(const Command &command, std::stop_token stop, const OutputSink &sink) override
    {
        if (command.mode() != CommandMode::Direct)
            return fail(
                ErrorKind::Usage,
                QStringLiteral("Internal error: `%1` cannot be run as a direct SSH command.").arg(shownName(command)));
        const auto limit = std::chrono::duration_cast<std::chrono::milliseconds>(command.limit());
        const auto plainRun = [&](const QString &line, const QByteArray &input) {
            return execute({line, input}, shownName(command), limit, stop, {});
        };
        if (keepsShells_ && !shellFailed_ && !sink) {
            Result<std::optional<CommandOutput>> output = runInShell(command, plainRun, stop);
            if (!output)
                return fail(output.error());
            if (*output)
                return std::move(**output);
        }
        Result<ssh::Privilege::Line> line = wrap(command, plainRun, stop);
        if (line && line->text.toUtf8().size() > longestLine)
            line = wrap(readFromInput(command), plainRun, stop);
        if (!line)
            return fail(line.error());
        return execute(*line, shownName(command), limit, stop, sink);
    }

    void keepShellsOpen() override { keepsShells_ = true; }

    Result<> reconnect(std::chrono::seconds limit, std::stop_token stop) override
    {
        shells_.clear();
        shellFailed_ = false;
        connection_ = {};
        const ssh::Patience patience(stop, limit);
        for (;;) {
            Result<ssh::Connection> connection = logIn(address_, *shared_, true, stop);
            if (connection) {
                connection_ = std::move(*connection);
                return {};
            }
            // A host that starts refuses for a while, also logins (pam_nologin). A host key does not change by waiting.
            const ErrorKind kind = connection.error().kind;
            const bool mayPass = kind == ErrorKind::Connect || kind == ErrorKind::Timeout
                                 || (kind == ErrorKind::Auth && !ssh::needsPerson(connection.error()));
            const int pause = kind == ErrorKind::Auth ? 2000 : QRandomGenerator::global()->bounded(200, 500);
            if (!mayPass || patience.left() <= std::chrono::milliseconds(pause))
                return fail(connection.error());
            patience.pause(std::chrono::milliseconds(pause));
            if (patience.stopped())
                return ssh::stopped(endpoint_);
        }
    }

private:
    Result<ssh::Privilege::Line> wrap(const Command &command, const ssh::Privilege::Run &plainRun,
                                      const std::stop_token &stop)
    {
        Result<ssh::Privilege::Line> line = privilege_.wrap(command, endpoint_, plainRun, stop);
        if (!line)
            shared_->refusals.note(address_, line.error(), privilege_.hasAskedForPassword());
        return line;
    }

    /// No value: the command has not run, and needs a channel of its own.
    Result<std::optional<CommandOutput>> runInShell(const Command &command, const ssh::Privilege::Run &plainRun,
                                                    const std::stop_token &stop)
    {
        if (stop.stop_requested() || !connection_.link || !connection_.link->alive())
            return std::optional<CommandOutput>(); // execute() reports it
        const QString shown = shownName(command);
        // A shell is kept only after a complete reply, so no output of an abandoned command can reach a later one.
        const auto runIn = [&](std::unique_ptr<ssh::ShellChannel> shell, const ssh::Patience &patience) {
            Result<std::optional<CommandOutput>> output = shell->run(command, shown, patience);
            if (output && *output)
                shells_[command.user()] = std::move(shell);
            return output;
        };
        if (auto kept = shells_.extract(command.user())) {
            Result<std::optional<CommandOutput>> output =
                runIn(std::move(kept.mapped()), ssh::Patience(stop, command.limit()));
            if (!output || *output)
                return output;
        }
        const Result<ssh::Privilege::Line> line =
            wrap(ssh::shellCommand(shared_->options.shellIdleLimit).as(command.user()), plainRun, stop);
        if (!line)
            return fail(line.error());
        const ssh::Patience patience(stop, command.limit());
        auto shell = std::make_unique<ssh::ShellChannel>(*connection_.link, shared_->options.keptOutput);
        if (const Result<> started = shell->start(*line, shown, patience); !started)
            return fail(started.error());
        Result<std::optional<CommandOutput>> output = runIn(std::move(shell), patience);
        if (output && !*output) // the host lacks bash or setsid, or sudo refuses them
            shellFailed_ = true;
        return output;
    }

    Result<CommandOutput> execute(const ssh::Privilege::Line &line, const QString &shown,
                                  std::chrono::milliseconds limit, const std::stop_token &stop, const OutputSink &sink)
    {
        const QByteArray bytes = line.text.toUtf8();
        if (stop.stop_requested())
            return ssh::stopped(endpoint_);
        if (!connection_.link || !connection_.link->alive())
            return ssh::notConnected(endpoint_, shown);
        const ssh::Patience patience(stop, limit);
        ssh::ExecChannel channel(*connection_.link, shared_->options.keptOutput, sink);
        return line.heldInput.isEmpty() ? channel.run(bytes, line.input, shown, patience)
                                        : channel.runAfterPassword(bytes, line.input, line.heldInput, shown, patience);
    }

    HostAddress address_;
    const std::shared_ptr<ssh::SharedState> shared_;
    ssh::Privilege privilege_;
    const ssh::Endpoint endpoint_;
    ssh::Connection connection_;
    bool keepsShells_ = false;
    bool shellFailed_ = false;
    std::map<QString, std::unique_ptr<ssh::ShellChannel>> shells_; // by account; destroyed before their connection
};

} // namespace

TransportFactory sshTransportFactory(std::shared_ptr<InteractionHandler> interaction, SshOptions options)
{
    auto shared = std::make_shared<ssh::SharedState>(std::move(interaction), std::move(options));
    return [shared](const HostAddress &address, std::stop_token stop) -> Result<std::unique_ptr<Transport>> {
        Result<ssh::Connection> connection = logIn(address, *shared, false, stop);
        if (!connection)
            return fail(connection.error());
        return std::unique_ptr<Transport>(std::make_unique<SshTransport>(address, shared, std::move(*connection)));
    };
}

QString sshLibraryVersion()
{
    return QString::fromLatin1(ssh_version(0)).section(QLatin1Char('/'), 0, 0);
}

} // namespace howdah
