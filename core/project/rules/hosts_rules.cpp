#include "core/project/rules/rules.h"

#include "core/project/member_slot.h"

#include <QRegularExpression>
#include <QUuid>

#include <algorithm>

namespace howdah::rules {

namespace {

void checkSsh(const SshAccess &ssh, const QString &path, Findings &findings)
{
    // ssh(1) takes a word that begins with "-" as an option.
    static const QRegularExpression user(QStringLiteral(R"(\A[A-Za-z0-9_][A-Za-z0-9_.@\\$-]*\z)"));
    static const QRegularExpression jump(QStringLiteral(
        R"(\A([A-Za-z0-9_][A-Za-z0-9_.\\$-]*@)?([A-Za-z0-9_][A-Za-z0-9_.-]*|\[[0-9A-Fa-f:.]+\])(:[0-9]{1,5})?\z)"));
    static const QRegularExpression control(QStringLiteral(R"([\x00-\x1F\x7F])"));
    if (!ssh.user.isEmpty() && !user.match(ssh.user).hasMatch())
        findings.problem("ssh-user", path + QStringLiteral(".user"),
                         Text::tr("\"%1\" is not a valid user name").arg(ssh.user),
                         Text::tr("Specify only the user name, without spaces."));
    if (ssh.port < 0 || ssh.port > 65535)
        findings.problem("port-range", path + QStringLiteral(".port"),
                         Text::tr("%1 is not a valid port number").arg(ssh.port),
                         Text::tr("Use a port from 1 to 65535, or omit it to use the port from ~/.ssh/config."));
    if (ssh.key.startsWith(QLatin1Char('-')) || control.match(ssh.key).hasMatch())
        findings.problem("ssh-key", path + QStringLiteral(".key"),
                         Text::tr("\"%1\" is not a valid file name").arg(ssh.key.left(40)),
                         Text::tr("Specify the path of the private key file, not its contents."));
    if (!ssh.jumpHost.isEmpty() && !jump.match(ssh.jumpHost).hasMatch())
        findings.problem("jump-host", path + QStringLiteral(".jump_host"),
                         Text::tr("jump host \"%1\" is not of the form [user@]host[:port]").arg(ssh.jumpHost),
                         Text::tr("Specify a single jump host. Configure chains of jump hosts in ~/.ssh/config."));
}

void checkNames(const Project &project, Findings &findings)
{
    static const QRegularExpression form(QStringLiteral(R"(\A[A-Za-z0-9]([A-Za-z0-9._-]{0,61}[A-Za-z0-9])?\z)"));
    QMap<QString, QString> names;
    QMap<QString, QString> slotNames;
    for (std::size_t i = 0; i < project.hosts.size(); ++i) {
        const Host &host = project.hosts[i];
        const QString field = QStringLiteral("hosts[%1].name").arg(i);
        if (host.name.isEmpty()) {
            findings.problem("host-name", field, Text::tr("host %1 has no name").arg(i + 1),
                             Text::tr("Enter a short, unique name, such as pg1."));
            continue;
        }
        if (!form.match(host.name).hasMatch())
            findings.problem(
                "host-name", field, Text::tr("\"%1\" is not a valid host name").arg(host.name),
                Text::tr("Use up to 63 letters, digits, dashes and dots, starting and ending with a letter or digit."));
        else if (host.name == QLatin1String("ca") || host.name.endsWith(QLatin1String("-key")))
            findings.problem(
                "host-name-reserved", field,
                Text::tr("the host name \"%1\" is reserved because it conflicts with the name of a cluster secret")
                    .arg(host.name),
                Text::tr("Certificates are stored under the host name. Use another name, such as pg1."));
        const QString folded = host.name.toLower();
        if (names.contains(folded)) {
            findings.problem("host-name-unique", field, Text::tr("two hosts are named \"%1\"").arg(host.name),
                             Text::tr("Rename one of the hosts; host names are case-insensitive."));
        } else if (host.has(Role::Postgres) && slotNames.contains(memberSlotName(host.name))) {
            findings.problem(
                "member-slot", field,
                Text::tr("\"%1\" and \"%2\" would share the replication slot \"%3\"")
                    .arg(slotNames.value(memberSlotName(host.name)), host.name, memberSlotName(host.name)),
                Text::tr("Rename one of the hosts; dashes, dots and underscores are equivalent in slot names."));
        }
        names.insert(folded, host.name);
        if (host.has(Role::Postgres))
            slotNames.insert(memberSlotName(host.name), host.name);
    }
}

void checkTags(const Host &host, const QString &path, Findings &findings)
{
    if (host.tags == MemberTags())
        return;
    if (!host.has(Role::Postgres))
        findings.warning("member-tags", path,
                         Text::tr("%1 has Patroni tags but is not a PostgreSQL host").arg(host.name),
                         Text::tr("Remove the tags, or assign the postgres role to the host."));
    else if (host.tags.failoverPriority < 1)
        findings.problem("member-tags", path + QStringLiteral(".failover_priority"),
                         Text::tr("%1 is not a valid failover priority").arg(host.tags.failoverPriority),
                         Text::tr("Use 1 or more. To exclude a member from promotion, set nofailover: true."));
}

void checkAdopt(const Host &host, const QString &field, Findings &findings)
{
    if (host.adopt.isEmpty())
        return;
    if (!host.has(Role::Postgres))
        findings.problem("adopt", field,
                         Text::tr("%1 has a server to adopt but is not a PostgreSQL host").arg(host.name),
                         Text::tr("Assign the postgres role to the host."));
    else if (!isPlainPath(host.adopt) || host.adopt.endsWith(QLatin1Char('/')))
        findings.problem("adopt", field, Text::tr("\"%1\" is not a valid data directory path").arg(host.adopt),
                         Text::tr("Use an absolute path without spaces, such as /var/lib/postgresql/17/main."));
}

} // namespace

void checkIdentity(const Project &project, Findings &findings)
{
    static const QRegularExpression cluster(QStringLiteral(R"(\A[a-z][a-z0-9_-]{0,39}\z)"));
    if (QUuid::fromString(project.id).isNull())
        findings.problem(
            "project-id", QStringLiteral("id"),
            project.id.isEmpty() ? Text::tr("the project has no ID")
                                 : Text::tr("\"%1\" is not a valid UUID").arg(project.id),
            Text::tr("The project's secrets are stored under this ID. Generate one with `howdahctl new` or uuidgen."));
    if (project.cluster.isEmpty())
        findings.problem("cluster-name", QStringLiteral("cluster"), Text::tr("the cluster has no name"),
                         Text::tr("Enter a short name, such as prod."));
    else if (!cluster.match(project.cluster).hasMatch())
        findings.problem("cluster-name", QStringLiteral("cluster"),
                         Text::tr("\"%1\" is not a valid cluster name").arg(project.cluster),
                         Text::tr("Use up to 40 lowercase letters, digits, _ and -, starting with a letter. The name "
                                  "becomes part of file and service names."));
    checkSsh(project.ssh, QStringLiteral("ssh"), findings);
}

void checkHosts(const Project &project, Findings &findings)
{
    checkNames(project, findings);
    for (std::size_t i = 0; i < project.hosts.size(); ++i) {
        const Host &host = project.hosts[i];
        const QString path = QStringLiteral("hosts[%1]").arg(i);
        if (host.roles.empty())
            findings.problem("host-roles", path + QStringLiteral(".roles"), Text::tr("%1 has no role").arg(host.name),
                             Text::tr("Assign the postgres, etcd, haproxy or backup role, or remove the host."));
        if (host.has(Role::Backup) && host.has(Role::Postgres))
            findings.problem(
                "host-roles", path + QStringLiteral(".roles"),
                Text::tr("%1 is a member, so it would lose its backups together with its data").arg(host.name),
                Text::tr("Give the role backup to a load balancer, or to a host of its own."));
        checkSsh(host.ssh, path + QStringLiteral(".ssh"), findings);
        checkAdopt(host, path + QStringLiteral(".adopt"), findings);
        checkTags(host, path + QStringLiteral(".tags"), findings);
    }
    const std::vector<const Host *> members = project.withRole(Role::Postgres);
    if (!members.empty()
        && std::all_of(members.begin(), members.end(), [](const Host *member) { return member->tags.noFailover; }))
        findings.problem("no-leader", QStringLiteral("hosts"),
                         Text::tr("no member can become the leader: all are tagged nofailover"),
                         Text::tr("Remove the nofailover tag from at least one member, preferably two."));
}

} // namespace howdah::rules
