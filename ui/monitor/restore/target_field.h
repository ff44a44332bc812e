#pragma once

#include "core/cluster/status/cluster_status.h"
#include "core/project/target/recovery_target.h"

#include <QWidget>

class QCheckBox;
class QComboBox;
class QLineEdit;
class QPushButton;

namespace howdah::ui {

class MomentField;

/// The kind of a recovery target, and the editor for its value.
class TargetField final : public QWidget {
    Q_OBJECT

public:
    explicit TargetField(QWidget *parent = nullptr);

    /// Oldest first. Does not emit changed().
    void setBackups(const std::vector<BackupStatus> &backups);
    /// Newest first. Choosing one enters its name.
    void setPoints(const std::vector<RestorePoint> &points);
    /// That kind exists only for the recovery of a table. Does not emit changed().
    void offerDrop(bool isOffered, bool isDefault);
    void setKind(TargetKind kind);
    /// Sets the target time or, if the target is a backup, selects the one that is nearest.
    void setTime(const QDateTime &time);

    [[nodiscard]] TargetKind kind() const;
    [[nodiscard]] Result<RecoveryTarget> target() const;
    /// Of a time or a backup; otherwise invalid.
    [[nodiscard]] QDateTime time() const;

Q_SIGNALS:
    void changed();

private:
    void showEditor();
    void openCalendar();

    QComboBox *kind_;
    MomentField *time_;
    QPushButton *calendar_;
    QLineEdit *text_;
    QCheckBox *exclusive_;
    QComboBox *backup_;
    QComboBox *point_;
};

} // namespace howdah::ui
