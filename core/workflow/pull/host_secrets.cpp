#include "core/workflow/pull/host_secrets.h"

#include "core/base/task_table.h"
#include "core/base/unicode.h"
#include "core/facts/host/haproxy_instance.h"
#include "core/monitoring/alertmanager_config.h"
#include "core/plan/context.h"
#include "core/plan/recipes/pgbackrest/configured_repository.h"
#include "core/plan/recipes/pgbackrest/repository_config.h"
#include "core/plan/recipes/pooler/pooler_files.h"
#include "core/plan/recipes/postgres/role_sql.h"
#include "core/plan/recipes/users/ldap_files.h"
#include "core/project/access/users.h"
#include "core/project/file/yaml_parser.h"
#include "core/project/monitoring/monitoring_names.h"
#include "core/project/tls_names.h"
#include "core/secrets/stored_password.h"
#include "core/tls/cluster_certificates.h"
#include "core/workflow/pull/host_certificates.h"
#include "core/workflow/pull/secret_copies.h"
#include "core/workflow/workflow_text.h"

#include <QRegularExpression>

#include <algorithm>

namespace howdah {

namespace {

using CopiesByName = QMap<QString, SecretCopies>;

/// Collects the passwords in the files of one host.
class HostPasswordReader {
public:
    HostPasswordReader(const Project &project, const QString &host, const HostFacts &facts, CopiesByName &copies)
        : project_(project), host_(host), facts_(facts), copies_(copies)
    {}

    void readPatroni()
    {
        const QString path = ClusterPaths(project_.cluster).patroniConfig();
        const YamlValue config = parseYaml(contentOf(path).reveal(), QString()).value_or(YamlValue());
        const auto read = [&](const char *name, std::initializer_list<const char *> keys) {
            const YamlValue *value = &config;
            for (const char *key : keys)
                value = value != nullptr ? value->find(QLatin1String(key)) : nullptr;
            if (value != nullptr)
                add(QLatin1String(name), path, value->text);
        };
        read(secret_name::restApi, {"restapi", "authentication", "password"});
        read(secret_name::superuser, {"postgresql", "authentication", "superuser", "password"});
        read(secret_name::replication, {"postgresql", "authentication", "replication", "password"});
        read(secret_name::rewind, {"postgresql", "authentication", "rewind", "password"});
        const QString ldap = ldapOptionsFile(project_.cluster);
        add(QLatin1String(secret_name::ldapBind), ldap, configuredBindPassword(textOf(ldap)));
    }

    void readRepository(const Repository &repository)
    {
        const QString path = QLatin1String(ClusterPaths::pgbackrestConfig);
        // The secrets of another location do not open the project's repository.
        if (!configuredRepository(facts_.file(path), project_.cluster, repository.number).isPlaceOf(repository))
            return;
        for (const char *name :
             {secret_name::s3Key, secret_name::s3KeySecret, secret_name::azureKey, secret_name::repositoryCipher}) {
            // These secrets are named after their options.
            const QString option = QString::fromLatin1(name).section(QLatin1Char('/'), 1);
            add(repository.secret(name), path,
                lineValue(textOf(path), QStringLiteral("repo%1-%2=").arg(repository.number).arg(option)));
        }
        const Secret key = contentOf(sftpKeyFile(repository));
        if (key.reveal().startsWith("-----BEGIN ") && key.reveal().size() <= longestValue && isAscii(key))
            copies_[repository.secret(secret_name::sftpKey)].push_back({host_, sftpKeyFile(repository), key});
    }

    void readPackageRepository()
    {
        const Result<Platform> platform = platformFor(project_, facts_.os);
        if (!platform)
            return;
        const QString name = QLatin1String(secret_name::packages);
        const QString user = QRegularExpression::escape(project_.packages.repository.user);
        for (const QString &path : platform->accessFiles)
            add(name, path, lineValue(textOf(path), QStringLiteral("machine \\S+ login %1 password ").arg(user)));
        const QString &path = platform->repositoryFile;
        add(name, path, lineValue(textOf(path), QStringLiteral("username=%1\\npassword=").arg(user)));
    }

    void readHaproxy()
    {
        const HaproxyInstance instance = haproxyInstance(project_.cluster, facts_);
        if (instance.cluster != project_.cluster)
            return;
        QString word =
            lineValue(textOf(instance.config),
                      QStringLiteral(" *stats auth %1:").arg(QRegularExpression::escape(project_.haproxy.statsUser)));
        if (word.size() >= 2 && word.startsWith(QLatin1Char('\'')) && word.endsWith(QLatin1Char('\'')))
            word = word.mid(1, word.size() - 2).replace(QLatin1String("'\\''"), QLatin1String("'"));
        add(QLatin1String(secret_name::haproxyStats), instance.config, word);
    }

    void readPooler()
    {
        add(QLatin1String(secret_name::pooler), poolerUsersPath(project_), configuredPoolerPassword(project_, facts_));
    }

    void readAlertmanager()
    {
        const QString path = MonitoringNames(project_.cluster).alertmanagerConfig();
        const Secrets secrets = secretsInAlertmanagerConfig(contentOf(path));
        for (auto secret = secrets.cbegin(); secret != secrets.cend(); ++secret)
            copies_[secret.key()].push_back({host_, path, secret.value()});
    }

private:
    static constexpr qsizetype longestValue = 16384;

    [[nodiscard]] Secret contentOf(const QString &path) const { return facts_.file(path).content.value_or(Secret()); }
    [[nodiscard]] QString textOf(const QString &path) const { return textOfUtf8(contentOf(path).reveal()); }

