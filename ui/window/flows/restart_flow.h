#pragma once

#include "ui/document/workspace.h"

#include <QTimer>

namespace howdah::ui {

/// The rolling restart that follows a deployment of settings which require one.
class RestartFlow final : public QObject {
    Q_OBJECT

public:
    explicit RestartFlow(Workspace &workspace, QObject *parent = nullptr);

    /// The user has agreed to the restart together with the deployment that is running. It starts only if that is verified.
    void restartAfterDeployment() { isAgreed_ = true; }
    /// The deployment has ended, and the agreed restart has not started yet.
    [[nodiscard]] bool isWaiting() const { return patience_.isActive(); }
    void cancel() { patience_.stop(); }

Q_SIGNALS:
    void dialogRequested(); ///< by the button in the deployment's result
    void refused(const howdah::Error &why);

private:
    void reportNotStarted(const QString &why);
    void followDeployment();
    void restartWhenSeen();

    Workspace &workspace_;
    bool isAgreed_ = false;
    QStringList pending_; ///< the members whose pending restart Monitor has to see first
    QTimer patience_;
};

} // namespace howdah::ui
