#include "ui/monitor/scaling/new_host_dialog.h"

#include "core/plan/backup_space.h"
#include "core/plan/planner.h"
#include "core/project/backup_host.h"
#include "ui/document/sentence.h"
#include "ui/monitor/close_behind.h"
#include "ui/monitor/scaling/new_host_disks.h"
#include "ui/monitor/scaling/scaling_edits.h"
#include "ui/monitor/trouble_line.h"
#include "ui/widgets/state_icon.h"
#include "ui/widgets/text.h"

#include <QComboBox>
#include <QFormLayout>
#include <QHBoxLayout>
#include <QLineEdit>
#include <QPushButton>
#include <QVBoxLayout>

#include <algorithm>
#include <utility>

namespace howdah::ui {

namespace {

/// Reads the facts of the new host and of `reference`, which is optional. `project` already has the new host.
Result<ClusterFacts> readNewHost(const Project &project, const QString &name, const QString &reference,
                                 const TransportFactory &connect, const QString &knownHostsFile,
                                 const std::stop_token &stop)
{
    Project asked = project;
    std::erase_if(asked.hosts, [&](const Host &host) { return host.name != name && host.name != reference; });
    SurveyOptions options{false, knownHostsFile};
    options.request = [&project](const Project &, const Host &host) {
        return factRequest(project, *project.findHost(host.name));
    };
    const Survey found = survey(asked, connect, {}, options, {}, stop);
    if (found.failures.contains(name))
        return fail(found.failures.value(name));
    return found.facts;
}

QString replacementChoice(const Host &host, const ClusterStatus &status)
{
    QStringList details;
    for (const Role role : host.roles)
        details << name(role);
    if (status.unreachable.contains(host.name))
        details << NewHostDialog::tr("unreachable");
    return QStringLiteral("%1 (%2)").arg(host.name, details.join(QStringLiteral(", ")));
}

} // namespace

NewHostDialog::NewHostDialog(Workspace &workspace, Task task, const QString &selected, QWidget *parent)
    : OperationFrame(workspace,
                     {task == Task::AddReplica ? tr("Add replica") : tr("Replace host"), QStringLiteral("scaling.md"),
                      tr("&Review changes"), tr("No host is changed until you deploy.")},
                     parent),
      name_(new QLineEdit),
      address_(new QLineEdit),
      user_(new QLineEdit),
      check_(new QPushButton(tr("C&heck host"))),
      state_(new StateIcon),
      status_(textLabel()),
      switchover_(addButton(tr("&Switchover…")))
{
    resize(920, 0); // wide enough for a host key question
    reserveHeight();
    status_->setTextInteractionFlags(Qt::TextSelectableByMouse);
    fillForm(task, selected);
    auto *statusRow = new QHBoxLayout;
    statusRow->addWidget(state_, 0, Qt::AlignTop);
    statusRow->addWidget(status_, 1);
    inputs()->addRow(statusRow);

    connect(check_, &QPushButton::clicked, this, &NewHostDialog::checkHost);
    connect(switchover_, &QPushButton::clicked, this, &NewHostDialog::switchoverRequested);
    connect(&workspace.monitor, &ClusterMonitor::changed, this, &NewHostDialog::refresh);
    suggestHost();
    address_->setFocus();
}

void NewHostDialog::fillForm(Task task, const QString &selected)
{
    const auto addRow = [this](const QString &text, QWidget *field, QWidget *beside = nullptr) {
        auto *label = new QLabel(text);
        label->setBuddy(field);
        field->setAccessibleName(QString(text).remove(QLatin1Char('&')));
        auto *row = new QHBoxLayout;
        row->addWidget(field, 1);
        if (beside != nullptr)
            row->addWidget(beside);
        inputs()->addRow(label, row);
    };
    if (task == Task::ReplaceHost) {
        const ClusterStatus &status = workspace().monitor.status();
        replaced_ = new QComboBox;
        for (const Host &host : project().hosts)
            replaced_->addItem(replacementChoice(host, status), host.name);
        replaced_->setCurrentIndex(std::max(0, replaced_->findData(hostToReplace(project(), status, selected))));
        addRow(tr("Host to re&place"), replaced_);
        connect(replaced_, &QComboBox::currentIndexChanged, this, &NewHostDialog::suggestHost);
    }
    addRow(task == Task::AddReplica ? tr("&Name") : tr("&New name"), name_);
    addRow(tr("SSH &user"), user_);
    user_->setPlaceholderText(project().ssh.user.isEmpty() ? tr("From ~/.ssh/config") : project().ssh.user);
    address_->setPlaceholderText(tr("IP address or host name"));
    if (std::ranges::any_of(project().hosts, [](const Host &host) { return !host.clusterAddress.isEmpty(); })) {
        clusterAddress_ = new QLineEdit;
        clusterAddress_->setPlaceholderText(tr("Used by other hosts (default: SSH address)"));
        addRow(tr("&Address"), address_);
        addRow(tr("&Cluster address"), clusterAddress_, check_);
    } else {
        addRow(tr("&Address"), address_, check_);
    }
    disks_ = new NewHostDisks(project().disks.mountPoints, *inputs(), this);
    connect(disks_, &NewHostDisks::changed, this, &NewHostDialog::refresh);
    for (const QLineEdit *field : {name_, user_, address_, clusterAddress_}) {
        if (field != nullptr)
            connect(field, &QLineEdit::textChanged, this, &NewHostDialog::forgetCheck);
    }
}

QString NewHostDialog::replaced() const
{
    return replaced_ == nullptr ? QString() : replaced_->currentData().toString();
}

Host NewHostDialog::enteredHost() const
{
    Host host = suggestedHost(project(), replaced());
    host.name = name_->text().trimmed();
    host.address = address_->text().trimmed();
    host.clusterAddress = clusterAddress_ == nullptr ? QString() : clusterAddress_->text().trimmed();
    const QString user = user_->text().trimmed();
    host.ssh.user = user == project().ssh.user ? QString() : user;
    return host;
}

void NewHostDialog::suggestHost()
{
    const Host host = suggestedHost(project(), replaced());
    if (!name_->isModified())
        name_->setText(host.name);
    if (!user_->isModified())
        user_->setText(project().sshOf(host).user);
    forgetCheck();
}

void NewHostDialog::forgetCheck()
{
    ++input_;
    checkAgain_ = false;
    work_.requestStop();
    facts_.reset();
    disks_->reset(!mountPointsToFormat(project(), enteredHost()).isEmpty());
    showStatus(State::Waiting, tr("Enter the address of the new host and check it."));
}

void NewHostDialog::checkHost()
{
    if (work_.isRunning()) {
        checkAgain_ = checkedInput_ != input_;
        return;
    }
    forgetCheck();
    const Host host = enteredHost();
    if (const std::optional<Finding> problem = newHostProblem(project(), host, replaced())) {
        showError({ErrorKind::Usage, problem->text, problem->hint, {}});
        return;
    }
    check_->setFocus(); // a question does not take the focus from a text field
    showStatus(State::Running, tr("Checking %1…").arg(host.address));
    const ClusterStatus &status = workspace().monitor.status();
    const bool compares =
        !mountPointsToFormat(project(), host).isEmpty() && !status.unreachable.contains(status.leader);
    checkedInput_ = input_;
    work_.start(
        [grown = withNewHost(project(), host, {}), added = host.name, reference = compares ? status.leader : QString(),
         factory = workspace().access().connect, knownHosts = workspace().access().knownHostsFile](
            const std::stop_token &stop) { return readNewHost(grown, added, reference, factory, knownHosts, stop); },
        [this](const Result<ClusterFacts> &facts) {
            if (checkedInput_ == input_)
                showFacts(facts);
            else if (checkAgain_)
                checkHost();
        });
}

void NewHostDialog::showFacts(const Result<ClusterFacts> &facts)
{
    if (!facts) {
        showError(facts.error());
        return;
    }
    const Host host = enteredHost();
    const HostFacts own = facts->value(host.name);
    std::optional<Error> error = unsuitableHost(project(), host, own);
    if (!error)
        error = disks_->offer(project(), host, *facts);
    if (error) {
        showError(*error);
        return;
    }
    facts_ = own;
    showStatus(State::Ok, tr("%1 is reachable: %2, %3 CPUs, %4 of memory")
                              .arg(host.name, own.os.prettyName, QString::number(own.cores), sizeText(own.memory)));
    if (actionButton()->isEnabled() && check_->hasFocus())
        actionButton()->setFocus();
}

void NewHostDialog::refresh()
{
    const ClusterStatus &status = workspace().monitor.status();
    const Host *old = project().findHost(replaced());
    OperationPreview preview;
    OperationForecast &forecast = preview.forecast.emplace();
    forecast.warn(scalingNotes(project(), status, replaced()));
    if (old != nullptr && !status.unreachable.contains(old->name)
        && (old->has(Role::Postgres) || old->has(Role::Haproxy)))
        forecast.downtime = tr("The clients of %1 are disconnected when it is removed").arg(old->name);
    const std::optional<ScalingBlocker> blocker = scalingBlocker(project(), status, replaced());
    if (blocker)
        preview.refusal = Error{ErrorKind::Blocked, blocker->what, blocker->next, {}};
    switchover_->setVisible(blocker && blocker->needsSwitchover);
    if (!facts_)
        preview.obstacle = tr("Check the host first.");
    else if (disks_->devices().size() != mountPointsToFormat(project(), enteredHost()).size())
        preview.obstacle = tr("Select the disks first.");
    showPreview(preview);
    (actionButton()->isEnabled() ? actionButton() : check_)->setDefault(true); // neither changes a host
}

void NewHostDialog::showStatus(State state, const QString &text)
{
    state_->setState(state);
    status_->setText(text);
    refresh();
}

void NewHostDialog::showError(const Error &error)
{
    Error shown = error;
    shown.what = sentence(withNewHost(project(), enteredHost(), {}), error.what);
    showStatus(error.kind == ErrorKind::Cancelled ? State::Waiting : State::Problem, troubleText(shown));
}

void NewHostDialog::confirmed(const Consent & /*consent*/)
{
    if (!facts_)
        return;
    Host host = enteredHost();
    host.devices = disks_->devices();
    const QString old = replaced();
    const bool isRunning = !old.isEmpty() && !workspace().monitor.status().unreachable.contains(old);
    workspace().document.edit(
        old.isEmpty() ? tr("Add replica %1").arg(host.name) : tr("Replace %1 with %2").arg(old, host.name), {},
        [&](Project &edited) {
            edited = isRunning ? withSuccessor(edited, host, old) : withNewHost(edited, host, old);
            for (const Repository &repository : repositoriesOn(edited, host))
                useBackupHost(edited, repository.number, host.name, {{host.name, *facts_}});
        });
    workspace().knowledge.setAnswer(host.name, *facts_);
    accept();
    if (isRunning)
        Q_EMIT replacementRequested(old, host.name);
    else
        Q_EMIT reviewRequested();
}

void NewHostDialog::reject()
{
    forgetCheck();
    closeBehind(work_, *this);
}

} // namespace howdah::ui
