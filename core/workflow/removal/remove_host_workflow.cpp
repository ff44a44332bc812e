#include "core/workflow/removal/remove_host_workflow.h"

#include "core/plan/recipes/etcd/former_certificates.h"
#include "core/project/tls_names.h"
#include "core/workflow/deploy/exposed_secrets.h"
#include "core/workflow/removal/host_cleanup.h"
#include "core/workflow/workflow_text.h"

namespace howdah {

WorkflowInfo RemoveHostWorkflow::info(const Project &project) const
{
    return {QStringLiteral("remove"),
            QStringLiteral("removes %1 from cluster %2").arg(order_.host, project.cluster),
            WorkflowInfo::Locks::ReachableHosts,
            true,
            false,
            WorkflowText::tr("Removal of %1").arg(order_.host),
            false,
            order_.host,
            QStringLiteral("remove ") + order_.host};
}

Result<Survey> RemoveHostWorkflow::survey(ClusterSession &session, const std::stop_token &stop) const
{
    const Result<Project> after = projectAfter(session.project(), order_);
    if (!after)
        return fail(after.error());
    const auto request = [&](const Project &, const Host &host) {
        return host.name == order_.host ? cleanupRequest(session.project(), host)
                                        : factRequest(*after, *after->findHost(host.name));
    };
    Result<Survey> found = session.surveyWhenStable({.request = request, .timeSync = false}, stop);
    if (found && found->failures.contains(order_.host)) // the plan decides whether it can do without the host
        session.notify(found->failures.take(order_.host).what);
    return requireHostsInService(*after, std::move(found));
}

Result<> RemoveHostWorkflow::decide(Snapshot &snapshot, ClusterSession &, const std::stop_token &)
{
    const Result<Project> after = projectAfter(snapshot.project, order_);
    if (!after)
        return fail(after.error());
    Secrets &secrets = snapshot.inputs.secrets;
    const Secrets stored = secrets;
    if (const Result<bool> made = generateMissingSecrets(*after, secrets); !made)
        return fail(made.error());
    if (Result<> revoked = revokeFormerCertificates(*after, snapshot.facts, secrets, snapshot.when); !revoked)
        return revoked;
    // The deployment is planned without the host's facts, and would take a certificate that it has never had for an unknown one.
    for (const QString service : {"postgres", "etcd"}) {
        const HostFacts &leaving = hostIn(snapshot.facts, order_.host);
        const std::optional<Secret> certificate = leaving.file(tlsCertificateFile(after->cluster, service)).content;
        const std::optional<Secret> key = leaving.file(tlsKeyFile(after->cluster, service)).content;
        if (certificate && key && !order_.keepsEtcd)
            secrets.insert(
                {{secret_name::hostCertificate(order_.host), *certificate}, {secret_name::hostKey(order_.host), *key}});
    }
    generated_ = secrets;
    generated_.removeIf([&](const Secrets::iterator &secret) { return stored.value(secret.key()) == secret.value(); });
    return {};
}

Plan RemoveHostWorkflow::plan(const Snapshot &snapshot) const
{
    return planRemoval(snapshot.project, order_, snapshot.facts, snapshot.inputs);
}

OperationForecast RemoveHostWorkflow::forecast(const Snapshot &snapshot, const Plan &plan) const
{
    OperationForecast seen = Workflow::forecast(snapshot, plan);
    seen.title = WorkflowText::tr("Remove %1 from cluster %2").arg(order_.host, snapshot.project.cluster);
    seen.effects = removalEffects(snapshot.project, order_, snapshot.facts);
    seen.warnings = seen.effects;
    if (const Host *host = snapshot.project.findHost(order_.host);
        host != nullptr && (host->has(Role::Postgres) || host->has(Role::Haproxy)))
        seen.downtime = WorkflowText::tr("The clients of %1 are disconnected").arg(host->name);
    return seen;
}

Result<> RemoveHostWorkflow::beforeRun(const Prepared &prepared)
{
    if (generated_.isEmpty())
        return {};
    Result<Secrets> stored = store_->load(prepared.project.id);
    if (!stored)
        return fail(stored.error());
    stored->insert(generated_);
    return store_->store(prepared.project.id, *stored);
}

Prepared RemoveHostWorkflow::deployment(Prepared prepared) const
{
    prepared.project = projectAfter(prepared.project, order_).value_or(prepared.project);
    return prepared;
}

QStringList RemoveHostWorkflow::reductions(const Prepared &prepared) const
{
    return prepared.plan.blocked.empty() ? removalReductions(prepared.project, order_, prepared.facts, prepared.plan)
                                         : QStringList();
}

void RemoveHostWorkflow::announce(const Prepared &prepared, const ClusterSession &session, const std::stop_token &stop)
{
    deploy_.announce(deployment(prepared), session, stop);
}

QStringList RemoveHostWorkflow::details(const Prepared &prepared) const
{
    PlanBuilder unused;
    const std::optional<PlanContext> context = learnContext(prepared.project, prepared.facts, prepared.inputs, unused);
    const Host &host = *prepared.project.findHost(order_.host);
    QStringList lines;
    if (!context)
        lines << prepared.forecast.effects.value(0);
    else if (const QStringList kept = HostCleanup(*context, host, order_.keepsEtcd).keptData(); !kept.isEmpty())
        lines << WorkflowText::tr("Kept on %1: %2").arg(host.name, kept.join(QStringLiteral(", ")));
    if (host.has(Role::Postgres))
        lines << WorkflowText::tr("Patroni drops the replication slot of %1; Patroni 4 and later first keep it for "
                                  "member_slots_ttl (default: 30 minutes).")
                     .arg(host.name);
    return lines;
}

Outcome RemoveHostWorkflow::verify(const Prepared &prepared, const RunReport &report, ClusterSession &session,
                                   const std::stop_token &stop)
{
    if (const std::optional<Error> failure = failureOf(report))
        return {failure};
    isRemoved_ = true;
    const Prepared deployed = deployment(prepared);
    ClusterSession remaining(deployed.project, session.options(), session.transports());
    const Outcome verified = deploy_.verify(deployed, report, remaining, stop);
    if (verified.error)
        return {verified.error};
    const Advice exposed = exposedSecretsAdvice(deployed.project, prepared.facts, prepared.project);
    Outcome outcome{std::nullopt,
                    (order_.keepsEtcd ? WorkflowText::tr("%1 is now only an etcd member of cluster %2.")
                                      : WorkflowText::tr("%1 was removed from cluster %2."))
                        .arg(order_.host, prepared.project.cluster),
                    details(prepared)};
    if (!exposed.isEmpty())
        outcome.details << exposed;
    outcome.summary.tasks = exposed.tasks;
    return outcome;
}

} // namespace howdah