    /// The rest of the first line that starts with this regular expression.
    [[nodiscard]] static QString lineValue(const QString &text, const QString &start)
    {
        const QRegularExpression line(QLatin1Char('^') + start + QStringLiteral("(.*)$"),
                                      QRegularExpression::MultilineOption);
        return line.match(text).captured(1);
    }

    /// A value is written to the configuration files of all hosts, where a line break would add a setting.
    void add(const QString &name, const QString &path, const QString &value)
    {
        const auto isControl = [](QChar character) {
            return character.category() == QChar::Other_Control && character != QLatin1Char('\t');
        };
        if (!value.isEmpty() && value.size() <= longestValue && std::ranges::none_of(value, isControl))
            copies_[name].push_back({host_, path, Secret(value)});
    }

    const Project &project_;
    const QString &host_;
    const HostFacts &facts_;
    CopiesByName &copies_;
};

CopiesByName passwordCopies(const Project &project, const ClusterFacts &facts)
{
    CopiesByName copies;
    for (const Host &host : project.hosts) {
        const auto found = facts.constFind(host.name);
        if (found == facts.cend())
            continue;
        HostPasswordReader reader(project, host.name, *found, copies);
        reader.readPackageRepository();
        reader.readAlertmanager();
        reader.readPooler();
        if (host.has(Role::Haproxy))
            reader.readHaproxy();
        if (!host.has(Role::Postgres))
            continue;
        reader.readPatroni();
        for (const Repository &repository : repositoriesOf(project))
            reader.readRepository(repository);
    }
    return copies;
}

/// The primary, or else any server that answered. Null if none did.
const PostgresFacts *runningServer(const ClusterFacts &facts)
{
    const PostgresFacts *server = nullptr;
    for (const HostFacts &host : facts) {
        if (const PostgresFacts *own = host.postgres.found(); own != nullptr && (server == nullptr || !own->inRecovery))
            server = own;
    }
    return server;
}

} // namespace

Result<HostSecrets> secretsOnHosts(const Project &project, const ClusterFacts &facts)
{
    CopiesByName copies = passwordCopies(project, facts);
    const PostgresFacts *server = runningServer(facts);
    QStringList unused; // passwords of roles that do not exist yet
    for (const PasswordRole &account : server != nullptr ? passwordRoles(project) : std::vector<PasswordRole>()) {
        preferCopies(copies[account.secret], [&](const SecretCopy &copy) {
            return opensRole(copy.value, account.role, server->passwords.value(account.role));
        });
        if (account.isOwner && !server->roles.contains(account.role))
            unused << account.secret;
    }

    HostSecrets result;
    for (const RequiredSecret &secret : requiredSecrets(project)) {
        const Result<Secret> value = agreedValue(secret.name, copies.value(secret.name));
        if (!value)
            return fail(value.error());
        if (!value->isEmpty())
            result.found.insert(secret.name, *value);
        else if (!unused.contains(secret.name))
            result.unknown << secret.name;
    }
    if (!project.security.tls)
        return result;

    const Result<Secrets> certificates = certificatesOnHosts(project, facts);
    if (!certificates)
        return fail(certificates.error());
    result.found.insert(*certificates);
    QStringList expected{QLatin1String(secret_name::authority)};
    if (project.security.caFile.isEmpty())
        expected << QLatin1String(secret_name::authorityKey);
    for (const QString &holder : certificateHolders(project)) {
        if (identityOf(result.found, holder).key.isEmpty())
            expected << secret_name::hostKey(holder);
    }
    expected.removeIf([&](const QString &name) { return result.found.contains(name); });
    result.unknown += expected;
    return result;
}

Advice howToReplace(const Project &project, const QString &name)
{
    if (secret_name::isClientPassword(name))
        return advise(
            WorkflowText::tr(
                "PostgreSQL stores only a hash of the password of role %1, so it cannot be recovered; applications "
                "that have it keep working. Store it as \"%2\" in the secrets, or set a new one with %3."),
            {name.section(u'/', 1), name, taskCommand(TaskId::Rotate, "PROJECT %1", name)});
    if (name == QLatin1String(secret_name::authorityKey))
        return advise(
            WorkflowText::tr(
                "The CA key of cluster %1 is never copied to a host, and is needed only to add a host or renew a "
                "certificate. Replace the CA with three runs of %2 (desktop app: Maintenance > Rotate the CA)."),
            {project.cluster, taskCommand(TaskId::RotateAuthority)});
    if (name.startsWith(QLatin1String("tls/")))
        return advise(WorkflowText::tr("No host that answered has this certificate or key. Run %1 when all hosts are "
                                       "reachable; a host that was reinstalled gets a new certificate after %2."),
                      {taskCommand(TaskId::Pull, "PROJECT --with-secrets"), taskCommand(TaskId::RotateAuthority)});
    if (isRepositoryPassphrase(name))
        return advise(
            WorkflowText::tr(
                "No host that answered has this passphrase, and the existing backups cannot be read without it. Run %2 "
                "when all hosts are reachable, or store a new one as \"%1\" and change the path of the repository."),
            {name, taskCommand(TaskId::Pull, "PROJECT --with-secrets")});
    return advise(
        WorkflowText::tr(
            "No host that answered has this secret. Run %1 when all hosts are reachable, or set a new value with %2."),
        {taskCommand(TaskId::Pull, "PROJECT --with-secrets"), taskCommand(TaskId::Rotate, "PROJECT %1", name)});
}

} // namespace howdah
