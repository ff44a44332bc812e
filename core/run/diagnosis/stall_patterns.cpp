#include "core/run/diagnosis/diagnosis_patterns.h"

#include <QCoreApplication>

namespace howdah {

namespace {

/// The markers of howdah/progress.py and howdah/member/backup.py.
constexpr FailurePattern ofStalls[] = {
    {"stalled", u"^howdah-error stalled (\\d+) suspended (.+)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "no progress for %1 s, because %2 was suspended by a signal"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "Find out what has suspended it, then try again.")},
    {"stalled", u"^howdah-error stalled (\\d+) disk (.+)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis",
                       "no progress for %1 s, because %2 was waiting for a disk or a network file system"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "Check the kernel log of the host (journalctl -k), then try again.")},
    {"stalled", u"^howdah-error stalled (\\d+) lock (.+)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "no progress for %1 s, because %2 was waiting for a lock"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "End the transaction that holds the lock, then try again.")},
    {"stalled",
     u"^howdah-error stalled (\\d+) idle (.+)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "no progress for %1 s, while %2 was receiving no data"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "Check the repository and the other members with %3, then try again."),
     {TaskId::Check}},
    {"stalled",
     u"^howdah-error backup-wait replay",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "the replica did not replay the WAL up to the start of the backup"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "Check its lag with %3, then try again."),
     {TaskId::Status}},
    {"archiving-failed", u"^howdah-error backup-wait ([0-9A-F]+)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "the backup needs WAL segment %1, but archiving does not advance"),
     QT_TRANSLATE_NOOP(
         "howdah::Diagnosis",
         "Check the PostgreSQL log for archive_command errors, and the network connection to the repository.")},
};

} // namespace

std::span<const FailurePattern> stallPatterns()
{
    return ofStalls;
}

} // namespace howdah
