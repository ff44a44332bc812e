#pragma once

#include "ui/wizard/step.h"

#include <QAbstractListModel>
#include <QListView>

namespace howdah::ui {

/// The steps as a list: title, state and one line each.
class StepModel final : public QAbstractListModel {
    Q_OBJECT

public:
    explicit StepModel(Workspace &workspace, QObject *parent = nullptr);

    void setVisited(const VisitedSteps &visited);

    [[nodiscard]] int rowCount(const QModelIndex &parent = {}) const override;
    [[nodiscard]] QVariant data(const QModelIndex &index, int role) const override;

private:
    void update();

    Workspace &workspace_;
    VisitedSteps visited_ = VisitedSteps::all();
    std::array<StepStatus, wizardSteps.size()> shown_;
};

/// The steps, for the sidebar.
class StepRail final : public QListView {
    Q_OBJECT

public:
    explicit StepRail(Workspace &workspace, QWidget *parent = nullptr);

    void setStep(Step step);
    void setVisited(const VisitedSteps &visited) { steps_->setVisited(visited); }

Q_SIGNALS:
    void stepChosen(howdah::ui::Step step);

private:
    StepModel *steps_;
};

} // namespace howdah::ui
