#include "ui/window/flows/standby_guide.h"

#include "ui/widgets/inline_question.h"
#include "ui/wizard/review/deploy_gate.h"

#include <QFileInfo>
#include <QPushButton>
#include <QSettings>
#include <QVBoxLayout>

namespace howdah::ui {

namespace {

QString newStandbyKey(const QString &primaryId)
{
    return QStringLiteral("newStandbySite/") + primaryId;
}

QString newStandbyOf(const QString &primaryId)
{
    return primaryId.isEmpty() ? QString() : QSettings().value(newStandbyKey(primaryId)).toString();
}

} // namespace

StandbyGuide::StandbyGuide(Workspace &workspace, QWidget *parent)
    : QWidget(parent),
      workspace_(workspace),
      card_(new InlineQuestion(Tone::Accent)),
      button_(card_->addButton({})),
      dismiss_(card_->addButton(tr("Dismiss")))
{
    card_->setButtonsInRow();
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->addWidget(card_);
    connect(button_, &QPushButton::clicked, this, &StandbyGuide::followButton);
    dismiss_->setObjectName(QStringLiteral("dismiss"));
    connect(dismiss_, &QPushButton::clicked, this, [this] {
        QSettings().remove(newStandbyKey(workspace_.document.project().id));
        refresh();
    });
    connect(&workspace, &Workspace::wasReset, this, &StandbyGuide::begin);
    connect(&workspace.monitor, &ClusterMonitor::changed, this, &StandbyGuide::refresh);
    followStatus(workspace, this, [this] {
        refresh();
        if (reviewed_) // after the other receivers, one of which may start the comparison
            QMetaObject::invokeMethod(this, &StandbyGuide::continueDeployment, Qt::QueuedConnection);
    });
    hide();
}

void StandbyGuide::rememberStandby(const QString &path)
{
    QSettings().setValue(newStandbyKey(workspace_.document.project().id), path);
    refresh();
}

void StandbyGuide::begin()
{
    const PeerSite &primary = workspace_.document.project().peerSite;
    const QString &path = workspace_.document.path();
    isNewStandby_ = !path.isEmpty() && newStandbyOf(primary.id) == path;
    update_.clear();
    reviewed_.reset();
    if (isNewStandby_ && primary.virtualIp.isEmpty())
        Q_EMIT stepsCopied({Step::Postgres, Step::Network, Step::Alerting});
    else if (isNewStandby_)
        Q_EMIT stepsCopied({Step::Postgres, Step::Alerting});
    refresh();
}

void StandbyGuide::say(Tone tone, const QString &headline, const QString &detail, const QString &button)
{
    card_->setTone(tone);
    card_->setHeadline(headline);
    card_->setDetail(detail);
    button_->setText(button);
    button_->setVisible(!button.isEmpty());
    show();
}

void StandbyGuide::refresh()
{
    const Project &project = workspace_.document.project();
    const SiteStatus site = workspace_.monitor.status().site.value_or(SiteStatus());
    if (isNewStandby_ && workspace_.hasServed())
        QSettings().remove(newStandbyKey(project.peerSite.id));
    if (site.peerRole != SiteRole::Unknown) // it may have been deployed from elsewhere
        QSettings().remove(newStandbyKey(project.id));
    const QFileInfo standby(newStandbyOf(project.id));
    dismiss_->setVisible(standby.isFile());
    if (standby.isFile())
        say(Tone::Accent, tr("The standby site in %1 is not deployed yet").arg(standby.fileName()), {}, tr("Continue"));
    else if (workspace_.deployment.isRunning() || project.peerSite.cluster.isEmpty())
        hide();
    else
        showProgress();
}

void StandbyGuide::showProgress()
{
    const QString &own = workspace_.document.project().cluster;
    const PeerSite &peer = workspace_.document.project().peerSite;
    const DeploymentEnd end = workspace_.deployment.end().value_or(DeploymentEnd());
    const SiteStatus site = (end.status ? end.status->site : std::nullopt).value_or(SiteStatus());
    if (isUpdatingPrimary()) {
        say(Tone::Accent,
            tr("Updating the primary site %1: %2 of %3 steps")
                .arg(peer.cluster)
                .arg(update_->summary().count(StepState::Finished))
                .arg(update_->compared()->plan.steps.size()),
            (reviewed_ && !workspace_.hasChangedDesignSince(reviewed_->project)
                 ? tr("The deployment of %1 starts afterwards.")
                 : tr("The project of %1 has changed since its review, for example with settings from the primary "
                      "site. Review and deploy it afterwards."))
                .arg(own),
            tr("Show log"));
    } else if (reviewed_) {
        say(Tone::Accent, tr("The primary site %1 is ready").arg(peer.cluster),
            tr("Comparing the hosts of %1 again before the deployment…").arg(own));
    } else if (isNewStandby_ && end.isProven() && !site.peerLeader.isEmpty() && site.detached.isEmpty()) {
        say(Tone::Ok, tr("%1 now follows the primary site %2").arg(own, peer.cluster),
            tr("Save a recovery kit of each site. Give clients the new connection string and CA file from Connect."),
            tr("Close"));
    } else if (isNewStandby_ && !workspace_.hasServed() && !workspace_.hasUnfinishedDeployment()) {
        say(Tone::Accent, tr("%1 is the new standby site of %2").arg(own, peer.cluster),
            instruction().arg(peer.cluster));
    } else {
        hide();
    }
}

QString StandbyGuide::instruction() const
{
    if (workspace_.comparison.latest())
        return tr("When you deploy, Howdah first previews the changes to %1 and updates it.");
    return workspace_.document.project().peerSite.virtualIp.isEmpty()
               ? tr("Enter its hosts and disks. The rest is copied from %1, including the backup repository: change "
                    "that if it would be lost with %1.")
               : tr("Enter its hosts, disks and virtual IP address. The rest is copied from %1, including the backup "
                    "repository: change that if it would be lost with %1.");
}

void StandbyGuide::followButton()
{
    if (isUpdatingPrimary()) {
        Q_EMIT workspace_.operations.showRequested(update_);
    } else if (isNewStandby_) {
        isNewStandby_ = false;
        refresh();
    } else {
        Q_EMIT standbyWanted(newStandbyOf(workspace_.document.project().id));
    }
}

void StandbyGuide::deployAfter(Run *update, const Project &reviewed, const Consent &consent)
{
    update_ = update;
    reviewed_ = Reviewed{reviewed, consent};
    if (update != nullptr) {
        connect(update, &Run::events, this, &StandbyGuide::refresh);
        connect(update, &Run::finished, this, [this, update] {
            if (const std::optional<RunEnd> &end = update->end(); end && !end->error)
                return;
            reviewed_.reset();
            refresh();
            update->setFollowUp({tr("Review this site"), [this] { Q_EMIT reviewWanted(); }});
            Q_EMIT workspace_.operations.showRequested(update);
        });
    }
    refresh();
    continueDeployment();
}

void StandbyGuide::continueDeployment()
{
    const SecretVault::Status secrets = workspace_.vault.status();
    if (!reviewed_ || workspace_.isBusy() || secrets == SecretVault::Status::Busy)
        return;
    const bool isSame = !workspace_.hasChangedDesignSince(reviewed_->project);
    if (isSame && secrets == SecretVault::Status::Open && workspace_.needsComparison()) {
        workspace_.compare();
        return;
    }
    const Consent consent = reviewed_->consent;
    reviewed_.reset();
    refresh();
    const DeployGate gate = deployGate(workspace_, QDateTime::currentDateTimeUtc());
    if (isSame && gate.open && consent.covers(gate.compared->plan.losses()))
        Q_EMIT deploymentWanted(gate.compared, consent);
    else
        Q_EMIT reviewWanted();
}

} // namespace howdah::ui
