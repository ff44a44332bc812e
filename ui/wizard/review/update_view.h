#pragma once

#include "ui/document/comparison.h"

#include <QTabWidget>

class QTreeView;
class QTreeWidget;

namespace howdah::ui {

class ItemView;
class PlanModel;

/// The plan of an update: which versions come, and every command, host by host in the order of their turns.
class UpdateView final : public QTabWidget {
    Q_OBJECT

public:
    explicit UpdateView(QWidget *parent = nullptr);

    void setPlan(const ComparedPlan &compared);

private:
    QTreeWidget *versions_;
    PlanModel *plan_;
    QTreeView *steps_;
    ItemView *item_;
};

/// Those that have anything to do, in the order in which they begin.
[[nodiscard]] QStringList hostsInTurn(const Plan &plan);

} // namespace howdah::ui
