#pragma once

#include "core/cluster/status/cluster_status.h"
#include "core/history/audit_report.h"
#include "core/history/history_text.h"

/// The parts of auditReport().
namespace howdah::audit {

[[nodiscard]] QString unknown();
[[nodiscard]] QString orUnknown(const QString &text);
[[nodiscard]] QString timeText(const QDateTime &time);

// As the hosts tell it now.
[[nodiscard]] ReportSection members(const AuditEvidence &evidence, const ClusterStatus &status);
[[nodiscard]] ReportSection versions(const AuditEvidence &evidence);
[[nodiscard]] ReportSection certificates(const AuditEvidence &evidence);
[[nodiscard]] ReportSection settings(const AuditEvidence &evidence);

// Who can do what.
[[nodiscard]] ReportSection roles(const AuditEvidence &evidence);
[[nodiscard]] ReportSection grants(const AuditEvidence &evidence);
[[nodiscard]] ReportSection accessRules(const AuditEvidence &evidence);

// What has happened.
[[nodiscard]] ReportSection incidents(const AuditEvidence &evidence);
[[nodiscard]] ReportSection backups(const AuditEvidence &evidence, const ClusterStatus &status);
[[nodiscard]] ReportSection restores(const AuditEvidence &evidence);
[[nodiscard]] ReportSection restoreTests(const AuditEvidence &evidence, const ClusterStatus &status);
[[nodiscard]] ReportSection drills(const AuditEvidence &evidence);
[[nodiscard]] ReportSection problems(const AuditEvidence &evidence);
[[nodiscard]] ReportSection operations(const AuditEvidence &evidence);

} // namespace howdah::audit
