#include "core/remote/ssh/control_master.h"

#include "core/base/home_path.h"
#include "core/remote/ssh/openssh_failure.h"
#include "core/remote/ssh/openssh_wire.h"

#include <QDateTime>
#include <QRegularExpression>
#include <QStandardPaths>

#include <array>
#include <cerrno>
#include <fcntl.h>
#include <unistd.h>

namespace howdah::ssh {

namespace {

// The shell ends ssh when its own standard input closes: with the ControlMaster, and also when this program is killed.
constexpr auto masterScript = R"(exec 3<&0
/bin/sh -c 'export HOWDAH_MASTER=$$; exec "$@"' howdah "$@" </dev/null 3<&- &
master=$!
{ cat <&3 >/dev/null; kill "$master" 2>/dev/null; } 2>/dev/null &
exec 3<&-
wait "$master")";

// The ssh of a ProxyCommand reads the user's configuration by itself, and must stop at a changed key too.
// ssh starts the ssh of a ProxyJump by its own name, so that one passes through here as well.
constexpr auto proxySshScript = R"(#!/usr/bin/env bash
! "$HOWDAH_SSH" -G "$@" 2>/dev/null </dev/null | grep -qx 'stricthostkeychecking false' || set -- -o StrictHostKeyChecking=accept-new "$@"
exec -a ssh "$HOWDAH_SSH" -o NoHostAuthenticationForLocalhost=no "$@"
)";

// An agent or a security key may wait for a person.
constexpr auto loginLimit = std::chrono::seconds(60);

QByteArray withoutTokens(const QString &text)
{
    return QFile::encodeName(text).replace('%', "%%");
}

/// Uses the connection behind this control socket, and never makes one of its own.
QByteArrayList controlClient(const SshOptions &options, const QString &socket)
{
    return {QFile::encodeName(options.sshProgram), "-F/dev/null", "-oProxyCommand=false", "-S", withoutTokens(socket)};
}

bool isMasterRunning(const QByteArrayList &client, const std::stop_token &stop)
{
    ChildProcess check;
    return check.capture(client + QByteArrayList{"-O", "check", "host"}, Patience(stop, std::chrono::seconds(5)))
           && check.status() == 0;
}

QByteArrayList masterArguments(const HostAddress &address, const HostConfig &config, const QByteArrayList &forwarder,
                               const SshOptions &options)
{
    const auto seconds = [](std::chrono::milliseconds time) {
        return QByteArray::number(qlonglong{std::chrono::ceil<std::chrono::seconds>(time).count()});
    };
    const auto silence = address.silence.count() > 0 ? address.silence : options.silenceLimit;
    QByteArrayList settings{"StrictHostKeyChecking=ask", "NoHostAuthenticationForLocalhost=no",
                            "UpdateHostKeys=no",         "BatchMode=no",
                            "FingerprintHash=sha256",    "LogLevel=INFO",
                            "ClearAllForwardings=yes",   "ForwardAgent=no",
                            "PermitLocalCommand=no",     "ControlPersist=no",
                            "ServerAliveCountMax=2",     "ServerAliveInterval=" + seconds(silence / 3)};
    if (config.proxyCommand.isEmpty()) // it would count the time that a person needs for the proxy's prompts
        settings << "ConnectTimeout=" + seconds(config.connectLimit);
    if (config.changedKeywords.contains(u"forkafterauthentication")) // unknown before OpenSSH 8.7
        settings << "ForkAfterAuthentication=no";
    for (const char *keyword :
         {"identitiesonly", "hostkeyalias", "preferredauthentications"}) { // the caller may change them
        if (const QString value = config.settings.value(QLatin1String(keyword)); !value.isEmpty())
            settings << keyword + ('=' + value.toUtf8());
    }
    if (!config.knownHostsFile.isEmpty())
        settings << "UserKnownHostsFile=\"" + withoutTokens(config.knownHostsFile) + '"';
    if (config.compress)
        settings << "Compression=yes";
    QStringList words;
    for (const QByteArray &word : forwarder)
        words << shellQuoted(QFile::decodeName(word));
    if (!words.isEmpty())
        settings << "ProxyCommand=" + withoutTokens(words.join(u' ')) << "ProxyUseFdpass=no";
    if (!words.isEmpty() && config.changedKeywords.contains(u"canonicalizehostname")
        && config.endpoint.address.startsWith(config.alias + u'.'))
        settings << "CanonicalizeHostname=always"; // a ProxyCommand would turn it off
    QByteArrayList arguments = openSshCommand(address, options);
    for (const QByteArray &setting : std::as_const(settings))
        arguments << "-o" << setting;
    // The key that the project names is for its hosts, and a jump host usually accepts it too.
    if (!address.keyFile.isEmpty())
        arguments << "-i" << QFile::encodeName(expandHome(address.keyFile));
    return arguments;
}

/// Makes ssh treat each revoked key as revoked for every host.
QByteArrayList revocationArguments(const HostConfig &config, const Askpass &directory)
{
    if (config.revokedKeys.isEmpty())
        return {};
    (void)directory.install("revoked", "@revoked * " + config.revokedKeys.join("\n@revoked * ") + '\n');
    const QStringList files = pathsOf(config, "globalknownhostsfile") << directory.path("revoked");
    return {"-oGlobalKnownHostsFile=\"" + QFile::encodeName(files.join(QStringLiteral("\" \""))) + '"'};
}

} // namespace

QByteArrayList usersOwnClient(const HostConfig &config, const SshOptions &options, const std::stop_token &stop)
{
    const QString socket = config.settings.value(QStringLiteral("controlpath"));
    const QByteArrayList client = controlClient(options, socket);
    return QFile::exists(socket) && isMasterRunning(client, stop) ? client : QByteArrayList();
}

