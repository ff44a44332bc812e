#pragma once

#include "core/workflow/restore/recover/recovery_picture.h"
#include "core/workflow/restore/table/extract_order.h"
#include "ui/monitor/operations/workflow_dialog.h"

#include <QDateTime>

class QButtonGroup;
class QCheckBox;
class QComboBox;
class QFormLayout;
class QLineEdit;

namespace howdah::ui {

class ExtractFields;
class RestoreTimeline;
class TargetField;

/// Point-in-time recovery. Previews the cost, the data loss and the steps from the monitor's facts.
class RestoreDialog final : public WorkflowDialog {
    Q_OBJECT

public:
    enum class Choice { Copy, Cluster, Extract };

    /// `moment`: the initial target time; invalid = now.
    explicit RestoreDialog(Workspace &workspace, const QDateTime &moment = {}, QWidget *parent = nullptr);

    void choose(Choice choice);
    void replan() override; ///< contacts the hosts only to list deleted backups

Q_SIGNALS:
    void looked(const QDateTime &moment); ///< a target time was previewed

private:
    void addChoice(Choice choice, const QString &title, const QString &explanation);
    void addTimeline();
    void addSource();
    void addEarlierRepository();
    void planned(ComparedPlan plan) override;
    [[nodiscard]] Choice choice() const;
    [[nodiscard]] RestoreOrder orderFor(const RecoveryTarget &target) const;
    void showPoints();
    void showRepository();
    void describe(OperationPreview &preview) override;
    void showExtract(const RestoreOrder &restore, const ExtractOrder &order);

    RecoveryPicture picture_;
    QFormLayout *form_;
    QButtonGroup *choices_;
    TargetField *target_;
    QWidget *timelineRow_;
    RestoreTimeline *timeline_;
    QComboBox *on_;
    QComboBox *repository_;
    QComboBox *walTimeline_;
    QCheckBox *inPlace_;
    QCheckBox *badPages_;
    QLineEdit *formerPath_;
    QLineEdit *bucketTime_;
    ExtractFields *extract_ = nullptr;
    bool hasChosenTarget_ = false; ///< otherwise a table is recovered from before its DROP or TRUNCATE
};

} // namespace howdah::ui
