#pragma once

#include "core/workflow/restore/copies/kept_copy_workflow.h"
#include "ui/monitor/operations/operation_run.h"

#include <QDialog>

class QLabel;
class QPushButton;
class QStackedWidget;
class QTreeWidget;

namespace howdah::ui {

class InlineQuestion;
class OperationProgress;
class TypeToConfirm;

/// Lists the data directories that are kept on the members, and opens, closes or removes one.
class KeptCopiesDialog final : public QDialog {
    Q_OBJECT

public:
    KeptCopiesDialog(Workspace &workspace, bool readOnly, QWidget *parent = nullptr);

    /// Reads the members in the background, then shows the list.
    void reload();
    void setCopies(KeptCopies list);
    void reject() override; ///< a run continues in the background

private:
    using Action = KeptCopyWorkflow::Action;

    [[nodiscard]] QWidget *makeListPage();
    [[nodiscard]] const KeptCopy *selected() const;
    [[nodiscard]] Prepared preview(Action action, const KeptCopy &copy) const;
    void showSelected();
    void showProblem(const Error &error);
    void request(Action action);
    void start(Action action);
    void showEnd();

    Workspace &workspace_;
    const bool readOnly_;
    KeptCopies list_;
    OperationRun run_;
    QStackedWidget *stack_;
    QLabel *status_;
    QTreeWidget *table_;
    InlineQuestion *problem_;
    InlineQuestion *connection_;
    TypeToConfirm *confirm_;
    OperationProgress *progress_;
    QPushButton *open_;
    QPushButton *stop_;
    QPushButton *remove_;
    QPushButton *reload_;
    Background reading_; // last: its thread ends first
};

} // namespace howdah::ui
