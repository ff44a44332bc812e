#include "ui/wizard/hosts/hosts_page.h"
#include "ui/document/fixed_setting.h"

#include "ui/document/questions/question_stack.h"
#include "ui/theme/icons.h"
#include "ui/widgets/forms/fold.h"
#include "ui/widgets/forms/open_editor.h"
#include "ui/wizard/hosts/access_form.h"
#include "ui/wizard/hosts/automatic_check.h"
#include "ui/wizard/hosts/details/changed_key_card.h"
#include "ui/wizard/hosts/details/details_card.h"
#include "ui/wizard/hosts/findings_line.h"
#include "ui/wizard/hosts/host_edits.h"
#include "ui/wizard/hosts/host_table.h"
#include "ui/wizard/hosts/paste_hosts_dialog.h"
#include "ui/wizard/hosts/popover.h"
#include "ui/wizard/hosts/reach/reach_card.h"
#include "ui/wizard/hosts/reach/reach_model.h"
#include "ui/wizard/hosts/ssh_form.h"

#include <QApplication>
#include <QClipboard>
#include <QKeyEvent>
#include <QPushButton>
#include <QSplitter>
#include <QTableView>
#include <QVBoxLayout>

#include <algorithm>

namespace howdah::ui {

HostsPage::HostsPage(Workspace &workspace, QWidget *parent)
    : Page(tr("Hosts"), {}, parent),
      workspace_(workspace),
      automatic_(new AutomaticCheck(workspace, *this)),
      access_(new AccessForm(workspace.document)),
      table_(new HostTable(workspace)),
      questions_(new QuestionStack(workspace.interaction)),
      changedKey_(new ChangedKeyCard(workspace)),
      reach_(new ReachCard(workspace)),
      reachFold_(new Fold({}, reach_)),
      details_(new DetailsCard),
      check_(new QPushButton(icon(QStringLiteral("view-refresh")), tr("Check h&osts")))
{
    fixOnceDeployed(*access_->focusProxy(), workspace); // the cluster name
    SshForm::labelFields();
    buildHead();
    buildBody();
    connect(&workspace.document, &ProjectDocument::changed, this, &HostsPage::followProject);
    connect(&workspace.knowledge, &HostKnowledge::changed, this, &HostsPage::showDetails);
    connect(&workspace.knowledge, &HostKnowledge::changed, this, &HostsPage::followReach);
    connect(&workspace.check, &HostCheck::runningChanged, this, &HostsPage::followCheck);
    connect(&workspace.check, &HostCheck::finished, this, &HostsPage::showFirstProblem);
    connect(&workspace.deployment, &Deployment::started, this, &HostsPage::followCheck);
    connect(&workspace.deployment, &Deployment::finished, this, &HostsPage::followCheck);
    followProject();
    setFocusProxy(access_);
}

HostsPage::~HostsPage()
{
    // Children report focus and selection changes while they are destroyed, when this is no longer a HostsPage.
    for (QObject *child : findChildren<QObject *>())
        child->disconnect(this);
}

void HostsPage::buildHead()
{
    const auto add = [this](const char *name, const char *picture, const QString &text) {
        auto *button = new QPushButton(icon(QLatin1String(picture)), text);
        button->setObjectName(QLatin1String(name));
        button->setAutoDefault(false);
        addToHead(button);
        return button;
    };
    connect(add("add", "list-add", tr("&Add host")), &QPushButton::clicked, this, &HostsPage::addHost);
    connect(add("paste", "edit-paste", tr("Add seve&ral…")), &QPushButton::clicked, this,
            [this] { openPasteDialog({}); });
    connect(add("import", "document-import", tr("&Import…")), &QPushButton::clicked, this, &HostsPage::importRequested);
    check_->setObjectName(QStringLiteral("check"));
    check_->setAutoDefault(true); // Enter in the last address moves here
    addToHead(check_);
    check_->setMinimumWidth(check_->sizeHint().width()); // the buttons beside it stay in place when it becomes Stop
    connect(check_, &QPushButton::clicked, this, &HostsPage::toggleCheck);
}

void HostsPage::buildBody()
{
    auto *cards = new QWidget;
    cards->setFocusProxy(check_); // where the focus goes when the last question is answered
    auto *results = new QSplitter(Qt::Horizontal);
    results->addWidget(reach_);
    results->addWidget(details_);
    details_->setMinimumWidth(390); // a key fingerprint cannot wrap
    results->setStretchFactor(0, 5);
    results->setStretchFactor(1, 3);
    results->setChildrenCollapsible(false);
    results->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Ignored); // a question takes its space from here only
    auto *stack = new QVBoxLayout(cards);
    stack->setContentsMargins(0, 0, 0, 0);
    stack->setSpacing(10);
    stack->addWidget(questions_);
    stack->addWidget(changedKey_);
    stack->addWidget(reachFold_, 0, Qt::AlignLeft);
    stack->addWidget(results, 1);

