#pragma once

#include "core/workflow/pull/pull.h"
#include "ui/document/workspace.h"

#include <QWidget>

namespace howdah::ui {

class InlineQuestion;

/// Shows who changed what since the project or its secrets were current, and offers to merge or overwrite. Hidden otherwise.
class StaleFilesCard final : public QWidget {
    Q_OBJECT

public:
    explicit StaleFilesCard(Workspace &workspace, QWidget *parent = nullptr);

    /// Null = there is no comparison.
    void setComparison(const std::shared_ptr<const ComparedPlan> &compared);
    /// Copies the changes of others, and the current secrets, from the hosts. It requires no comparison.
    void merge();

Q_SIGNALS:
    void compareRequested();

private:
    void showRefusal(const Error &refusal, int revision);
    void showOverwriting(const Error &refusal);
    void takeMerged(const Project &before, const Pulled &pulled);
    void showFailure(const Error &error);
    void allowOverwriting(int revision);

    Workspace &workspace_;
    InlineQuestion *refusal_;
    InlineQuestion *result_;
    QWidget *merge_;
    QWidget *overwrite_;
    QWidget *keep_;
    int revision_ = 0;         ///< the latest on the hosts, as shown
    bool awaitsVault_ = false; ///< the next comparison needs the merged secrets
    Background work_;          // last: its thread ends first
};

} // namespace howdah::ui
