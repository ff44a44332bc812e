#pragma once

#include "ui/document/workspace.h"

#include <QDialog>
#include <QPointer>

namespace howdah::ui {

/// From "Deploy" to a running deployment, and from a stopped one to its resumption: which is comparing again and carrying out what is left.
class DeployFlow final : public QObject {
    Q_OBJECT

public:
    explicit DeployFlow(Workspace &workspace, QWidget *window = nullptr);
    ~DeployFlow() override;

    /// Errors of what `consent` does not cover come with the deployment's end; nothing has run then.
    void deploy(std::shared_ptr<const ComparedPlan> compared, const Consent &consent);
    /// Compares again; runs what is left of the design that was reviewed, when nothing stands in the way and nothing would be lost that was
    /// not agreed to before.
    void resume();
    /// Shows what there is to update, above the window, and runs that when it is agreed to and due. An update is resumed this way, too.
    void update();
    /// While it is on, all are refused.
    void setReadOnly(bool readOnly) { readOnly_ = readOnly; }
    [[nodiscard]] bool isReadOnly() const { return readOnly_; }

Q_SIGNALS:
    void started();
    /// The comparison after a resume showed something that a person has to see first.
    void reviewNeeded();
    void refused(const howdah::Error &why); ///< nothing was begun

private:
    [[nodiscard]] bool isRefused();
    void take();
    void goOn();

    Workspace &workspace_;
    QWidget *window_;
    QPointer<QDialog> updateDialog_;
    Consent agreed_;
    bool resuming_ = false;                     ///< until the hosts were compared
    std::shared_ptr<const ComparedPlan> found_; ///< by that; waits for the vault, which reads the store beside it
    bool readOnly_ = false;
};

} // namespace howdah::ui
