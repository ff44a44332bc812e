#pragma once

#include "core/workflow/restore/copies/kept_copy_workflow.h"
#include "ui/monitor/operations/operation_run.h"

#include <QDialog>

class QLabel;
class QPushButton;
class QTreeWidget;

namespace howdah::ui {

class InlineQuestion;

/// Lists the data directories that are kept on the members, and opens, closes or removes one.
class KeptCopiesDialog final : public QDialog {
    Q_OBJECT

public:
    explicit KeptCopiesDialog(Workspace &workspace, QWidget *parent = nullptr);

    /// Reads the members in the background, then shows the list.
    void reload();
    void setCopies(KeptCopies list);
    void reject() override;

private:
    using Action = KeptCopyWorkflow::Action;

    [[nodiscard]] QWidget *makeListPage();
    [[nodiscard]] const KeptCopy *selected() const;
    [[nodiscard]] ComparedPlan preview(Action action, const KeptCopy &copy) const;
    void showSelected();
    void showProblem(const Error &error);
    void request(Action action);
    void await(Run *run);

    Workspace &workspace_;
    KeptCopies list_;
    bool isAwaiting_ = false; ///< the end of a run on a copy
    QLabel *status_;
    QTreeWidget *table_;
    InlineQuestion *problem_;
    InlineQuestion *connection_;
    QPushButton *open_;
    QPushButton *stop_;
    QPushButton *remove_;
    QPushButton *reload_;
    Background reading_; // last: its thread ends first
};

} // namespace howdah::ui
