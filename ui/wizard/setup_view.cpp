#include "ui/wizard/setup_view.h"

#include "ui/theme/fonts.h"
#include "ui/widgets/forms/form_page.h"
#include "ui/widgets/panes.h"
#include "ui/widgets/state_icon.h"
#include "ui/widgets/text.h"
#include "ui/wizard/step_rail.h"

#include <QEvent>
#include <QHBoxLayout>
#include <QLabel>
#include <QPainter>
#include <QPushButton>
#include <QStackedWidget>
#include <QVBoxLayout>

#include <algorithm>

namespace howdah::ui {

namespace {

class Footer final : public QWidget {
protected:
    void paintEvent(QPaintEvent *) override
    {
        QPainter painter(this);
        painter.setPen(tokensOf(palette()).line);
        painter.drawLine(rect().topLeft(), rect().topRight());
    }
};

Step stepBefore(Step step)
{
    return static_cast<Step>(static_cast<int>(step) - 1);
}

Step stepAfter(Step step)
{
    return static_cast<Step>(static_cast<int>(step) + 1);
}

} // namespace

SetupView::SetupView(Workspace &workspace, QWidget *parent)
    : QWidget(parent),
      workspace_(workspace),
      rail_(new StepRail(workspace, this)),
      stack_(new QStackedWidget),
      state_(new StateIcon),
      sentence_(textLabel()),
      resume_(new QPushButton(tr("Resume…"))),
      show_(new QPushButton(tr("Show problem"))),
      back_(new QPushButton(tr("Bac&k"))),
      next_(new QPushButton)
{
    rail_->hide(); // until a sidebar takes it
    auto *footer = new Footer;
    auto *footerLayout = new QHBoxLayout(footer);
    footerLayout->setContentsMargins(16, 10, 16, 10);
    footerLayout->addWidget(state_);
    footerLayout->addWidget(sentence_, 1);
    // At the bottom, so that a sentence of two lines does not move them.
    footerLayout->addWidget(resume_, 0, Qt::AlignBottom);
    footerLayout->addWidget(show_, 0, Qt::AlignBottom);
    footerLayout->addWidget(back_, 0, Qt::AlignBottom);
    footerLayout->addWidget(next_, 0, Qt::AlignBottom);
    next_->setDefault(true);

    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addWidget(stack_, 1);
    layout->addWidget(footer);
    for (QWidget *pane : std::initializer_list<QWidget *>{stack_, footer})
        markPane(pane);

    connect(resume_, &QPushButton::clicked, this, [this] { goTo(Step::Review); });
    connect(rail_, &StepRail::stepChosen, this, &SetupView::goTo);
    connect(show_, &QPushButton::clicked, this, [this] { showField(QString(faultyField_)); });
    connect(back_, &QPushButton::clicked, this, [this] { goTo(unskipped(stepBefore(step_), -1)); });
    connect(next_, &QPushButton::clicked, this, [this] { goTo(unskipped(stepAfter(step_), 1)); });
    connect(&workspace, &Workspace::wasReset, this, &SetupView::resetVisited);
    followStatus(workspace, this, [this] { update(); });
    rail_->setStep(step_);
    sizeButtons();
    resetVisited();
}

void SetupView::skipSteps(const QList<Step> &steps)
{
    skipped_ = steps;
    visited_ = {}; // the other steps have yet to be filled in
    visited_.add(Step::Hosts);
    rail_->setVisited(visited_);
    update();
}

Step SetupView::unskipped(Step step, int direction) const
{
    while (skipped_.contains(step))
        step = direction > 0 ? stepAfter(step) : stepBefore(step);
    return step;
}

void SetupView::resetVisited()
{
    skipped_.clear();
    // An opened, imported or recovered project was filled in before.
    const ProjectDocument &document = workspace_.document;
    visited_ = document.path().isEmpty() && !document.isModified() ? VisitedSteps() : VisitedSteps::all();
    visited_.add(Step::Hosts);
    rail_->setVisited(visited_);
    update();
}

/// Every step has buttons of the same size, so that they stay under the pointer.
void SetupView::sizeButtons()
{
    QSize size;
    for (const Step step : wizardSteps) {
        next_->setText(tr("&Next: %1").arg(title(step)));
        size = size.expandedTo(next_->sizeHint());
    }
    next_->setFixedSize(size);
    for (QPushButton *button : std::as_const(footerButtons_))
        button->setFixedSize(size);
    update();
}

void SetupView::changeEvent(QEvent *event)
{
    QWidget::changeEvent(event);
    if (event->type() == QEvent::FontChange || event->type() == QEvent::StyleChange)
        sizeButtons();
}

void SetupView::setPage(Step step, QWidget *page)
{
    pages_.insert(step, page);
    if (step > Step::Deploy)
        return;
    stack_->addWidget(page);
    if (step == step_)
        stack_->setCurrentWidget(page);
}

void SetupView::setFooterButton(Step step, QPushButton *button)
{
    footerButtons_.insert(step, button);
    static_cast<QHBoxLayout *>(back_->parentWidget()->layout())->addWidget(button, 0, Qt::AlignBottom);
    sizeButtons();
}

void SetupView::goTo(Step step)
{
    if (step > Step::Deploy) {
        Q_EMIT pageRequested(step);
        return;
    }
    if (QWidget *page = pages_.value(step))
        stack_->setCurrentWidget(page);
    const bool moved = step != step_;
    step_ = step;
    visited_.add(step);
    rail_->setVisited(visited_);
    rail_->setStep(step);
    update();
    Q_EMIT pageRequested(step);
    if (moved)
        Q_EMIT stepChanged(step);
}

void SetupView::showField(const QString &field)
{
    goTo(stepOf(field));
    if (auto *form = qobject_cast<FormPage *>(page(stepOf(field))))
        form->reveal(field);
}

void SetupView::addCard(QWidget *card)
{
    static_cast<QBoxLayout *>(layout())->insertWidget(1, card);
}

void SetupView::update()
{
    const StepStatus status = overall(workspace_, visited_);
    const bool resumes = workspace_.hasUnfinishedDeployment() && !workspace_.deployment.isRunning();
    state_->setState(resumes ? worse(State::Warning, status.state) : status.state);
    sentence_->setText(resumes ? tr("The deployment has not finished.") + u' ' + status.line : status.line);
    resume_->setVisible(resumes && step_ < Step::Review);
    const std::vector<Finding> &findings = workspace_.document.findings();
    const auto problem = std::ranges::find_if(findings, [this](const Finding &finding) {
        return finding.severity == Severity::Problem && visited_.contains(stepOf(finding.field));
    });
    faultyField_ = problem == findings.end() ? QString() : problem->field;
    show_->setVisible(status.state == State::Problem && !faultyField_.isEmpty() && step_ != Step::Review);
    back_->setEnabled(step_ != Step::Hosts);
    next_->setVisible(!footerButtons_.contains(step_));
    next_->setEnabled(step_ != Step::Deploy);
    next_->setText(step_ == Step::Deploy ? tr("&Next") : tr("&Next: %1").arg(title(unskipped(stepAfter(step_), 1))));
    for (auto it = footerButtons_.cbegin(); it != footerButtons_.cend(); ++it)
        it.value()->setVisible(it.key() == step_);
}

} // namespace howdah::ui
