#include "core/workflow/update/update_commands.h"

#include "core/plan/etcd_member_commands.h"
#include "core/plan/plan_text.h"
#include "core/plan/recipes/unread_settings.h"
#include "core/tools/host_script.h"

namespace howdah {

namespace {

using namespace std::chrono_literals;

Command onMember(const PlanContext &context, const Host &host, const char *script, const QStringList &more = {})
{
    const QStringList known{context.platformOf(host).binDir + QStringLiteral("/psql"),
                            QString::number(context.project.postgres.port), context.paths.patroniConfig(),
                            context.project.cluster, host.name};
    return Command::script(hostScript(script), known + more).as(QStringLiteral("postgres")).within(3600s);
}

} // namespace

Command awaitOtherMembers(const PlanContext &context, const Host &host)
{
    QStringList others;
    for (const Host *member : context.project.withRole(Role::Postgres)) {
        if (member != &host)
            others << member->name;
    }
    return onMember(context, host, "await_other_members.sh", others)
        .shownAs(PlanText::tr("poll patronictl list until these members are running: %1")
                     .arg(others.join(QStringLiteral(", "))));
}

Command awaitAllVoters(const Project &project)
{
    return etcdScript(project, "await_etcd_members.sh", {})
        .within(240s)
        .shownAs(PlanText::tr("poll etcdctl endpoint health --cluster until all members are healthy"));
}

Command awaitCaughtUp(const PlanContext &context, const Host &host)
{
    return onMember(context, host, "await_caught_up.sh")
        .within(noTimeLimit)
        .shownAs(PlanText::tr("poll pg_stat_wal_receiver until the member is streaming with less than 16 MiB of lag"));
}

Command startAnew(const QString &verb, const QString &unit)
{
    return Command::script(hostScript("restart_service.sh"),
                           {verb, unit, UnreadSettings::markOf(unit, UnreadSettings::Of::Program)})
        .within(300s)
        .shownAs(PlanText::tr("systemctl %1 %2, unless the host has rebooted since the update").arg(verb, unit));
}

Command updateExtensions(const PlanContext &context, const Host &host)
{
    return onMember(context, host, "update_extensions.sh")
        .shownAs(PlanText::tr("if this member is the leader: ALTER EXTENSION … UPDATE in every database"));
}

} // namespace howdah
