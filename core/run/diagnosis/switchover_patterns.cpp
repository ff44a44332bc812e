#include "core/run/diagnosis/diagnosis_patterns.h"

#include <QCoreApplication>

namespace howdah {

namespace {

/// The markers of confirm_candidate.sh.
constexpr FailurePattern ofSwitchovers[] = {
    {"candidate-behind",
     u"^howdah-error candidate-behind (\\d+) (.+)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "%2 has not received the last %1 bytes of WAL, so commits could be lost"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis",
                       "The leader has not changed. Check the replica with %3, or choose another candidate."),
     {TaskId::Status}},
    {"candidate-behind",
     u"^howdah-error candidate-absent (.+)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "%1 is not streaming from the leader, so commits could be lost"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis",
                       "The leader has not changed. Check the replica with %3, or choose another candidate. If it is a "
                       "cascading replica, remove its tag replicatefrom, and reload its Patroni."),
     {TaskId::Status}},
};

} // namespace

std::span<const FailurePattern> switchoverPatterns()
{
    return ofSwitchovers;
}

} // namespace howdah
