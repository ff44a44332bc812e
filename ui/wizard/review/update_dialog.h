#pragma once

#include "ui/document/update_look.h"

#include <QDialog>

class QCheckBox;
class QLabel;
class QLineEdit;

namespace howdah::ui {

class InlineQuestion;
class UpdateView;

/// What Review is to a deployment: shows what an update would do, and has it agreed to, for now or for later. It stays open until then, and whoever
/// closes it calls the update off: nothing is promised that a closed window could not keep.
class UpdateDialog final : public QDialog {
    Q_OBJECT

public:
    explicit UpdateDialog(Workspace &workspace, QWidget *parent = nullptr);

    void ask();
    /// What UpdateLook has found.
    void setHosts(const ComparedPlan &hosts);
    void reject() override;

Q_SIGNALS:
    void due(std::shared_ptr<const howdah::ui::ComparedPlan> update);

private:
    [[nodiscard]] QLayout *makeTimes();
    [[nodiscard]] Result<MaintenanceWindow> typedWindow() const;
    [[nodiscard]] bool canRun() const;
    void replan();
    void showVerdict();
    void refreshControls();
    void agree();
    void begin();

    InlineQuestion *verdict_;
    UpdateView *view_;
    QCheckBox *system_;
    QLineEdit *from_;
    QLineEdit *until_;
    QLabel *reading_;
    QPushButton *again_;
    QPushButton *go_;
    ComparedPlan shown_;
    std::optional<UpdateWish> later_; ///< for later
    UpdateLook look_;
};

} // namespace howdah::ui
