#include "core/base/task_table.h"
#include "core/plan/plan_text.h"
#include "core/plan/recipes/etcd/etcd_voters.h"
#include "core/plan/recipes/pgbackrest/configured_repository.h"
#include "core/plan/recipes/postgres/role_sql.h"
#include "core/plan/recipes/recipes.h"
#include "core/plan/recipes/unusable_secrets.h"

#include "core/project/access/users.h"
#include "core/project/file/yaml_parser.h"
#include "core/project/required_secrets.h"
#include "core/project/tls_names.h"
#include "core/secrets/stored_password.h"

#include <algorithm>

namespace howdah {

namespace {

/// For a path of keys in a YAML file; nullopt = not there.
std::optional<QString> valueIn(const FileFact &file, const QStringList &path)
{
    if (!file.content)
        return std::nullopt;
    const Result<YamlValue> read = parseYaml(file.content->reveal(), QString());
    if (!read)
        return std::nullopt;
    const YamlValue *value = &*read;
    for (const QString &key : path) {
        value = value->find(key);
        if (value == nullptr)
            return std::nullopt;
    }
    return value->text;
}

/// Backups are encrypted with one passphrase for good, and the hosts may have its only copy.
void refuseOtherPassphrase(const PlanContext &context, const Repository &backup, PlanBuilder &plan)
{
    const QString name = backup.secret(secret_name::repositoryCipher);
    const QString wanted = context.secret(qPrintable(name));
    for (const Host *member : context.project.withRole(Role::Postgres)) {
        const FileFact &file = context.factsOf(*member).file(QLatin1String(ClusterPaths::pgbackrestConfig));
        const ConfiguredRepository repository = configuredRepository(file, context.project.cluster, backup.number);
        if (!backup.encrypt || wanted.isEmpty() || repository.passphrase.isEmpty() || repository.passphrase == wanted
            || !repository.isPlaceOf(backup))
            continue;
        plan.refuse(refusal(
            "outdated-secrets",
            PlanText::tr("the secret \"%2\" on %1 differs from the one in this project's secrets")
                .arg(member->name, name),
            advise(withNamesOf(
                       backup,
                       PlanText::tr("%1: the repository cannot be read without the previous passphrase. To use a new "
                                    "passphrase, also set a different backup.path")),
                   {pullSecretsHint()})));
        return; // the others will say the same
    }
}

/// Of the secrets that a deployment changes on the hosts: is one of them there as it is among the project's? Each is tried where it is used.
bool sharesASecret(const PlanContext &context)
{
    const Secrets &secrets = context.inputs.secrets;
    const HostFacts &leader = context.factsOf(*context.leader);
    const PostgresFacts *server = leader.postgres.found();
    const QMap<QString, Secret> stored = server != nullptr ? server->passwords : QMap<QString, Secret>();
    for (const PasswordRole &account : passwordRoles(context.project)) {
        for (const QString &name : {account.secret, secret_name::replaced(account.secret)}) {
            if (opensRole(secrets.value(name), account.role, stored.value(account.role)))
                return true;
        }
    }
    const QStringList rest{QStringLiteral("restapi"), QStringLiteral("authentication"), QStringLiteral("password")};
    for (const Host *member : context.project.withRole(Role::Postgres)) {
        const HostFacts &facts = context.factsOf(*member);
        const FileFact &key = facts.file(tlsKeyFile(context.project.cluster, QStringLiteral("postgres")));
        if (valueIn(facts.file(context.paths.patroniConfig()), rest) == context.secret(secret_name::restApi)
            || (key.content && *key.content == secrets.value(secret_name::hostKey(member->name))))
            return true;
    }
    return false;
}

/// Passwords may be changed, and all of them at once. Secrets that have nothing at all in common with the cluster are those of another one, or were
/// made anew on a computer that does not have its own: with them, every application would lose its login.
void refuseForeignSecrets(const PlanContext &context, PlanBuilder &plan)
{
    const HostFacts &leader = context.factsOf(*context.leader);
    const bool areKnown = !context.secret(secret_name::superuser).isEmpty(); // a check goes without
    const PostgresFacts *server = leader.postgres.found();
    if (areKnown && leader.postgres.fault() && !sharesASecret(context))
        plan.refuse(
            refusal("host-unreadable",
                    PlanText::tr("could not read the roles, databases and tablespaces on %1: %2")
                        .arg(leader.host, *leader.postgres.fault()),
                    PlanText::tr("Check that the user postgres can connect on %1, then try again.").arg(leader.host)));
    if (!areKnown || server == nullptr || server->passwords.isEmpty() || sharesASecret(context))
        return;
    plan.refuse(refusal(
        "outdated-secrets",
        PlanText::tr("none of this project's secrets matches the running cluster %1").arg(context.project.cluster),
        advise(PlanText::tr(
                   "%1, or deploy with the cluster's original secrets (--secrets FILE). To change all secrets, change "
                   "the Patroni REST API password (%2) in a second deployment"),
               {pullSecretsHint(), QLatin1String(secret_name::restApi)})));
}

/// As the first member that answers lists them.
QJsonArray runningMembers(const PlanContext &context)
{
    for (const Host *asked : context.project.withRole(Role::Postgres)) {
        if (const std::optional<QJsonObject> &list = context.factsOf(*asked).patroniCluster)
            return list->value(QLatin1String("members")).toArray();
    }
    return {};
}

/// HAProxy is told of the project's members alone, so that a leader which is none of them would be lost to all clients.
void refuseForgottenMembers(const PlanContext &context, PlanBuilder &plan)
{
    for (const QJsonValue member : runningMembers(context)) {
        const QString name = member[QLatin1String("name")].toString();
        const Host *known = context.project.findHost(name);
        if (name.isEmpty() || (known != nullptr && known->has(Role::Postgres)))
            continue;
        plan.refuse(
            refusal("member-not-in-project",
                    PlanText::tr("%1 is a running member of cluster %2, but the project does not list it as a member")
                        .arg(name, context.project.cluster),
                    advise(PlanText::tr("add the member back to the project. To remove it, then run %1 (desktop app: "
                                        "Cluster > Remove host)"),
                           {taskCommand(TaskId::Remove, "PROJECT %1", name)})));
    }
}

/// PostgreSQL takes another port with a restart, and load balancers at once: in between, no client would get through.
void refuseOtherPort(const PlanContext &context, PlanBuilder &plan)
{
    const int wanted = context.project.postgres.port;
    for (const QJsonValue member : runningMembers(context)) {
        const int port = member[QLatin1String("port")].toInt(wanted);
        if (port == wanted)
            continue;
        plan.refuse(refusal(
            "unsupported-change",
            PlanText::tr("PostgreSQL on %1 listens on port %2, but the project specifies port %3")
                .arg(member[QLatin1String("name")].toString())
                .arg(port)
                .arg(wanted),
            PlanText::tr("set postgres.port to %1: the port of a running cluster cannot be changed").arg(port)));
        return; // the others will say the same
    }
}

/// Patroni keeps no replication slots on a member with this tag, even on the leader. It drops them when they are idle, as after a restart, and the
/// replicas then never stream again.
void refuseLeaderThatMayNotLead(const PlanContext &context, PlanBuilder &plan)
{
    const Host &leader = *context.leader;
    const FileFact &file = context.factsOf(leader).file(context.paths.patroniConfig());
    const QString tag = valueIn(file, {QStringLiteral("tags"), QStringLiteral("nofailover")}).value_or(QString());
    if (!leader.tags.noFailover || !file.content || tag.compare(u"true", Qt::CaseInsensitive) == 0
        || !saysLeader(context.factsOf(leader)))
        return;
    plan.refuse(refusal("unsupported-change",
                        PlanText::tr("%1 is the leader, and with the tag nofailover Patroni would drop its "
                                     "replication slots")
                            .arg(leader.name),
                        advise(PlanText::tr("move the leader to another member with %1, then deploy again"),
                               {taskCommand(TaskId::Switchover)})));
}

/// Where a member's Patroni finds etcd: "10.1.0.11:2379".
QStringList etcdOf(const PlanContext &context, const Host &member)
{
    const FileFact &file = context.factsOf(member).file(context.paths.patroniConfig());
    const Result<YamlValue> read = file.content ? parseYaml(file.content->reveal(), QString()) : YamlValue();
    const YamlValue *section = read ? read->find(QStringLiteral("etcd3")) : nullptr;
    const YamlValue *hosts = section != nullptr ? section->find(QStringLiteral("hosts")) : nullptr;
    QStringList addresses;
    if (hosts != nullptr) {
        for (const YamlValue &host : hosts->items)
            addresses << host.text;
    }
    return addresses;
}

/// In an empty etcd whoever comes first takes the lead, and the leader of before would not know.
void refuseAnotherEtcd(const PlanContext &context, PlanBuilder &plan)
{
    const std::vector<const Host *> voters = context.project.withRole(Role::Etcd);
    const auto isVoter = [&](const QString &address) {
        return std::any_of(voters.begin(), voters.end(), [&](const Host *voter) {
            return address.startsWith(inUrl(voter->memberAddress()) + QLatin1Char(':'));
        });
    };
    QStringList known;
    for (const Host *member : context.project.withRole(Role::Postgres))
        known += etcdOf(context, *member);
    known.removeDuplicates();
    if (known.isEmpty() || std::any_of(known.begin(), known.end(), isVoter))
        return;
    plan.refuse(refusal("unsupported-change",
                        PlanText::tr("cluster %1 uses etcd on %2, but none of these etcd members is in the project")
                            .arg(context.project.cluster, known.join(QStringLiteral(", "))),
                        PlanText::tr("keep one old etcd member in the project and deploy, so that the new etcd members "
                                     "can replicate its data. Then replace that member too")));
}

/// A running Patroni ignores a change of etcd's addresses, and would lose etcd until it is restarted. One that has lost etcd already lists no
/// members, so the change that repairs this is allowed.
void refuseOtherEtcdPort(const PlanContext &context, PlanBuilder &plan)
{
    const int wanted = context.project.etcd.clientPort;
    for (const Host *member : context.project.withRole(Role::Postgres)) {
        const int port = etcdOf(context, *member).value(0).section(u':', -1).toInt();
        const auto listensThere = [&](const Host *voter) {
            return etcdSetting(context, *voter, "ETCD_ADVERTISE_CLIENT_URLS").endsWith(QStringLiteral(":%1").arg(port));
        };
        if (port == wanted || !context.factsOf(*member).patroniCluster
            || std::ranges::none_of(context.project.withRole(Role::Etcd), listensThere))
            continue;
        plan.refuse(refusal(
            "unsupported-change",
            PlanText::tr("Patroni on %1 uses etcd's port %2, and cannot change to port %3 while it is running")
                .arg(member->name, QString::number(port), QString::number(wanted)),
            PlanText::tr("set etcd.client_port to %1. To change the port, stop Patroni on every member first, which "
                         "stops the cluster, and then deploy")
                .arg(port)));
        return; // the others will say the same
    }
}

/// Of the database that the stanza archives now: after an upgrade it knows several. 0 = not told.
qint64 identifierOf(const QJsonObject &stanza)
{
    qint64 identifier = 0;
    int newest = 0;
    for (const QJsonValue database : stanza[QLatin1String("db")].toArray()) {
        if (const int id = database[QLatin1String("id")].toInt(); id > newest) {
            newest = id;
            identifier = database[QLatin1String("system-id")].toInteger();
        }
    }
    return identifier;
}

/// The stanza in the repository belongs to one cluster, and pgBackRest archives nothing into another's.
void refuseForeignStanza(const PlanContext &context, const Repository &backup, PlanBuilder &plan)
{
    const HostFacts &facts = context.factsOf(*context.leader);
    const QString own = facts.control.value(context.dataDirectory(*context.leader)).systemIdentifier;
    const qint64 theirs = identifierOf(stanzaOf(context.project, facts, backup.number));
    if (own.isEmpty() || theirs == 0 || QString::number(theirs) == own)
        return;
    plan.refuse(refusal(
        "foreign-repository",
        PlanText::tr("the repository contains backups of a different cluster named %1 (system identifier "
                     "%2; this cluster has %3)")
            .arg(context.project.cluster)
            .arg(theirs)
            .arg(own),
        withNamesOf(backup,
                    PlanText::tr("set a different backup.path or bucket: each cluster needs its own location"))));
}

/// Each file in the repository is as it was written: with the other setting, none of them could be read.
void refuseOtherEncryption(const PlanContext &context, const Repository &backup, PlanBuilder &plan)
{
    const HostFacts &facts = context.factsOf(*context.leader);
    const ConfiguredRepository repository = configuredRepository(
        facts.file(QLatin1String(ClusterPaths::pgbackrestConfig)), context.project.cluster, backup.number);
    const bool isMissing =
        stanzaOf(context.project, facts, backup.number)[QLatin1String("status")][QLatin1String("code")].toInt() == 1;
    if (isMissing || !repository.isPlaceOf(backup) || repository.passphrase.isEmpty() != backup.encrypt)
        return;
    plan.refuse(refusal(
        "unsupported-change",
        backup.encrypt ? PlanText::tr("the repository of %1 is not encrypted, but the project enables encryption")
                             .arg(context.project.cluster)
                       : PlanText::tr("the repository of %1 is encrypted, but the project disables encryption")
                             .arg(context.project.cluster),
        withNamesOf(backup,
                    PlanText::tr("revert backup.encrypt, or set a different backup.path to start a new repository"))));
}

} // namespace

void refuseUnsafeChanges(const PlanContext &context, PlanBuilder &plan)
{
    if (context.leader == nullptr || !context.initialized)
        return;
    const std::vector<Repository> repositories = repositoriesOf(context.project);
    for (const Repository &repository : repositories)
        refuseOtherPassphrase(context, repository, plan);
    refuseForeignSecrets(context, plan);
    refuseForgottenMembers(context, plan);
    refuseOtherPort(context, plan);
    refuseLeaderThatMayNotLead(context, plan);
    refuseAnotherEtcd(context, plan);
    refuseOtherEtcdPort(context, plan);
    for (const Repository &repository : repositories) {
        refuseForeignStanza(context, repository, plan);
        refuseOtherEncryption(context, repository, plan);
    }
}

} // namespace howdah
