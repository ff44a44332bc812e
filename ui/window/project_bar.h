#pragma once

#include "ui/widgets/state.h"

#include <QWidget>

class QMenu;
class QToolButton;

namespace howdah::ui {

class ElidedLabel;
class StateIcon;

/// Beside the menus: the cluster's state and name, which is also the switcher between clusters; the locator; read-only mode.
class ProjectBar final : public QWidget {
    Q_OBJECT

public:
    explicit ProjectBar(QWidget *locator, QWidget *parent = nullptr);

    /// Of the button with the project's name.
    [[nodiscard]] QMenu *switcher() const;
    void setProject(const QString &name, State state, const QString &words);
    void setProduction(bool isProduction);
    /// While it is on, nothing is changed on any host.
    void setReadOnly(bool readOnly);
    /// What the menus leave of their bar.
    [[nodiscard]] QSize sizeHint() const override;
    [[nodiscard]] QSize minimumSizeHint() const override { return {0, sizeHint().height()}; }

Q_SIGNALS:
    void readOnlyChosen(bool readOnly);

private:
    StateIcon *state_;
    QToolButton *name_;
    QWidget *production_;
    ElidedLabel *words_;
    QToolButton *readOnly_;
};

} // namespace howdah::ui
