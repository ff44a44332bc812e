#include "core/plan/client_guard/guard_steps.h"

#include "core/facts/host/haproxy_instance.h"
#include "core/plan/out_of_service.h"
#include "core/tools/host_script.h"

#include <algorithm>

namespace howdah {

namespace {

QStringList idsOfSteps(const std::vector<Step> &steps)
{
    QStringList ids;
    for (const Step &step : steps)
        ids << step.id;
    return ids;
}

} // namespace

QString haproxyAdminSocket(const Project &project)
{
    return QStringLiteral("/run/haproxy_%1.admin.sock").arg(project.cluster);
}

GuardHosts guardHosts(const Project &project, const ClusterFacts &facts)
{
    GuardHosts hosts;
    const QStringList outOfService = hostsOutOfService(project, facts);
    for (const Host *host : project.withRole(Role::Haproxy)) {
        if (outOfService.contains(host->name))
            continue;
        const auto found = facts.constFind(host->name);
        if (found == facts.cend())
            hosts.unreachable << host->name;
        else if (haproxyConfigText(haproxyInstance(project.cluster, *found), *found)
                     .contains(haproxyAdminSocket(project)))
            hosts.usable << host->name;
        else
            hosts.withoutSocket << host->name;
    }
    return hosts;
}

Step guardStep(const Plan &plan, const QString &host, const QString &name, const QString &title, const Command &command)
{
    Step step;
    step.id = host + QLatin1Char('/') + name;
    for (int number = 2; plan.find(step.id) != nullptr; ++number)
        step.id = QStringLiteral("%1/%2-%3").arg(host, name).arg(number);
    step.host = host;
    step.title = title;
    step.changes.push_back({title, {}, {command}, {}, {}});
    step.changes.back().progress = guardProgress;
    step.optional = true;
    return step;
}

Command transactionScript(const Project &project, const char *script, const QString &member,
                          std::chrono::seconds seconds)
{
    return Command::script(hostScript(script),
                           {QString::number(project.postgres.port), project.packages.repository.binDir, member,
                            QString::number(seconds.count())})
        .as(QStringLiteral("postgres"));
}

Command releaseGuard(const QString &unit)
{
    return Command::script(hostScript("release_guard.sh"), {unit}).within(poolerPauseLimit + std::chrono::seconds(30));
}

void insertStepsBefore(Plan &plan, const QString &step, std::vector<Step> added)
{
    const auto at = std::ranges::find(plan.steps, step, &Step::id);
    if (at == plan.steps.end() || added.empty())
        return;
    for (Step &one : added) {
        one.needs = at->needs;
        one.quorums = at->quorums;
    }
    at->needs = idsOfSteps(added);
    at->quorums.clear();
    plan.steps.insert(at, added.begin(), added.end());
}

void insertStepsAfter(Plan &plan, const QString &step, std::vector<Step> added)
{
    const auto at = std::ranges::find(plan.steps, step, &Step::id);
    if (at == plan.steps.end())
        return;
    for (Step &later : plan.steps) {
        if (later.needs.contains(step))
            later.needs += idsOfSteps(added);
    }
    for (Step &one : added)
        one.needs = QStringList{step};
    plan.steps.insert(at + 1, added.begin(), added.end());
}

void addNotes(Plan &plan, const QString &step, const std::vector<Note> &notes)
{
    const auto at = std::ranges::find(plan.steps, step, &Step::id);
    if (at == plan.steps.end())
        return;
    std::vector<Note> &present = at->changes.front().notes;
    present.insert(present.end(), notes.begin(), notes.end());
}

} // namespace howdah
