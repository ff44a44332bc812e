#pragma once

#include "ui/document/workspace.h"

#include <QWidget>

class QComboBox;
class QLabel;
class QLineEdit;

namespace howdah::ui {

/// Edits the purpose of one mount point, and the name of its tablespace.
class PurposeRow final : public QWidget {
    Q_OBJECT

public:
    explicit PurposeRow(Workspace &workspace, QWidget *parent = nullptr);

    /// An index of DiskSettings::mountPoints. The row is hidden if there is no such mount point.
    void setMountPoint(int index);

private:
    [[nodiscard]] QString mountPoint() const;
    void follow();
    void choose();
    void rename(const QString &name);

    Workspace &workspace_;
    int index_ = 0;
    QLabel *label_;
    QComboBox *purpose_;
    QLineEdit *name_;
    QLabel *hint_;
};

} // namespace howdah::ui