ControlMaster::ControlMaster(const HostConfig &config, Purpose purpose, const LoginContext &context)
    : endpoint_(config.endpoint),
      askpass_(config, context.interaction, context.answers, purpose == Purpose::Host),
      client_(controlClient(context.options, askpass_.path("socket")))
{}

QString ControlMaster::start(const QByteArrayList &command, int out)
{
    std::array<int, 2> ends{};
    if (pipe2(ends.data(), O_CLOEXEC) != 0)
        return qt_error_string(errno);
    const Descriptor theirs(ends[0]);
    lifeline_.reset(ends[1]);
    return process_.start(command, theirs.get(), out);
}

Result<std::unique_ptr<ControlMaster>> ControlMaster::open(const HostAddress &address, const HostConfig &config,
                                                           const QByteArrayList &forwarder, Purpose purpose,
                                                           const LoginContext &context, const std::stop_token &stop)
{
    std::unique_ptr<ControlMaster> master(new ControlMaster(config, purpose, context));
    Askpass &askpass = master->askpass_;
    ChildProcess &process = master->process_;
    const QString socket = askpass.path("socket");
    QByteArrayList command = masterArguments(address, config, forwarder, context.options);
    if (!config.proxyCommand.isEmpty() && askpass.install("ssh", proxySshScript)) {
        command.first() = QFile::encodeName(QStandardPaths::findExecutable(context.options.sshProgram));
        command = QByteArrayList{"env", "HOWDAH_SSH=" + command.first(),
                                 "PATH=" + QFile::encodeName(askpass.path("")) + ':' + qgetenv("PATH")}
                  + command;
    }
    // With 0, ssh does not begin a login that nobody could complete.
    if (!context.interaction.canAsk() || purpose == Purpose::JumpHost)
        command << (context.interaction.canAsk() ? "-oNumberOfPasswordPrompts=1" : "-oNumberOfPasswordPrompts=0");
    command = QByteArrayList{"/bin/sh", "-c", masterScript, "howdah"} + command + revocationArguments(config, askpass)
              + QByteArrayList{"-M", "-N", "-S", withoutTokens(socket), "--", config.alias.toUtf8()};
    const QString failure = master->start(askpass.wrapped(command), -1);
    Patience patience(stop,
                      config.connectLimit + (config.proxyCommand.isEmpty() ? loginLimit : std::chrono::seconds(0)));
    // ssh links its socket to this name once it listens on it.
    while (failure.isEmpty() && !process.status() && !patience.over()) {
        if (QFile::exists(socket))
            return master;
        patience.pause(std::chrono::milliseconds(5));
        askpass.serve(process, patience);
    }
    const bool hasEnded = !failure.isEmpty() || process.status();
    process.killAll();
    if (patience.stopped())
        return stopped(config.endpoint);
    const QString output = failure + process.said();
    if (!hasEnded)
        return fail(unfinishedLogin(config, patience, output));
    const std::optional<Error> prompted = askpass.failure(output);
    return fail(prompted ? *prompted : failedLogin(config, output, context.interaction.canAsk(), stop));
}

// A host's lock lasts as long as the connection, and this one outlives Howdah. So a process on the host stands in for it (find_sshd.sh).
std::unique_ptr<ControlMaster> ControlMaster::borrow(const HostConfig &config, const LoginContext &context,
                                                     const std::stop_token &stop)
{
    const QByteArrayList client = usersOwnClient(config, context.options, stop);
    if (client.isEmpty())
        return nullptr;
    std::unique_ptr<ControlMaster> master(new ControlMaster(config, Purpose::Host, context));
    master->client_ = client;
    master->silenceLimit_ = context.options.silenceLimit;
    // The host echoes a line every second, because the user's connection may have no keepalive. The lines start here: traffic renews
    // the lock's lease, which suspends self-fencing, so it must stop when this computer is cut off.
    const QByteArrayList heartbeat{
        "bash", "-c", R"(exec 3<&0; exec "$@" < <(while read -u 3 -t 1 || [ $? -gt 128 ]; do echo; done))", "howdah"};
    const QByteArrayList standIn{"-T", "host", R"(echo "export HOWDAH_CONNECTION=$$;"; exec cat)"};
    QTemporaryFile &output = master->heartbeats_;
    if (!output.open() || !master->start(heartbeat + client + standIn, output.handle()).isEmpty())
        return nullptr;
    static const QRegularExpression line(QStringLiteral(R"(export HOWDAH_CONNECTION=\d+;)"));
    const Patience patience(stop, config.connectLimit);
    while (master->commandPrefix_.isEmpty() && master->alive() && !patience.over()) {
        patience.pause(std::chrono::milliseconds(5));
        QFile reader(output.fileName());
        if (reader.open(QIODevice::ReadOnly))
            master->commandPrefix_ = line.match(QString::fromUtf8(reader.read(1 << 20))).captured().toUtf8();
    }
    ChildProcess second; // MaxSessions may leave no session for commands
    const bool works = !master->commandPrefix_.isEmpty()
                       && second.capture(client + QByteArrayList{"-T", "host", "true"}, patience)
                       && second.status() == 0;
    return works ? std::move(master) : nullptr;
}

bool ControlMaster::alive()
{
    if (heartbeats_.isOpen()) {
        const qint64 age = QFileInfo(heartbeats_.fileName()).lastModified().msecsTo(QDateTime::currentDateTime());
        isLost_ = isLost_ || age > silenceLimit_.count();
    }
    return !isLost_ && !process_.status();
}

std::unique_ptr<Wire> ControlMaster::newWire()
{
    return std::make_unique<OpenSshWire>(*this);
}

bool ControlMaster::responds()
{
    isLost_ = isLost_ || !isMasterRunning(client_, {});
    return alive();
}

} // namespace howdah::ssh
