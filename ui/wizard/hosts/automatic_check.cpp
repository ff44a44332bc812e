#include "ui/wizard/hosts/automatic_check.h"

#include "core/project/layout/disk_layout.h"
#include "core/record/local_origin.h"

#include <QApplication>
#include <QLineEdit>

#include <algorithm>
#include <utility>

namespace howdah::ui {

namespace {

constexpr int recheckDelay = 800; // milliseconds

bool haveSameLogin(const Project &before, const Project &now, const Host &host)
{
    const Host *old = before.findHost(host.name);
    return old != nullptr && old->address == host.address && before.sshOf(*old) == now.sshOf(host);
}

bool haveSameDisks(const Project &before, const Project &now, const QString &name)
{
    const Host *old = before.findHost(name);
    const Host *host = now.findHost(name);
    return before.disks == now.disks && before.postgres.dataParent == now.postgres.dataParent
           && externalDirectories(before) == externalDirectories(now)
           && (old == nullptr || host == nullptr || old->devices == host->devices);
}

bool isStale(const PreflightItem &item, const Project &checked, const Project &now)
{
    const auto is = [&](const char *check) { return item.check == QLatin1String(check); };
    if (is("disk") || is("wipe"))
        return item.verdict != Verdict::Ok && !haveSameDisks(checked, now, item.host);
    if (item.verdict != Verdict::Problem)
        return false;
    if (is("ports") || is("reach") || is("firewall"))
        return checked.postgres.port != now.postgres.port || checked.patroni != now.patroni || checked.etcd != now.etcd
               || checked.haproxy != now.haproxy || checked.security != now.security;
    if (is("bucket") || is("backup-path"))
        return checked.backup != now.backup;
    if (is("packages") || is("mirrors"))
        return checked.packages != now.packages || checked.postgres != now.postgres;
    if (!is("plan"))
        return false;
    Project compared = checked;
    compared.acceptedWarnings = now.acceptedWarnings;
    return compared != now;
}

bool canConnect(const ProjectDocument &document)
{
    const std::vector<Finding> &findings = document.findings();
    return !document.project().hosts.empty()
           && std::none_of(findings.begin(), findings.end(), [](const Finding &finding) {
                  const QString &field = finding.field;
                  return finding.severity == Severity::Problem
                         && (field.contains(QLatin1String("ssh."))
                             || (field.startsWith(QLatin1String("hosts["))
                                 && !field.contains(QLatin1String(".devices"))));
              });
}

} // namespace

AutomaticCheck::AutomaticCheck(Workspace &workspace, QWidget &page)
    : QObject(&page), workspace_(workspace), page_(page), timer_(this), previous_(workspace.document.project())
{
    timer_.setSingleShot(true);
    timer_.setInterval(recheckDelay);
    connect(&timer_, &QTimer::timeout, this, &AutomaticCheck::startIfReady);
    connect(&workspace.document, &ProjectDocument::changed, this, &AutomaticCheck::followProject);
    connect(&workspace.check, &HostCheck::finished, this, [this] {
        removeStaleResults(); // the project may have changed while the check ran
        resume();
    });
}

void AutomaticCheck::checkAll()
{
    checkedId_ = workspace_.document.project().id;
    start({});
}

void AutomaticCheck::checkFirstTime()
{
    if (checkedId_ != workspace_.document.project().id && !workspace_.isBusy() && canConnect(workspace_.document))
        checkAll();
}

void AutomaticCheck::resume()
{
    if (checkedId_ == workspace_.document.project().id && (corrected_ || !changedHosts_.isEmpty()))
        timer_.start();
    else
        timer_.stop();
}

void AutomaticCheck::followProject()
{
    const Project &now = workspace_.document.project();
    const Project before = std::exchange(previous_, now);
    if (before.id != now.id)
        checkedId_.clear();
    QStringList refused;
    for (const Host &host : now.hosts) {
        const Host *old = before.findHost(host.name);
        const bool sameLogin = haveSameLogin(before, now, host);
        if (!sameLogin && workspace_.knowledge.answer(host.name).error)
            refused << host.name;
        if (!sameLogin)
            changedHosts_.insert(host.name);
        if (old == nullptr ? page_.isVisible()
                           : !sameLogin || old->roles != host.roles || old->clusterAddress != host.clusterAddress)
            corrected_ = true;
    }
    if (!refused.isEmpty())
        workspace_.knowledge.forget(refused);
    removeStaleResults();
    resume();
}

void AutomaticCheck::removeStaleResults()
{
    const Project &checked = workspace_.knowledge.checkedProject();
    const Project &now = workspace_.document.project();
    if (workspace_.knowledge.removeItems([&](const PreflightItem &item) { return isStale(item, checked, now); }))
        corrected_ = true;
}

void AutomaticCheck::startIfReady()
{
    // A host that another part of the window adds is checked there; a correction is checked from any step of the wizard.
    const QWidget *wizard = page_.parentWidget();
    const bool isWanted = page_.isVisible() || (corrected_ && wizard != nullptr && wizard->isVisible());
    if (!isWanted || !canConnect(workspace_.document))
        return;
    const auto *line = qobject_cast<const QLineEdit *>(page_.window()->focusWidget());
    const bool isTyping = line != nullptr && line->isModified();
    if (!isTyping && !changedHosts_.isEmpty())
        workspace_.check.requestStop(); // it uses the old settings, and may be waiting for a password
    if (isTyping || workspace_.isBusy() || QApplication::activeModalWidget() != nullptr) {
        timer_.start();
        return;
    }
    QMap<QString, Error> skipped;
    for (const Host &host : workspace_.document.project().hosts) {
        const std::optional<Error> error = workspace_.knowledge.answer(host.name).error;
        if (error && (error->kind == ErrorKind::Auth || error->kind == ErrorKind::HostKey)
            && !changedHosts_.contains(host.name))
            skipped.insert(host.name, *error);
    }
    start(skipped);
}

void AutomaticCheck::start(const QMap<QString, Error> &skipped)
{
    timer_.stop();
    changedHosts_.clear();
    corrected_ = false;
    const Project &project = workspace_.document.project();
    // An unreadable file is reported at its field; the hosts can be checked without it.
    const Secrets &secrets = workspace_.vault.secrets();
    PlanInputs inputs = readPlanInputs(project, secrets).value_or(PlanInputs{secrets, {}, {}});
    inputs.origin.overwriteUpTo = everyRevision; // stale files are no fault of a host; Review reports them
    workspace_.check.start(project, inputs, skipped);
}

} // namespace howdah::ui
