#include "core/remote/ssh/host_config.h"

#include "core/base/home_path.h"
#include "core/base/whole_file.h"
#include "core/remote/remote_text.h"
#include "core/remote/ssh/child_process.h"
#include "core/remote/ssh/handles.h"

#include <QDir>
#include <QFile>
#include <QRegularExpression>

#include <algorithm>

namespace howdah::ssh {

namespace {

QMap<QString, QString> settingsIn(const QByteArray &output)
{
    QMap<QString, QString> settings;
    for (const QString &line : QString::fromLocal8Bit(output).split(u'\n', Qt::SkipEmptyParts)) {
        QString &value = settings[line.section(u' ', 0, 0).toLower()];
        value += (value.isEmpty() ? QString() : QStringLiteral("\n")) + line.section(u' ', 1);
    }
    return settings;
}

/// Empty if the file cannot be opened, as for ssh.
Result<QByteArray> contentOfFile(const QString &path)
{
    constexpr qint64 limit = qint64{64} * 1024 * 1024;
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? readWholeFile(file, limit) : QByteArray();
}

QString textOfFile(const QString &path)
{
    return QString::fromUtf8(contentOfFile(path).value_or(QByteArray()));
}

/// The first group of the pattern in each line that has it.
QStringList capturedIn(const QString &text, const char *pattern)
{
    const QRegularExpression expression(QStringLiteral("(?im)^[ \t]*") + QLatin1String(pattern));
    QStringList found;
    for (const QRegularExpressionMatch &match : expression.globalMatch(text))
        found << match.captured(1).simplified().remove(u'"');
    return found;
}

// `ssh -G` prints a ProxyCommand with its tokens as they were written.
QString expandedCommand(QString command, const HostConfig &config)
{
    QString out;
    for (qsizetype i = 0; i < command.size(); ++i) {
        if (command[i] != QLatin1Char('%') || i + 1 == command.size()) {
            out += command[i];
            continue;
        }
        switch (command[++i].toLatin1()) {
        case '%': out += QLatin1Char('%'); break;
        case 'h': out += config.endpoint.address; break;
        case 'n': out += config.alias; break;
        case 'p': out += QString::number(config.endpoint.port); break;
        case 'r': out += config.endpoint.user; break;
        case 'd': out += QDir::homePath(); break;
        default: out += QLatin1Char('%') + command[i];
        }
    }
    return out;
}

/// False when there is no such program.
Result<bool> askOpenSsh(const HostAddress &address, const SshOptions &options, const Patience &patience,
                        HostConfig &config)
{
    QByteArrayList arguments = openSshCommand(address, options);
    arguments << "-GN"
              << "--" << address.address.toUtf8();
    ChildProcess program;
    const std::optional<QByteArray> output = program.capture(arguments, patience);
    if (!output)
        return false;
    if (patience.stopped())
        return stopped(config.endpoint);
    if (program.status() != 0 && patience.expired()) {
        return fail(
            ErrorKind::Timeout,
            RemoteText::tr("Timed out reading the SSH configuration for %1 (%2).").arg(address.name, address.address),
            RemoteText::tr("Run `%1 -G %2` in a terminal, and check whether a `Match exec` command hangs.")
                .arg(options.sshProgram, address.address));
    }
    if (program.status() != 0) {
        return fail(
            ErrorKind::Usage,
            RemoteText::tr("Could not read the SSH configuration for %1 (%2).").arg(address.name, address.address),
            RemoteText::tr("Try `%1 -G %2` in a terminal.").arg(options.sshProgram, address.address), program.said());
    }
    config.settings = settingsIn(*output);
    const QByteArrayList bare{arguments.first(), "-F", "/dev/null", "-G", "host"};
    const QMap<QString, QString> defaults = settingsIn(ChildProcess().capture(bare, patience).value_or(QByteArray()));
    for (auto it = config.settings.cbegin(); it != config.settings.cend(); ++it) {
        if (defaults.value(it.key(), QStringLiteral("none")) != it.value())
            config.changedKeywords << it.key();
    }
    return true;
}

void applySettings(HostConfig &config)
{
    const auto value = [&](const char *keyword) {
        const QString text = config.settings.value(QLatin1String(keyword));
        return text == u"none" ? QString() : text;
    };
    config.endpoint = {config.endpoint.name, value("hostname"), value("port").toInt(), value("user")};
    for (const QString &file : value("identityfile").split(u'\n', Qt::SkipEmptyParts))
        config.identityFiles << expandHome(expandedCommand(file, config));
    if (config.settings.contains(QStringLiteral("identityagent")) && value("identityagent") != u"SSH_AUTH_SOCK")
        config.agentSocket = expandHome(value("identityagent"));
    config.jumpHost = expandedCommand(value("proxyjump"), config);
    config.proxyCommand = value("proxycommand");
    config.connectLimit = std::chrono::seconds(value("connecttimeout").toInt());
    config.compress = value("compression") == u"yes";
    config.knownHostsFiles = pathsOf(config, "userknownhostsfile");
    static const QRegularExpression loopback(QStringLiteral(R"(\A(localhost|127\.[\d.]+|::1)\z)"));
    config.acceptsNewKeys =
        value("stricthostkeychecking") == u"false" || value("stricthostkeychecking") == u"accept-new"
        || (value("nohostauthenticationforlocalhost") == u"yes" && config.endpoint.address.contains(loopback));
}

QString optionOf(ssh_session session, ssh_options_e option)
{
    char *value = nullptr;
    if (ssh_options_get(session, option, &value) != SSH_OK)
        return {};
    const TextHandle text(value);
    return QString::fromLocal8Bit(text.get());
}

/// With the files that it includes, whatever hosts they are for.
QString configurationText(const QString &path)
{
    const QDir directory = QFileInfo(path).dir();
    QString all;
    QStringList files{path};
    for (qsizetype i = 0; i < files.size() && i < 1000; ++i) {
        const QString text = textOfFile(files[i]);
        all += text + u'\n';
        for (const QString &name : capturedIn(text, R"(include[ \t=]+(.+))").join(u' ').split(u' ')) {
            const QFileInfo pattern(directory, expandHome(name));
            for (const QFileInfo &file : pattern.dir().entryInfoList({pattern.fileName()}, QDir::Files))
                files << (name.isEmpty() ? QString() : file.filePath());
        }
        files.removeDuplicates();
    }
    return all;
}

Result<> askLibssh(const HostAddress &address, const SshOptions &options, HostConfig &config)
{
    const QString file =
        options.configFile.isEmpty() ? QDir::homePath() + QStringLiteral("/.ssh/config") : options.configFile;
    const QString text =
        configurationText(file)
        + (options.configFile.isEmpty() ? configurationText(QStringLiteral("/etc/ssh/ssh_config")) : QString());
    const auto missing = [&](const QString &keyword) {
        return fail(ErrorKind::Usage,
                    RemoteText::tr("The SSH configuration uses %1, but the required program `%2` was not found.")
                        .arg(keyword, options.sshProgram),
                    RemoteText::tr("Install the OpenSSH client (Debian: openssh-client)."));
    };
    if (address.jumpHost.isEmpty() && !capturedIn(textOfFile(file), "(proxyjump)").isEmpty())
        return missing(QStringLiteral("ProxyJump"));
    for (const QString &list : capturedIn(text, R"(revokedhostkeys[ \t=]+(?!none\b)(.+))")) {
        const QString keys = textOfFile(expandHome(list));
        if (keys.startsWith(u"SSHKRL") || !QFileInfo(expandHome(list)).isReadable())
            return missing(QStringLiteral("RevokedHostKeys"));
        for (const QString &key : capturedIn(keys, R"(([^#\s]+[ \t]+\S+))"))
            config.revokedKeys << key.toUtf8();
    }
    const SessionHandle session(ssh_new());
    ssh_options_set(session.get(), SSH_OPTIONS_HOST, address.address.toUtf8().constData());
    ssh_options_parse_config(session.get(),
                             options.configFile.isEmpty() ? nullptr : QFile::encodeName(file).constData());
    config.endpoint.address = optionOf(session.get(), SSH_OPTIONS_HOST);
    unsigned int port = 0;
    if (ssh_options_get_port(session.get(), &port) == SSH_OK && port > 0)
        config.endpoint.port = static_cast<int>(port);
    config.endpoint.user = optionOf(session.get(), SSH_OPTIONS_USER);
    config.proxyCommand = optionOf(session.get(), SSH_OPTIONS_PROXYCOMMAND);
    const QString known = optionOf(session.get(), SSH_OPTIONS_KNOWNHOSTS);
    config.knownHostsFiles = {expandHome(known.isEmpty() ? QStringLiteral("~/.ssh/known_hosts") : known)};
    for (const char *name : {"id_ed25519", "id_ecdsa", "id_rsa"})
        config.identityFiles << QDir::homePath() + QStringLiteral("/.ssh/") + QLatin1String(name);
    const QString identity = optionOf(session.get(), SSH_OPTIONS_IDENTITY);
    if (!identity.isEmpty() && !identity.startsWith(QLatin1Char('%')) && !config.identityFiles.contains(identity))
        config.identityFiles.prepend(expandedCommand(identity, config));
    return {};
}

/// A ProxyCommand has the name in it, and a shell reads that. OpenSSH refuses the same characters.
bool meansMoreToAShell(const QString &address)
{
    return std::any_of(address.begin(), address.end(), [](QChar c) {
        return c.isSpace() || c.unicode() < 0x20 || QStringLiteral("'`\"$\\;&<>|(){},").contains(c);
    });
}

} // namespace

QByteArrayList openSshCommand(const HostAddress &address, const SshOptions &options)
{
    QByteArrayList arguments{QFile::encodeName(options.sshProgram)};
    if (!options.configFile.isEmpty())
        arguments << "-F" << QFile::encodeName(options.configFile);
    if (!address.user.isEmpty())
        arguments << "-l" << address.user.toUtf8();
    if (address.port > 0)
        arguments << "-p" << QByteArray::number(address.port);
    return arguments;
}

QStringList pathsOf(const HostConfig &config, const char *keyword)
{
    static const QRegularExpression separator(QStringLiteral(" (?=[/~])")); // ssh does not quote a path with spaces
    QStringList paths = config.settings.value(QLatin1String(keyword)).split(separator, Qt::SkipEmptyParts);
    paths.removeAll(u"none");
    std::ranges::transform(paths, paths.begin(), expandHome);
    return paths;
}

Result<HostConfig> readHostConfig(const HostAddress &address, const SshOptions &options, const Patience &patience)
{
    if (address.address.isEmpty() || address.address.startsWith(QLatin1Char('-'))
        || meansMoreToAShell(address.address)) {
        return fail(ErrorKind::Usage,
                    RemoteText::tr("%1 has an invalid address (\"%2\").").arg(address.name, address.address),
                    RemoteText::tr("Set a host name or an IP address for the host in the project."));
    }
    HostConfig config;
    config.alias = address.address;
    config.endpoint = {address.name, address.address, 22, {}};
    config.agentSocket = qEnvironmentVariable("SSH_AUTH_SOCK");
    const Result<bool> answered = askOpenSsh(address, options, patience, config);
    if (!answered)
        return fail(answered.error());
    if (*answered)
        applySettings(config);
    else if (const Result<> read = askLibssh(address, options, config); !read)
        return fail(read.error());
    // What the project says is stronger than the configuration, as on a command line.
    if (address.port > 0)
        config.endpoint.port = address.port;
    if (!address.user.isEmpty())
        config.endpoint.user = address.user;
    if (!address.keyFile.isEmpty())
        config.identityFiles = {expandHome(address.keyFile)};
    if (!address.jumpHost.isEmpty()) {
        config.jumpHost = address.jumpHost;
        config.proxyCommand.clear();
    }
    config.knownHostsFile = expandHome(address.knownHostsFile);
    if (!config.knownHostsFile.isEmpty())
        config.knownHostsFiles = {config.knownHostsFile};
    config.knownHostsFiles +=
        *answered ? pathsOf(config, "globalknownhostsfile") : QStringList{QStringLiteral("/etc/ssh/ssh_known_hosts")};
    for (const QString &file : std::as_const(config.knownHostsFiles)) {
        const Result<QByteArray> content = contentOfFile(file);
        if (!content) // it may revoke a key
            return fail(content.error());
        const QString text = QString::fromUtf8(*content);
        for (const QString &key : capturedIn(text, R"(@revoked[ \t]+\S+[ \t]+(\S+[ \t]+\S+))"))
            config.revokedKeys << key.toUtf8();
        config.isListed = config.isListed || (u'\n' + text).contains(u'\n' + config.endpoint.knownName() + u' ');
        config.hasNegatedHosts = config.hasNegatedHosts || !capturedIn(text, R"(([^#\s]*!))").isEmpty();
    }
    config.compress = config.compress || address.compress;
    config.proxyCommand = expandedCommand(config.proxyCommand, config);
    // A ProxyCommand may have to start a session with a cloud service first.
    config.connectLimit = std::max(config.connectLimit, options.connectLimit * (config.proxyCommand.isEmpty() ? 1 : 4));
    return config;
}

} // namespace howdah::ssh
