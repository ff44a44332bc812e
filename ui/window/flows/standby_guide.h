#pragma once

#include "ui/theme/tokens.h"
#include "ui/wizard/step.h"

#include <QPointer>
#include <QWidget>

#include <optional>

class QPushButton;

namespace howdah::ui {

class InlineQuestion;

/// The bar that leads from "Add standby site" to a standby that follows, in the windows of both sites. Only this computer remembers that a
/// project is a new standby site, because a project does not state its role.
class StandbyGuide final : public QWidget {
    Q_OBJECT

public:
    StandbyGuide(Workspace &workspace, QWidget *parent);

    /// At the primary site: the file of its new standby site.
    void rememberStandby(const QString &path);
    /// Requests the deployment when `update` of the primary site has succeeded, unless the project or its losses differ from those reviewed.
    /// Null: the primary site is up to date.
    void deployAfter(Run *update, const Project &reviewed, const Consent &consent);
    [[nodiscard]] bool isUpdatingPrimary() const { return update_ && update_->isRunning(); }

Q_SIGNALS:
    void standbyWanted(const QString &path);
    void stepsCopied(const QList<howdah::ui::Step> &steps); ///< from the primary site; the wizard can skip them
    void deploymentWanted(std::shared_ptr<const howdah::ui::ComparedPlan> compared, const howdah::Consent &consent);
    void reviewWanted();

private:
    struct Reviewed {
        Project project;
        Consent consent;
    };

    void begin();
    void refresh();
    void showProgress();
    void say(Tone tone, const QString &headline, const QString &detail, const QString &button = {});
    [[nodiscard]] QString instruction() const; ///< %1 is the primary site
    void followButton();
    void continueDeployment();

    Workspace &workspace_;
    InlineQuestion *card_;
    QPushButton *button_;
    QPushButton *dismiss_;
    bool isNewStandby_ = false;
    QPointer<Run> update_;
    std::optional<Reviewed> reviewed_; ///< while the deployment waits for the update and a new comparison
};

} // namespace howdah::ui
