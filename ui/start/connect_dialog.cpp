#include "ui/start/connect_dialog.h"

#include "core/adopt/adoption.h"
#include "core/cluster/discovery/running_balancer.h"
#include "core/facts/gather.h"
#include "core/facts/host/haproxy_instance.h"
#include "core/platform/platform.h"
#include "core/workflow/pull/merge_secrets.h"
#include "ui/document/questions/question_stack.h"
#include "ui/document/sentence.h"
#include "ui/start/path_field.h"
#include "ui/start/summary_view.h"
#include "ui/widgets/forms/form.h"
#include "ui/widgets/inline_question.h"
#include "ui/widgets/screen_room.h"
#include "ui/widgets/text.h"

#include <QCheckBox>
#include <QDialogButtonBox>
#include <QLineEdit>
#include <QPushButton>
#include <QRegularExpression>
#include <QSpinBox>
#include <QStackedWidget>
#include <QVBoxLayout>

namespace howdah::ui {

namespace {

QSpinBox *portField(int value, int least)
{
    auto *field = new QSpinBox;
    field->setRange(least, 65535);
    field->setValue(value);
    field->setMaximumWidth(120);
    return field;
}

/// Stores no secret; the notes name those that cannot be recovered.
Result<Pulled> askMember(const Access &access, const PullSource &source, const std::stop_token &stop)
{
    Result<Pulled> pulled = pullProject(source, access.connect, stop);
    if (!pulled || pulled->facts.isEmpty())
        return pulled;
    const Secrets stored = access.secrets->load(pulled->project.id).value_or(Secrets());
    if (const Result<> same = requireSameCluster(*pulled, stored, access.secrets->name()); !same)
        return fail(same.error());
    if (!source.withSecrets)
        return pulled;
    const Result<MergedSecrets> merged = mergeSecrets(*pulled, stored);
    if (!merged)
        return fail(merged.error());
    pulled->notes += merged->notes;
    return pulled;
}

/// Each in the way of `member`. Those that a stop keeps from answering stay possible.
Result<Pulled> askPossibleBalancers(Pulled running, const TransportFactory &connect, HostAddress member,
                                    const std::stop_token &stop)
{
    FactRequest request;
    askForHaproxy(running.project.cluster, request);
    while (!running.possibleBalancers.isEmpty() && !stop.stop_requested()) {
        const QString address = running.possibleBalancers.first();
        member.name = address;
        member.address = address;
        const Result<std::unique_ptr<Transport>> transport = connect(member, stop);
        const Result<HostFacts> facts =
            transport ? gatherFacts(address, request, **transport, stop) : fail(transport.error());
        if (!facts && stop.stop_requested())
            break;
        running.possibleBalancers.removeFirst();
        if (facts)
            takeBalancer(running, address, *facts);
        else
            running.notes
                << ConnectDialog::tr(
                       "Could not determine whether %1 is a load balancer. If it is, add it on the Hosts page. %2")
                       .arg(address, facts.error().what);
    }
    return running;
}

QStringList splitAddresses(const QString &text)
{
    return text.split(QRegularExpression(QStringLiteral("[\\s,;]+")), Qt::SkipEmptyParts);
}

/// `hosts` has all addresses, as they were typed.
Result<Pulled> askServers(const TransportFactory &connect, const HostAddress &hosts, int port,
                          const std::stop_token &stop)
{
    AdoptionWish wish{splitAddresses(hosts.address)};
    wish.ssh = {hosts.user, hosts.port, hosts.keyFile, hosts.jumpHost};
    wish.port = port;
    const Result<Adoption> found = readForAdoption(wish, connect, hosts.knownHostsFile, stop);
    if (!found)
        return fail(found.error());
    QStringList obstacles;
    for (const Error &obstacle : found->obstacles)
        obstacles << obstacle.what + QLatin1Char('\n') + obstacle.hint;
    if (!obstacles.isEmpty())
        return fail(ErrorKind::Blocked, ConnectDialog::tr("The server cannot be adopted in its current state"),
                    obstacles.join(QStringLiteral("\n\n")));
    return Pulled{{found->project, found->notes}};
}

} // namespace

ConnectDialog::ConnectDialog(Workspace &workspace, QWidget *parent, Aim aim)
    : QDialog(parent),
      workspace_(workspace),
      takesOver_(aim == Aim::TakeOver),
      address_(new QLineEdit),
      user_(new QLineEdit),
      port_(portField(0, 0)),
      key_(new PathField(tr("private key"), tr("All files (*)"))),
      jump_(new QLineEdit),
      service_(portField(takesOver_ ? 5432 : 8008, 1)),
      withSecrets_(new QCheckBox(tr("Copy the cluster's &secrets to this computer"), this)),
      result_(new QStackedWidget),
      hint_(textLabel()),
      failure_(new InlineQuestion(Tone::Problem)),
      balancers_(new InlineQuestion(Tone::Accent)),
      summary_(new SummaryView(tr("Findings"), tr("Notes")))
{
    setProperty("helpTopic", aim == Aim::Watch ? QStringLiteral("team.md") : QStringLiteral("take-over.md"));
    setWindowTitle(takesOver_ ? tr("Adopt a server") : tr("Connect to a running cluster"));
    setWindowModality(Qt::WindowModal);
    resizeWithinScreen(*this, 860, 680);
    hint_->setAlignment(Qt::AlignCenter);
    hint_->setForegroundRole(QPalette::PlaceholderText);
    auto *failurePage = new QWidget;
    auto *failureColumn = new QVBoxLayout(failurePage);
    failureColumn->setContentsMargins(0, 0, 0, 0);
    failureColumn->addWidget(failure_);
    failureColumn->addStretch(1);
    result_->addWidget(hint_);
    result_->addWidget(failurePage);
    result_->addWidget(summary_);

    auto *buttons = new QDialogButtonBox(this); // a default button must know its dialog
    go_ = buttons->addButton(tr("Co&nnect"), QDialogButtonBox::ActionRole);
    go_->setDefault(true);
    auto *cancel = buttons->addButton(tr("Cancel"), QDialogButtonBox::RejectRole);
    cancel->setAutoDefault(false);
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins(16, 16, 16, 14);
    column->setSpacing(12);
    column->addWidget(makeForm());
    column->addWidget(new QuestionStack(workspace_.interaction));
    column->addWidget(balancers_);
    column->addWidget(result_, 1);
    column->addWidget(buttons);

    QPushButton *look = balancers_->addButton(tr("Check for &load balancers"));
    look->setAutoDefault(false);

    connect(look, &QPushButton::clicked, this, &ConnectDialog::lookForBalancers);
    connect(go_, &QPushButton::clicked, this, &ConnectDialog::go);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    const auto typed = [this] {
        if (phase_ != Phase::Running)
            setPhase(Phase::Asking);
    };
    for (QLineEdit *field : {address_, user_, jump_})
        connect(field, &QLineEdit::textChanged, this, typed);
    for (QSpinBox *field : {port_, service_})
        connect(field, &QSpinBox::valueChanged, this, typed);
    connect(withSecrets_, &QCheckBox::toggled, this, typed);
    connect(key_, &PathField::pathChanged, this, typed);
    setPhase(Phase::Asking);
    address_->setFocus();
}

QWidget *ConnectDialog::makeForm()
{
    auto *form = new Form;
    form->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed); // a question below it takes the room of the hint
    address_->setPlaceholderText(QStringLiteral("pg1.example.net"));
    user_->setPlaceholderText(tr("from ~/.ssh/config"));
    jump_->setPlaceholderText(tr("none, or from ~/.ssh/config"));
    key_->setPlaceholder(tr("SSH agent, or from ~/.ssh/config"));
    port_->setSpecialValueText(tr("default"));
    if (takesOver_)
        form->addField(QStringLiteral("address"), tr("&Addresses"), address_,
                       tr("The primary, its standbys and any hosts for new replicas, separated by spaces."));
    else
        form->addField(QStringLiteral("address"), tr("&Address of a member"), address_,
                       tr("Any database host in the cluster. The other members are discovered from it."));
    form->addField(QStringLiteral("user"), tr("SSH &user"), user_);
    form->addField(QStringLiteral("key"), tr("Private &key"), key_);
    form->addField(QStringLiteral("port"), tr("SSH &port"), port_);
    form->addField(QStringLiteral("jump"), tr("&Jump host"), jump_);
    form->addField(QStringLiteral("rest"), takesOver_ ? tr("Postg&reSQL port") : tr("Patroni &REST API port"),
                   service_);
    withSecrets_->setToolTip(tr("For a cluster that Howdah deployed. You need the secrets to deploy or switch over."));
    form->addWideField(QStringLiteral("secrets"), withSecrets_);
    withSecrets_->setHidden(takesOver_);
    return form;
}

