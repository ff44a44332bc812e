#include "core/facts/member/member_comparison.h"

#include "core/base/sql_text.h"
#include "core/facts/facts_text.h"
#include "core/facts/postgres/output_plugins.h"
#include "core/facts/postgres/unmet_settings.h"

#include <QRegularExpression>
#include <QSet>

#include <algorithm>

namespace howdah {

namespace {

using Differences = std::vector<MemberDifference>;
using DifferenceKind = MemberDifference::Kind;

QString userOf(const Requirement &requirement)
{
    const QString type = requirement.object.section(QLatin1Char(' '), 0, 0);
    const QString name = requirement.object.section(QLatin1Char(' '), 1);
    if (type == QLatin1String("database"))
        return FactsText::tr("database %1").arg(name);
    if (type == QLatin1String("tablespace"))
        return FactsText::tr("tablespace %1").arg(name);
    if (type == QLatin1String("slot"))
        return FactsText::tr("replication slot %1").arg(name);
    return FactsText::tr("parameter %1").arg(requirement.setting);
}

MemberDifference missingOn(const QString &host, const Requirement &requirement)
{
    const QString &kind = requirement.kind;
    QString what = FactsText::tr("%1 has no writable directory %2, which %3 uses.");
    QString hint = FactsText::tr("Create the directory on %1, owned by postgres.");
    if (isCommunityLibrary(requirement)) {
        what = FactsText::tr(
            "%1 lacks TimescaleDB Community Edition (%2), so queries in %3 can return incomplete results.");
        hint = FactsText::tr("On %1, install Timescale's own packages in the version that the database uses.");
    } else if (kind == QLatin1String("library") || kind == QLatin1String("icu")) {
        what = FactsText::tr("%1 is missing library %2, which %3 uses.");
        hint = FactsText::tr("On %1, install the library's package in the version that the database uses.");
    } else if (kind == QLatin1String("locale") || kind == QLatin1String("collation")) {
        what = FactsText::tr("%1 is missing locale %2, which %3 uses.");
        hint = FactsText::tr("Install or generate the locale on %1, and restart PostgreSQL if it is running there.");
    } else if (kind == QLatin1String("dictionary")) {
        what = FactsText::tr("%1 is missing text search file %2, which %3 uses.");
        hint = FactsText::tr("Copy the file from the leader to PostgreSQL's tsearch_data directory on %1.");
    } else if (kind == QLatin1String("file")) {
        what = FactsText::tr("%1 is missing file %2, which %3 uses.");
        hint = FactsText::tr("Copy the file from the leader to %1 and make it readable by postgres.");
    }
    return {DifferenceKind::Missing, requirement.name, true, what.arg(host, requirement.name, userOf(requirement)),
            hint.arg(host)};
}

MemberDifference otherVersionOn(const QString &host, const Requirement &own, const QString &leader,
                                const Requirement &leaders)
{
    if (own.kind == QLatin1String("edition"))
        return {DifferenceKind::Version, own.kind, false,
                FactsText::tr("TimescaleDB editions differ: %1 has the %2 Edition, and the leader %3 the %4 Edition.")
                    .arg(host, own.found, leader, leaders.found),
                FactsText::tr("Install the same TimescaleDB packages on all members.")};
    if (own.kind == QLatin1String("dictionary"))
        return {
            DifferenceKind::Version, own.name, false,
            FactsText::tr("The text search file %1 differs between %2 and the leader %3.").arg(own.name, host, leader),
            FactsText::tr("Use the same file on all members.")};
    return {DifferenceKind::Version, own.kind, false,
            FactsText::tr("Collation versions differ: %1 uses %2 and the leader %3 uses %4, so indexes in %5 may "
                          "return wrong results.")
                .arg(host, own.found, leader, leaders.found, userOf(own)),
            FactsText::tr("Use the same operating system release on all members, or run REINDEX after a promotion.")};
}

void compareRequirements(const HostFacts &member, const HostFacts &leader, Differences &found)
{
    const std::vector<Requirement> &leaders = leader.member->requirements;
    QSet<QString> reported;
    for (const Requirement &own : member.member->requirements) {
        const auto same = std::ranges::find_if(
            leaders, [&](const Requirement &one) { return one.kind == own.kind && one.name == own.name; });
        if (same == leaders.end() || same->found == own.found)
            continue;
        // A path in a command may be on a remote host, so what the leader lacks counts only if this member has it.
        MemberDifference difference = own.found.isEmpty()     ? missingOn(member.host, own)
                                      : same->found.isEmpty() ? missingOn(leader.host, own)
                                                              : otherVersionOn(member.host, own, leader.host, *same);
        if (same->found.isEmpty()) {
            difference.critical = own.kind != QLatin1String("file"); // the leader runs without it
            difference.hint =
                FactsText::tr("Install or create the missing item on %1 to match %2.").arg(leader.host, member.host);
        }
        if (!reported.contains(difference.subject))
            found.push_back(difference);
        reported.insert(difference.subject);
    }
}

/// After a restore on new hosts, every member can lack the same library.
void addLeadersLibraries(const HostFacts &leader, Differences &found)
{
    for (const Requirement &one : leader.member->requirements) {
        if (!one.found.isEmpty() || !one.setting.isEmpty() || !one.name.startsWith(QLatin1String("$libdir/")))
            continue;
        found.push_back(missingOn(leader.host, one));
        if (isCommunityLibrary(one))
            continue;
        found.back().critical = false; // it may belong to functions that are no longer called
        found.back().hint = FactsText::tr(
            "Install that version of the extension on all members, or run ALTER EXTENSION … UPDATE in the database.");
    }
}

void addUnlistedPlugins(const HostFacts &leader, Differences &found)
{
    if (!leader.settings || !leader.settings->inForce.contains(outputPluginsParameter))
        return;
    const QStringList allowed = outputPluginsIn(leader.settings->inForce[outputPluginsParameter].value);
    for (const Requirement &plugin : slotPluginsOn(leader)) {
        if (!allowed.contains(plugin.name))
            found.push_back(
                {DifferenceKind::Setting, plugin.name, true,
                 FactsText::tr("Consumers cannot connect to %1, because output_plugin_libraries on %2 does "
                               "not list its plugin %3.")
                     .arg(userOf(plugin), leader.host, plugin.name),
                 FactsText::tr(
                     "Deploy to add the plugin, after adding it to the project if that sets the parameter.")});
    }
}

void addCollationMismatches(const HostFacts &leader, Differences &found)
{
    for (const CollationMismatch &one : leader.member->collations) {
        const bool isDefault = one.collation.isEmpty();
        const QString refresh =
            isDefault ? QStringLiteral("ALTER DATABASE %1 REFRESH COLLATION VERSION").arg(sqlIdentifier(one.database))
                      : QStringLiteral("ALTER COLLATION %1 REFRESH VERSION").arg(one.collation);
        found.push_back({DifferenceKind::Collation, one.database + QLatin1Char('/') + one.collation, false,
                         FactsText::tr("Database %1 was built with version %2 of collation %3, but %4 has version %5, "
                                       "so its indexes on text may return wrong results.")
                             .arg(one.database, one.recorded, isDefault ? QStringLiteral("default") : one.collation,
                                  leader.host, one.actual),
                         FactsText::tr("In that database, run: REINDEX DATABASE CONCURRENTLY %1; %2.")
                             .arg(sqlIdentifier(one.database), refresh)});
    }
}

/// These follow from the host or from the role, or take effect only on a standby.
bool isMemberSpecific(const QString &name)
{
    static const QRegularExpression specific(QStringLiteral(
        "^(?:(?:primary|recovery|synchronous_standby|synchronized_standby|unix_socket|max_standby)_.*|"
        "(?:restore|archive_cleanup)_command|(?:config|hba|ident|external_pid|promote_trigger)_file|"
        "(?:data|stats_temp)_directory|listen_addresses|port|cluster_name|hot_standby.*|sync_replication_slots)$"));
    return specific.match(name).hasMatch();
}

QStringList differingSettings(const HostFacts &member, const HostFacts &leader)
{
    const auto isAltered = [](const SettingFact &fact) {
        return fact.file.endsWith(QLatin1String("/postgresql.auto.conf"));
    };
    const bool isManaged = leader.patroniConfig.has_value();
    const QMap<QString, SettingFact> &own = member.settings->inForce;
    const QMap<QString, SettingFact> &leaders = leader.settings->inForce;
    QStringList names;
    for (auto it = own.begin(); it != own.end(); ++it) {
        const auto other = leaders.constFind(it.key());
        if (other == leaders.end() || it->value == other->value || (it->file.isEmpty() && other->file.isEmpty())
            || (isManaged && (isAltered(*it) || isAltered(*other))))
            continue;
        if (!isSameValue(it->value, other->value, it->form))
            names << it.key();
    }
    return names;
}

/// Those of an application, or of an extension whose library is not loaded.
QStringList differingCustomSettings(const HostFacts &member, const HostFacts &leader)
{
    const QMap<QString, QString> &own = member.member->customSettings;
    const QMap<QString, QString> &leaders = leader.member->customSettings;
    QStringList names = own.keys() + leaders.keys();
    names.removeDuplicates();
    names.removeIf([&](const QString &name) {
        return own.value(name) == leaders.value(name) || member.settings->inForce.contains(name)
               || leader.settings->inForce.contains(name);
    });
    return names;
}

bool discardsWal(const HostFacts &host)
{
    const auto value = [&](const char *name) { return host.settings->inForce.value(QLatin1String(name)).value; };
    return value("archive_mode") == QLatin1String("off")
           || (value("archive_command") == QLatin1String("/bin/true") && value("archive_library").isEmpty());
}

MemberDifference archiveDifference(const HostFacts &member, const HostFacts &leader, const QString &names)
{
    MemberDifference difference{DifferenceKind::Archive, names, discardsWal(member) != discardsWal(leader), {}, {}};
    const QString copy = FactsText::tr("Copy the values of %1 from %2 to the end of postgresql.base.conf in the data "
                                       "directory of %3, and reload that member.");
    if (difference.critical && discardsWal(leader)) {
        difference.what = FactsText::tr("The leader %1 discards WAL instead of archiving it, so the archive needs a "
                                        "new base backup; %2 is set up to archive.")
                              .arg(leader.host, member.host);
        difference.hint = copy.arg(names, member.host, leader.host);
        return difference;
    }
    difference.what =
        (difference.critical ? FactsText::tr("If promoted, %1 would discard WAL instead of archiving it as %2 does.")
                             : FactsText::tr("%1 has different archive settings than the leader %2."))
            .arg(member.host, leader.host);
    difference.hint = copy.arg(names, leader.host, member.host);
    return difference;
}

void compareSettings(const HostFacts &member, const HostFacts &leader, bool withCustom, Differences &found)
{
    const QStringList custom = withCustom ? differingCustomSettings(member, leader) : QStringList();
    QStringList names = differingSettings(member, leader) + custom;
    names.removeIf(isMemberSpecific);
    if (names.isEmpty())
        return;
    QMap<QString, QString> managed = parametersIn(leader.patroniConfig.value_or(QJsonObject()));
    managed.insert(parametersIn(member.patroniConfig.value_or(QJsonObject())));
    names.removeIf([&](const QString &name) { return managed.contains(name); });

    const QString separator = QStringLiteral(", ");
    const auto isOfArchive = [](const QString &name) { return name.startsWith(QLatin1String("archive_")); };
    QStringList archive;
    std::ranges::copy_if(names, std::back_inserter(archive), isOfArchive);
    if (!archive.isEmpty())
        found.push_back(archiveDifference(member, leader, archive.join(separator)));
    names.removeIf(isOfArchive);
    if (names.isEmpty())
        return;
    const bool critical = std::ranges::any_of(names, [&](const QString &name) {
        static const QStringList essential{QStringLiteral("default_transaction_read_only"), QStringLiteral("fsync"),
                                           QStringLiteral("full_page_writes")};
        // Reading a custom parameter that is not set is an error.
        return essential.contains(name)
               || (custom.contains(name)
                   && member.member->customSettings.contains(name) != leader.member->customSettings.contains(name));
    });
    found.push_back(
        {DifferenceKind::Setting, names.join(separator), critical,
         FactsText::tr("%1 and the leader %2 have different values for: %3.")
             .arg(member.host, leader.host, names.join(separator)),
         FactsText::tr("Set these parameters in postgres.parameters and deploy, or make postgresql.base.conf in the "
                       "data directory the same on both members and reload them.")});
}

QSet<QString> identLinesOf(const QString &map, const Secret &file)
{
    QSet<QString> entries;
    for (const QString &line : QString::fromUtf8(file.reveal()).split(QLatin1Char('\n'))) {
        const QString entry = line.section(QLatin1Char('#'), 0, 0).remove(QLatin1Char('"')).simplified();
        if (entry.startsWith(map + QLatin1Char(' ')))
            entries.insert(entry);
    }
    return entries;
}

void compareIdentMaps(const HostFacts &member, const HostFacts &leader, Differences &found)
{
    for (const QString &map : leader.member->usedMaps) {
        if (identLinesOf(map, member.member->identFile) != identLinesOf(map, leader.member->identFile))
            found.push_back(
                {DifferenceKind::IdentMap, map, true,
                 FactsText::tr("The user name map %1 in pg_ident.conf differs between %2 and the leader %3.")
                     .arg(map, member.host, leader.host),
                 FactsText::tr("Make pg_ident.conf in the data directory the same on both members, and reload them.")});
    }
}

/// "" = pgBackRest can read the repository on this host, or was not run.
QString repositoryErrorOn(const HostFacts &host, int repository)
{
    for (const QJsonValue stanza : host.backupInfoOf(repository).value_or(QJsonArray())) {
        const QJsonValue status = stanza[QLatin1String("status")];
        if (const int code = status[QLatin1String("code")].toInt(); code != 0 && code != 2) // 2: no backup yet
            return status[QLatin1String("message")].toString(QString::number(code)).simplified();
    }
    return host.backupFaultOf(repository);
}

void compareRepositoryAccess(const HostFacts &member, const HostFacts &leader, Differences &found)
{
    QString error;
    for (const int repository : {1, 2}) {
        if (error.isEmpty() && leader.backupInfoOf(repository) && repositoryErrorOn(leader, repository).isEmpty())
            error = repositoryErrorOn(member, repository);
    }
    if (!error.isEmpty())
        found.push_back(
            {DifferenceKind::Repository,
             {},
             true,
             FactsText::tr("%1 cannot read the backup repository, so it could not archive WAL if promoted: %2")
                 .arg(member.host, error),
             FactsText::tr("Check the network route and the credentials for the repository on %1.").arg(member.host)});
}

} // namespace

std::vector<MemberDifference> compareWithLeader(const HostFacts &member, const HostFacts &leader)
{
    Differences found;
    if (member.member && member.settings && !member.member->complete && !member.member->skipped)
        found.push_back(
            {DifferenceKind::Unknown,
             {},
             false,
             FactsText::tr("Reading the databases on %1 failed or timed out, so the member comparison is incomplete.")
                 .arg(member.host),
             FactsText::tr("Check that the user postgres can connect to every database on %1; if the host is busy, try "
                           "again later.")
                 .arg(member.host)});
    if (member.host == leader.host) {
        if (leader.member) {
            addLeadersLibraries(leader, found);
            addCollationMismatches(leader, found);
            addUnlistedPlugins(leader, found);
        }
        return found;
    }
    // member.sh never reports an empty pg_ident.conf.
    const auto hasConfiguration = [](const HostFacts &host) {
        return host.member && !host.member->identFile.isEmpty();
    };
    const bool bothConfigurations = hasConfiguration(member) && hasConfiguration(leader);
    if (member.settings && leader.settings)
        compareSettings(member, leader, bothConfigurations, found);
    if (member.member && leader.member)
        compareRequirements(member, leader, found);
    if (bothConfigurations)
        compareIdentMaps(member, leader, found);
    compareRepositoryAccess(member, leader, found);
    return found;
}

bool isCommunityLibrary(const Requirement &requirement)
{
    return requirement.name.startsWith(QLatin1String("$libdir/timescaledb-tsl-"));
}

HostFacts withRequirements(HostFacts facts, std::vector<Requirement> probed)
{
    if (!facts.member)
        facts.member.emplace();
    facts.member->requirements = std::move(probed);
    facts.member->complete = true;
    return facts;
}

QString shortList(const QStringList &names)
{
    constexpr qsizetype shown = 10;
    const QString first = names.mid(0, shown).join(QStringLiteral(", "));
    return names.size() <= shown ? first
                                 : FactsText::tr("%1 and %2 more").arg(first, QString::number(names.size() - shown));
}

} // namespace howdah
