#include "core/project/rules/rules.h"

#include "core/project/secret_parameters.h"

#include <QRegularExpression>

namespace howdah::rules {

namespace {

const QMap<QString, QString> &owned()
{
    static const QString commandLine = Text::tr("Patroni sets it on PostgreSQL's command line");
    static const QString replication = Text::tr("Patroni sets it according to the member's role");
    static const QString archiving = Text::tr("it is controlled by the backup settings");
    static const QString recovery = Text::tr("Howdah sets it only during a restore");
    static const QString place = Text::tr("Howdah expects the file in its default location");
    static const QMap<QString, QString> map{
        {QStringLiteral("listen_addresses"), commandLine},
        {QStringLiteral("port"), Text::tr("it is controlled by postgres.port")},
        {QStringLiteral("cluster_name"), commandLine},
        {QStringLiteral("hot_standby"), Text::tr("replicas must stay readable, so Patroni keeps it on")},
        {QStringLiteral("wal_log_hints"), Text::tr("pg_rewind needs it, so Patroni keeps it on")},
        {QStringLiteral("primary_conninfo"), replication},
        {QStringLiteral("primary_slot_name"), replication},
        {QStringLiteral("promote_trigger_file"), replication},
        {QStringLiteral("synchronous_standby_names"), Text::tr("it is controlled by patroni.synchronous_mode")},
        {QStringLiteral("synchronized_standby_slots"), replication},
        {QStringLiteral("archive_mode"), archiving},
        {QStringLiteral("archive_command"), archiving},
        {QStringLiteral("archive_library"), archiving},
        {QStringLiteral("restore_command"), archiving},
        {QStringLiteral("archive_cleanup_command"), archiving},
        {QStringLiteral("recovery_end_command"), recovery},
        {QStringLiteral("data_directory"), Text::tr("it is controlled by postgres.data_parent")},
        {QStringLiteral("config_file"), place},
        {QStringLiteral("hba_file"), place},
        {QStringLiteral("ident_file"), place},
        {QStringLiteral("external_pid_file"), place},
        {QStringLiteral("unix_socket_directories"),
         Text::tr("Patroni and pgBackRest use the default socket directory")},
        {QStringLiteral("include"), place},
        {QStringLiteral("include_dir"), place},
        {QStringLiteral("include_if_exists"), place},
        {QStringLiteral("data_checksums"), Text::tr("it is controlled by postgres.data_checksums")},
    };
    return map;
}

bool isOff(const QString &value)
{
    static const QRegularExpression off(QStringLiteral(R"(\A\s*'?(off|false|no|0)'?\s*\z)"),
                                        QRegularExpression::CaseInsensitiveOption);
    return off.match(value).hasMatch();
}

void checkValue(const Project &project, const QString &name, const QString &value, const QString &field,
                Findings &findings)
{
    // Values that PostgreSQL takes and that the cluster does not survive.
    if (name == QLatin1String("wal_level") && value != QLatin1String("replica") && value != QLatin1String("logical"))
        findings.problem("parameter-value", field, Text::tr("wal_level %1 does not support replication").arg(value),
                         Text::tr("Use replica or logical."));
    else if (name == QLatin1String("password_encryption") && value != QLatin1String("scram-sha-256"))
        findings.problem("parameter-value", field,
                         Text::tr("password_encryption is %1, but the hosts accept only scram-sha-256").arg(value),
                         Text::tr("Remove the line."));
    else if ((name == QLatin1String("fsync") || name == QLatin1String("full_page_writes")) && isOff(value))
        findings.warning("parameter-unsafe", field, Text::tr("%1 is off: a host crash can corrupt the data").arg(name),
                         Text::tr("Remove the line."));
    else
        checkReadable(project, name, value, QStringLiteral("postgres.parameters.") + name, findings);
    static const QRegularExpression nonZero(QStringLiteral("[1-9]"));
    if (name == QLatin1String("recovery_min_apply_delay") && value.contains(nonZero))
        findings.warning(
            "parameter-unsafe", field,
            Text::tr("recovery_min_apply_delay delays every replica, and with it every failover"),
            Text::tr("Remove the line. To delay one replica, tag it nofailover and use ALTER SYSTEM there."));
}

} // namespace

void checkParameters(const Project &project, Findings &findings)
{
    static const QRegularExpression form(QStringLiteral(R"(\A[a-z_][a-z0-9_]*(\.[a-z_][a-z0-9_$]*)*\z)"));
    static const QRegularExpression control(QStringLiteral(R"([\x00-\x1F\x7F])"));
    static const QStringList tlsParameters{QStringLiteral("ssl"), QStringLiteral("ssl_ca_file"),
                                           QStringLiteral("ssl_cert_file"), QStringLiteral("ssl_key_file")};
    const QMap<QString, QString> &parameters = project.postgres.parameters;
    for (auto it = parameters.begin(); it != parameters.end(); ++it) {
        const QString field = QStringLiteral("postgres.parameters.") + it.key();
        const QString name = it.key().toLower();
        QString reason = owned().value(name);
        if (project.security.tls && tlsParameters.contains(name))
            reason = Text::tr("it is controlled by the security settings");
        if (name.startsWith(QLatin1String("recovery_target")))
            reason = Text::tr("Howdah sets it only during a restore");
        if (name != it.key() && form.match(name).hasMatch())
            findings.problem("parameter-name", field, Text::tr("\"%1\" must be lowercase").arg(it.key()),
                             Text::tr("Write it as %1.").arg(name));
        else if (!form.match(name).hasMatch())
            findings.problem("parameter-name", field, Text::tr("\"%1\" is not a valid parameter name").arg(it.key()),
                             Text::tr("Use the same name as in postgresql.conf, such as work_mem."));
        else if (!reason.isEmpty())
            findings.problem("parameter-owned", field,
                             Text::tr("the parameter %1 cannot be overridden: %2").arg(name, reason),
                             Text::tr("Remove the line."));
        else if (control.match(it.value()).hasMatch())
            findings.problem("parameter-value", field,
                             Text::tr("the value of %1 contains a line break or another control character").arg(name),
                             Text::tr("Write it on one line."));
        else
            checkValue(project, name, it.value(), field, findings);
        if (looksSecret(name, it.value()))
            findings.warning("parameter-secret", field,
                             Text::tr("%1 may be a secret: everybody can read it who has the project file or its "
                                      "history, or who can reach etcd or Patroni's REST API, which needs no login")
                                 .arg(name),
                             Text::tr("Remove the line.") + u' ' + howToSetSecretParameter());
    }
}

} // namespace howdah::rules
