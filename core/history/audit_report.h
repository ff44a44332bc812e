#pragma once

#include "core/history/audit_evidence.h"

namespace howdah {

struct ReportSection {
    QString title;
    QStringList head{}; ///< of its table; empty: each row is a name and a value
    QString none{};     ///< what no rows mean, where nothing lacks
    QList<QStringList> rows{};
    QStringList notes{};
    QStringList lacks{}; ///< what could not be read
};

/// A cluster for an auditor: what it is now, and what was done to it. Plain text without secrets; times are UTC.
struct AuditReport {
    QString title;
    QString made; ///< when, and by whom
    std::vector<ReportSection> sections;
};

/// Pure.
[[nodiscard]] AuditReport auditReport(const AuditEvidence &evidence);

/// One page that needs no other file and runs no script, for browsers and for Qt's own text. Pure.
[[nodiscard]] QString reportHtml(const AuditReport &report);

} // namespace howdah
