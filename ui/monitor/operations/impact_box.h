#pragma once

#include "core/cluster/operation/operation.h"
#include "ui/monitor/inspector/fact_grid.h"

#include <QFrame>

namespace howdah::ui {

/// Whether committed data can be lost. Nothing else is red in the dialog of an operation.
[[nodiscard]] bool losesCommits(const OperationForecast &forecast);

/// The downtime and the data loss of an operation, unless it has neither.
class ImpactBox final : public QFrame {
    Q_OBJECT

public:
    explicit ImpactBox(QWidget *parent = nullptr);

    /// `more`: further rows, such as the disk space that is needed.
    void setForecast(const OperationForecast &forecast, const std::vector<FactRow> &more);
    [[nodiscard]] bool isEmpty() const { return rows_->isHidden(); }
    [[nodiscard]] bool isRed() const { return isRed_; }

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    FactGrid *rows_;
    bool isRed_ = false;
};

} // namespace howdah::ui
