#include "core/run/diagnosis/diagnosis_patterns.h"

#include <QCoreApplication>

namespace howdah {

namespace {

// Error codes of the programs and scripts in core/workflow/upgrade.
constexpr FailurePattern ofUpgrade[] = {
    {"pg-upgrade",
     u"^howdah-error pg-upgrade +(.*)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "pg_upgrade failed: %1"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "Correct that, and rehearse the upgrade (%3)."),
     {TaskId::Upgrade, "--rehearse"}},
    {"leader-changed",
     u"^howdah-error upgrade-not-leader (\\S+)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "%1 is no longer the leader"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "Check the cluster with %3, and start the upgrade again."),
     {TaskId::Status}},
    {"upgrade-transfer", u"^howdah-error upgrade-transfer (\\S+) (.*)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "could not send the new files to %1: %2"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis",
                       "Check the disk space on %1, and that the leader can connect to PostgreSQL's port there.")},
    {"upgrade-transfer", u"^howdah-error upgrade-no-sender (\\d+)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "the leader did not connect to port %1"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "Check that the leader can connect to that port on this member.")},
    {"upgrade-position", u"^howdah-error upgrade-position (\\S+) (\\S+)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "the replica has stopped at checkpoint %1, but the leader at %2"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis",
                       "Wait until the replica streams without lag, and start the upgrade again.")},
    {"upgrade-statistics", u"^howdah-error upgrade-statistics (.*)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "could not analyze these tables: %1"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis",
                       "Remove the cause, then run ANALYZE on them. If an index calls a function that does not find an "
                       "object, run ALTER FUNCTION … SET search_path.")},
    {"upgrade-outdated",
     u"^howdah-error upgrade-outdated (.*)",
     QT_TRANSLATE_NOOP(
         "howdah::Diagnosis",
         "the old version has been started on %1 since the upgrade copied it, so the upgraded data is outdated"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "Run %3, which keeps %1, and then upgrade again."),
     {TaskId::Upgrade, "PROJECT --rollback"}},
    {"rollback-unavailable", u"^howdah-error rollback-programs (.*)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "the programs of the old version are not installed in %1"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "Install the old version's server and extension packages on this member.")},
    {"copy-in-use",
     u"^howdah-error rollback-copy-open (.*)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "%1 is open or in use"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "Close it (%3), or stop the server that runs on it."),
     {TaskId::Copies, "--close"}},
};

} // namespace

std::span<const FailurePattern> upgradePatterns()
{
    return ofUpgrade;
}

} // namespace howdah
