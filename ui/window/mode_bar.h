#pragma once

#include "ui/widgets/state.h"

#include <QToolBar>

class QMenu;
class QTabBar;
class QToolButton;

namespace howdah::ui {

class ElidedLabel;
class StateIcon;

/// The line below the menus: the project, which is also the switcher between clusters; the modes; the cluster's state; the locator.
class ModeBar final : public QToolBar {
    Q_OBJECT

public:
    explicit ModeBar(QWidget *locator, QWidget *parent = nullptr);

    int addMode(const QString &title, const QIcon &icon);
    void setModeVisible(int index, bool isVisible);
    /// Emits modeChosen(), also for the current mode.
    void setMode(int index);
    /// Of the button with the project's name.
    [[nodiscard]] QMenu *switcher() const;
    void setProject(const QString &name, State state, const QString &words);
    void setProduction(bool isProduction);
    /// While it is on, nothing is changed on any host.
    void setReadOnly(bool readOnly);

Q_SIGNALS:
    void readOnlyChosen(bool readOnly);
    void modeChosen(int index);

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    void fitToWidth();

    StateIcon *state_;
    QToolButton *name_;
    QWidget *production_;
    ElidedLabel *words_;
    QTabBar *tabs_;
    QToolButton *readOnly_;
};

} // namespace howdah::ui
