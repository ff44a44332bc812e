#include "core/preflight/preflight.h"

#include "core/facts/live/repository_access.h"
#include "core/plan/recipes/round_trip.h"
#include "core/preflight/backup/store_probe.h"
#include "core/preflight/member_probe.h"
#include "core/preflight/mirror_probe.h"
#include "core/preflight/package_probe.h"
#include "core/preflight/preflight_text.h"
#include "core/preflight/setting_probe.h"

#include <algorithm>

namespace howdah {

namespace {

/// The first leader if it answered, because it is the one that makes the stanza; else any member.
const Host *bucketHost(const PreflightInput &input, const HostTransports &transports)
{
    std::vector<const Host *> members = input.project.withRole(Role::Postgres);
    if (const Host *leader = input.project.firstLeader())
        members.insert(members.begin(), leader);
    const auto found = std::find_if(members.begin(), members.end(), [&](const Host *host) {
        return input.facts.contains(host->name) && transports.contains(host->name);
    });
    return found == members.end() ? nullptr : *found;
}

void addBucket(const PreflightInput &input, const Repository &repository, const HostTransports &transports,
               const std::stop_token &stop, PreflightItems &items)
{
    if (storeAddress(repository).protocol.isEmpty())
        return;
    const Host *first = bucketHost(input, transports);
    if (first == nullptr)
        return items.notChecked({}, "bucket",
                                PreflightText::tr("no PostgreSQL host is reachable to test the bucket from"));
    const auto from = [&](const Host &host, ProbeDepth depth) {
        return probeRepository(input.project, repository, depth, *input.facts.constFind(host.name), input.inputs,
                               *transports.value(host.name), stop);
    };
    const std::vector<PreflightItem> probed = from(*first, ProbeDepth::Policy);
    items.add(probed);
    const bool works = !probed.empty() && probed.front().verdict == Verdict::Ok;
    for (const Host *member : input.project.withRole(Role::Postgres)) {
        if (!input.facts.contains(member->name) || !transports.contains(member->name))
            continue;
        if (works && member != first)
            items.add(from(*member, ProbeDepth::Read));
        // Only pgBackRest itself can use an instance role.
        const QString fault =
            repositoryFaultOn(input.facts.value(member->name), input.project.cluster, repository.number);
        const bool isRunning = input.facts.value(member->name).patroni.has_value();
        if (!fault.isEmpty() && isRunning)
            items.warning(member->name, "bucket",
                          PreflightText::tr("pgBackRest cannot read the repository: %1").arg(fault),
                          PreflightText::tr("deploy to restore the pgBackRest configuration; if the error persists, "
                                            "check this host's instance role and its route to the bucket"));
    }
}

/// The check "reach" reports a member that cannot be measured.
void addRoundTrip(const Project &project, const HostTransports &transports, const std::stop_token &stop,
                  PreflightItems &items)
{
    QByteArray printed;
    for (const Trial &trial : roundTripTrials(project)) {
        if (const std::shared_ptr<Transport> transport = transports.value(trial.host))
            printed += transport->run(trial.command, stop).value_or(CommandOutput()).out;
    }
    if (const std::optional<Note> slow = roundTripWarning(printed))
        items.warning({}, "round-trip", PreflightText::tr("the deployment %1").arg(slow->what), slow->hint);
}

} // namespace

Result<PreflightReport> preflight(const PreflightInput &input, const HostTransports &transports,
                                  const OpenConnection &connect, std::stop_token stop)
{
    PreflightItems items;
    items.add(checkFacts(input));
    std::vector<PortResult> reach = probePorts(input.project, input.facts, transports, connect, stop);
    noteFirewalls(input.project, input.facts, reach);
    items.add(describeReach(input.project, reach));
    for (const Host &host : input.project.hosts) {
        if (!input.facts.contains(host.name))
            items.notChecked(host.name, "reach",
                             PreflightText::tr("connections were not tested because the host is unreachable"));
    }
    addRoundTrip(input.project, transports, stop, items);
    items.add(probeMirrors(input.project, input.facts, transports, stop));
    items.add(probePackages(input.project, input.facts, input.inputs, transports, stop));
    items.add(probeSettings(input.project, input.facts, transports, stop));
    items.add(probeMembers(input, transports, stop));
    for (const Repository &repository : repositoriesOf(input.project))
        addBucket(input, repository, transports, stop, items);
    if (stop.stop_requested())
        return fail(ErrorKind::Cancelled, PreflightText::tr("canceled; nothing was changed"));

    std::vector<PreflightItem> all = items.take();
    const auto place = [&](const PreflightItem &item) {
        const std::vector<Host> &hosts = input.project.hosts;
        return std::find_if(hosts.begin(), hosts.end(), [&](const Host &host) { return host.name == item.host; })
               - hosts.begin();
    };
    std::stable_sort(all.begin(), all.end(),
                     [&](const PreflightItem &a, const PreflightItem &b) { return place(a) < place(b); });
    return PreflightReport{std::move(all), std::move(reach)};
}

} // namespace howdah
