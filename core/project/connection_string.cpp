#include "core/project/connection_string.h"

#include "core/project/access/users.h"
#include "core/project/availability/pooler.h"
#include "core/project/availability/virtual_ip.h"
#include "core/project/network_address.h"
#include "core/project/required_secrets.h"
#include "core/project/site/peer_site.h"

#include <QUrl>

namespace howdah {

namespace {

using Parameters = std::vector<std::pair<QString, QString>>;

struct Way {
    QStringList places;          ///< "lb1:5000"
    bool toMembers = false;      ///< then the client has to find the leader by itself
    bool sharesSessions = false; ///< each transaction may run on another server connection
    bool spansSites = false;     ///< the client has to skip a site that is down or is the standby
};

Way wayTo(const Project &project, const ConnectionWish &wish)
{
    const std::vector<const Host *> balancers = project.withRole(Role::Haproxy);
    Way way;
    const bool pooled = wish.pooled && canUsePooler(project, wish);
    const DatabaseUser *user = findUser(project, wish.user);
    way.toMembers = balancers.empty() || (user != nullptr && !pooled && !mayUseHaproxy(*user));
    way.sharesSessions = pooled && project.pooler.mode == PoolMode::Transaction;
    const PoolerInstance route = wish.readOnly ? replicaPooler(project) : primaryPooler(project);
    const int port = way.toMembers ? project.postgres.port : pooled ? route.port : route.haproxyPort;
    QStringList addresses;
    for (const Host *host : way.toMembers ? project.withRole(Role::Postgres) : balancers)
        addresses << host->memberAddress();
    if (!way.toMembers && hasVirtualIp(project))
        addresses = QStringList{project.haproxy.virtualIp};
    for (const QString &address : std::as_const(addresses))
        way.places << QStringLiteral("%1:%2").arg(inUrl(address)).arg(port);
    way.spansSites = hasPeerSite(project);
    if (way.spansSites) {
        const Way other = wayTo(peerAsProject(project), wish);
        way.places += other.places;
        way.toMembers = way.toMembers || other.toMembers || !wish.readOnly;
    }
    return way;
}

/// For each host. A load balancer without a leader holds a connection for longer (templates/haproxy.cfg).
constexpr QLatin1String siteTimeoutSeconds("2");

QString joined(const Parameters &parameters, QLatin1String between)
{
    QStringList all;
    for (const auto &[key, value] : parameters)
        all << key + QLatin1Char('=') + value;
    return all.join(between);
}

QString inQuery(const QString &path)
{
    return QString::fromLatin1(QUrl::toPercentEncoding(path, "/~"));
}

QString url(const QString &start, const Way &way, const Database &database, const Parameters &parameters)
{
    return start + way.places.join(QLatin1Char(',')) + QLatin1Char('/') + database.name
           + (parameters.empty() ? QString() : QLatin1Char('?') + joined(parameters, QLatin1String("&")));
}

/// Without a check of the certificate a client takes whoever answers, and tells him its password.
QString libpq(const Project &project, const Way &way, const QString &user, const ConnectionWish &wish)
{
    Parameters parameters;
    if (way.toMembers)
        parameters.emplace_back(QStringLiteral("target_session_attrs"),
                                wish.readOnly ? QStringLiteral("prefer-standby") : QStringLiteral("read-write"));
    if (way.spansSites)
        parameters.emplace_back(QStringLiteral("connect_timeout"), siteTimeoutSeconds);
    if (project.security.tls) {
        parameters.emplace_back(QStringLiteral("sslmode"), QStringLiteral("verify-full"));
        parameters.emplace_back(QStringLiteral("sslrootcert"), inQuery(wish.authority));
    }
    return url(QStringLiteral("postgresql://%1@").arg(QString(user).replace(u'@', QStringLiteral("%40"))), way,
               wish.database, parameters);
}

QString jdbc(const Project &project, const Way &way, const QString &user, const ConnectionWish &wish)
{
    Parameters parameters{{QStringLiteral("user"), user}};
    if (way.toMembers)
        parameters.emplace_back(QStringLiteral("targetServerType"),
                                wish.readOnly ? QStringLiteral("preferSecondary") : QStringLiteral("primary"));
    if (way.spansSites)
        parameters.emplace_back(QStringLiteral("connectTimeout"), siteTimeoutSeconds);
    if (project.security.tls) {
        parameters.emplace_back(QStringLiteral("sslmode"), QStringLiteral("verify-full"));
        parameters.emplace_back(QStringLiteral("sslrootcert"), inQuery(wish.authority));
    }
    return url(QStringLiteral("jdbc:postgresql://"), way, wish.database, parameters);
}

QString npgsql(const Project &project, const Way &way, const QString &user, const ConnectionWish &wish)
{
    Parameters parameters{{QStringLiteral("Host"), way.places.join(QLatin1Char(','))},
                          {QStringLiteral("Database"), wish.database.name},
                          {QStringLiteral("Username"), user}};
    if (way.toMembers)
        parameters.emplace_back(QStringLiteral("Target Session Attributes"),
                                wish.readOnly ? QStringLiteral("prefer-standby") : QStringLiteral("primary"));
    if (project.security.tls) {
        parameters.emplace_back(QStringLiteral("SSL Mode"), QStringLiteral("VerifyFull"));
        parameters.emplace_back(QStringLiteral("Root Certificate"), wish.authority);
    }
    if (way.sharesSessions) // its DISCARD ALL would reset the session of another client
        parameters.emplace_back(QStringLiteral("No Reset On Close"), QStringLiteral("true"));
    return joined(parameters, QLatin1String(";"));
}

} // namespace

bool canUsePooler(const Project &project, const ConnectionWish &wish)
{
    const DatabaseUser *user = findUser(project, wish.user);
    return user != nullptr ? mayUsePooler(project, *user) : hasPooler(project) && ownerOf(wish.database) != u"postgres";
}

QString loginOf(const Project &project, const ConnectionWish &wish)
{
    const DatabaseUser *user = findUser(project, wish.user.isEmpty() ? ownerOf(wish.database) : wish.user);
    return user != nullptr ? currentLogin(*user) : wish.user.isEmpty() ? ownerOf(wish.database) : wish.user;
}

QString passwordSecretOf(const Project &project, const ConnectionWish &wish)
{
    const QString login = loginOf(project, wish);
    return wish.user.isEmpty() && login == ownerOf(wish.database) ? secret_name::databaseOwner(wish.database.owner)
                                                                  : loginSecret(project, login);
}

QStringList clientEndpoints(const Project &project, const ConnectionWish &wish)
{
    return wayTo(project, wish).places;
}

QString connectionString(const Project &project, ConnectionForm form, const ConnectionWish &wish)
{
    const Way way = wayTo(project, wish);
    if (way.places.isEmpty())
        return {};
    const QString user = loginOf(project, wish);
    switch (form) {
    case ConnectionForm::Uri: return libpq(project, way, user, wish);
    case ConnectionForm::Psql: return QStringLiteral("psql '%1'").arg(libpq(project, way, user, wish));
    case ConnectionForm::Jdbc: return jdbc(project, way, user, wish);
    case ConnectionForm::Npgsql: return npgsql(project, way, user, wish);
    case ConnectionForm::Psycopg: break;
    }
    // Before psycopg 3.2 or libpq 17, it closes prepared statements with DEALLOCATE, which PgBouncer cannot map to their names.
    return QStringLiteral("psycopg.connect(\"%1\"%2)")
        .arg(libpq(project, way, user, wish),
             way.sharesSessions ? QStringLiteral(", prepare_threshold=None") : QString());
}

std::optional<Secret> connectionSecret(const Project &project, ConnectionForm form, const ConnectionWish &wish,
                                       const Secret &password)
{
    QByteArray text = connectionString(project, form, wish).toUtf8();
    if (text.isEmpty() || form == ConnectionForm::Psql)
        return std::nullopt;
    if (form == ConnectionForm::Npgsql)
        return Secret(text.append(";Password='").append(QByteArray(password.reveal()).replace("'", "''")).append('\''));
    const QByteArray parameter =
        (text.contains('?') ? "&password=" : "?password=") + password.reveal().toPercentEncoding();
    return Secret(text.insert(form == ConnectionForm::Psycopg ? text.lastIndexOf('"') : text.size(), parameter));
}

Database firstDatabase(const Project &project)
{
    // The superuser is let in where a database is his; who makes databases by himself has roles of his own.
    const std::vector<Database> &databases = project.postgres.databases;
    return databases.empty() ? Database{QStringLiteral("DATABASE"), QStringLiteral("ROLE"), {}} : databases.front();
}

QString name(ConnectionForm form)
{
    switch (form) {
    case ConnectionForm::Uri: return QStringLiteral("uri");
    case ConnectionForm::Psql: return QStringLiteral("psql");
    case ConnectionForm::Jdbc: return QStringLiteral("jdbc");
    case ConnectionForm::Npgsql: return QStringLiteral("npgsql");
    case ConnectionForm::Psycopg: break;
    }
    return QStringLiteral("psycopg");
}

} // namespace howdah
