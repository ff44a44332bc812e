#include "ui/wizard/backups/aws_profile_field.h"

#include "core/import/aws_profiles.h"
#include "core/project/required_secrets.h"
#include "ui/widgets/state_icon.h"
#include "ui/widgets/text.h"

#include <QHBoxLayout>
#include <QMenu>
#include <QPushButton>
#include <QVBoxLayout>

namespace howdah::ui {

AwsProfileField::AwsProfileField(Workspace &workspace, QWidget *choice, QWidget *parent)
    : QWidget(parent),
      workspace_(workspace),
      read_(new QPushButton(tr("Read AWS profile…"))),
      state_(new StateIcon),
      result_(textLabel())
{
    read_->setToolTip(tr("Copy the keys of a profile in ~/.aws"));
    auto *controls = new QHBoxLayout;
    controls->addWidget(choice, 1);
    controls->addWidget(read_);
    controls->addStretch(0);
    auto *outcome = new QHBoxLayout;
    outcome->addWidget(state_, 0, Qt::AlignTop);
    outcome->addWidget(result_, 1);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(4);
    layout->addLayout(controls);
    layout->addLayout(outcome);
    setFocusProxy(choice);
    connect(read_, &QPushButton::clicked, this, &AwsProfileField::offerProfiles);
    showResult(State::Off, {});
}

void AwsProfileField::setOffered(bool offered)
{
    read_->setVisible(offered);
    if (!offered)
        showResult(State::Off, {});
}

void AwsProfileField::offerProfiles()
{
    const Result<std::vector<AwsProfile>> profiles = readAwsProfiles();
    if (!profiles) {
        showResult(State::Warning, breakable(profiles.error().what) + QLatin1Char('\n') + profiles.error().hint);
        return;
    }
    auto *menu = new QMenu(this);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    menu->setAccessibleName(tr("AWS profiles"));
    for (const AwsProfile &profile : *profiles) {
        const QAction *entry = menu->addAction(QString(profile.name).replace(QLatin1Char('&'), QLatin1String("&&")));
        connect(entry, &QAction::triggered, this, [this, profile] { use(profile); });
    }
    menu->popup(read_->mapToGlobal(read_->rect().bottomLeft()));
}

void AwsProfileField::use(const AwsProfile &profile)
{
    if (profile.unusable) {
        showResult(State::Warning, breakable(profile.unusable->what) + QLatin1Char('\n') + profile.unusable->hint);
        return;
    }
    if (!profile.region.isEmpty())
        Q_EMIT regionFound(profile.region);
    workspace_.vault.set(Secrets{{QLatin1String(secret_name::s3Key), profile.accessKey},
                                 {QLatin1String(secret_name::s3KeySecret), profile.secretKey}});
    showResult(State::Ok, tr("Copied the keys of profile \"%1\". They will be deployed to the PostgreSQL hosts.")
                              .arg(breakable(profile.name)));
}

void AwsProfileField::showResult(State state, const QString &text)
{
    state_->setState(state);
    state_->setVisible(!text.isEmpty());
    result_->setText(text);
    result_->setVisible(!text.isEmpty());
}

} // namespace howdah::ui
