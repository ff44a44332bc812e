#pragma once

#include "core/history/audit_report.h"
#include "ui/document/background.h"
#include "ui/document/workspace.h"

#include <QDialog>

class QComboBox;
class QLabel;
class QPushButton;
class QTextBrowser;

namespace howdah::ui {

/// The report for audits, to be read before it is saved.
class ReportWindow final : public QDialog {
    Q_OBJECT

public:
    enum class Form { Html, Pdf };

    explicit ReportWindow(Workspace &workspace, QWidget *parent = nullptr);
    void reject() override;

    void look(); ///< asks the hosts anew
    void showReport(const AuditReport &report);
    void save(Form form, const QString &path);

private:
    void askToSave(Form form);

    Workspace &workspace_;
    const Project project_;
    AuditReport report_;
    QComboBox *period_;
    QTextBrowser *page_;
    QLabel *status_;
    QPushButton *html_;
    QPushButton *pdf_;
    Background work_; // last: its thread ends first
};

} // namespace howdah::ui