    auto *top = new QVBoxLayout;
    top->setSpacing(4);
    body()->addLayout(top);
    top->addWidget(access_);
    top->addWidget(new FindingsLine(workspace_.document));
    top->addWidget(table_);
    body()->addWidget(cards, 1);
    table_->attach(access_->lastField());

    connect(table_, &HostTable::optionsRequested, this, &HostsPage::openOptions);
    connect(table_, &HostTable::listPasted, this, &HostsPage::pasteHosts);
    connect(table_, &HostTable::lastAddressEntered, this, [this] {
        check_->setFocus();
        automatic_->checkFirstTime();
    });
    connect(table_, &HostTable::removalRequested, this, [this](int row) {
        takeTyped(*window());
        workspace_.document.edit(tr("Remove host"), {}, [row](Project &project) { removeHosts(project, {row}); });
    });
    connect(table_, &HostTable::rowSelected, this, [this] {
        shown_ = Shown::Host;
        showDetails();
    });
    connect(reach_, &ReachCard::cellChosen, this, [this] {
        shown_ = Shown::Cell;
        showDetails();
    });
    connect(questions_, &QuestionStack::changed, this, [this] { table_->setCurrentRow(rowOf(questions_->host())); });
    connect(changedKey_, &ChangedKeyCard::changed, this, [this] { table_->setCurrentRow(rowOf(changedKey_->host())); });
    questions_->offerOtherAccess();
    connect(questions_, &QuestionStack::otherAccessWanted, this, &HostsPage::openAccess);
    connect(changedKey_, &ChangedKeyCard::checkRequested, this, &HostsPage::toggleCheck);
}

void HostsPage::followProject()
{
    const std::size_t now = workspace_.document.project().hosts.size();
    if (form_ != nullptr && now != hosts_)
        form_->closeDown(); // its row may be another host's
    hosts_ = now;
    details_->setVisible(hosts_ > 0);
    fitTable();
    followCheck();
    followReach();
}

/// The table of connections opens by itself for a blocked port, and is not offered before a check.
void HostsPage::followReach()
{
    bool isBlocked = false;
    // The first row is this computer, whose failed logins the table of hosts reports.
    for (int row = 1; row < reach_->model()->rowCount(); ++row)
        isBlocked = isBlocked || reach_->model()->hasProblem(row);
    const bool isChecked = isBlocked || (hosts_ > 0 && workspace_.knowledge.checkedAt().isValid());
    reachFold_->setText(isBlocked ? tr("Connectivity: blocked ports") : tr("Connectivity"));
    reachFold_->setVisible(isChecked);
    if (std::exchange(wasBlocked_, isBlocked) != isBlocked || !isChecked)
        reachFold_->setChecked(isBlocked);
}

void HostsPage::followCheck()
{
    const bool running = workspace_.check.isRunning();
    const bool deploying = workspace_.deployment.isRunning();
    check_->setText(running ? tr("St&op") : tr("Check h&osts"));
    check_->setIcon(icon(running ? QStringLiteral("media-playback-stop") : QStringLiteral("view-refresh")));
    check_->setEnabled(running || (hosts_ > 0 && !deploying));
    check_->setToolTip(deploying     ? tr("A deployment is running and checks the hosts itself.")
                       : hosts_ == 0 ? tr("Add a host first.")
                                     : tr("Checking the hosts changes nothing on them."));
    showDetails();
}

void HostsPage::toggleCheck()
{
    if (workspace_.check.isRunning()) {
        workspace_.check.requestStop();
        return;
    }
    if (!check_->isEnabled())
        return;
    takeTyped(*window());
    if (const int empty = firstEmptyRow(workspace_.document.project()); empty >= 0)
        table_->focusAddress(empty);
    else
        automatic_->checkAll();
}

