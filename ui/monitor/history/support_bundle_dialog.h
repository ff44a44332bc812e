#pragma once

#include "ui/document/background.h"
#include "ui/document/workspace.h"

#include <QDialog>

class QCheckBox;
class QLabel;
class QPlainTextEdit;

namespace howdah::ui {

/// Collects a support bundle, saves it, and lists what it contains.
class SupportBundleDialog final : public QDialog {
    Q_OBJECT

public:
    explicit SupportBundleDialog(Workspace &workspace, QWidget *parent = nullptr);
    void reject() override;

    void save(const QString &path);

private:
    Workspace &workspace_;
    QCheckBox *statements_;
    QPlainTextEdit *contents_;
    QLabel *status_;
    Background work_; // last: its thread ends first
};

} // namespace howdah::ui
