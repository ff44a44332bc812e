#pragma once

#include "ui/monitor/backups/recovery_dialog.h"

#include <QDateTime>

class QCheckBox;
class QComboBox;

namespace howdah::ui {

class MomentField;

/// Back to a moment: asks for it, and says from what the monitor knows whether it can be had, what would be done in which order, and what is
/// lost by it.
class RestoreDialog final : public RecoveryDialog {
    Q_OBJECT

public:
    /// `moment`: to begin with; invalid = now.
    RestoreDialog(Workspace &workspace, bool readOnly, const QDateTime &moment = {}, QWidget *parent = nullptr);

    void look() override; ///< at what is known; asks nobody

Q_SIGNALS:
    void looked(const QDateTime &moment); ///< whether one can go there

private:
    MomentField *to_;
    QComboBox *on_;
    QCheckBox *onlyCopy_;
};

} // namespace howdah::ui
