#pragma once

#include "core/plan/summary/plan_summary.h"

#include <QScrollArea>

namespace howdah::ui {

/// The summary of a plan: a headline, then each section's title beside its lines.
class PlanSummaryView final : public QScrollArea {
    Q_OBJECT

public:
    explicit PlanSummaryView(QWidget *parent = nullptr);

    /// Without sections, the headline is a placeholder that explains why there is no summary.
    void setSummary(const QString &headline, const std::vector<SummarySection> &sections);

private:
    QStringList shown_;
};

} // namespace howdah::ui
