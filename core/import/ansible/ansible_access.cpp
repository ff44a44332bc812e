#include "core/import/ansible/ansible_access.h"

#include "core/import/import_text.h"
#include "core/project/network_address.h"

#include <QRegularExpression>

#include <algorithm>
#include <initializer_list>

namespace howdah::importing {

namespace {

/// Ansible has several names for most of them; the first that is there wins.
std::optional<QString> firstText(const ValueReader &variables, std::initializer_list<const char *> names)
{
    for (const char *name : names) {
        if (const std::optional<QString> text = variables.text(QLatin1String(name)))
            return text;
    }
    return std::nullopt;
}

void takeJumpHost(const ValueReader &variables, Host &host, QStringList &notes)
{
    static const QRegularExpression jump(
        QStringLiteral(R"((?:\bProxyJump[= ]\s*|(?<!\S)-J\s*)["']?([^\s"',]+)["']?(?=\s|\z))"));
    static const QRegularExpression nothingElse(QStringLiteral(R"(\A[\s"']*(-o)?[\s"']*\z)"));
    for (const char *name : {"ansible_ssh_common_args", "ansible_ssh_extra_args", "ansible_ssh_args"}) {
        const auto key = QLatin1String(name);
        const std::optional<ForeignText> arguments = variables.peek(key);
        if (!arguments)
            continue;
        if (const QRegularExpressionMatch match = jump.match(arguments->text);
            match.hasMatch() && host.ssh.jumpHost.isEmpty()) {
            host.ssh.jumpHost = match.captured(1);
            if (QString(arguments->text).remove(jump).contains(nothingElse))
                arguments->mark();
            continue;
        }
        const ValueReader::Found found = variables.find(key);
        const QString note =
            ImportText::tr(
                "%1:%2: %3 was not imported. Put SSH options in ~/.ssh/config and a jump host in ssh.jump_host.")
                .arg(found.file)
                .arg(found.value->position.line)
                .arg(key);
        if (!notes.contains(note))
            notes << note;
    }
}

template <typename T> void share(Project &project, T SshAccess::*field)
{
    const T common = project.hosts.front().ssh.*field;
    const bool isShared = std::all_of(project.hosts.begin(), project.hosts.end(),
                                      [&](const Host &host) { return host.ssh.*field == common; });
    if (!isShared)
        return;
    project.ssh.*field = common;
    for (Host &host : project.hosts)
        host.ssh.*field = T();
}

} // namespace

void takeAccess(const VariableView &view, const QString &name, Host &host, ImportFaults &faults, QStringList &notes)
{
    const ValueReader variables(view, faults);
    host.address = firstText(variables, {"ansible_host", "ansible_ssh_host"}).value_or(name);
    host.ssh.user = firstText(variables, {"ansible_user", "ansible_ssh_user"}).value_or(QString());
    host.ssh.key =
        firstText(variables, {"ansible_ssh_private_key_file", "ansible_private_key_file"}).value_or(QString());
    for (const char *port : {"ansible_port", "ansible_ssh_port"}) {
        if (host.ssh.port == 0)
            variables.port(QLatin1String(port), host.ssh.port);
    }
    variables.accept(QStringLiteral("ansible_connection"), {QStringLiteral("ssh")});
    takeJumpHost(variables, host, notes);

    // Who names a host by its address names it by the one that the others use; ansible_host leads there from outside.
    const bool namedByAddress =
        parseIpAddress(name).has_value() && (isPrivateAddress(name) || !isPrivateAddress(host.address));
    ImportFaults quiet(ImportFaults::Answer::LeaveOut); // autobase works bind_address out on the host
    const QString among = firstText(ValueReader(view, quiet), {"private_ip", "internal_ip", "bind_address"})
                              .value_or(namedByAddress ? name : QString());
    host.clusterAddress = among == host.address ? QString() : among;
}

bool isPrivateAddress(const QString &address)
{
    const std::optional<QHostAddress> ip = parseIpAddress(address);
    const auto isIn = [&](const char *network) {
        return ip->isInSubnet(QHostAddress::parseSubnet(QLatin1String(network)));
    };
    return ip && (isIn("10.0.0.0/8") || isIn("172.16.0.0/12") || isIn("192.168.0.0/16") || isIn("fc00::/7"));
}

void shareAccess(Project &project)
{
    if (project.hosts.empty())
        return;
    share(project, &SshAccess::user);
    share(project, &SshAccess::port);
    share(project, &SshAccess::key);
    share(project, &SshAccess::jumpHost);
}

} // namespace howdah::importing