HostAddress ConnectDialog::hostAddress() const
{
    HostAddress host;
    host.name = address_->text().trimmed();
    host.address = host.name;
    host.port = port_->value();
    host.user = user_->text().trimmed();
    host.keyFile = key_->path();
    host.jumpHost = jump_->text().trimmed();
    host.knownHostsFile = workspace_.access().knownHostsFile;
    return host;
}

void ConnectDialog::go()
{
    switch (phase_) {
    case Phase::Asking: start(); return;
    case Phase::Running:
        work_.requestStop();
        go_->setEnabled(false); // until it has stopped
        return;
    case Phase::Found: break;
    }
    const Pulled pulled = found_;
    const bool hasSecrets = withSecrets_->isChecked() && !pulled.facts.isEmpty();
    accept();
    Q_EMIT connected(pulled.project);
    if (hasSecrets)
        workspace_.vault.rewrite(secretsMerger(pulled));
}

void ConnectDialog::start()
{
    if (work_.isRunning() || address_->text().trimmed().isEmpty())
        return;
    setPhase(Phase::Running);
    const PullSource source{hostAddress(), {}, service_->value(), withSecrets_->isChecked()};
    work_.start(
        [adopts = takesOver_, access = workspace_.access(), source,
         port = service_->value()](const std::stop_token &stop) {
            return adopts ? askServers(access.connect, source.member, port, stop) : askMember(access, source, stop);
        },
        [this](const Result<Pulled> &result) { showResult(result); });
}

