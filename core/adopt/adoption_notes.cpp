#include "core/adopt/adoption_parts.h"

#include "core/plan/recipes/os/locale.h"
#include "core/project/connection_string.h"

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
    noteOf(other, AdoptText::tr("%1 gets the primary’s values in place of its own for: %2.").arg(standby.address),
           adoption);
    if (standby.server.hba != primary.hba)
        adoption.notes << AdoptText::tr("%1 has other rules in pg_hba.conf than the primary, and gets the primary’s. "
                                        "Add what it needs to postgres.hba.")
                              .arg(standby.address);
}

void addClientNotes(const FoundHost &host, Adoption &adoption)
{
    for (const FoundClient &client : host.server.clients) {
        const ConnectionWish wish{{client.database, client.role, {}}, host.server.standby};
        adoption.notes << AdoptText::tr("%1 is connected to %2 from %3. To follow a failover it needs: %4")
                              .arg(client.role, host.address, client.address,
                                   connectionString(adoption.project, ConnectionForm::Uri, wish));
    }
}

} // namespace

void addAdoptionNotes(const FoundHost &primary, const std::vector<FoundHost> &hosts, Adoption &adoption)
{
    const FoundServer &server = primary.server;
    adoption.notes.prepend(
        AdoptText::tr("The primary is PostgreSQL %1 in %2 on %3. Its sessions end once, for some seconds; address, "
                      "port and passwords stay.")
            .arg(server.settings.value(QStringLiteral("server_version")).section(QLatin1Char(' '), 0, 0), server.data,
                 primary.address));
    noteOf(server.hiddenSettings,
           AdoptText::tr("These settings may hold secrets, so they stay on the hosts and out of the project: %1."),
           adoption);
    noteOf(server.md5Roles, AdoptText::tr("These roles have md5 passwords, which go on working: %1."), adoption);
    noteOf(
        server.tablespaces,
        AdoptText::tr(
            "Tablespaces stay where they are. A new member needs these directories, empty and owned by postgres: %1."),
        adoption);
    if (!server.tablespaces.isEmpty())
        adoption.notes << AdoptText::tr(
            "The commands restore and reinit are not available for a cluster with tablespaces.");
    noteOf(server.subscriptions,
           AdoptText::tr("The publishers of these subscriptions have to let in every member: %1."), adoption);
    QStringList locales = server.locales;
    for (const char *name : {"lc_messages", "lc_monetary", "lc_numeric", "lc_time"})
        locales << server.settings.value(QLatin1String(name));
    locales.removeIf([&](const QString &one) {
        return one.isEmpty() || sortsEverywhereAlike(one) || one == adoption.project.postgres.locale;
    });
    locales.removeDuplicates();
    noteOf(locales, AdoptText::tr("A new member needs these locales, too, before it is deployed: %1."), adoption);
    adoption.notes
        << (server.settings.value(QStringLiteral("archive_mode")) == QLatin1String("off")
                ? AdoptText::tr(
                    "No WAL is archived. Give the project a section backup, and the deployment takes the first one.")
                : AdoptText::tr("Its archive goes on until the project gets a section backup. Every member has to be "
                                "able to write to it."));
    if (server.settings.value(QStringLiteral("ssl")) != QLatin1String("off"))
        adoption.notes << AdoptText::tr("The server gets a certificate of the cluster’s CA. Clients that verify it "
                                        "need that CA beforehand, or name yours in security.ca_file.");
    if (server.settings.value(QStringLiteral("unix_socket_directories")).contains(QLatin1Char(',')))
        adoption.notes << AdoptText::tr("Its socket will be in /var/run/postgresql alone.");
    QStringList strangers = server.followers;
    for (const FoundHost &host : hosts) {
        strangers.removeIf([&](const QString &address) { return host.facts.addresses.contains(address); });
        if (host.server.standby)
            addStandbyNotes(server, host, adoption);
        noteOf(host.server.cronFiles,
               AdoptText::tr("Jobs on %1 may name the old data directory or service, or expect it to lead: %2.")
                   .arg(host.address),
               adoption);
        noteOf(
            host.server.pgbackrestFiles,
            AdoptText::tr(
                "pgBackRest is configured on %1. If you add a backup section, Howdah replaces /etc/pgbackrest.conf and "
                "keeps the original. Otherwise, archiving fails after the take-over until you set pg1-path to the new "
                "data directory in: %2.")
                .arg(host.address),
            adoption);
        noteOf(host.server.environment,
               AdoptText::tr(
                   "PostgreSQL on %1 will start without its current environment variables. If archive_command or an "
                   "extension needs them, set them on every member in a systemd drop-in for patroni_%2.service: %3.")
                   .arg(host.address, adoption.project.cluster),
               adoption);
        if (!host.server.walDirectory.isEmpty())
            adoption.notes << AdoptText::tr(
                                  "pg_wal on %1 is a link to %2. The take-over keeps the link, but new members, "
                                  "restore and reinit store WAL in the data directory.")
                                  .arg(host.address, host.server.walDirectory);
        addClientNotes(host, adoption);
    }
    noteOf(strangers, AdoptText::tr("These stream its WAL and are no members, so that they follow no failover: %1."),
           adoption);
}

} // namespace howdah
