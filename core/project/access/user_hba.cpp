#include "core/project/access/user_hba.h"

#include "core/project/access/hba_match.h"
#include "core/project/access/users.h"
#include "core/project/network_address.h"

#include <QRegularExpression>

#include <algorithm>

namespace howdah {

namespace {

constexpr QLatin1String userRuleMark(" # postgres.users");

/// Both logins, so that a rotation changes no rule.
QString loginsColumn(const DatabaseUser &user)
{
    return user.authentication == Authentication::Ldap
               ? QStringLiteral("\"%1\"").arg(user.name)
               : QStringLiteral("\"%1\",\"%2\"").arg(user.name, secondLogin(user.name));
}

/// An LDAP client sends its password as it is, so it must use TLS even where other clients need not.
QString connectionTypeOf(const Project &project, const DatabaseUser &user)
{
    const bool mayBePlain = project.security.plainClients && user.authentication == Authentication::Password;
    return QLatin1String(project.security.tls && !mayBePlain ? "hostssl" : "host");
}

QString passwordMethodOf(const DatabaseUser &user)
{
    return QLatin1String(user.adopt ? "md5" : "scram-sha-256"); // md5 also accepts SCRAM
}

QStringList networksOf(const DatabaseUser &user)
{
    QStringList networks;
    for (const QString &text : user.networks) {
        if (const std::optional<IpNetwork> network = parseNetworkOrAddress(text))
            networks << cidrText(*network);
    }
    return networks;
}

bool isInNetworks(const QString &address, const QStringList &networks)
{
    const std::optional<IpNetwork> inner = parseNetworkOrAddress(address);
    return !inner || std::ranges::any_of(networks, [&](const QString &text) {
        const std::optional<IpNetwork> outer = parseIpNetwork(text);
        return outer && includesNetwork(*outer, *inner);
    });
}

/// Both logins have the user's memberships.
bool namesLogin(const Project &project, const QString &column, const QString &login, const QString &user)
{
    static const QRegularExpression entries(QStringLiteral(R"((?:"[^"]*"|[^,"])+)"));
    for (const QRegularExpressionMatch &entry : entries.globalMatch(column)) {
        const QString text = entry.captured().remove(u'"');
        if (project.postgres.version >= 16 && text.startsWith(u'/') && login.contains(QRegularExpression(text.mid(1))))
            return true;
    }
    return matchUser(column, login, QStringList{user}) == HbaMatch::Yes;
}

} // namespace

QStringList withOtherLogins(const Project &project, const QString &rule)
{
    QStringList rules{rule};
    const std::optional<HbaLine> line = parseHbaLine(rule);
    const auto add = [&](const QString &database, const QString &login) {
        QStringList columns =
            QStringList{line->type, database, u'"' + login + u'"', line->address, line->method} + line->options;
        columns.removeAll(QString());
        rules << columns.join(u' ') + userRuleMark;
    };
    for (const DatabaseUser &user : project.postgres.users) {
        if (!line || user.authentication == Authentication::Ldap)
            continue;
        const QString second = secondLogin(user.name);
        const bool namesFirst = namesLogin(project, line->user, user.name, user.name);
        if (namesFirst != namesLogin(project, line->user, second, user.name))
            add(line->database, namesFirst ? second : user.name);
        if (namesFirst && line->database.split(u',').contains(u"sameuser"))
            add(u'"' + user.name + u'"', second);
    }
    return rules;
}

QStringList projectRules(const Project &project)
{
    QStringList rules;
    for (const QString &rule : project.postgres.hba)
        rules << withOtherLogins(project, rule);
    return rules;
}

bool hasOwnRules(const DatabaseUser &user)
{
    return !user.networks.isEmpty() || user.authentication == Authentication::Ldap;
}

QStringList userRules(const Project &project, const QStringList &balancers, const QStringList &alsoClosed)
{
    QStringList rules;
    for (const DatabaseUser &user : project.postgres.users) {
        if (!hasOwnRules(user))
            continue;
        const auto add = [&](const QString &type, const QString &address, const QString &method) {
            rules << QStringLiteral("%1 all %2 %3 %4").arg(type, loginsColumn(user), address, method) + userRuleMark;
        };
        const QString reject = QStringLiteral("reject");
        const QStringList networks =
            mayUseHaproxy(user) ? balancers + project.postgres.clientNetworks : networksOf(user);
        for (const QString &address : mayUsePooler(project, user) ? balancers : QStringList())
            add(QStringLiteral("hostssl"), address, passwordMethodOf(user) + QStringLiteral(" clientcert=verify-ca"));
        for (const QString &address : mayUseHaproxy(user) ? QStringList() : balancers + alsoClosed) {
            if (isInNetworks(address, networks))
                add(QStringLiteral("host"), address, reject);
        }
        // PostgreSQL reads the options from the file, so the bind password is not in Patroni's configuration.
        const QString method = user.authentication == Authentication::Ldap
                                   ? QStringLiteral("ldap @") + ldapOptionsFile(project.cluster)
                                   : passwordMethodOf(user);
        for (const QString &network : networks)
            add(connectionTypeOf(project, user), network, method);
        add(QStringLiteral("host"), QStringLiteral("all"), reject);
    }
    rules.removeDuplicates();
    return rules;
}

bool isUserRule(const QString &rule)
{
    return rule.endsWith(userRuleMark);
}

QStringList poolerUserRules(const Project &project)
{
    QStringList rules;
    for (const DatabaseUser &user : project.postgres.users) {
        if (!hasOwnRules(user))
            continue;
        for (const QString &network : mayUsePooler(project, user) ? networksOf(user) : QStringList())
            rules << QStringLiteral("%1 all %2 %3 %4")
                         .arg(connectionTypeOf(project, user), loginsColumn(user), network, passwordMethodOf(user));
        for (const QLatin1String everywhere : {QLatin1String("0.0.0.0/0"), QLatin1String("::/0")})
            rules << QStringLiteral("host all %1 %2 reject").arg(loginsColumn(user), everywhere);
    }
    return rules;
}

bool isWithinClientNetworks(const Project &project, const IpNetwork &network)
{
    return std::ranges::any_of(project.postgres.clientNetworks, [&](const QString &text) {
        const std::optional<IpNetwork> clients = parseIpNetwork(text);
        return clients && includesNetwork(*clients, network);
    });
}

} // namespace howdah
