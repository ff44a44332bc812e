#include "core/remote/ssh/client_choice.h"

#include "core/base/home_path.h"
#include "core/remote/remote_text.h"
#include "core/remote/ssh/child_process.h"
#include "core/remote/ssh/handles.h"

#include <QRegularExpression>

#include <algorithm>

namespace howdah::ssh {

namespace {

/// The keywords of ssh_config(5) that libssh's path follows, then those that have no effect on Howdah. Any other one selects OpenSSH.
bool isPlainKeyword(const QString &keyword)
{
    static const QStringList keywords =
        QStringLiteral(
            "host hostname port user identityfile identityagent connecttimeout compression ciphers macs kexalgorithms "
            "stricthostkeychecking gssapiauthentication controlpath "

            "addkeystoagent batchmode channeltimeout clearallforwardings controlmaster controlpersist dynamicforward "
            "enableescapecommandline escapechar exitonforwardfailure fingerprinthash forkafterauthentication "
            "forwardagent forwardx11 forwardx11timeout forwardx11trusted gatewayports hashknownhosts ignoreunknown "
            "localcommand localforward loglevel logverbose obscurekeystroketiming permitlocalcommand permitremoteopen "
            "remotecommand remoteforward requesttty sendenv serveralivecountmax serveraliveinterval sessiontype "
            "stdinnull streamlocalbindmask streamlocalbindunlink syslogfacility tag tcpkeepalive tunnel tunneldevice "
            "updatehostkeys visualhostkey warnweakcrypto xauthlocation")
            .split(u' ');
    return keywords.contains(keyword);
}

/// Empty if the program fails or is not installed.
std::optional<QByteArray> outputOfTool(const QByteArrayList &command, const std::stop_token &stop)
{
    ChildProcess program;
    const std::optional<QByteArray> output = program.capture(command, Patience(stop, std::chrono::seconds(5)));
    return program.status() == 0 ? output : std::nullopt;
}

/// If the search fails, the result is a line that libssh cannot read, which selects OpenSSH.
QByteArray knownEntries(const QString &file, const QString &name, const std::stop_token &stop)
{
    if (!QFile::exists(file))
        return {};
    constexpr int notFound = 1;
    ChildProcess search;
    const std::optional<QByteArray> output =
        search.capture({"ssh-keygen", "-q", "-F", name.toUtf8(), "-f", QFile::encodeName(file)},
                       Patience(stop, std::chrono::seconds(5)));
    const std::optional<int> status = search.status();
    return output && status && *status <= notFound ? *output : QByteArray("unknown");
}

bool isReadByLibssh(const QByteArray &entries, const QString &name)
{
    return std::ranges::all_of(entries.trimmed().split('\n'), [&](const QByteArray &line) {
        ssh_knownhosts_entry *entry = nullptr;
        const int code = ssh_known_hosts_parse_line(name.toUtf8().constData(), line.constData(), &entry);
        ssh_knownhosts_entry_free(entry);
        return code == SSH_OK;
    });
}

/// libssh reads only some lines, of two files, and does not fall back to the name without its port.
QString reasonInKnownHosts(const HostConfig &config, const std::stop_token &stop)
{
    const Endpoint &endpoint = config.endpoint;
    if (config.hasNegatedHosts)
        return RemoteText::tr("a known hosts file excludes hosts with \"!\"");
    for (const QString &file : config.knownHostsFiles) {
        const QByteArray entries = knownEntries(file, endpoint.knownName(), stop);
        const bool isRead = file == config.knownHostsFiles.first() || file == u"/etc/ssh/ssh_known_hosts";
        if (entries.isEmpty() ? endpoint.port != 22 && !knownEntries(file, endpoint.address, stop).isEmpty()
                              : !isRead || !isReadByLibssh(entries, endpoint.knownName()))
            return RemoteText::tr("libssh does not read the host's entry in %1").arg(withTilde(file));
    }
    return {};
}

QString reasonInSettings(const HostConfig &config, const std::stop_token & /*stop*/)
{
    QStringList keywords = config.changedKeywords;
    keywords.removeIf(isPlainKeyword);
    if (!config.knownHostsFile.isEmpty())
        keywords.removeAll(u"userknownhostsfile");
    static const QRegularExpression token(QStringLiteral("[%$]"));
    for (const QString &keyword : {QStringLiteral("identityfile"), QStringLiteral("identityagent")}) {
        if (config.settings.value(keyword).contains(token))
            keywords << keyword;
    }
    if (!keywords.isEmpty())
        return RemoteText::tr("the SSH configuration sets %1").arg(keywords.join(QStringLiteral(", ")));
    return config.jumpHost.isEmpty() ? QString() : RemoteText::tr("the host is behind a jump host");
}

/// Security keys, and the ciphers that libssh cannot decrypt, have names with this suffix in the file's header.
bool hasOpenSshExtension(const QString &keyFile)
{
    QFile file(keyFile);
    return file.open(QIODevice::ReadOnly) && file.readLine(100).contains("OPENSSH")
           && QByteArray::fromBase64(file.read(200)).contains("@openssh.com");
}

QString reasonInCredentials(const HostConfig &config, const std::stop_token &stop)
{
    bool hasUnlockedKey = false;
    for (const QString &path : config.identityFiles) {
        const KeyFile file = readKeyFile(path);
        hasUnlockedKey = hasUnlockedKey || file.key;
        if (QFile::exists(path + QStringLiteral("-cert.pub")))
            return RemoteText::tr("the key %1 has a certificate").arg(withTilde(path));
        if (file.isLocked || file.key ? hasOpenSshExtension(path) : QFile::exists(path))
            return RemoteText::tr("libssh cannot use the key %1").arg(withTilde(path));
    }
    if (config.settings.value(QStringLiteral("gssapiauthentication")) == u"yes" && outputOfTool({"klist", "-s"}, stop))
        return RemoteText::tr("you have a Kerberos ticket");
    // libssh offers all of an agent's keys in the agent's order. OpenSSH starts with those that are configured.
    if (!hasUnlockedKey && QFile::exists(config.agentSocket)
        && outputOfTool({"env", "SSH_AUTH_SOCK=" + QFile::encodeName(config.agentSocket), "ssh-add", "-l"}, stop))
        return RemoteText::tr("the keys are in an SSH agent");
    return {};
}

} // namespace

void preferPinnedName(HostConfig &config, const std::stop_token &stop)
{
    const QString keyword = QStringLiteral("hostkeyalias");
    if (config.settings.contains(keyword)
        && !knownEntries(config.knownHostsFile, config.endpoint.knownName(), stop).isEmpty()) {
        config.settings.insert(keyword, config.endpoint.knownName());
        config.changedKeywords.removeAll(keyword);
    }
}

QString reasonForOpenSsh(const HostConfig &config, const std::stop_token &stop)
{
    if (!config.hasOpenSsh())
        return config.jumpHost.isEmpty() ? QString() : RemoteText::tr("the host is behind a jump host");
    QString reason;
    for (const auto find : {reasonInSettings, reasonInKnownHosts, reasonInCredentials})
        reason = reason.isEmpty() ? find(config, stop) : reason;
    return reason;
}

} // namespace howdah::ssh