void HostsPage::addHost()
{
    takeTyped(*window());
    workspace_.document.edit(tr("Add host"), {}, [](Project &project) { addEmptyMember(project); });
    table_->focusAddress(static_cast<int>(hosts_) - 1);
}

void HostsPage::addHosts(const std::vector<ListedHost> &hosts)
{
    int last = -1;
    workspace_.document.edit(tr("Add hosts"), {}, [&](Project &project) {
        for (const ListedHost &host : hosts)
            last = howdah::ui::addHost(project, host);
    });
    const int empty = firstEmptyRow(workspace_.document.project());
    table_->focusAddress(empty >= 0 ? empty : last);
}

void HostsPage::pasteHosts()
{
    takeTyped(*window());
    const QString text = QApplication::clipboard()->text();
    const HostList list = parseHostList(text);
    if (list.hosts.empty() || !list.errors.empty())
        openPasteDialog(text);
    else
        addHosts(list.hosts);
}

void HostsPage::openPasteDialog(const QString &text)
{
    takeTyped(*window());
    auto *dialog = new PasteHostsDialog(workspace_.document.project(), this);
    dialog->setText(text);
    connect(dialog, &PasteHostsDialog::hostsGiven, this, &HostsPage::addHosts);
    dialog->open();
}

void HostsPage::openOptions(int row)
{
    if (form_ != nullptr)
        form_->closeDown();
    const QWidget *button = table_->optionsButton(row);
    form_ = new Popover(this, new SshForm(workspace_.document, row), button->accessibleName());
    form_->popUp(button, button->rect());
}

void HostsPage::showDetails()
{
    const QModelIndex cell = reach_->view()->currentIndex();
    if (shown_ == Shown::Cell && cell.isValid()) {
        details_->display(
            reachDetails(workspace_, reach_->model()->source(cell.row()), reach_->model()->target(cell.column())));
        return;
    }
    if (table_->currentRow() < static_cast<int>(workspace_.document.project().hosts.size()))
        details_->display(hostDetails(workspace_, table_->currentRow()));
}

void HostsPage::showFirstProblem()
{
    const auto hasProblem = [this](int row) { return situationOf(workspace_, row).state == State::Problem; };
    if (hosts_ == 0 || hasProblem(table_->currentRow()))
        return;
    for (int row = 0; row < static_cast<int>(hosts_); ++row) {
        if (hasProblem(row)) {
            table_->setCurrentRow(row);
            return;
        }
    }
}

void HostsPage::fitTable()
{
    const int most = std::max(table_->heightForRows(4), height() * 2 / 5);
    table_->setFixedHeight(std::min(table_->heightForRows(std::max(1, static_cast<int>(hosts_))), most));
}

int HostsPage::rowOf(const QString &name) const
{
    const Project &project = workspace_.document.project();
    const Host *host = name.isEmpty() ? nullptr : project.findHost(name);
    return host == nullptr ? -1 : static_cast<int>(host - project.hosts.data());
}

void HostsPage::openAccess(const QString &name)
{
    if (workspace_.check.isRunning()) {
        // The other hosts would ask for the same password. A form closes when it loses the focus, so it waits until no question can come.
        connect(
            &workspace_.check, &HostCheck::finished, this, [this, name] { openAccess(name); },
            Qt::SingleShotConnection);
        workspace_.check.requestStop();
        return;
    }
    const Host *host = workspace_.document.project().findHost(name);
    if (host != nullptr && (!host->ssh.user.isEmpty() || !host->ssh.key.isEmpty()))
        openOptions(rowOf(name));
    else
        access_->focusLogin();
}

void HostsPage::showEvent(QShowEvent *event)
{
    Page::showEvent(event);
    automatic_->resume();
    if (questions_->isAsking())
        questions_->setFocus();
    else if (workspace_.document.project().cluster.isEmpty() && !event->spontaneous())
        access_->setFocus();
}

void HostsPage::resizeEvent(QResizeEvent *event)
{
    Page::resizeEvent(event);
    fitTable();
    if (form_ != nullptr)
        form_->closeDown();
}

void HostsPage::keyPressEvent(QKeyEvent *event)
{
    if (event->matches(QKeySequence::Paste))
        pasteHosts();
    else
        Page::keyPressEvent(event);
}

} // namespace howdah::ui
