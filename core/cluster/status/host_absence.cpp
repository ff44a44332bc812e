#include "core/cluster/status/host_absence.h"

#include "core/cluster/cluster_text.h"
#include "core/cluster/status/cluster_operation.h"
#include "core/cluster/status/cluster_status.h"
#include "core/facts/host/out_of_service.h"

#include <algorithm>
#include <array>

namespace howdah {

namespace {

bool runsServiceOfRole(const ClusterStatus &status, const QString &host)
{
    return std::ranges::any_of(status.services, [&](const ServiceStatus &service) {
        return service.host == host && service.running > 0 && clusterService(service.id).role;
    });
}

/// A host that was reinstalled looks the same, so this alone does not make it a joining one.
bool hasNotServed(const Host &host, const ClusterFacts &facts, const ClusterStatus &status)
{
    const auto member = std::ranges::find(status.members, host.name, &MemberStatus::name);
    if (member == status.members.end())
        return !runsServiceOfRole(status, host.name);
    return member->state.isBeingCreated() || (!member->isListed() && hostIn(facts, host.name).control.isEmpty());
}

bool isUnknownToRecord(const QString &host, const ClusterFacts &facts)
{
    const auto has = [&](const HostFacts &one) { return one.operations.deployedNames.contains(host); };
    const auto isRead = [](const HostFacts &one) { return !one.operations.deployedNames.isEmpty(); };
    return std::ranges::any_of(facts, isRead) && std::ranges::none_of(facts, has);
}

} // namespace

std::vector<HostAbsence> hostAbsences(const Project &project, const ClusterFacts &facts, const ClusterStatus &status)
{
    using enum HostAbsence::Kind;
    const OutOfServiceRecord record = outOfServiceRecordIn(project.cluster, facts);
    const ClusterOperation operation = operationOf(project, facts).value_or(ClusterOperation());
    std::vector<HostAbsence> absences;
    for (const Host &host : project.hosts) {
        const ServiceEntry entry = record.value(host.name);
        // A deployment names the members that it starts.
        const bool isBeingDeployed = operation.isRunning && operation.kind == u"deploy" && facts.contains(host.name)
                                     && (!host.has(Role::Postgres) || operation.interrupted.contains(host.name));
        if (operation.isRunning && operation.kind == u"remove" && operation.member == host.name
            && host.name != status.leader)
            absences.push_back({host.name, Leaving});
        else if (entry.isOut)
            absences.push_back({host.name, OutOfService, entry.who, entry.since, runsServiceOfRole(status, host.name)});
        else if (!status.leader.isEmpty() && (isBeingDeployed || isUnknownToRecord(host.name, facts))
                 && hasNotServed(host, facts, status))
            absences.push_back({host.name, Joining});
    }
    return absences;
}

const HostAbsence *ClusterStatus::absenceOf(const QString &host) const
{
    const auto found = std::ranges::find(absences, host, &HostAbsence::host);
    return found == absences.end() ? nullptr : &*found;
}

bool ClusterStatus::isExcused(const QString &host) const
{
    const HostAbsence *absence = absenceOf(host);
    return absence != nullptr && !absence->isServing;
}

bool ClusterStatus::isOutOfService(const QString &host) const
{
    const HostAbsence *absence = absenceOf(host);
    return absence != nullptr && absence->kind == HostAbsence::Kind::OutOfService;
}

QString absenceText(HostAbsence::Kind kind)
{
    switch (kind) {
    case HostAbsence::Kind::OutOfService: return ClusterText::tr("out of service");
    case HostAbsence::Kind::Joining: return ClusterText::tr("joining");
    case HostAbsence::Kind::Leaving: break;
    }
    return ClusterText::tr("leaving");
}

QJsonArray toJson(const std::vector<HostAbsence> &absences)
{
    static constexpr std::array states{"out-of-service", "joining", "leaving"};
    QJsonArray all;
    for (const HostAbsence &absence : absences)
        all.append(
            QJsonObject{{"host", absence.host},
                        {"state", states.at(static_cast<std::size_t>(absence.kind))},
                        {"who", absence.who.isEmpty() ? QJsonValue() : absence.who},
                        {"since", absence.since.isValid() ? absence.since.toString(Qt::ISODate) : QJsonValue()}});
    return all;
}

} // namespace howdah
