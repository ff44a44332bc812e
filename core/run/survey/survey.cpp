#include "core/run/survey/survey.h"

#include "core/facts/gather.h"
#include "core/facts/member/requirements.h"
#include "core/plan/context.h"
#include "core/plan/planner.h"
#include "core/run/survey/watch.h"

#include <algorithm>
#include <mutex>
#include <thread>

namespace howdah {

namespace {

/// What the threads share; each touches it only under the lock.
struct Collected {
    std::mutex mutex;
    Survey result;
};

Result<std::shared_ptr<Transport>> connected(const HostAddress &address, const TransportFactory &connect,
                                             const Transports &known, const std::stop_token &stop)
{
    if (const std::shared_ptr<Transport> open = known.value(address.name))
        return open;
    Result<std::unique_ptr<Transport>> transport = connect(address, stop);
    if (!transport)
        return fail(transport.error());
    return std::shared_ptr<Transport>(std::move(*transport));
}

/// With many databases, only the leader reads them, and only on request. A new member must be checked against them in any case.
void completeMemberFacts(const Project &project, Survey &found, const std::stop_token &stop)
{
    const auto leader = std::ranges::find_if(
        found.facts, [](const HostFacts &facts) { return facts.member && facts.member->isPrimary; });
    if (leader == found.facts.end())
        return;
    const bool hasNewMember = std::ranges::any_of(project.withRole(Role::Postgres), [&](const Host *host) {
        return found.facts.contains(host->name) && found.facts[host->name].control.isEmpty();
    });
    if (leader->member->skipped && hasNewMember) {
        FactRequest request = watchRequest(project, *project.findHost(leader->host), Look::Services);
        request.settings = true;
        const Result<HostFacts> again = gatherFacts(leader->host, request, *found.transports[leader->host], stop);
        if (again && again->member && again->member->complete)
            leader->member->requirements = again->member->requirements;
        else
            leader->member->skipped = false; // so it is reported as incomplete
    }
    for (HostFacts &facts : found.facts) {
        if (facts.member)
            takeLeadersRequirements(*facts.member, *leader->member, *found.transports[facts.host], stop);
    }
}

} // namespace

HostAddress addressOf(const Project &project, const Host &host, const QString &knownHostsFile)
{
    const SshAccess access = project.sshOf(host);
    return HostAddress{host.name, host.address, access.port, access.user, access.key, access.jumpHost, knownHostsFile};
}

Survey connectHosts(const Project &project, const TransportFactory &connect, const QString &knownHostsFile,
                    std::stop_token stop)
{
    Collected collected;
    {
        std::vector<std::jthread> threads;
        threads.reserve(project.hosts.size());
        for (const Host &host : project.hosts)
            threads.emplace_back([&, address = addressOf(project, host, knownHostsFile)] {
                Result<std::shared_ptr<Transport>> transport = connected(address, connect, {}, stop);
                const std::scoped_lock lock(collected.mutex);
                if (transport)
                    collected.result.transports.insert(address.name, *transport);
                else
                    collected.result.failures.insert(address.name, transport.error());
            });
    }
    return std::move(collected.result);
}

Survey survey(const Project &project, const TransportFactory &connect, const Transports &known,
              const SurveyOptions &options, const SurveyAnswer &answered, std::stop_token stop)
{
    Collected collected;
    const auto ask = [&](const Host &host) {
        const HostAddress address = addressOf(project, host, options.knownHostsFile);
        Result<std::shared_ptr<Transport>> transport = connected(address, connect, known, stop);
        FactRequest request = options.request ? options.request(project, host)
                              : options.live  ? watchRequest(project, host, Look::Repository)
                                              : factRequest(project, host);
        request.candidates = options.candidates;
        if (options.candidates)
            request.databases.reset();
        request.timeSync = options.timeSync;
        request.upgrades = request.upgrades || options.candidates;
        Result<HostFacts> facts =
            transport ? gatherFacts(host.name, request, **transport, stop) : Result<HostFacts>(fail(transport.error()));

        const std::scoped_lock lock(collected.mutex);
        if (transport)
            collected.result.transports.insert(host.name, *transport);
        if (facts)
            collected.result.facts.insert(host.name, *facts);
        else
            collected.result.failures.insert(host.name, facts.error());
        if (answered)
            answered(host.name, facts);
    };

    {
        std::vector<std::jthread> threads;
        threads.reserve(project.hosts.size());
        for (const Host &host : project.hosts)
            threads.emplace_back([&ask, &host] { ask(host); });
    }
    completeMemberFacts(project, collected.result, stop);
    return std::move(collected.result);
}

} // namespace howdah
