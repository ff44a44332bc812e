#include "core/facts/fact_script.h"

#include "core/base/sql_text.h"
#include "core/facts/host/firewall_parser.h"
#include "core/remote/command.h"
#include "core/tools/host_script.h"

#include <QRegularExpression>

#include <algorithm>

namespace howdah {

namespace {

QString variable(const QString &name, const QString &value)
{
    return name + QLatin1Char('=') + shellQuoted(value) + QLatin1Char('\n');
}

QString variable(const QString &name, int value)
{
    return variable(name, QString::number(value));
}

/// The script names what it wants done with the list, and the list is appended: no word is ever split or expanded.
QString list(const QString &name, QStringList words)
{
    words.removeDuplicates();
    QString text = QStringLiteral("with_%1() { \"$@\"").arg(name);
    for (const QString &word : words) {
        if (!word.isEmpty() && !word.contains(QChar(0)))
            text += QLatin1Char(' ') + shellQuoted(word);
    }
    return text + QStringLiteral("; }\n");
}

/// A relative path would be one below /, and one with a leading dash an option of find.
QString pathList(const QString &name, QStringList paths)
{
    const auto isRelative = [](const QString &path) { return !path.startsWith(QLatin1Char('/')); };
    paths.erase(std::remove_if(paths.begin(), paths.end(), isRelative), paths.end());
    return list(name, paths);
}

/// For getent and the package tools, where a word with a dash in front would be an option.
QStringList withoutOptions(QStringList words)
{
    const auto isOption = [](const QString &word) { return word.startsWith(QLatin1Char('-')); };
    words.erase(std::remove_if(words.begin(), words.end(), isOption), words.end());
    return words;
}

/// `systemctl show` ends at the first word that cannot name a unit, and leaves out all that follow. A template is none.
QStringList unitNames(QStringList names)
{
    static const QRegularExpression valid(QStringLiteral("^(?!-)[A-Za-z0-9:_.\\\\@-]+$"));
    const auto isNoUnit = [](const QString &name) {
        return !valid.match(name).hasMatch() || name.contains(QLatin1String("@.")) || name.endsWith(QLatin1Char('@'));
    };
    names.erase(std::remove_if(names.begin(), names.end(), isNoUnit), names.end());
    return names;
}

/// For SQL's IN, which takes no empty list.
QString sqlList(const QStringList &names)
{
    QStringList words{QStringLiteral("NULL")};
    for (const QString &name : names)
        words << sqlLiteral(name);
    return words.join(QStringLiteral(", "));
}

} // namespace

QByteArray factScript(const FactRequest &request)
{
    QStringList onlyMetadata = request.directories;
    for (const QString &path : request.files)
        onlyMetadata.removeAll(path);

    QString head;
    head += variable(QStringLiteral("candidates"), request.candidates ? 1 : 0);
    head += variable(QStringLiteral("upgrades"), request.upgrades ? 1 : 0);
    head += variable(QStringLiteral("bin_dir"), request.binDir);
    head += variable(QStringLiteral("rest_port"), request.restPort);
    head += variable(QStringLiteral("etcd_port"), request.etcdClientPort);
    head += variable(QStringLiteral("patroni_unit"), request.patroniUnit);
    head += variable(QStringLiteral("etcd_unit"), request.etcdUnit);
    head += variable(QStringLiteral("postgres_port"), request.postgresPort);
    head += variable(QStringLiteral("password_roles"), sqlList(request.passwordsOf));
    head += variable(QStringLiteral("wanted_databases"),
                     request.databases ? QStringLiteral("datname IN (%1)").arg(sqlList(*request.databases))
                                       : QStringLiteral("true"));
    head += variable(QStringLiteral("stanza"), request.stanza);
    head += variable(QStringLiteral("former_path"), request.formerPath);
    head += variable(QStringLiteral("former_cipher"), request.formerCipher);
    head += variable(QStringLiteral("repository_time"), request.repositoryTime);
    head += variable(QStringLiteral("tls"), request.tlsDirectory);
    head += variable(QStringLiteral("live"), request.live ? 1 : 0);
    head += variable(QStringLiteral("only_patroni"), request.onlyPatroni ? 1 : 0);
    head += variable(QStringLiteral("foreign"), request.foreign ? 1 : 0);
    head += variable(QStringLiteral("history"), request.history ? 1 : 0);
    head += variable(QStringLiteral("proxies"), request.proxies ? 1 : 0);
    head += variable(QStringLiteral("proxy_cluster"), request.proxyCluster);
    head += variable(QStringLiteral("settings"), request.settings ? 1 : 0);
    head += variable(QStringLiteral("check_databases"), request.health ? hostScript("check_databases.sh") : QString());
    head +=
        variable(QStringLiteral("check_repository"), request.health ? hostScript("check_repository.sh") : QString());
    head += variable(QStringLiteral("measure_data"), request.sizes ? hostScript("measure_data.sh") : QString());
    head += variable(QStringLiteral("time_sync"), request.timeSync ? 1 : 0);
    head += variable(QStringLiteral("firewall"), request.firewall);
    head += variable(QStringLiteral("firewalld_policy"), firewalldPolicyName(request.firewall));
    head += variable(QStringLiteral("virtual_ip"), request.virtualIp);
    head += variable(QStringLiteral("virtual_router_id"), request.virtualRouterId);
    head += variable(QStringLiteral("virtual_ip_cluster"), request.virtualIpCluster);
    head += variable(QStringLiteral("recovery"), request.recovery ? 1 : 0);
    head += variable(QStringLiteral("scope"), request.scope);
    head += variable(QStringLiteral("etcd_data"), request.etcdDataDirectory);
    head += variable(QStringLiteral("lock_directory"), request.lockDirectory);
    head += variable(QStringLiteral("state_directory"), request.stateDirectory);
    head += list(QStringLiteral("packages"), withoutOptions(request.packages));
    head += list(QStringLiteral("watched_packages"), withoutOptions(request.watchedPackages));
    head += list(QStringLiteral("units"), unitNames(request.units));
    head += list(QStringLiteral("checked_units"), unitNames(request.checkedUnits));
    head += list(QStringLiteral("users"), withoutOptions(request.users));
    QStringList poolers;
    for (auto it = request.poolers.begin(); it != request.poolers.end(); ++it)
        poolers << QStringLiteral("%1:%2").arg(it.key()).arg(it.value());
    head += list(QStringLiteral("poolers"), poolers);
    head += list(QStringLiteral("links"), request.links);
    head += pathList(QStringLiteral("measured"), request.measured);
    head += pathList(QStringLiteral("files"), request.files);
    head += pathList(QStringLiteral("directories"), onlyMetadata);
    head += pathList(QStringLiteral("data_directories"), request.dataDirectories);
    return (head + (request.onlyPatroni && request.live ? hostScript("facts.sh") : hostScript("all_facts.sh")))
        .toUtf8();
}

} // namespace howdah
