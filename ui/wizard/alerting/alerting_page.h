#pragma once

#include "ui/document/workspace.h"
#include "ui/widgets/forms/form_page.h"

#include <QPointer>

class QDialog;
class QLineEdit;

namespace howdah::ui {

class AlertingChoice;
class FieldBindings;
class MeaningCard;
class TestAlertRun;

/// The optional step for alerts that do not depend on a running Howdah.
class AlertingPage final : public FormPage {
    Q_OBJECT

public:
    explicit AlertingPage(Workspace &workspace, QWidget *parent = nullptr);

    [[nodiscard]] TestAlertRun &testAlert() { return *testAlert_; }
    /// The dialogs also open while another page is shown.
    void openTestAlert();
    void openExport();

private:
    template <typename Editor, typename Access>
    Editor *add(Form *form, const char *key, const QString &label, Editor *editor, Access access,
                const QString &help = {});
    void addSecret(const char *name, const QString &label);
    void addChoice();
    void addEmail();
    void addOtherReceivers();
    void addAdvanced();
    void addThresholds();
    void follow();
    void showFields();
    void showMessages();

    Workspace &workspace_;
    FieldBindings *bindings_;
    TestAlertRun *testAlert_;
    AlertingChoice *choice_;
    MeaningCard *meaning_;
    Card *testCard_;
    QLineEdit *hosts_;
    Form *source_ = nullptr;
    Form *receivers_ = nullptr;
    Form *server_ = nullptr;
    Form *tls_ = nullptr;
    Form *ports_ = nullptr;
    QPointer<QDialog> testDialog_;
};

} // namespace howdah::ui
