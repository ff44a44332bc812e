#include "core/run/diagnosis/diagnosis_patterns.h"

#include <QCoreApplication>

namespace howdah {

namespace {

// Error codes of howdah.extract and of the scripts in core/workflow/restore/copies.
constexpr FailurePattern ofExtract[] = {
    {"extract-exists", u"^howdah-error extract-exists (.*)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "%1 already exists in the running cluster"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "Choose another name; Howdah does not overwrite a table or database.")},
    {"extract-no-destination", u"^howdah-error extract-no-destination (.*)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "%1 does not exist in the running cluster"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "Create it (CREATE %1), or recover to a dump file.")},
    {"extract-missing", u"^howdah-error extract-missing (.*)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "%1 does not exist at the recovery target"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis",
                       "Check the name and the schema, or choose a target at which it still existed.")},
    {"extract-no-drop", u"^howdah-error extract-no-drop (\\S+) (.*)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "no transaction since backup %1 has dropped or truncated %2"),
     QT_TRANSLATE_NOOP(
         "howdah::Diagnosis",
         "Check the database, the schema and the name that the table had when it was dropped. If its rows were "
         "deleted, or its database was dropped, choose a time as the recovery target.")},
    {"extract-no-drop", u"^howdah-error extract-drop-unreadable (\\S+)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "the search for the DROP or TRUNCATE cannot examine WAL segment %1: it is "
                                            "missing or damaged, or the catalogs cannot be read at one of its commits"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "Choose a time as the recovery target, or use the other repository.")},
    {"extract-not-table", u"^howdah-error extract-hypertable (.*)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "%1 is a TimescaleDB hypertable, which pg_dump cannot dump by itself"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "Recover the whole database under a new name.")},
    {"extract-not-table", u"^howdah-error extract-not-table (.*)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis",
                       "%1 is not an ordinary or partitioned table, or it belongs to an extension or to the system"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "Recover the whole database under a new name.")},
    {"leader-changed", u"^howdah-error extract-not-leader",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "this member is no longer the leader, so nothing was loaded"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "Run the recovery again; it uses the new leader.")},
    {"disk-space", u"^howdah-error extract-space (\\d+ MiB) (.*)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "not enough disk space for the load: it needs %1 on %2"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "Free disk space there, or recover to a dump file.")},
    {"disk-space", u"^howdah-error extract-full (.*)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "the transfer was stopped, because the disk of %1 is almost full"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "Free disk space there, then try again.")},
    {"extract-published", u"^howdah-error extract-published (.*)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "the table was not loaded, because these publications would send its rows "
                                            "to their subscribers: %1"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "A subscriber stops at a table that it lacks, and would get the rows of "
                                            "one that it has twice. Recover the whole database under a new name, or "
                                            "recover to a dump file.")},
    {"extract-privileged", u"^howdah-error extract-privileged (.*)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "nothing was loaded, because a table or domain of an ordinary role would "
                                            "call these functions as a superuser: %1"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "Recover to a dump file, and load it in a session of the table's owner.")},
    {"extract-search-path",
     u"^howdah-error extract-search-path (.*)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis",
                       "nothing was loaded, because a function failed with an empty search path: %1"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis",
                       "For a table, run ALTER FUNCTION … SET search_path in the running cluster, and try again. For a "
                       "database, restore with --only-copy, and read the copy with %3."),
     {TaskId::Copies, "--open"}},
    {"extract-failed", u"^howdah-error extract-failed (.*)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis",
                       "the data could not be transferred, and nothing was added to the cluster: %1"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "If a role, type, function or tablespace is missing, create it and try "
                                            "again. Otherwise recover to a dump file.")},
    {"copy-in-use",
     u"^howdah-error copy-in-use (.*)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "a server or a restore is using %1"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis",
                       "Close the copy (%3), stop that server, or wait for the restore to finish."),
     {TaskId::Copies, "--close"}},
    {"copy-incomplete", u"^howdah-error copy-incomplete (.*)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "%1 is incomplete, because its restore or removal did not finish"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "Repeat the restore, or remove the copy.")},
    {"copy-in-use", u"^howdah-error copy-linked (.*)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "%1 is a link into the member's current data, so nothing was removed"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "Remove only that link on the host, then try again.")},
};

} // namespace

std::span<const FailurePattern> extractPatterns()
{
    return ofExtract;
}

} // namespace howdah
