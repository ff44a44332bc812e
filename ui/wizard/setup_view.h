#pragma once

#include "ui/wizard/step.h"

#include <QMap>
#include <QWidget>

class QLabel;
class QPushButton;
class QStackedWidget;

namespace howdah::ui {

class StateIcon;
class StepRail;

/// Setting a cluster up: the page of the current step, and the way back and on. Steps are gone to in any order.
class SetupView final : public QWidget {
    Q_OBJECT

public:
    explicit SetupView(Workspace &workspace, QWidget *parent = nullptr);

    /// Takes the page of a wizard's step. The window shows the other pages.
    void setPage(Step step, QWidget *page);
    /// At the footer's right while its step is shown: Deploy… on Review.
    void setFooterButton(Step step, QPushButton *button);
    void goTo(Step step);
    /// Next and Back pass over them, until another project is opened. They must lie between Hosts and Review.
    void skipSteps(const QList<Step> &steps);
    void showField(const QString &field); ///< by its key in the project file
    [[nodiscard]] StepRail *rail() const { return rail_; }
    [[nodiscard]] Step step() const { return step_; }
    [[nodiscard]] QWidget *page(Step step) const { return pages_.value(step); }
    /// Between the page and the footer, where it moves neither a field nor a button when it appears.
    void addCard(QWidget *card);

Q_SIGNALS:
    void stepChanged(howdah::ui::Step step);
    void pageRequested(howdah::ui::Step step); ///< by every goTo(): the window is to bring it to the front

protected:
    void changeEvent(QEvent *event) override;

private:
    [[nodiscard]] Step unskipped(Step step, int direction) const;
    void resetVisited();
    void sizeButtons();
    void update();

    Workspace &workspace_;
    Step step_ = Step::Hosts;
    VisitedSteps visited_;
    QList<Step> skipped_;
    QMap<Step, QWidget *> pages_;
    QMap<Step, QPushButton *> footerButtons_;
    StepRail *rail_;
    QStackedWidget *stack_;
    StateIcon *state_;
    QLabel *sentence_;
    QPushButton *resume_;
    QPushButton *show_;
    QString faultyField_; ///< where show_ leads
    QPushButton *back_;
    QPushButton *next_;
};

} // namespace howdah::ui
