#include "ui/wizard/review/deploy_gate.h"

#include "core/base/task_table.h"
#include "core/cluster/config/setting_text.h"
#include "core/facts/postgres/unmet_settings.h"
#include "core/plan/restore/verified_restore.h"
#include "core/plan/summary/plan_summary.h"
#include "ui/document/open_checks.h"
#include "ui/document/sentence.h"
#include "ui/document/tasks.h"
#include "ui/widgets/forms/field_labels.h"
#include "ui/wizard/review/plan_items.h"

#include <QCoreApplication>

#include <algorithm>

namespace howdah::ui {

namespace {

struct Words {
    Q_DECLARE_TR_FUNCTIONS(howdah::ui::DeployGate)
};

Advice labeledHint(Advice hint)
{
    static_cast<QString &>(hint) = withFieldLabels(hint);
    return hint;
}

void addFindings(DeployGate &gate, const ProjectDocument &document)
{
    for (const Finding &finding : document.findings()) {
        const bool warning = finding.severity == Severity::Warning;
        const bool accepted = warning && document.project().acceptedWarnings.contains(finding.rule);
        GateItem item{warning ? State::Warning : State::Problem,
                      sentence(document.project(), finding.text),
                      labeledHint(finding.hint),
                      {},
                      accepted};
        item.field = finding.field;
        if (warning)
            item.rule = finding.rule;
        gate.items.push_back(item);
    }
}

/// No deployment restarts a member for a setting: whoever reads "nothing to do" must not take it for in force.
void addPendingRestarts(DeployGate &gate, const ClusterFacts &facts)
{
    QMap<QString, QStringList> members; // by setting
    for (const UnmetSetting &setting : settingsSeen(facts).unmet) {
        if (setting.why == UnmetSetting::Why::AwaitsRestart)
            members[settingText(setting)] << setting.member;
    }
    for (const auto &[setting, names] : members.asKeyValueRange())
        gate.items.push_back(
            {State::Warning,
             Words::tr("Pending restart of %1: %2").arg(names.join(QStringLiteral(", ")), setting),
             advise(Words::tr("Deployment does not restart members. Run %1."), {taskCommand(TaskId::RollingRestart)}),
             {},
             false});
}

void addPlan(DeployGate &gate, const ComparedPlan &compared)
{
    addPendingRestarts(gate, compared.facts);
    if (compared.error)
        gate.items.push_back({State::Problem, compared.error->what, compared.error->hint, {}, false});
    for (auto failure = compared.failures.cbegin(); failure != compared.failures.cend(); ++failure)
        gate.items.push_back({State::Unknown,
                              Words::tr("%1 is unreachable").arg(failure.key()),
                              joinAdvice({failure->what, failure->hint}, u'\n'),
                              {},
                              false});
    for (const Error &blocked : compared.plan.blocked)
        gate.items.push_back(
            {State::Problem,
             blocked.what,
             blocked.code == ErrorCode::staleFiles ? Advice(blocked.evidence) : labeledHint(blocked.hint),
             {},
             false});
    const auto addLoss = [&](const Loss &loss, const QString &hint) {
        gate.items.push_back({loss.isFormerDefault ? State::Warning : State::Problem,
                              (loss.hasCommits        ? Words::tr("Deployment erases %1")
                               : loss.isFormerDefault ? Words::tr("Deployment replaces %1")
                                                      : Words::tr("Deployment removes %1"))
                                  .arg(loss.what),
                              hint,
                              {},
                              false});
    };
    for (const Loss &loss : compared.plan.ownLosses)
        addLoss(loss, loss.facts.join(u' '));
    for (const howdah::Step &step : compared.plan.steps) {
        for (const Loss &loss : step.losses())
            addLoss(loss, restoresFromBackup(step)
                              ? Words::tr("Repair the backup repository and deploy again, or accept the data loss.")
                          : step.id.endsWith(u"/disks") && loss.hasCommits
                              ? Words::tr("You allowed erasing on the Disks page. Erasing cannot be undone.")
                              : loss.facts.join(u' '));
    }
    // Without buttons: these tasks follow the deployment, and a restart before it would stop writes for nothing.
    for (const PlanWarning &warning : planNotes(compared.plan))
        gate.items.push_back({State::Warning, warning.text, withTaskNames(labeledHint(warning.hint)), {}, false});
}

/// A warning that several hosts have is listed once.
void addCheckWarnings(DeployGate &gate, const Workspace &workspace)
{
    const Project &project = workspace.document.project();
    std::vector<PreflightItem> warnings;
    QMap<QString, QStringList> hosts;
    for (const OpenCheck &open : openChecks(workspace, Verdict::Warning)) {
        if (!hosts.contains(open.item.text))
            warnings.push_back(open.item);
        QStringList &names = hosts[open.item.text];
        if (open.item.check != u"bucket" && !open.item.text.contains(open.item.host))
            names << open.item.host;
    }
    for (const PreflightItem &warning : warnings) {
        const QString names = hosts.value(warning.text).join(QStringLiteral(", "));
        gate.items.push_back(
            {State::Warning,
             names.isEmpty() ? sentence(project, warning.text) : QStringLiteral("%1: %2").arg(names, warning.text),
             labeledHint(warning.hint),
             {},
             false});
    }
}

/// They lock nothing: what a check found may have been put right since, where this window does not see it.
void addFailedChecks(DeployGate &gate, const Workspace &workspace)
{
    const HostKnowledge &knowledge = workspace.knowledge;
    const Project &project = workspace.document.project();
    if (knowledge.isRefused(project.backup))
        gate.items.push_back(
            {State::Problem,
             Words::tr("The last bucket test failed"),
             Words::tr("Deployment would fail at the first backup. See the cause on the Backups page and test again."),
             {},
             false});
    for (const OpenCheck &open : openChecks(workspace, Verdict::Problem)) {
        const PreflightItem &check = open.item;
        const bool isOld = open.isOutdated;
        const QString text = sentence(project, check.text);
        const auto isSame = [&](const GateItem &item) { return item.text == text || item.text == check.text; };
        const bool isUnreached =
            check.check == QLatin1String("login") && gate.compared && gate.compared->failures.contains(check.host);
        if (isUnreached || std::any_of(gate.items.begin(), gate.items.end(), isSame))
            continue;
        QStringList detail{sentence(project, check.hint),
                           isOld ? Words::tr("This result may be out of date. Check again on the Hosts page.")
                                 : Words::tr("Found by the last check.")};
        detail.removeAll(QString());
        gate.items.push_back({isOld ? State::Warning : State::Problem,
                              text.contains(check.host) ? text : QStringLiteral("%1: %2").arg(check.host, check.text),
                              detail.join(QLatin1Char('\n')),
                              {},
                              false});
    }
}

QString staleBecause(const Workspace &workspace, const ComparedPlan &compared, const QDateTime &now)
{
    if (compared.hasExpired(now))
        return Words::tr("The comparison is more than 15 minutes old; the hosts may have changed.");
    if (workspace.hasChangedHostsSince(compared.when))
        return Words::tr("The hosts have been changed since the last comparison.");
    if (workspace.hasChangedDesignSince(compared.project))
        return Words::tr("The project has changed since the last comparison.");
    if (!workspace.vault.agreesWith(compared.inputs.secrets))
        return Words::tr(
            "Passwords or certificates have been changed, here or by another program, since the last comparison.");
    return {};
}

QString closedBecause(const Workspace &workspace, const DeployGate &gate)
{
    const ComparedPlan *compared = gate.compared.get();
    if (workspace.deployment.isRunning())
        return Words::tr("A deployment is running.");
    if (workspace.comparison.isRunning())
        return Words::tr("A comparison is running.");
    if (workspace.document.hasProblems())
        return Words::tr("The project has problems. Fix them first.");
    const auto missing = workspace.missingSecrets().size();
    if (missing > 0)
        return missing == 1 ? Words::tr("1 secret is missing.")
                            : Words::tr("%n secrets are missing.", nullptr, static_cast<int>(missing));
    // A password that is on a host and nowhere else is lost with this window.
    if (workspace.vault.status() != SecretVault::Status::Open)
        return workspace.vault.isRead() ? Words::tr("The secrets are not stored yet.")
                                        : Words::tr("The secrets are locked.");
    if (compared == nullptr)
        return Words::tr("Compare with the hosts first.");
    if (!compared->isComplete())
        return compared->failures.isEmpty() ? Words::tr("Could not create the plan.")
                                            : Words::tr("Some hosts are unreachable.");
    if (!compared->plan.blocked.empty())
        return Words::tr("Resolve the blockers before you deploy.");
    if (!gate.stale.isEmpty())
        return Words::tr("Compare again before you deploy.");
    const auto open = std::count_if(gate.items.begin(), gate.items.end(),
                                    [](const GateItem &item) { return !item.rule.isEmpty() && !item.accepted; });
    if (open > 0)
        return open == 1 ? Words::tr("1 warning must be fixed or accepted.")
                         : Words::tr("%n warnings must be fixed or accepted.", nullptr, static_cast<int>(open));
    return {};
}

} // namespace

DeployGate deployGate(const Workspace &workspace, const QDateTime &now)
{
    DeployGate gate;
    if (const std::shared_ptr<const ComparedPlan> latest = workspace.comparison.latest()) {
        gate.stale = staleBecause(workspace, *latest, now);
        if (!workspace.hasChangedHostsSince(latest->when))
            gate.compared = latest;
    }
    if (const ComparedPlan *compared = gate.compared.get()) {
        gate.losses = static_cast<int>(compared->plan.losses().size());
        gate.nothingToDo = compared->isComplete() && compared->plan.isEmpty();
        addPlan(gate, *compared);
    }
    addFindings(gate, workspace.document);
    addFailedChecks(gate, workspace);
    addCheckWarnings(gate, workspace);
    for (const QString &label : workspace.missingSecrets())
        gate.items.push_back({State::NeedsYou,
                              Words::tr("Missing: %1").arg(label),
                              Words::tr("Enter repository keys on the Backups page, the credentials of alert receivers "
                                        "on the Alerting page, the LDAP password under Databases, and other "
                                        "passwords on the PostgreSQL or Network page."),
                              {},
                              false});
    std::stable_sort(gate.items.begin(), gate.items.end(),
                     [](const GateItem &one, const GateItem &other) { return one.state < other.state; });
    gate.reason = closedBecause(workspace, gate);
    gate.open = gate.reason.isEmpty();
    if (gate.open)
        gate.reason = gate.nothingToDo  ? Words::tr("The hosts match the project. Only the verification will run.")
                      : gate.losses > 0 ? Words::tr("You will be asked to confirm what will be lost.")
                                        : Words::tr("You will be asked to confirm the deployment.");
    return gate;
}

} // namespace howdah::ui
