#pragma once

#include "core/workflow/users/reach.h"
#include "ui/pages/databases/live_access.h"

#include <QWidget>

class QComboBox;
class QGridLayout;
class QLabel;
class QLineEdit;

namespace howdah::ui {

/// The running cluster's rules if they have been read, otherwise those of the project.
[[nodiscard]] LiveAccess::Reading effectiveAccess(const Workspace &workspace, const LiveAccess &live);

/// Answers for each port whether a login can reach a database from an address.
class AccessCheck final : public QWidget {
    Q_OBJECT

public:
    AccessCheck(Workspace &workspace, LiveAccess &live, QWidget *parent = nullptr);

    [[nodiscard]] const std::vector<PortAnswer> &answers() const { return answers_; }

protected:
    void showEvent(QShowEvent *event) override;

private:
    void fillChoices();
    void answer();

    Workspace &workspace_;
    LiveAccess &live_;
    QComboBox *login_;
    QComboBox *database_;
    QLineEdit *address_;
    QLabel *source_;
    QGridLayout *rows_;
    std::vector<PortAnswer> answers_;
};

} // namespace howdah::ui
