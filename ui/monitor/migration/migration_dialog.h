#pragma once

#include "core/workflow/migrate/migration_order.h"
#include "ui/monitor/operations/workflow_dialog.h"

class QButtonGroup;
class QCheckBox;
class QComboBox;
class QListWidget;
class QSpinBox;

namespace howdah::ui {

/// Leads through a migration: check, copy and cutover. It opens at the next step, with the source of the last check.
class MigrationDialog final : public WorkflowDialog {
    Q_OBJECT

public:
    explicit MigrationDialog(Workspace &workspace, QWidget *parent = nullptr);

    [[nodiscard]] MigrationOrder order() const;
    void setAction(MigrationOrder::Action action);
    void replan() override;

private:
    void addStage(MigrationOrder::Action action, const QString &title, const QString &explanation);
    void addOptions();
    void offerDifferences(const ComparedPlan &plan);
    void describe(OperationPreview &preview) override;
    void planned(ComparedPlan plan) override;

    bool hasBegun_ = false;
    bool isChosen_ = false;  ///< the step, by the user or from the hosts' own answer
    MigrationOrder checked_; ///< its password stays out of the field
    QLineEdit *source_;
    QLineEdit *password_;
    QLineEdit *databases_;
    QLineEdit *owner_;
    QComboBox *method_;
    QButtonGroup *actions_;
    QFormLayout *options_ = nullptr;
    QSpinBox *jobs_;
    QCheckBox *replace_;
    QCheckBox *onlyCounts_;
    QCheckBox *writersStopped_;
    QCheckBox *withoutSource_;
    QListWidget *differences_; ///< those that the DBA can accept, each with its ID
};

} // namespace howdah::ui
