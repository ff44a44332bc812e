#pragma once

#include "ui/monitor/operations/candidate_model.h"
#include "ui/monitor/operations/operation_dialog.h"

class QCheckBox;

namespace howdah::ui {

class CandidateTable;

/// A new leader without the old one's consent: what is lost is named in numbers, and the cluster's name has to be typed.
class FailoverDialog final : public OperationDialog {
    Q_OBJECT

public:
    /// `candidate` is chosen to begin with, if it can take over; "" = the best.
    FailoverDialog(Workspace &workspace, const QString &candidate, QWidget *parent = nullptr);

    void replan() override;

private:
    void describe(OperationPreview &preview) override;
    void choose(const QString &member);
    void update();
    [[nodiscard]] QString situationText() const;
    [[nodiscard]] QString lossText() const;

    CandidateModel model_;
    CandidateTable *table_;
    QCheckBox *fenced_;
};

} // namespace howdah::ui
