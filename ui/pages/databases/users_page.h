#pragma once

#include "core/workflow/users/access_report.h"
#include "ui/document/workspace.h"
#include "ui/pages/databases/live_access.h"
#include "ui/widgets/forms/form_page.h"

class QLabel;
class QPlainTextEdit;
class QPushButton;
class QVBoxLayout;

namespace howdah::ui {

class DatabasesField;
class FieldBindings;
class SummaryHead;

/// Databases, users and access rules. For a running cluster it also shows the sessions, and what was changed outside Howdah.
class UsersPage final : public FormPage {
    Q_OBJECT

public:
    explicit UsersPage(Workspace &workspace, QWidget *parent = nullptr);

Q_SIGNALS:
    void applyRequested(int undoIndex);           ///< after a change that is complete, such as a new user
    void repairRequested(const QString &subject); ///< a role or a database

protected:
    void showEvent(QShowEvent *event) override;

private:
    void showSummary(const LiveAccess::Reading &access);
    void addRuleFields(Form *form);
    void showMessages();
    void showLiveState();
    void adopt(const QString &name, bool isDatabase);

    Workspace &workspace_;
    FieldBindings *bindings_;
    LiveAccess *live_;
    DatabasesField *databases_;
    QPushButton *refresh_;
    SummaryHead *head_;
    QVBoxLayout *findings_;
    QPlainTextEdit *rules_;
};

} // namespace howdah::ui
