#include "core/preflight/member_probe.h"

#include "core/facts/member/member_comparison.h"
#include "core/facts/member/requirements.h"
#include "core/plan/recipes/adoption/take_over.h"
#include "core/plan/recipes/os/locale.h"
#include "core/plan/recipes/postgres/requirements_recipe.h"
#include "core/preflight/preflight_text.h"
#include "core/resource/packages.h"

namespace howdah {

namespace {

/// A problem is a critical difference that the deployment cannot resolve.
Verdict verdictOnDifference(const MemberDifference &difference, const Project &project, bool installsPackages)
{
    using Kind = MemberDifference::Kind;
    const bool remains = (difference.kind == Kind::Missing && !installsPackages) || difference.kind == Kind::IdentMap
                         || (difference.kind == Kind::Archive && project.backup.type == RepositoryType::None);
    return difference.kind == Kind::Unknown ? Verdict::NotChecked
           : difference.critical && remains ? Verdict::Problem
                                            : Verdict::Warning;
}

void probeMember(const PlanContext &context, const Host &host, Transport &transport, const std::stop_token &stop,
                 PreflightItems &items)
{
    using Kind = MemberDifference::Kind;
    const Project &project = context.project;
    const HostFacts &facts = context.factsOf(host);
    const bool installsPackages =
        !Packages{wantedPackages(project, host, facts).value_or(QStringList())}.missing(facts).isEmpty();
    std::vector<Requirement> requirements = requirementsOn(context, host);
    // The deployment generates the project's locale.
    HostFacts generated;
    generated.locales << project.postgres.locale;
    std::erase_if(requirements, [&](const Requirement &one) {
        return !hasLocale(facts, project.postgres.locale) && hasLocale(generated, one.name);
    });
    const auto comesWithPackages = [&](const Requirement &one) {
        return installsPackages
               && (one.kind == QLatin1String("library") || one.kind == QLatin1String("icu")
                   || one.kind == QLatin1String("edition"));
    };
    if (std::erase_if(requirements, comesWithPackages) > 0)
        items.notChecked(
            host.name, "member",
            PreflightText::tr("the libraries that the leader uses will be checked after the packages are installed"));
    const Result<std::vector<Requirement>> probed =
        probeRequirements(requirements, context.platformOf(host).binDir, transport, stop);
    if (!probed) {
        items.notChecked(host.name, "member", describe(probed.error()));
        return;
    }
    std::vector<MemberDifference> differences =
        compareWithLeader(withRequirements(facts, *probed), context.factsOf(*context.leader));
    if (awaitsTakeOver(context, host)) // it gets the primary's configuration
        std::erase_if(differences, [](const MemberDifference &one) {
            return one.kind != Kind::Missing && one.kind != Kind::Version;
        });
    for (const MemberDifference &difference : differences)
        items.add({host.name, context.leader->name, QStringLiteral("member"),
                   verdictOnDifference(difference, project, installsPackages), difference.what, difference.hint});
    if (differences.empty())
        items.ok(host.name, "member", PreflightText::tr("no differences from the leader %1").arg(context.leader->name));
}

} // namespace

std::vector<PreflightItem> probeMembers(const PreflightInput &input, const HostTransports &transports,
                                        const std::stop_token &stop)
{
    Project project = input.project;
    std::erase_if(project.hosts, [&](const Host &host) { return !input.facts.contains(host.name); });
    PlanBuilder refusals; // check "plan" reports them
    const std::optional<PlanContext> context = learnContext(project, input.facts, input.inputs, refusals);
    if (!context || context->leader == nullptr || !context->factsOf(*context->leader).member)
        return {};
    const HostFacts &leader = context->factsOf(*context->leader);
    PreflightItems items;
    for (const MemberDifference &difference : compareWithLeader(leader, leader))
        items.add({leader.host,
                   {},
                   QStringLiteral("member"),
                   verdictOnDifference(difference, project, false),
                   difference.what,
                   difference.hint});
    for (const Host *host : project.withRole(Role::Postgres)) {
        if (const std::shared_ptr<Transport> transport = transports.value(host->name);
            transport && host != context->leader)
            probeMember(*context, *host, *transport, stop, items);
    }
    return items.take();
}

} // namespace howdah
