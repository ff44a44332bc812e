#pragma once

#include "core/cluster/operation/operation.h"
#include "ui/document/workspace.h"
#include "ui/monitor/inspector/fact_grid.h"

#include <QDialog>

class QFormLayout;
class QHBoxLayout;
class QLineEdit;
class QPushButton;
class QScrollArea;
class QVBoxLayout;

namespace howdah::ui {

class EffectList;
class Fold;
class ImpactBox;
class InlineQuestion;
class TextRows;

/// What the frame shows below the inputs.
struct OperationPreview {
    std::optional<OperationForecast> forecast{}; ///< absent: there is nothing to run, or not yet
    std::vector<FactRow> facts{};                ///< further rows of the box
    QStringList steps{};                         ///< follow the effects of the forecast
    QString status{};                            ///< "Querying the hosts…"
    std::optional<Error> refusal{};
    QString obstacle{}; ///< what the user has yet to do
};

/// The dialog of every operation. From top to bottom: inputs, downtime and data loss, warnings, folded steps, confirmation, and the buttons.
/// The last button starts the operation, and Enter presses it only if the operation interrupts nobody.
class OperationFrame : public QDialog {
    Q_OBJECT

public:
    [[nodiscard]] QPushButton *actionButton() const { return action_; }

protected:
    struct Texts {
        QString title; ///< the cluster's name is added
        QString helpTopic;
        QString action;
        QString explanation{};
    };

    OperationFrame(Workspace &workspace, const Texts &texts, QWidget *parent);

    [[nodiscard]] Workspace &workspace() const { return workspace_; }
    [[nodiscard]] QFormLayout *inputs() const { return inputs_; }
    /// For a dialog whose preview or question arrives after it has opened, so that its buttons stay in place.
    void reserveHeight();
    /// Stands above the field for the name.
    void addConfirmation(QWidget *widget);
    /// At the left of the button row.
    QPushButton *addButton(const QString &text);
    void setExplanation(const QString &text);
    void showPreview(const OperationPreview &preview);
    /// The user has confirmed the preview that is shown.
    virtual void confirmed(const Consent &consent) = 0;

    void showEvent(QShowEvent *event) override;
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    [[nodiscard]] QWidget *makeContent();
    void showForecast(const OperationForecast &forecast, const OperationPreview &preview);
    [[nodiscard]] Result<Consent> consent() const;
    void updateAction();
    void growToFit();

    Workspace &workspace_;
    Peril peril_;          ///< of the preview
    QStringList agreeing_; ///< the losses for which the name was typed
    std::optional<Error> refusal_;
    QStringList warned_;
    int foldedHeight_ = 0;
    bool isReady_ = false;

    QLabel *explanation_;
    QFormLayout *inputs_;
    QLabel *status_;
    InlineQuestion *refused_;
    ImpactBox *impact_;
    TextRows *warnings_;
    EffectList *steps_;
    Fold *fold_;
    QScrollArea *scroll_ = nullptr;
    QVBoxLayout *confirmations_;
    QLabel *prompt_;
    QLineEdit *name_;
    QLabel *obstacle_;
    QHBoxLayout *buttons_;
    QPushButton *action_;
};

} // namespace howdah::ui
