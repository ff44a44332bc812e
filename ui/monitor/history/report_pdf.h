#pragma once

#include "core/history/audit_report.h"

class QTextDocument;

namespace howdah::ui {

/// Lays out a document that has pages so that none of them ends with a heading.
void keepHeadingsWithTheirText(QTextDocument &document);

/// The report on pages of A4, each with its title and number. Any thread.
[[nodiscard]] QByteArray reportPdf(const AuditReport &report);
[[nodiscard]] QByteArray htmlPdf(const QString &title, const QString &html); ///< likewise

} // namespace howdah::ui
