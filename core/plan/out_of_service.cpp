#include "core/plan/out_of_service.h"

#include "core/base/task_table.h"
#include "core/plan/plan_builder.h"
#include "core/plan/plan_text.h"
#include "core/resource/act.h"
#include "core/resource/files.h"

#include <algorithm>

namespace howdah {

namespace {

bool needsEveryHost(const Step &step, const Host &absent)
{
    const QString kind = step.id.section(u'/', 1);
    if (kind == u"reboot" || kind == u"move-disks")
        return true;
    const bool changesMembership = kind == u"etcd-members" || kind.startsWith(u"etcd-add-");
    return absent.has(Role::Etcd) && (changesMembership || (kind.startsWith(u"etcd") && !step.restarts().isEmpty()));
}

} // namespace

void askForOutOfService(const Project &project, FactRequest &request)
{
    if (project.isForeign())
        return;
    request.files << outOfServiceFile(project.cluster) << outOfServiceMarker(project.cluster);
}

QStringList hostsOutOfService(const Project &project, const ClusterFacts &facts)
{
    const OutOfServiceRecord record = outOfServiceRecordIn(project.cluster, facts);
    QStringList hosts;
    for (const Host &host : project.hosts) {
        if (record.value(host.name).isOut)
            hosts << host.name;
    }
    return hosts;
}

ClusterFacts withRecalledHosts(const Project &project, ClusterFacts facts)
{
    const OutOfServiceRecord record = outOfServiceRecordIn(project.cluster, facts);
    for (const Host &host : project.hosts) {
        if (const ServiceEntry entry = record.value(host.name);
            entry.isOut && !entry.facts.isEmpty() && !facts.contains(host.name))
            facts.insert(host.name, recalledFacts(host.name, entry.facts));
    }
    return facts;
}

Error refusalOfOutOfService(const QString &host, const QString &why)
{
    return refusal(
        "host-out-of-service", PlanText::tr("%1 is out of service, and %2").arg(host, why),
        withCommand(PlanText::tr("Return it to service first."), taskCommand(TaskId::Return, "PROJECT %1", host)));
}

Command writeOutOfServiceRecord(const QString &cluster, const OutOfServiceRecord &record)
{
    const QString root = QStringLiteral("root");
    return writeFilesCommand({{outOfServiceFile(cluster), Secret(formatOutOfServiceRecord(record)), root, root, 0600}});
}

void planOutOfServiceRecord(const PlanContext &context, PlanBuilder &plan)
{
    const Project &project = context.project;
    OutOfServiceRecord wanted = outOfServiceRecordIn(project.cluster, context.facts);
    for (auto entry = wanted.begin(); entry != wanted.end(); ++entry) {
        if (entry->isOut && project.findHost(entry.key()) == nullptr)
            *entry = {entry->serial + 1};
    }
    for (const Host &host : project.hosts) {
        const HostFacts &facts = context.factsOf(host);
        const OutOfServiceRecord copy = outOfServiceCopyOn(project.cluster, facts);
        if (std::all_of(wanted.keyBegin(), wanted.keyEnd(),
                        [&](const QString &name) { return wanted.value(name).isOut == copy.value(name).isOut; }))
            continue;
        const QString title = PlanText::tr("Record which hosts are out of service");
        StepBuilder step(stepId(host, "out-of-service"), facts, title);
        step.add(Act::always(title, {writeOutOfServiceRecord(project.cluster, wanted)}));
        plan.add(std::move(step));
    }
}

void refuseSecondOutage(const PlanContext &context, Plan &plan)
{
    for (const QString &name : context.outOfService) {
        const auto step = std::ranges::find_if(
            plan.steps, [&](const Step &one) { return needsEveryHost(one, *context.project.findHost(name)); });
        if (step != plan.steps.end())
            plan.blocked.push_back(refusalOfOutOfService(
                name, PlanText::tr("the cluster cannot also spare %1 for the step “%2”").arg(step->host, step->title)));
    }
}

} // namespace howdah
