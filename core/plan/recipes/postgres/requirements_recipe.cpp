#include "core/plan/recipes/postgres/requirements_recipe.h"

#include "core/base/task_table.h"
#include "core/facts/member/member_comparison.h"
#include "core/facts/member/requirements.h"
#include "core/plan/plan_text.h"
#include "core/plan/recipes/layout/layout_recipe.h"
#include "core/plan/recipes/recipes.h"
#include "core/project/tls_names.h"
#include "core/resource/act.h"

namespace howdah {

namespace {

bool hasUnreadDatabases(const PlanContext &context)
{
    if (context.leader == nullptr || mayBeIncomplete(context, *context.leader))
        return false;
    const std::optional<MemberFacts> &member = context.factsOf(*context.leader).member;
    return member && !member->complete && !member->skipped;
}

/// C.UTF-8 sorts alike in both, but lower() and upper() follow the C library's version of Unicode.
std::vector<Note> characterNotes(const HostFacts &member, const HostFacts &leader)
{
    if (member.libc.isEmpty() || leader.libc.isEmpty() || member.libc == leader.libc)
        return {};
    return {{PlanText::tr(
                 "adds %1 with %2, whose lower() and upper() can differ from %3 for newly assigned Unicode characters")
                 .arg(member.host, member.libc, leader.libc),
             PlanText::tr("after the last host is replaced, run pg_amcheck --all --heapallindexed, and rebuild each "
                          "index that it reports")}};
}

} // namespace

std::vector<Requirement> requirementsOn(const PlanContext &context, const Host &host)
{
    if (context.leader == nullptr || context.leader == &host || !context.factsOf(*context.leader).member)
        return {};
    std::vector<Requirement> requirements =
        requirementsFor(*context.factsOf(*context.leader).member, !context.factsOf(host).control.isEmpty());
    const QMap<QString, QString> wanted = wantedParameters(context);
    std::erase_if(requirements, [&](const Requirement &one) {
        return one.name.startsWith(tlsDirectory(context.project.cluster) + QLatin1Char('/'))
               || (one.kind == QLatin1String("tablespace") && createsDirectory(context, host, one.name))
               || (wanted.contains(one.setting) && !wanted[one.setting].contains(one.name));
    });
    return requirements;
}

void planRequirements(const PlanContext &context, PlanBuilder &plan)
{
    for (const Host *host : context.project.withRole(Role::Postgres)) {
        const HostFacts &facts = context.factsOf(*host);
        if (facts.control.contains(context.dataDirectory(*host)) || context.outOfService.contains(host->name))
            continue;
        if (hasUnreadDatabases(context) && host != context.leader)
            plan.refuse(
                refusal("host-unreadable",
                        PlanText::tr("cannot check that %1 can run the databases of %2: not all of them could be read")
                            .arg(host->name, context.leader->name),
                        PlanText::tr("Check that postgres can connect to every database on %1, and try again.")
                            .arg(context.leader->name)));
        const std::vector<Requirement> requirements = requirementsOn(context, *host);
        if (requirements.empty())
            continue;
        StepBuilder step(stepId(*host, "requirements"), facts, PlanText::tr("Compare the host with the leader"));
        step.needs({stepId(*host, "packages"), stepId(*host, "disks"), stepId(*host, "patroni-files")});
        step.add(Act::always(
            PlanText::tr("Verify that %1 can run the databases of %2").arg(host->name, context.leader->name),
            {verifyRequirements(requirements, context.platformOf(*host).binDir)}));
        step.note(characterNotes(facts, context.factsOf(*context.leader)));
        plan.add(std::move(step));
    }
}

std::vector<Note> switchoverNotes(const PlanContext &context)
{
    std::vector<Note> notes;
    const HostFacts &leader = context.factsOf(*context.leader);
    if (leader.member && !leader.member->unloggedTables.isEmpty())
        notes.push_back({PlanText::tr("empties these unlogged tables and sequences: %1")
                             .arg(shortList(leader.member->unloggedTables)),
                         PlanText::tr("to keep their contents, run ALTER TABLE … SET LOGGED first")});
    if (leader.member && !leader.member->complete)
        notes.push_back({PlanText::tr("empties all unlogged tables; not every database could be checked for them"),
                         PlanText::tr("to keep their contents, run ALTER TABLE … SET LOGGED first")});
    if (leader.member && leader.member->skipped)
        notes.push_back({PlanText::tr("may promote a member that lacks a library; the databases were not compared"),
                         advise(PlanText::tr("run %1 first"), {taskCommand(TaskId::Status)})});
    for (const Host *host : context.project.withRole(Role::Postgres)) {
        if (host == context.leader || host->tags.noFailover)
            continue;
        for (const MemberDifference &difference : compareWithLeader(context.factsOf(*host), leader)) {
            if (difference.critical)
                notes.push_back({PlanText::tr("may promote %1. %2").arg(host->name, difference.what), difference.hint});
        }
    }
    return notes;
}

} // namespace howdah
