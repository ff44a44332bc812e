#include "ui/run/deploy_page.h"

#include "ui/widgets/card.h"
#include "ui/widgets/text.h"

#include <QPushButton>
#include <QVBoxLayout>

namespace howdah::ui {

DeployPage::DeployPage(Workspace &workspace, QWidget *parent) : Page({}, {}, parent), view_(new RunView(workspace))
{
    layout()->setContentsMargins(16, 8, 16, 8);
    auto *nothing = new Card;
    QLabel *explanation = textLabel();
    nothing->body()->addWidget(explanation);
    auto *review = new QPushButton;
    nothing->body()->addSpacing(8);
    nothing->body()->addWidget(review, 0, Qt::AlignLeft);
    nothing->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Maximum);
    QLabel *title = titleLabel({});
    view_->head()->insertWidget(0, title);
    view_->result()->offerMonitor();
    body()->addWidget(nothing);
    body()->addWidget(view_, 1);
    body()->addStretch(0);

    connect(review, &QPushButton::clicked, this, &DeployPage::reviewRequested);
    connect(view_->result(), &RunResult::resumeRequested, this, &DeployPage::resumeRequested);
    Deployment &deployment = workspace.deployment;
    const auto follow = [this, &workspace, &deployment, nothing, explanation, review, title] {
        const bool resumes = workspace.hasUnfinishedDeployment();
        nothing->setTitle(resumes ? tr("The deployment was interrupted") : tr("No deployment is running"));
        nothing->setTone(resumes ? std::optional(Tone::Warn) : std::nullopt);
        explanation->setText(
            resumes ? tr("Review compares the hosts again, and shows the remaining steps.")
                    : tr("Review shows the planned files and commands before anything is changed. Click Deploy there "
                         "to apply them. "
                         "This page then shows each host’s progress, any failures and the final verification."));
        review->setText(resumes ? tr("&Resume…") : tr("Go to &Review"));
        const bool hasRun = deployment.compared() != nullptr;
        nothing->setVisible(!hasRun);
        view_->setVisible(hasRun);
        title->setText(deployment.title());
        setTitle(hasRun ? QString() : tr("Deploy"));
        setAccessibleName(tr("Deploy"));
    };
    connect(&deployment, &Run::started, this, follow);
    connect(&deployment, &Run::cleared, this, follow);
    connect(&workspace, &Workspace::seenFaultChanged, this, follow);
    view_->setRun(&deployment);
    follow();
}

} // namespace howdah::ui
