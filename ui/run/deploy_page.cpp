#include "ui/run/deploy_page.h"

#include "ui/widgets/card.h"
#include "ui/widgets/text.h"

#include <QPushButton>
#include <QVBoxLayout>

namespace howdah::ui {

DeployPage::DeployPage(Workspace &workspace, QWidget *parent) : Page({}, {}, parent), view_(new RunView(workspace))
{
    auto *nothing = new Card(tr("No deployment is running"));
    nothing->body()->addWidget(textLabel(
        tr("Review shows the planned files and commands before anything is changed. Click Deploy there to apply them. "
           "This page then shows each host’s progress, any failures and the final verification.")));
    auto *review = new QPushButton(tr("Go to &Review"));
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
    connect(view_->result(), &RunResult::kitRequested, this, &DeployPage::kitRequested);
    Deployment &deployment = workspace.deployment;
    const auto follow = [this, &deployment, nothing, title] {
        const bool hasRun = deployment.compared() != nullptr;
        nothing->setVisible(!hasRun);
        view_->setVisible(hasRun);
        title->setText(deployment.title());
        setTitle(hasRun ? QString() : tr("Deploy"));
        setAccessibleName(tr("Deploy"));
    };
    connect(&deployment, &Run::started, this, follow);
    connect(&deployment, &Run::cleared, this, follow);
    view_->setRun(&deployment);
    follow();
}

} // namespace howdah::ui
