#pragma once

#include "ui/run/run_view.h"
#include "ui/widgets/page.h"

namespace howdah::ui {

/// The last step of the wizard: the window's deployment.
class DeployPage final : public Page {
    Q_OBJECT

public:
    explicit DeployPage(Workspace &workspace, QWidget *parent = nullptr);

    [[nodiscard]] LogArea *logs() const { return view_->logs(); }
    [[nodiscard]] FailureCard *failures() const { return view_->result()->failures(); }

Q_SIGNALS:
    void resumeRequested(); ///< compare again and carry out what is left
    void reviewRequested(); ///< nothing was deployed yet: to the Review page

private:
    RunView *view_;
};

} // namespace howdah::ui
