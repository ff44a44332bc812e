#pragma once

#include "ui/document/workspace.h"

#include <QWidget>

class QToolButton;

namespace howdah::ui {

class StateIcon;

/// Protection as one line beside Monitor's tabs, and the panel that the line opens. It uses the space that its row has left.
class ProtectionSummary final : public QWidget {
    Q_OBJECT

public:
    explicit ProtectionSummary(const Workspace &workspace);

    /// The caller places it in a layout.
    [[nodiscard]] QWidget *panel() const { return panel_; }

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    void refresh();

    const Workspace &workspace_;
    QWidget *panel_;
    StateIcon *icon_;
    QToolButton *fold_;
};

} // namespace howdah::ui
