#include "core/adopt/adoption_parts.h"

#include "core/plan/recipes/os/locale.h"
#include "core/project/connection_string.h"
#include "core/project/secret_parameters.h"

namespace howdah {

namespace {

/// `text` has one place left, for the names; without any it is not said.
void noteOf(const QStringList &names, const QString &text, Adoption &adoption)
{
    if (!names.isEmpty())
        adoption.notes << text.arg(names.join(QStringLiteral(", ")));
}

void addStandbyNotes(const FoundServer &primary, const FoundHost &standby, Adoption &adoption)
{
    QStringList other;
    const QMap<QString, QString> &parameters = adoption.project.postgres.parameters;
    for (auto it = parameters.begin(); it != parameters.end(); ++it) {
        if (standby.server.settings.value(it.key()) != it.value())
            other << it.key();
    }
    noteOf(other,
           AdoptText::tr("On %1, these settings will be replaced with the primary’s values: %2.").arg(standby.address),
           adoption);
    if (standby.server.hba != primary.hba)
        adoption.notes << AdoptText::tr("pg_hba.conf on %1 differs from the primary’s and will be replaced with it. "
                                        "Add any rules that this standby needs to postgres.hba.")
                              .arg(standby.address);
}

void addClientNotes(const FoundHost &host, Adoption &adoption)
{
    for (const FoundClient &client : host.server.clients) {
        const ConnectionWish wish{{client.database, client.role, {}}, host.server.standby};
        adoption.notes << AdoptText::tr("Role %1 is connected to %2 from %3. To reconnect after a failover, the client "
                                        "needs this connection string: %4")
                              .arg(client.role, host.address, client.address,
                                   connectionString(adoption.project, ConnectionForm::Uri, wish));
    }
}

} // namespace

void addAdoptionNotes(const FoundHost &primary, const std::vector<FoundHost> &hosts, Adoption &adoption)
{
    const FoundServer &server = primary.server;
    adoption.notes.prepend(
        AdoptText::tr("The primary is PostgreSQL %1 in %2 on %3. The adoption disconnects its sessions once, with a "
                      "few seconds of downtime. The address, port and passwords do not change.")
            .arg(server.settings.value(QStringLiteral("server_version")).section(QLatin1Char(' '), 0, 0), server.data,
                 primary.address));
    noteOf(server.hiddenSettings,
           AdoptText::tr(
               "These settings may contain secrets, so they remain on the hosts and are not copied to the project: %1.")
               + u' ' + howToSetSecretParameter(),
           adoption);
    noteOf(server.md5Roles, AdoptText::tr("These roles have MD5 passwords, which will continue to work: %1."),
           adoption);
    noteOf(server.tablespaces,
           AdoptText::tr("Tablespaces are not moved. A new member needs the disks of these directories: %1."),
           adoption);
    noteOf(server.subscriptions,
           AdoptText::tr("The publishers of these subscriptions must accept connections from every member: %1."),
           adoption);
    QStringList locales = server.locales;
    for (const char *name : {"lc_messages", "lc_monetary", "lc_numeric", "lc_time"})
        locales << server.settings.value(QLatin1String(name));
    locales.removeIf([&](const QString &one) {
        return one.isEmpty() || sortsEverywhereAlike(one) || one == adoption.project.postgres.locale;
    });
    locales.removeDuplicates();
    noteOf(locales, AdoptText::tr("Also install these locales on a new member before you deploy it: %1."), adoption);
    adoption.notes << (server.settings.value(QStringLiteral("archive_mode")) == QLatin1String("off")
                           ? AdoptText::tr("WAL archiving is off. If you add a backup section to the project, the "
                                           "deployment takes the first backup.")
                           : AdoptText::tr("The existing WAL archiving continues until you add a backup section to the "
                                           "project. Every member must be able to write to that archive."));
    if (server.settings.value(QStringLiteral("ssl")) != QLatin1String("off"))
        adoption.notes << AdoptText::tr(
            "The server will use a certificate signed by the cluster’s CA. Install that CA beforehand on clients that "
            "verify the server, or set security.ca_file to your own CA.");
    if (server.settings.value(QStringLiteral("unix_socket_directories")).contains(QLatin1Char(',')))
        adoption.notes << AdoptText::tr("The server will create its Unix-domain socket only in /var/run/postgresql.");
    QStringList strangers = server.followers;
    for (const FoundHost &host : hosts) {
        strangers.removeIf([&](const QString &address) { return host.facts.addresses.contains(address); });
        if (host.server.standby)
            addStandbyNotes(server, host, adoption);
        noteOf(host.server.patroni.roleKeys,
               AdoptText::tr(
                   "Patroni on %1 has keys that apply to one role, which are not carried over: %2. Every member "
                   "gets the primary’s current parameters and access rules; add what a replica needs to the project.")
                   .arg(host.address),
               adoption);
        noteOf(host.server.cronFiles,
               AdoptText::tr("Cron jobs on %1 may refer to the old data directory or service, or assume that this host "
                             "is the primary: %2.")
                   .arg(host.address),
               adoption);
        noteOf(host.server.pgbackrestFiles,
               AdoptText::tr("pgBackRest is configured on %1. If you add a backup section to the project, Howdah "
                             "replaces /etc/pgbackrest.conf and keeps the original. Otherwise, archiving fails after "
                             "the adoption until you set pg1-path to the new data directory in these files: %2.")
                   .arg(host.address),
               adoption);
        noteOf(host.server.environment,
               AdoptText::tr(
                   "PostgreSQL on %1 will start without these environment variables: %3. If archive_command or an "
                   "extension needs them, set them on every member in a systemd drop-in for patroni_%2.service.")
                   .arg(host.address, adoption.project.cluster),
               adoption);
        if (!host.server.walDirectory.isEmpty())
            adoption.notes << AdoptText::tr("pg_wal on %1 is a link to %2. The link is kept, and a new member gets the "
                                            "leader's link unless you set postgres.wal_parent.")
                                  .arg(host.address, host.server.walDirectory);
        addClientNotes(host, adoption);
    }
    noteOf(strangers,
           AdoptText::tr("These replication clients are not cluster members and will not follow a failover: %1."),
           adoption);
}

} // namespace howdah
