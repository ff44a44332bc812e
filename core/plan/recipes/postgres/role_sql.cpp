#include "core/plan/recipes/postgres/role_sql.h"

#include "core/plan/recipes/adoption/take_over.h"
#include "core/project/access/users.h"
#include "core/project/availability/pooler.h"
#include "core/project/required_secrets.h"
#include "core/project/tls_names.h"
#include "core/secrets/stored_password.h"
#include "core/tools/host_script.h"
#include "core/tools/tool_calls.h"

#include <QCryptographicHash>

namespace howdah {

namespace {

using namespace std::chrono_literals;

constexpr int saltSize = 16; // PostgreSQL's own

/// Sent first: what follows stands in no log, nor in pg_stat_statements, which would keep it; and it waits for no replica, which may need this very
/// password to come back.
QString unseen()
{
    return onlyBuiltIn + hostScript("unlogged_statements.sql");
}

QString passwordClause(const PlanContext &context, const QString &role, const Secret &password)
{
    if (password.isEmpty()) // unknown
        return QStringLiteral("PASSWORD NULL");
    const Secret stored = passwordToStore(password, ownSalt(context, role));
    return QStringLiteral("PASSWORD ") + sqlLiteral(QString::fromUtf8(stored.reveal()));
}

} // namespace

std::vector<PasswordRole> passwordRoles(const Project &project)
{
    std::vector<PasswordRole> roles{
        {QStringLiteral("postgres"), QLatin1String(secret_name::superuser), isAdopted(project)},
        {QStringLiteral("replicator"), QLatin1String(secret_name::replication)},
        {QStringLiteral("rewinder"), QLatin1String(secret_name::rewind)}};
    if (hasPooler(project))
        roles.push_back({poolerRole, QLatin1String(secret_name::pooler)});
    for (const QString &owner : enabledOwners(project))
        roles.push_back({owner, secret_name::databaseOwner(owner), true});
    for (const QString &login : passwordLogins(project))
        roles.push_back({login, secret_name::user(login), true});
    return roles;
}

Secret createRoleSql(const PlanContext &context, const QString &role, const Secret &password, const QString &attributes)
{
    // One statement, so that no cut leaves a role of ours without its password, and one without a password is known to be meant so.
    return Secret(
        unseen()
        + QStringLiteral("SELECT NOT EXISTS (SELECT FROM pg_roles WHERE rolname = %1) AS missing \\gset\n"
                         "\\if :missing\nCREATE ROLE %2 LOGIN %3%4;\n\\endif\n")
              .arg(sqlLiteral(role), sqlIdentifier(role), attributes, passwordClause(context, role, password)));
}

Secret setPasswordSql(const PlanContext &context, const QString &role, const Secret &password)
{
    return Secret(
        unseen()
        + QStringLiteral("ALTER ROLE %1 %2;\n").arg(sqlIdentifier(role), passwordClause(context, role, password)));
}

QString rewindGrants(const QString &role)
{
    // pg_rewind's session is idle while it waits for WAL, and PUBLIC may lose its CONNECT privilege.
    QString sql =
        QStringLiteral("GRANT CONNECT ON DATABASE postgres TO %1;\nALTER ROLE %1 SET idle_session_timeout = 0;\n")
            .arg(sqlIdentifier(role));
    for (const char *function : {"pg_ls_dir(text, boolean, boolean)", "pg_stat_file(text, boolean)",
                                 "pg_read_binary_file(text)", "pg_read_binary_file(text, bigint, bigint, boolean)"})
        sql += QStringLiteral("GRANT EXECUTE ON FUNCTION pg_catalog.%1 TO %2;\n")
                   .arg(QLatin1String(function), sqlIdentifier(role));
    return sql;
}

QByteArray ownSalt(const PlanContext &context, const QString &role)
{
    QCryptographicHash hash(QCryptographicHash::Sha256);
    for (const QByteArray &part : {context.inputs.secrets.value(QLatin1String(secret_name::authority)).reveal(),
                                   context.project.id.toUtf8(), role.toUtf8()}) {
        hash.addData(part);
        hash.addData(QByteArray(1, '\0'));
    }
    return hash.result().left(saltSize);
}

Command psqlOn(const PlanContext &context, const Host &host, const QString &database)
{
    return psqlCall(context.platformOf(host).binDir, context.project.postgres.port, database).within(300s);
}

} // namespace howdah
