#include "core/workflow/migrate/migration_findings.h"

#include "core/base/line_splitter.h"
#include "core/workflow/workflow_text.h"

#include <QJsonArray>
#include <QJsonDocument>

#include <algorithm>

namespace howdah {

namespace {

struct MigrationFindingText {
    const char *kind;
    bool blocks;
    const char *what; ///< with the subject, if the finding has one, and the examples
    const char *hint;
};

constexpr MigrationFindingText migrationFindingTexts[] = {
    {"version", true,
     QT_TRANSLATE_NOOP("howdah::MigrationFinding",
                       "the source runs PostgreSQL %2, but a cluster with version %1 can take only versions 11 to %1"),
     QT_TRANSLATE_NOOP("howdah::MigrationFinding",
                       "Use pg_dump for an older source. For a newer one, upgrade the cluster first.")},
    {"standby", true, QT_TRANSLATE_NOOP("howdah::MigrationFinding", "the source %1 is a standby"),
     QT_TRANSLATE_NOOP("howdah::MigrationFinding", "Connect to its primary.")},
    {"no-database", true, QT_TRANSLATE_NOOP("howdah::MigrationFinding", "the source has no such database: %1"),
     QT_TRANSLATE_NOOP("howdah::MigrationFinding", "Name the databases to migrate.")},
    {"reserved-name", true,
     QT_TRANSLATE_NOOP("howdah::MigrationFinding", "the database %1 cannot have the name %2 in the cluster"),
     QT_TRANSLATE_NOOP("howdah::MigrationFinding", "Give it another name, as NAME=NEW-NAME.")},
    {"occupied", true,
     QT_TRANSLATE_NOOP("howdah::MigrationFinding", "the database %1 of the cluster is not empty: it has %2"),
     QT_TRANSLATE_NOOP("howdah::MigrationFinding",
                       "Give the copy another name, as NAME=NEW-NAME, or rename that database.")},
    {"copy-name", true,
     QT_TRANSLATE_NOOP("howdah::MigrationFinding", "the copy of %1 needs the name %2, which another database has"),
     QT_TRANSLATE_NOOP("howdah::MigrationFinding", "Rename or drop that database.")},
    {"extension", true,
     QT_TRANSLATE_NOOP("howdah::MigrationFinding", "the database %1 needs extensions that the cluster lacks: %2"),
     QT_TRANSLATE_NOOP("howdah::MigrationFinding",
                       "Add them to postgres.extensions and deploy, or drop them on the source.")},
    {"timescaledb", true, QT_TRANSLATE_NOOP("howdah::MigrationFinding", "the database %1 uses TimescaleDB %2"),
     QT_TRANSLATE_NOOP("howdah::MigrationFinding", "It can be migrated only offline, to a cluster that has the same "
                                                   "version and edition. See Migration in the manual.")},
    {"locale", true,
     QT_TRANSLATE_NOOP("howdah::MigrationFinding", "the database %1 uses the locale %2, which is not installed"),
     QT_TRANSLATE_NOOP("howdah::MigrationFinding", "Install it on every member, and restart PostgreSQL.")},
    {"space", true, QT_TRANSLATE_NOOP("howdah::MigrationFinding", "the disk of %1 needs %2 more"),
     QT_TRANSLATE_NOOP("howdah::MigrationFinding", "Add disk space.")},
    {"unreadable", true,
     QT_TRANSLATE_NOOP("howdah::MigrationFinding", "in the database %1, the user cannot read all of %2"),
     QT_TRANSLATE_NOOP("howdah::MigrationFinding",
                       "Grant it membership in the owners, and BYPASSRLS for tables with row security.")},
    {"privilege", true,
     QT_TRANSLATE_NOOP("howdah::MigrationFinding", "to replicate the database %1, the user lacks %2"),
     QT_TRANSLATE_NOOP(
         "howdah::MigrationFinding",
         "Grant it REPLICATION (on RDS, rds_replication) and membership in the owners, or migrate offline.")},
    {"source-setting", true,
     QT_TRANSLATE_NOOP("howdah::MigrationFinding", "replication needs these settings on the source: %1"),
     QT_TRANSLATE_NOOP(
         "howdah::MigrationFinding",
         "Set the timeouts for the migration's user with ALTER ROLE. The others require a restart of the source.")},
    {"target-setting", true,
     QT_TRANSLATE_NOOP("howdah::MigrationFinding", "replication needs higher limits in the cluster: %1"),
     QT_TRANSLATE_NOOP("howdah::MigrationFinding", "Raise them in postgres.parameters, and deploy.")},
    {"schema", true, QT_TRANSLATE_NOOP("howdah::MigrationFinding", "the schema of %1 cannot be restored: %2"),
     QT_TRANSLATE_NOOP("howdah::MigrationFinding", "Change or drop these objects on the source.")},
    {"oids", true,
     QT_TRANSLATE_NOOP("howdah::MigrationFinding",
                       "the database %1 has tables WITH OIDS, whose column oid would be lost: %2"),
     QT_TRANSLATE_NOOP(
         "howdah::MigrationFinding",
         "Copy that column to an ordinary one if you need it, then run ALTER TABLE with SET WITHOUT OIDS.")},
    {"definer", true,
     QT_TRANSLATE_NOOP("howdah::MigrationFinding",
                       "in the database %1, SECURITY DEFINER functions would run as a superuser of the cluster: %2"),
     QT_TRANSLATE_NOOP("howdah::MigrationFinding", "Give them an owner other than postgres.")},
    {"violation", true,
     QT_TRANSLATE_NOOP("howdah::MigrationFinding",
                       "in the database %1, rows violate constraints that are NOT VALID: %2"),
     QT_TRANSLATE_NOOP("howdah::MigrationFinding", "Correct the rows, or migrate offline.")},
    {"any-standby", true,
     QT_TRANSLATE_NOOP("howdah::MigrationFinding",
                       "with * in %1, the source could take the migration for its synchronous standby"),
     QT_TRANSLATE_NOOP("howdah::MigrationFinding", "Name the standbys, or migrate offline.")},
    {"superuser-object", true,
     QT_TRANSLATE_NOOP("howdah::MigrationFinding",
                       "in the database %1, objects require a superuser as their owner, but would have none: %2"),
     QT_TRANSLATE_NOOP("howdah::MigrationFinding",
                       "Drop them on the source, and create them again after the cutover.")},
    {"unfit-owner", true,
     QT_TRANSLATE_NOOP("howdah::MigrationFinding",
                       "the database %1 cannot belong to %2, which is a superuser, reserved or missing"),
     QT_TRANSLATE_NOOP("howdah::MigrationFinding",
                       "Deploy the project, or choose a role of the source or the cluster with --owner.")},
    {"fixed-owner", true,
     QT_TRANSLATE_NOOP("howdah::MigrationFinding",
                       "with another owner of the database %1, %2 and its members would lose their access"),
     QT_TRANSLATE_NOOP("howdah::MigrationFinding",
                       "Keep the owner, or choose a role that has no other database and is not a member of it.")},
    {"definer-owner", false,
     QT_TRANSLATE_NOOP("howdah::MigrationFinding",
                       "in the database %1, SECURITY DEFINER functions will no longer run as a superuser: %2"),
     QT_TRANSLATE_NOOP("howdah::MigrationFinding", "If one must, give it back to postgres after the cutover.")},
    {"shared-role", false, QT_TRANSLATE_NOOP("howdah::MigrationFinding", "the cluster already has these roles: %1"),
     QT_TRANSLATE_NOOP("howdah::MigrationFinding", "They keep their passwords and attributes. In the migrated "
                                                   "databases, they get the source's privileges and settings.")},
    {"membership", false,
     QT_TRANSLATE_NOOP("howdah::MigrationFinding",
                       "memberships that would apply beyond the migrated databases are not copied: %1"),
     QT_TRANSLATE_NOOP("howdah::MigrationFinding",
                       "The comparison lists the access that is lost. Grant it after the cutover.")},
    {"attribute", false,
     QT_TRANSLATE_NOOP("howdah::MigrationFinding",
                       "attributes and privileges that apply to the whole cluster are not copied: %1"),
     QT_TRANSLATE_NOOP("howdah::MigrationFinding", "If a role needs one, run ALTER ROLE or GRANT after the cutover.")},
    {"enum-hash", true,
     QT_TRANSLATE_NOOP(
         "howdah::MigrationFinding",
         "in the database %1, tables are partitioned by the hash of an enum, which differs in each database: %2"),
     QT_TRANSLATE_NOOP("howdah::MigrationFinding", "On the source, partition them by list or by another key.")},
    {"foreign-server", false,
     QT_TRANSLATE_NOOP(
         "howdah::MigrationFinding",
         "the copy of the database %1 reads and writes through the same foreign servers, also in a rehearsal: %2"),
     QT_TRANSLATE_NOOP("howdah::MigrationFinding",
                       "If one points to the source, change it in the copy with ALTER SERVER.")},
    {"server-values", false,
     QT_TRANSLATE_NOOP("howdah::MigrationFinding", "in the database %1, columns hold OIDs of tables, transaction IDs "
                                                   "or positions that are valid only on the source: %2"),
     QT_TRANSLATE_NOOP("howdah::MigrationFinding", "They are copied unchanged. If the application compares them with "
                                                   "current ones, update them after the cutover.")},
    {"transaction", false,
     QT_TRANSLATE_NOOP("howdah::MigrationFinding",
                       "replication starts only after these transactions on the source have ended: %1"),
     QT_TRANSLATE_NOOP("howdah::MigrationFinding",
                       "Commit them or roll them back. The copy waits for nine minutes, and then fails.")},
    {"server-setting", false,
     QT_TRANSLATE_NOOP("howdah::MigrationFinding", "the database %1 keeps settings of the source's server: %2"),
     QT_TRANSLATE_NOOP("howdah::MigrationFinding",
                       "To use those of the cluster, run ALTER DATABASE with RESET after the cutover.")},
    {"new-owner", false,
     QT_TRANSLATE_NOOP("howdah::MigrationFinding", "the database %1 and its owner's objects get another owner: %2"),
     QT_TRANSLATE_NOOP("howdah::MigrationFinding", "To keep the owner, name it in the project, or with --owner.")},
    {"server-owner", false,
     QT_TRANSLATE_NOOP("howdah::MigrationFinding",
                       "the database %1 belongs to %2, with which no application can log in to the cluster"),
     QT_TRANSLATE_NOOP("howdah::MigrationFinding", "Choose another owner with --owner.")},
    {"unselected", false,
     QT_TRANSLATE_NOOP("howdah::MigrationFinding", "the database %1 is not migrated, although it has %2"),
     QT_TRANSLATE_NOOP("howdah::MigrationFinding", "To include it, give it another name, as postgres=NEW-NAME.")},
    {"owner", false,
     QT_TRANSLATE_NOOP("howdah::MigrationFinding",
                       "the database %1 will belong to %2, but the project names another owner"),
     QT_TRANSLATE_NOOP("howdah::MigrationFinding",
                       "Change the owner in the project, so that its users get access to new tables.")},
    {"left-behind", false,
     QT_TRANSLATE_NOOP("howdah::MigrationFinding", "the database %1 has objects that are not migrated: %2"),
     QT_TRANSLATE_NOOP("howdah::MigrationFinding", "Create them again after the cutover.")},
    {"no-key", false,
     QT_TRANSLATE_NOOP(
         "howdah::MigrationFinding",
         "in the database %1, tables without a key, or with forced row security, are copied during the downtime: %2"),
     QT_TRANSLATE_NOOP(
         "howdah::MigrationFinding",
         "Give the large ones a primary key. If one has a foreign key, TRUNCATE CASCADE stops the replication.")},
    {"trigger", false,
     QT_TRANSLATE_NOOP("howdah::MigrationFinding", "in the database %1, triggers also fire for replicated rows: %2"),
     QT_TRANSLATE_NOOP("howdah::MigrationFinding",
                       "If they change data, the cutover is refused. Migrate offline in that case.")},
    {"wal-limit", false,
     QT_TRANSLATE_NOOP("howdah::MigrationFinding",
                       "the source has no limit for the WAL that it keeps for the migration (%1)"),
     QT_TRANSLATE_NOOP("howdah::MigrationFinding", "Watch its disk, and abort the migration if replication stops.")},
    {"superuser", false, QT_TRANSLATE_NOOP("howdah::MigrationFinding", "superusers are copied, but cannot log in: %1"),
     QT_TRANSLATE_NOOP("howdah::MigrationFinding", "To admit one, run ALTER ROLE with LOGIN after the cutover.")},
    {"password", false,
     QT_TRANSLATE_NOOP("howdah::MigrationFinding",
                       "the passwords of these roles are hidden or use MD5, and are not copied: %1"),
     QT_TRANSLATE_NOOP("howdah::MigrationFinding",
                       "Set them in the cluster before the cutover, with \\password in psql.")},
    {"tablespace", false,
     QT_TRANSLATE_NOOP("howdah::MigrationFinding",
                       "the cluster lacks tablespaces, so all data goes to the default one: %1"),
     QT_TRANSLATE_NOOP("howdah::MigrationFinding", "To keep them, add them to postgres.tablespaces and deploy.")},
    {"lockout", false, QT_TRANSLATE_NOOP("howdah::MigrationFinding", "the source's writers cannot be locked out: %1"),
     QT_TRANSLATE_NOOP("howdah::MigrationFinding", "Stop them yourself before the cutover, and confirm that.")},
};

MigrationFinding migrationFindingOf(const QJsonObject &found, const QString &member)
{
    const QString kind = found.value(u"kind").toString();
    const QString subject = printable(found.value(u"subject").toString());
    const QStringList examples = found.value(u"examples").toVariant().toStringList();
    QString listed = printable(examples.join(kind == u"schema" ? u"; " : u", "));
    if (const qsizetype more = found.value(u"count").toInt() - examples.size(); more > 0)
        listed = WorkflowText::tr("%1 and %2 more").arg(listed, QString::number(more));
    const auto *text = std::ranges::find_if(
        migrationFindingTexts, [&](const MigrationFindingText &one) { return kind == QLatin1String(one.kind); });
    if (text == std::end(migrationFindingTexts))
        return {kind, true, refusal("migration-blocked", listed)};
    QString what = QCoreApplication::translate("howdah::MigrationFinding", text->what);
    what = subject.isEmpty() ? what.arg(listed) : what.arg(subject, listed);
    if (kind == u"locale" || kind == u"space")
        what = QStringLiteral("%1: %2").arg(member, what);
    return {kind, text->blocks,
            refusal("migration-blocked", what, QCoreApplication::translate("howdah::MigrationFinding", text->hint))};
}

} // namespace

QJsonObject migrationResultIn(const QByteArray &output)
{
    const QByteArray mark = "\nhowdah-migration ";
    const QByteArray text = '\n' + output;
    const qsizetype start = text.lastIndexOf(mark);
    return start < 0 ? QJsonObject()
                     : QJsonDocument::fromJson(text.mid(start + mark.size()).split('\n').first()).object();
}

std::vector<MigrationFinding> migrationFindings(const QJsonObject &result, const QString &member)
{
    std::vector<MigrationFinding> findings;
    for (const QJsonValue found : result.value(u"findings").toArray())
        findings.push_back(migrationFindingOf(found.toObject(), member));
    return findings;
}

QString acceptanceHint(const Difference &difference)
{
    return WorkflowText::tr("To continue anyway, accept it (--accept %1).").arg(difference.id);
}

QJsonObject migrationResultJson(const std::vector<MigrationFinding> &findings, const QJsonObject &result, bool isDone)
{
    QJsonArray found;
    for (const MigrationFinding &finding : findings)
        found.append(QJsonObject{{QStringLiteral("kind"), finding.kind},
                                 {QStringLiteral("blocks"), finding.blocks},
                                 {QStringLiteral("what"), finding.error.what},
                                 {QStringLiteral("hint"), finding.error.hint}});
    QJsonArray compared;
    const QJsonObject databases = result.value(u"compared").toObject();
    for (const QString &name : databases.keys()) {
        QJsonObject counts = databases.value(name).toObject();
        counts.insert(u"database", name);
        compared.append(counts);
    }
    QJsonObject json{{QStringLiteral("done"), isDone},
                     {QStringLiteral("findings"), found},
                     {QStringLiteral("compared"), compared},
                     {QStringLiteral("differences"), differencesJson(differencesIn(result.value(u"differences")))}};
    for (const QString &key :
         QStringLiteral("copy_seconds seconds compare_seconds compared_rows rejected unlock").split(u' ')) {
        if (result.contains(key))
            json.insert(key, result.value(key));
    }
    return json;
}

} // namespace howdah
