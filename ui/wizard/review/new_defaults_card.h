#pragma once

#include "ui/document/workspace.h"

#include <QWidget>

namespace howdah::ui {

/// Says that a deployment applies new defaults to a cluster of an earlier release, and offers the former values. Hidden otherwise.
class NewDefaultsCard final : public QWidget {
    Q_OBJECT

public:
    explicit NewDefaultsCard(Workspace &workspace, QWidget *parent = nullptr);

    /// Null = there is no comparison.
    void setComparison(const std::shared_ptr<const ComparedPlan> &compared);

Q_SIGNALS:
    void compareRequested();

private:
    std::shared_ptr<const ComparedPlan> compared_;
};

} // namespace howdah::ui
