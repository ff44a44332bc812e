#include "core/base/amount.h"
#include "core/base/task_table.h"
#include "core/workflow/upgrade/upgrade_report.h"
#include "core/workflow/workflow_text.h"

#include <QRegularExpression>

#include <algorithm>

namespace howdah {

namespace {

/// Each name in braces is replaced by a field of the finding. {first} and {second} are the words of its detail.
struct FindingWords {
    const char *code;
    bool isBlocker;
    const char *what;
    const char *hint;
    TaskCall task{}; ///< %1 in the hint
};

constexpr FindingWords findingWords[] = {
    {"program", true, QT_TRANSLATE_NOOP("howdah::Workflow", "{object} does not exist on {hosts}"),
     QT_TRANSLATE_NOOP("howdah::Workflow",
                       "Install the packages of both PostgreSQL {from} and PostgreSQL {to} there.")},
    {"unequal", true,
     QT_TRANSLATE_NOOP("howdah::Workflow",
                       "the PostgreSQL {to} packages have {object} {first} on {hosts}, but {second} on the leader"),
     QT_TRANSLATE_NOOP("howdah::Workflow", "Install the same package versions on all members.")},
    {"extension", true,
     QT_TRANSLATE_NOOP("howdah::Workflow",
                       "extension {object} of database {database} is not installed for PostgreSQL {to} on {hosts}"),
     QT_TRANSLATE_NOOP("howdah::Workflow",
                       "Install its package for PostgreSQL {to} on every member, or drop the extension.")},
    {"library", true,
     QT_TRANSLATE_NOOP(
         "howdah::Workflow",
         "database {database} uses the library {object}, which is not installed for PostgreSQL {to} on {hosts}"),
     QT_TRANSLATE_NOOP(
         "howdah::Workflow",
         "Install it for PostgreSQL {to} on every member, or drop the extension or the functions that use it.")},
    {"preloaded-library", true,
     QT_TRANSLATE_NOOP("howdah::Workflow",
                       "the preloaded library {object} is not installed for PostgreSQL {to} on {hosts}"),
     QT_TRANSLATE_NOOP("howdah::Workflow",
                       "Install it for PostgreSQL {to} on every member, or remove it from the preload settings.")},
    {"timescaledb",
     true,
     QT_TRANSLATE_NOOP(
         "howdah::Workflow",
         "database {database} uses TimescaleDB {object}, but PostgreSQL {to} on {hosts} does not have that version"),
     QT_TRANSLATE_NOOP("howdah::Workflow", "TimescaleDB must have the same version before and after the upgrade. Run "
                                           "%1, or install TimescaleDB {object} for PostgreSQL {to}."),
     {TaskId::Update}},
    {"parameter",
     true,
     QT_TRANSLATE_NOOP("howdah::Workflow",
                       "parameter {object} in {detail} on {hosts} does not exist in PostgreSQL {to}"),
     QT_TRANSLATE_NOOP("howdah::Workflow", "Remove it from postgres.parameters and from Patroni's configuration (%1), "
                                           "or from that file if it was set there."),
     {TaskId::Config}},
    {"configuration", true,
     QT_TRANSLATE_NOOP("howdah::Workflow", "PostgreSQL {to} rejects the configuration on {hosts}: {detail}"),
     QT_TRANSLATE_NOOP("howdah::Workflow", "Change that setting to a value that both versions accept.")},
    {"delayed", true,
     QT_TRANSLATE_NOOP(
         "howdah::Workflow",
         "{hosts} delays replay (recovery_min_apply_delay), so it cannot stop at the same position as the leader"),
     QT_TRANSLATE_NOOP("howdah::Workflow", "Set recovery_min_apply_delay to 0 until the upgrade has finished.")},
    {"locale", true,
     QT_TRANSLATE_NOOP("howdah::Workflow", "locale {object} of database {database} is not installed on {hosts}"),
     QT_TRANSLATE_NOOP("howdah::Workflow", "Install or generate the locale there.")},
    {"icu", false,
     QT_TRANSLATE_NOOP("howdah::Workflow",
                       "database {database} sorts text with ICU, which changes from version {object} to {detail}"),
     QT_TRANSLATE_NOOP("howdah::Workflow",
                       "After the upgrade, run REINDEX DATABASE there. Until then, index scans can miss rows.")},
    {"space",
     true,
     QT_TRANSLATE_NOOP("howdah::Workflow", "{object} on {hosts} has {available} free, but the upgrade needs {needed}"),
     QT_TRANSLATE_NOOP("howdah::Workflow", "Remove old data directories (%1), or enlarge the disk."),
     {TaskId::Copies}},
    {"rsync", true, QT_TRANSLATE_NOOP("howdah::Workflow", "rsync cannot send files on {hosts}: {detail}"),
     QT_TRANSLATE_NOOP("howdah::Workflow",
                       "Install rsync there. With SELinux, look for denials with ausearch -c rsync.")},
    {"physical-slot", false,
     QT_TRANSLATE_NOOP("howdah::Workflow", "physical replication slot {object} is not carried over"),
     QT_TRANSLATE_NOOP("howdah::Workflow",
                       "After the upgrade, create the slot again and give its consumer a new base backup.")},
    {"lost-slot",
     false,
     QT_TRANSLATE_NOOP(
         "howdah::Workflow",
         "logical replication slot {object} of database {database} is not carried over from PostgreSQL {from}"),
     QT_TRANSLATE_NOOP(
         "howdah::Workflow",
         "Stop the writers and let the consumer catch up before the upgrade. Afterwards, create the slot again (%1, if "
         "it is in postgres.slots) before starting the writers. Otherwise, resynchronize the consumer."),
     {TaskId::ReleaseSlots}},
    {"idle-slot", true,
     QT_TRANSLATE_NOOP("howdah::Workflow", "logical replication slot {object} of database {database} has no consumer, "
                                           "and pg_upgrade refuses a slot with unread changes"),
     QT_TRANSLATE_NOOP("howdah::Workflow", "Start its consumer, or drop the slot.")},
    {"subscription", false,
     QT_TRANSLATE_NOOP("howdah::Workflow", "subscription {object} of database {database} will be disabled, and loses "
                                           "its position and its list of tables"),
     QT_TRANSLATE_NOOP("howdah::Workflow",
                       "After the upgrade, drop it, truncate its tables, and create it again. Without the truncation, "
                       "the new subscription duplicates rows or stops.")},
    {"pgbackrest",
     true,
     QT_TRANSLATE_NOOP("howdah::Workflow", "{object} on {hosts} does not support PostgreSQL {to}: {detail}"),
     QT_TRANSLATE_NOOP(
         "howdah::Workflow",
         "Update pgBackRest first (%1). If the distribution has no newer version, set packages.source to pgdg."),
     {TaskId::Update}},
    {"patroni",
     true,
     QT_TRANSLATE_NOOP(
         "howdah::Workflow",
         "Patroni {object} on {hosts} does not support PostgreSQL {to}, which requires Patroni {detail} or later"),
     QT_TRANSLATE_NOOP(
         "howdah::Workflow",
         "Update Patroni first (%1). If the distribution has no newer version, set packages.source to pgdg."),
     {TaskId::Update}},
    {"patroni-unknown", false,
     QT_TRANSLATE_NOOP("howdah::Workflow", "Howdah does not know whether Patroni {object} supports PostgreSQL {to}"),
     QT_TRANSLATE_NOOP("howdah::Workflow", "Look it up in Patroni's release notes.")},
    {"column-type", true,
     QT_TRANSLATE_NOOP(
         "howdah::Workflow",
         "column {object} of database {database} has the type {detail}, which pg_upgrade cannot carry over"),
     QT_TRANSLATE_NOOP("howdah::Workflow", "Change the column's type to text, or drop the column.")},
    {"pg-upgrade", true, QT_TRANSLATE_NOOP("howdah::Workflow", "pg_upgrade refuses the cluster: {detail}"),
     QT_TRANSLATE_NOOP("howdah::Workflow", "Correct that, and check again.")},
    {"pg-upgrade-object", true,
     QT_TRANSLATE_NOOP("howdah::Workflow", "pg_upgrade refuses {object} of database {database}: {detail}"),
     QT_TRANSLATE_NOOP("howdah::Workflow", "Change or drop that object, and check again.")},
    {"schema", true,
     QT_TRANSLATE_NOOP("howdah::Workflow",
                       "{object} of database {database} cannot be created in PostgreSQL {to}: {detail}"),
     QT_TRANSLATE_NOOP("howdah::Workflow",
                       "Change it so that both versions accept it, or drop it and create it again after the upgrade.")},
    {"newer-minor", true,
     QT_TRANSLATE_NOOP("howdah::Workflow", "database {database} uses a feature of a recent minor release of PostgreSQL "
                                           "{from} that the installed PostgreSQL {to} lacks: {detail}"),
     QT_TRANSLATE_NOOP(
         "howdah::Workflow",
         "Install a minor release of PostgreSQL {to} that is at least as recent as that of PostgreSQL {from}.")},
    {"roles", true,
     QT_TRANSLATE_NOOP("howdah::Workflow",
                       "the roles and their settings cannot be created in PostgreSQL {to}: {detail}"),
     QT_TRANSLATE_NOOP("howdah::Workflow", "Reset that setting (ALTER ROLE … RESET), or change that role.")},
    {"dump", true, QT_TRANSLATE_NOOP("howdah::Workflow", "could not dump the schema of database {database}: {detail}"),
     QT_TRANSLATE_NOOP("howdah::Workflow",
                       "If a long transaction locks a table, wait for it to finish. Then check again.")},
    {"many-tables", false,
     QT_TRANSLATE_NOOP("howdah::Workflow", "the schema of database {database} was not checked, because a dump of its "
                                           "{object} tables would take too many of the leader's locks"),
     QT_TRANSLATE_NOOP("howdah::Workflow", "Rehearse the upgrade, which runs on a copy.")},
    {"server", true,
     QT_TRANSLATE_NOOP("howdah::Workflow",
                       "PostgreSQL {to} does not start with the configuration of {hosts}: {detail}"),
     QT_TRANSLATE_NOOP("howdah::Workflow", "Correct that setting, and check again.")},
    {"extension-path", false,
     QT_TRANSLATE_NOOP("howdah::Workflow", "extension {object} of database {database} stays at version {first}, "
                                           "because it has no update path to {second}"),
     QT_TRANSLATE_NOOP("howdah::Workflow", "After the upgrade, drop the extension and create it again.")},
    {"removed-name", false,
     QT_TRANSLATE_NOOP(
         "howdah::Workflow",
         "function {object} of database {database} uses names that PostgreSQL {to} no longer has: {detail}"),
     QT_TRANSLATE_NOOP(
         "howdah::Workflow",
         "Look up the replacements in the release notes, and change the function right after the upgrade.")},
    {"changed-name", false,
     QT_TRANSLATE_NOOP("howdah::Workflow", "function {object} of database {database} uses names that return different "
                                           "values in PostgreSQL {to}: {detail}"),
     QT_TRANSLATE_NOOP(
         "howdah::Workflow",
         "Look up the changes in the release notes, and check whether the function depends on the old values.")},
    {"numeric-literal", false,
     QT_TRANSLATE_NOOP("howdah::Workflow", "function {object} of database {database} contains {detail}, but PostgreSQL "
                                           "{to} rejects a number that is directly followed by a letter"),
     QT_TRANSLATE_NOOP("howdah::Workflow", "Insert a space after the number.")},
    {"cursor-name", false,
     QT_TRANSLATE_NOOP("howdah::Workflow", "function {object} of database {database} returns the cursor {detail}, "
                                           "which gets a generated name in PostgreSQL {to}"),
     QT_TRANSLATE_NOOP("howdah::Workflow",
                       "If callers fetch from it by name, add {detail} := '{detail}'; before OPEN.")},
    {"search-path", false,
     QT_TRANSLATE_NOOP("howdah::Workflow",
                       "function {object} of database {database} uses names without a schema, which ANALYZE, REINDEX "
                       "and REFRESH MATERIALIZED VIEW do not find in PostgreSQL {to}: {detail}"),
     QT_TRANSLATE_NOOP("howdah::Workflow",
                       "Before the upgrade, add the schema to those names, or run ALTER FUNCTION {object} SET "
                       "search_path = public, pg_temp (list the schemas that it needs).")},
    {"deferred-trigger", false,
     QT_TRANSLATE_NOOP("howdah::Workflow",
                       "function {object} of database {database} reads the current role in a deferred trigger; in "
                       "PostgreSQL {to}, that is the role that changed the row, not the role that commits"),
     QT_TRANSLATE_NOOP(
         "howdah::Workflow",
         "If transactions change their role before they commit, check that the function still does what you intend.")},
    {"createrole", false,
     QT_TRANSLATE_NOOP(
         "howdah::Workflow",
         "role {object} has CREATEROLE, but in PostgreSQL {to} it can manage only roles on which it has ADMIN OPTION"),
     QT_TRANSLATE_NOOP("howdah::Workflow", "For each existing role that it must manage, run GRANT … TO {object} WITH "
                                           "ADMIN OPTION. This also makes it a member of that role.")},
    {"md5-password", false,
     QT_TRANSLATE_NOOP(
         "howdah::Workflow",
         "PostgreSQL {to} deprecates MD5 passwords (roles that have one: {detail}, for example {object})"),
     QT_TRANSLATE_NOOP("howdah::Workflow", "They still work. Set each password again while password_encryption is "
                                           "scram-sha-256; the clients must support SCRAM.")},
    {"subscription-privileges", false,
     QT_TRANSLATE_NOOP("howdah::Workflow", "the owner of subscription {object} of database {database} is not allowed "
                                           "to apply all changes to table {detail}, which PostgreSQL {to} checks"),
     QT_TRANSLATE_NOOP("howdah::Workflow", "Grant the owner SELECT, INSERT, UPDATE, DELETE and TRUNCATE on the "
                                           "subscribed tables. With row-level security, it also needs BYPASSRLS.")},
    {"subscription-owner", false,
     QT_TRANSLATE_NOOP("howdah::Workflow", "the owner of subscription {object} of database {database} cannot SET ROLE "
                                           "to the table owner {detail}, which PostgreSQL {to} requires by default"),
     QT_TRANSLATE_NOOP("howdah::Workflow", "Grant the role {detail} to the owner of the subscription.")},
    {"subscription-password", false,
     QT_TRANSLATE_NOOP("howdah::Workflow",
                       "subscription {object} of database {database} has no password in its connection string, which "
                       "PostgreSQL {to} requires if the owner is not a superuser"),
     QT_TRANSLATE_NOOP("howdah::Workflow",
                       "Add the password with ALTER SUBSCRIPTION … CONNECTION, or make a superuser the owner.")},
    {"unlogged-partitioned", false,
     QT_TRANSLATE_NOOP(
         "howdah::Workflow",
         "partitioned table {object} of database {database} is unlogged, which PostgreSQL {to} does not allow"),
     QT_TRANSLATE_NOOP("howdah::Workflow", "In the scripts that create or alter it, use UNLOGGED only for the "
                                           "partitions. Existing partitions are not affected.")},
    {"text-search-index", false,
     QT_TRANSLATE_NOOP("howdah::Workflow",
                       "database {database} does not use the libc locale provider, so its full text search and pg_trgm "
                       "indexes can miss rows in PostgreSQL {to} (indexes: {detail}, for example {object})"),
     QT_TRANSLATE_NOOP("howdah::Workflow", "After the upgrade, recompute stored tsvector columns, and run REINDEX "
                                           "INDEX CONCURRENTLY for each of these indexes.")},
    {"md5-warning", false,
     QT_TRANSLATE_NOOP("howdah::Workflow", "PostgreSQL {to} sends a warning after each login with an MD5 password "
                                           "(roles that have one: {detail}, for example {object})"),
     QT_TRANSLATE_NOOP(
         "howdah::Workflow",
         "Set each password again while password_encryption is scram-sha-256; the clients must support SCRAM.")},
    {"radius", true,
     QT_TRANSLATE_NOOP("howdah::Workflow",
                       "line {object} of pg_hba.conf uses RADIUS, which PostgreSQL {to} has removed"),
     QT_TRANSLATE_NOOP("howdah::Workflow", "Use another authentication method, such as LDAP.")},
    {"string-literals", true,
     QT_TRANSLATE_NOOP("howdah::Workflow",
                       "{object} turns standard_conforming_strings off, which PostgreSQL {to} does not allow"),
     QT_TRANSLATE_NOOP("howdah::Workflow",
                       "Write string constants that contain escapes as E'…', and reset the parameter.")},
    {"lock-capacity", false,
     QT_TRANSLATE_NOOP("howdah::Workflow",
                       "in PostgreSQL {to}, max_locks_per_transaction = {object} allows about half as many locks"),
     QT_TRANSLATE_NOOP("howdah::Workflow", "If transactions lock thousands of tables or partitions, set it to {detail} "
                                           "in postgres.parameters, deploy and restart first.")},
    {"foreign-read-only", false,
     QT_TRANSLATE_NOOP("howdah::Workflow", "in PostgreSQL {to}, postgres_fdw passes READ ONLY on to the remote server "
                                           "(database {database}, for example server {object})"),
     QT_TRANSLATE_NOOP("howdah::Workflow",
                       "Check that no read-only transaction reads a remote view or function that writes.")},
    {"patroni-rewinds", false,
     QT_TRANSLATE_NOOP("howdah::Workflow", "Patroni {object} on {hosts} predates PostgreSQL {to}, and can run "
                                           "pg_rewind on a former leader that does not need it"),
     QT_TRANSLATE_NOOP("howdah::Workflow",
                       "Update Patroni to a release that lists PostgreSQL {to} in its release notes.")},
    {"inheritance", false,
     QT_TRANSLATE_NOOP("howdah::Workflow",
                       "in PostgreSQL {to}, VACUUM and ANALYZE of a table also process its inheritance children "
                       "(parent tables in database {database}: {detail}, for example {object})"),
     QT_TRANSLATE_NOOP(
         "howdah::Workflow",
         "After the upgrade, write ONLY before the table name in jobs that must process only the parent.")},
    {"time-zone", false,
     QT_TRANSLATE_NOOP("howdah::Workflow", "PostgreSQL {to} reads {object} in timestamp input as the abbreviation of "
                                           "time zone {detail}, but PostgreSQL {from} uses another offset for it"),
     QT_TRANSLATE_NOOP("howdah::Workflow", "If applications send timestamps with {object}, change them to send a "
                                           "numeric offset or the full name of the time zone.")},
    {"extension-update",
     false,
     QT_TRANSLATE_NOOP("howdah::Workflow", "updating the extensions failed in the rehearsal: {detail}"),
     QT_TRANSLATE_NOOP("howdah::Workflow",
                       "Remove the cause. If that is possible only after the upgrade, run %1 then."),
     {TaskId::Update}},
    {"statistics", false,
     QT_TRANSLATE_NOOP("howdah::Workflow", "could not analyze these tables in the rehearsal: {detail}"),
     QT_TRANSLATE_NOOP("howdah::Workflow",
                       "Remove the cause before the upgrade; otherwise some tables will have no statistics.")},
    {"incomplete", false,
     QT_TRANSLATE_NOOP("howdah::Workflow", "the schema was not checked, because the other blockers prevent that"),
     QT_TRANSLATE_NOOP("howdah::Workflow", "Resolve them, and check again.")},
    {"no-repository", false,
     QT_TRANSLATE_NOOP("howdah::Workflow",
                       "the cluster has no backups; the kept data on the members will be the only way back"),
     QT_TRANSLATE_NOOP("howdah::Workflow", "Configure a backup repository first, or take a backup by other means.")},
    {"repository",
     true,
     QT_TRANSLATE_NOOP("howdah::Workflow",
                       "could not read repository {object}, whose stanza must be upgraded: {detail}"),
     QT_TRANSLATE_NOOP("howdah::Workflow", "Test access to the repository with %1."),
     {TaskId::Check}},
    {"archiving",
     true,
     QT_TRANSLATE_NOOP(
         "howdah::Workflow",
         "archiving fails at WAL file {object}, so the repository would lack the last changes before the upgrade"),
     QT_TRANSLATE_NOOP("howdah::Workflow", "Find the cause with %1."),
     {TaskId::Status}},
    {"old-backup",
     true,
     QT_TRANSLATE_NOOP("howdah::Workflow", "the cluster has no backup from the last 26 hours"),
     QT_TRANSLATE_NOOP("howdah::Workflow", "Take one with %1."),
     {TaskId::Backup}},
};

constexpr FindingWords unreadableReport{
    "no-report", true, QT_TRANSLATE_NOOP("howdah::Workflow", "could not read the result of the check on {hosts}"),
    QT_TRANSLATE_NOOP("howdah::Workflow", "See the run log, and check again.")};

const FindingWords &wordsFor(const QString &code)
{
    const auto *found = std::ranges::find_if(
        findingWords, [&](const FindingWords &words) { return code == QLatin1String(words.code); });
    return found == std::end(findingWords) ? unreadableReport : *found;
}

/// In one pass, so that a name from the database stays as it is.
QString withFields(const QString &text, const QMap<QString, QString> &fields)
{
    static const QRegularExpression name(QStringLiteral(R"(\{(\w+)\})"));
    QString result;
    qsizetype from = 0;
    for (const QRegularExpressionMatch &match : name.globalMatch(text)) {
        result += text.mid(from, match.capturedStart() - from) + fields.value(match.captured(1));
        from = match.capturedEnd();
    }
    return result + text.mid(from);
}

} // namespace

bool UpgradeFinding::isBlocker() const
{
    return wordsFor(code).isBlocker;
}

Error UpgradeFinding::text(int from, int to) const
{
    const QStringList parts = detail.split(QLatin1Char(' '));
    const QMap<QString, QString> fields{{QStringLiteral("object"), object},
                                        {QStringLiteral("detail"), detail},
                                        {QStringLiteral("database"), database},
                                        {QStringLiteral("hosts"), hosts.join(QStringLiteral(", "))},
                                        {QStringLiteral("from"), QString::number(from)},
                                        {QStringLiteral("to"), QString::number(to)},
                                        {QStringLiteral("first"), parts.value(0)},
                                        {QStringLiteral("second"), parts.value(1)},
                                        {QStringLiteral("available"), bytesText(parts.value(0).toLongLong())},
                                        {QStringLiteral("needed"), bytesText(parts.value(1).toLongLong())}};
    const FindingWords &words = wordsFor(code);
    // The fields come last, because a name in them may contain "%1".
    Advice hint = advise(WorkflowText::tr(words.hint), {words.task.command()});
    static_cast<QString &>(hint) = withFields(hint, fields);
    return refusal("upgrade-blocked", withFields(WorkflowText::tr(words.what), fields), hint);
}

} // namespace howdah
