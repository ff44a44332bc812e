#include "ui/document/open_checks.h"

#include "core/plan/summary/plan_summary.h"
#include "core/platform/platform.h"
#include "ui/document/tested_repositories.h"

#include <algorithm>

namespace howdah::ui {

namespace {

/// The checks that need only what a comparison gathers.
bool isRepeatable(const PreflightItem &item)
{
    static const QStringList checks =
        QStringLiteral("os memory reboot package-manager sorting clock time-service machine address ports disk "
                       "backup-path firewall")
            .split(QLatin1Char(' '));
    return checks.contains(item.check);
}

std::vector<PreflightItem> repeatChecks(const ComparedPlan &compared)
{
    PreflightItems items;
    for (const auto check : {fact_check::system, fact_check::clocks, fact_check::identity, fact_check::ports,
                             fact_check::space, fact_check::backupPath, fact_check::firewalls})
        check({compared.project, compared.facts, compared.failures, compared.inputs}, items);
    return items.take();
}

bool describesSameBucket(const BackupSettings &one, const BackupSettings &other)
{
    return testedSettings(one) == testedSettings(other);
}

bool isSuperseded(const PreflightItem &item, const Workspace &workspace, bool isComparedSince)
{
    const HostKnowledge &knowledge = workspace.knowledge;
    const bool isWarning = item.verdict == Verdict::Warning;
    if (item.check == u"bucket") {
        const BackupSettings &backup = workspace.document.project().backup;
        const BucketTest &test = workspace.bucketTest();
        if (!describesSameBucket(knowledge.checkedProject().backup, backup)
            || (test.when > knowledge.checkedAt() && describesSameBucket(test.settings, backup)))
            return true;
        if (isWarning) // a deployment does not change the bucket's settings
            return false;
    }
    if (item.check == u"round-trip" && isComparedSince
        && std::ranges::any_of(planNotes(workspace.comparison.latest()->plan),
                               [&](const PlanWarning &note) { return note.hint == item.hint; }))
        return true; // the comparison has measured it again
    // A comparison reports these itself.
    if (item.check == u"plan" || item.check == u"wipe" || item.check == u"login")
        return isWarning || isComparedSince || workspace.hasDeployedSince(knowledge.checkedAt());
    return workspace.hasDeployedSince(knowledge.checkedAt());
}

/// A failed test is HostKnowledge::isRefused().
void addBucketTestWarnings(std::vector<OpenCheck> &open, const Workspace &workspace)
{
    const BucketTest &test = workspace.bucketTest();
    if (!describesSameBucket(test.settings, workspace.document.project().backup))
        return;
    for (const PreflightItem &item : test.items) {
        if (item.verdict == Verdict::Warning)
            open.push_back({item, false});
    }
}

} // namespace

std::vector<OpenCheck> openChecks(const Workspace &workspace, Verdict verdict)
{
    const HostKnowledge &knowledge = workspace.knowledge;
    const std::shared_ptr<const ComparedPlan> compared = workspace.comparison.latest();
    const bool isComparedSince = compared && compared->isComplete() && compared->when > knowledge.checkedAt();
    const auto hasChangedSince = [&](const Project &project, const QDateTime &when) {
        return workspace.hasChangedDesignSince(project) || workspace.hasChangedHostsSince(when);
    };
    std::vector<OpenCheck> open;
    std::vector<PreflightItem> toRepeat;
    for (const PreflightItem &item : knowledge.items()) {
        if (item.verdict != verdict || isSuperseded(item, workspace, isComparedSince))
            continue;
        if (isComparedSince && isRepeatable(item))
            toRepeat.push_back(item);
        else
            open.push_back({item, hasChangedSince(knowledge.checkedProject(), knowledge.checkedAt())});
    }
    // The project may have changed since the hosts were checked. A comparison does not ask whether the clocks are synchronized.
    const bool showsNew =
        isComparedSince && knowledge.checkedAt().isValid() && !workspace.hasDeployedSince(knowledge.checkedAt());
    for (const PreflightItem &item : toRepeat.empty() && !showsNew ? toRepeat : repeatChecks(*compared)) {
        const bool isNew = showsNew && isRepeatable(item) && item.check != u"clock" && item.check != u"time-service";
        const auto isSame = [&](const PreflightItem &old) { return old.host == item.host && old.check == item.check; };
        if (item.verdict == verdict && (isNew || std::ranges::any_of(toRepeat, isSame)))
            open.push_back({item, hasChangedSince(compared->project, compared->when)});
    }
    if (verdict == Verdict::Warning)
        addBucketTestWarnings(open, workspace);
    return open;
}

std::vector<Finding> findingsWithHosts(const Workspace &workspace)
{
    const Project &project = workspace.document.project();
    std::vector<Finding> findings = workspace.document.openFindings();
    for (const Host *member : project.withRole(Role::Postgres)) {
        const HostFacts *facts = workspace.knowledge.facts(member->name);
        if (facts == nullptr)
            continue;
        const Result<Platform> platform = platformFor(project, facts->os);
        if (!platform && platform.error().code == u"package-missing") {
            findings.push_back({Severity::Problem, platform.error().code, QStringLiteral("packages.source"),
                                platform.error().what, platform.error().hint});
            break;
        }
    }
    return findings;
}

} // namespace howdah::ui
