#pragma once

#include "core/workflow/upgrade/upgrade_report.h"

#include <QWidget>

class QLabel;

namespace howdah::ui {

class EffectList;
class InlineQuestion;
class TextRows;

/// The body of the upgrade dialog: the result of each stage so far, the findings, and what the next run will do.
class UpgradeReview final : public QWidget {
    Q_OBJECT

public:
    explicit UpgradeReview(Project project, QWidget *parent = nullptr);

    /// Shows the three stages. Without a report, none has run.
    void showStages(const std::optional<UpgradeReport> &report);
    /// For a rollback or an interrupted run.
    void hideStages();
    /// The effects of a plan, or its refusal.
    void showForecast(const OperationForecast &forecast);

private:
    const Project project_;
    TextRows *stages_;
    TextRows *findings_;
    InlineQuestion *refused_;
    QLabel *title_;
    EffectList *effects_;
};

} // namespace howdah::ui
