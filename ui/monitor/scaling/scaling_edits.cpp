#include "ui/monitor/scaling/scaling_edits.h"

#include "core/workflow/removal/remove_host.h"
#include "ui/monitor/scaling/scaling_text.h"
#include "ui/wizard/disks/choose_alike.h"

#include <QRegularExpression>

#include <algorithm>

namespace howdah::ui {

namespace {

/// Continues the numbering of `model` after its highest number: "db-03" gives "db-04". A gap is not filled, because its name may be that of
/// a host that was replaced.
QString nextHostName(const Project &project, const QString &model)
{
    static const QRegularExpression numbered(QStringLiteral(R"(\A(.*?)([0-9]{0,6})\z)"));
    const QRegularExpressionMatch parts = numbered.match(model);
    const QString stem = parts.captured(1);
    int highest = parts.capturedLength(2) == 0 ? 1 : 0;
    for (const Host &host : project.hosts) {
        const QRegularExpressionMatch other = numbered.match(host.name);
        if (other.captured(1).compare(stem, Qt::CaseInsensitive) == 0)
            highest = std::max(highest, other.captured(2).toInt());
    }
    return stem + QString::number(highest + 1).rightJustified(parts.capturedLength(2), QLatin1Char('0'));
}

void passOnTasks(Project &project, const QString &from, const QString &to)
{
    for (QString *name : {&project.backup.test.host, &project.backup.host.name, &project.backup.second.host.name}) {
        if (!from.isEmpty() && *name == from)
            *name = to;
    }
    std::ranges::replace(project.monitoring.hosts, from, to);
}

} // namespace

Host suggestedHost(const Project &project, const QString &replaced)
{
    Host host;
    if (const Host *old = replaced.isEmpty() ? nullptr : project.findHost(replaced)) {
        host.name = nextHostName(project, old->name);
        host.roles = old->roles;
        host.tags = old->tags;
        host.ssh = old->ssh;
        return host;
    }
    host.roles = {Role::Postgres};
    const std::vector<const Host *> members = project.withRole(Role::Postgres);
    host.name = nextHostName(project, members.empty() ? QStringLiteral("pg1") : members.back()->name);
    if (!members.empty()
        && std::ranges::all_of(members, [&](const Host *member) { return member->ssh == members.front()->ssh; }))
        host.ssh = members.front()->ssh;
    return host;
}

Project withNewHost(Project project, const Host &host, const QString &replaced)
{
    const auto old = std::ranges::find(project.hosts, replaced, &Host::name);
    if (replaced.isEmpty() || old == project.hosts.end()) {
        project.hosts.push_back(host);
        return project;
    }
    const bool wasAdopted = !old->adopt.isEmpty();
    *old = host;
    passOnTasks(project, replaced, host.name);
    forgetMember(project, replaced, wasAdopted);
    return project;
}

Project withSuccessor(Project project, const Host &host, const QString &replaced)
{
    const auto old = std::ranges::find(project.hosts, replaced, &Host::name);
    const auto added = project.hosts.insert(old == project.hosts.end() ? old : old + 1, host);
    if (added->roles.size() > 1)
        added->roles.erase(Role::Etcd);
    passOnTasks(project, replaced, host.name);
    return project;
}

std::optional<Finding> newHostProblem(const Project &project, const Host &host, const QString &replaced)
{
    const QString path = QStringLiteral("hosts[%1].").arg(project.hosts.size());
    const Host *old = replaced.isEmpty() ? nullptr : project.findHost(replaced);
    if (old != nullptr && old->memberAddress() == host.memberAddress())
        return Finding{Severity::Problem, QStringLiteral("address-unique"), path + QStringLiteral("address"),
                       ScalingText::tr("%1 is the address of %2").arg(host.memberAddress(), replaced),
                       ScalingText::tr("Enter the address of the new host. If %1 was reinstalled, do not replace it: "
                                       "open Review and deploy.")
                           .arg(replaced)};
    // The replaced host stays in the list, so that its name and address count as taken.
    for (const Finding &finding : validate(withNewHost(project, host, {}))) {
        if (finding.severity == Severity::Problem && finding.field.startsWith(path)
            && !finding.field.startsWith(path + QStringLiteral("devices")))
            return finding;
    }
    return std::nullopt;
}

QStringList mountPointsToFormat(const Project &project, const Host &host)
{
    return project.disks.mode == DiskMode::FormatAndMount && host.has(Role::Postgres) ? project.disks.mountPoints
                                                                                      : QStringList();
}

QMap<QString, QString> suggestedDevices(const Project &project, const Host &host, const ClusterFacts &facts)
{
    if (mountPointsToFormat(project, host).isEmpty())
        return {};
    return chooseAlike(withNewHost(project, host, {}), facts).back().devices;
}

} // namespace howdah::ui