void ConnectDialog::lookForBalancers()
{
    setPhase(Phase::Running);
    hint_->setText(tr("Inspecting %1…").arg(found_.possibleBalancers.join(QStringLiteral(", "))));
    work_.start([running = found_, factory = workspace_.access().connect, host = hostAddress()](
                    const std::stop_token &stop) { return askPossibleBalancers(running, factory, host, stop); },
                [this](const Result<Pulled> &result) {
                    showResult(result);
                    if (!found_.possibleBalancers.isEmpty())
                        balancers_->setDetail(tr("The check was stopped before it finished. Nothing was changed."));
                });
}

void ConnectDialog::setPhase(Phase phase)
{
    phase_ = phase;
    balancers_->setVisible(phase == Phase::Found && !found_.possibleBalancers.isEmpty());
    const bool running = phase == Phase::Running;
    for (QWidget *field : std::initializer_list<QWidget *>{address_, user_, port_, key_, jump_, service_, withSecrets_})
        field->setEnabled(!running);
    const QString open = takesOver_ ? tr("&Open as a project") : tr("&Open read-only");
    go_->setText(running ? tr("Stop") : phase == Phase::Found ? open : tr("Co&nnect"));
    go_->setEnabled(running || !address_->text().trimmed().isEmpty());
    if (phase == Phase::Found)
        return;
    hint_->setText(running ? tr("Inspecting %1…").arg(address_->text().trimmed())

                   : takesOver_
                       ? tr("Howdah inspects the servers as root over SSH. Nothing is changed until you deploy.")
                       : tr("Howdah reads the cluster's configuration as root over SSH. Nothing is changed."));
    result_->setCurrentIndex(0);
}

void ConnectDialog::showResult(const Result<Pulled> &result)
{
    setPhase(Phase::Asking);
    if (!result) {
        if (result.error().kind == ErrorKind::Cancelled)
            return;
        Project typed; // the hosts are named by their addresses, which keep their case
        for (const QString &address : splitAddresses(address_->text()))
            typed.hosts.emplace_back().name = address;
        failure_->setHeadline(sentence(typed, result.error().what));
        failure_->setDetail(result.error().hint);
        failure_->setEvidence(result.error().evidence);
        result_->setCurrentIndex(1);
        address_->setFocus();
        return;
    }
    found_ = *result;
    balancers_->setHeadline(
        tr("Is a load balancer running on %1?").arg(found_.possibleBalancers.join(QStringLiteral(", "))));
    balancers_->setDetail(tr("An address in the cluster’s access rules could be a load balancer or a client. Howdah "
                             "can check as root over SSH without changing anything."));
    summary_->setContent(result->project, result->notes);
    result_->setCurrentIndex(2);
    setPhase(Phase::Found);
    go_->setFocus();
}

void ConnectDialog::done(int result)
{
    work_.requestStop();
    QDialog::done(result);
}

} // namespace howdah::ui
