#include "ui/wizard/hosts/leader_form.h"

#include "ui/document/field_bindings.h"
#include "ui/wizard/hosts/host_edits.h"

#include <QCheckBox>
#include <QVBoxLayout>

namespace howdah::ui {

LeaderForm::LeaderForm(ProjectDocument &document, int row, QWidget *parent)
    : QWidget(parent),
      document_(document),
      row_(row),
      leader_(new QCheckBox(tr("First leader"))),
      never_(new QCheckBox(tr("Never promote to leader (nofailover)")))
{
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(4);
    layout->addWidget(leader_);
    layout->addWidget(never_);

    leader_->setObjectName(QStringLiteral("leader"));
    connect(leader_, &QCheckBox::toggled, this, [this](bool on) {
        if (on)
            document_.edit(tr("Choose the first leader"), {},
                           [this](Project &project) { setFirstLeader(project, row_); });
    });
    never_->setObjectName(QStringLiteral("never"));
    connect(never_, &QCheckBox::toggled, this, [this](bool on) {
        document_.edit(tr("Change nofailover"), {}, [this, on](Project &project) { setNeverLeads(project, row_, on); });
    });
    connect(&document, &ProjectDocument::changed, this, &LeaderForm::follow);
    follow();
}

void LeaderForm::follow()
{
    const Project &project = document_.project();
    if (row_ >= static_cast<int>(project.hosts.size()))
        return;
    const Host &host = project.hosts[static_cast<std::size_t>(row_)];
    const bool leads = project.firstLeader() == &host;
    FieldBindings::showTick(leader_, leads);
    FieldBindings::showTick(never_, host.tags.noFailover);
    // There is always a first leader: it changes by selecting another host.
    leader_->setEnabled(host.has(Role::Postgres) && !leads && !host.tags.noFailover);
    never_->setEnabled(host.has(Role::Postgres));
}

} // namespace howdah::ui
