#include "core/workflow/deploy/authority_rotation.h"

#include "core/base/task_table.h"
#include "core/plan/recipes/service_recipe.h"
#include "core/plan/recipes/unusable_secrets.h"
#include "core/project/availability/pooler.h"
#include "core/project/backup_host.h"
#include "core/project/tls_names.h"
#include "core/tls/cluster_certificates.h"
#include "core/workflow/workflow_text.h"

namespace howdah {

namespace {

QStringList hostsWithoutCertificateFile(const Snapshot &snapshot)
{
    QStringList hosts = certificateHolders(snapshot.project);
    for (QString &host : hosts)
        host = hostOfHolder(host);
    hosts.removeDuplicates();
    hosts.removeIf([&](const QString &host) {
        const HostFacts facts = snapshot.facts.value(host);
        const auto has = [&](const char *service) {
            return facts.file(tlsCertificateFile(snapshot.project.cluster, QLatin1String(service))).kind
                   != FileKind::Absent;
        };
        return has("etcd") || has("postgres") || has(poolerTlsService.data()) || has(backupTlsService.data());
    });
    return hosts;
}

/// A pooler that is not deployed yet is postponed as a whole, so that the load balancers keep their role.
void postponeHosts(Project &project, const ClusterFacts &facts, const QStringList &hosts)
{
    const auto isDeployedOn = [&](const HostFacts &host) {
        return isServiceInstalled(ServiceId::PgBouncer, project, host);
    };
    if (!hosts.isEmpty() && std::none_of(facts.begin(), facts.end(), isDeployedOn))
        project.pooler.enabled = false;
    for (Host &host : project.hosts) {
        if (hosts.contains(host.name))
            std::erase_if(host.roles, [&](Role role) { return role != Role::Haproxy || project.pooler.enabled; });
    }
    std::erase_if(project.hosts, [&](const Host &host) { return hosts.contains(host.name) && host.roles.empty(); });
}

Advice saveAuthorityHint()
{
    return advise(WorkflowText::tr("Save it with %1."), {taskCommand(TaskId::Connect, "PROJECT --ca new-ca.pem")});
}

/// No host trusts the old CA, so one run is enough.
Result<Advice> startWithNewAuthority(Snapshot &snapshot)
{
    Secrets &secrets = snapshot.inputs.secrets;
    if (const Result<> made = replaceAuthority(snapshot.project, secrets, snapshot.when); !made)
        return fail(made.error());
    return joinAdvice(
        {WorkflowText::tr("No host had a certificate, so the CA is replaced in one run. Clients that verify the "
                          "server need the new CA file before they can connect."),
         saveAuthorityHint()});
}

Advice afterFirstStep(const Snapshot &snapshot, bool isRestarted)
{
    QStringList sentences{WorkflowText::tr("Step 1 of 3: every host trusts the new CA and the old one.")};
    if (isRestarted)
        sentences << WorkflowText::tr("The previous rotation could not continue without its CA key, so this one has "
                                      "started with another new CA.");
    QStringList early = certificateHolders(snapshot.project);
    early.removeIf([&](const QString &host) { return !hasCertificateOfNextAuthority(snapshot.inputs.secrets, host); });
    sentences << (early.isEmpty()
                      ? WorkflowText::tr("Before step 2, give the new CA file to every client that verifies the "
                                         "server; it contains both CAs.")
                      : WorkflowText::tr("Clients that verify the server need the new CA file now, because the new CA "
                                         "has already replaced the invalid certificates of %1.")
                            .arg(early.join(QStringLiteral(", "))));
    return joinAdvice({sentences.join(u' '), saveAuthorityHint(),
                       WorkflowText::tr("Every host also has it in %1. Then rotate the CA again.")
                           .arg(tlsAuthorityFile(snapshot.project.cluster))});
}

Advice afterStep(AuthorityChange change, const Snapshot &snapshot, bool isRestarted, const QStringList &postponed)
{
    QStringList sentences;
    Advice first;
    if (change == AuthorityChange::Announced)
        first = afterFirstStep(snapshot, isRestarted);
    else if (change == AuthorityChange::Changed)
        sentences << WorkflowText::tr("Step 2 of 3: all certificates are signed by the new CA, so clients that verify "
                                      "the server need the CA file of step 1. Rotate the CA again to stop trusting the "
                                      "old one.");
    else
        sentences << WorkflowText::tr(
            "Step 3 of 3: the old CA is no longer trusted by the hosts. Clients keep working; "
            "give them the CA file once more so that they stop trusting it too.");
    const QString hosts = postponed.join(QStringLiteral(", "));
    if (change != AuthorityChange::Announced && lacksAuthorityKey(snapshot.project, snapshot.inputs.secrets))
        sentences << WorkflowText::tr("The key of the new CA is not in the secret store. If it is lost, rotate the CA "
                                      "again before you add a host or renew a certificate.");
    else if (!postponed.isEmpty())
        sentences
            << (change == AuthorityChange::Announced
                    ? WorkflowText::tr("This run leaves out %1; deploy after step 2 to add new hosts.").arg(hosts)
                    : WorkflowText::tr("This run leaves out %1; deploy before step 3 to add new hosts.").arg(hosts));
    return joinAdvice({first, sentences.join(u' ')});
}

} // namespace

bool needsNewAuthority(const Snapshot &snapshot)
{
    Secrets trial = snapshot.inputs.secrets;
    return lacksAuthorityKey(snapshot.project, trial) && !completeCertificates(snapshot.project, trial, snapshot.when);
}

Result<Advice> advanceAuthority(Snapshot &snapshot)
{
    Secrets &secrets = snapshot.inputs.secrets;
    const bool canDeploy = !needsNewAuthority(snapshot);
    const QStringList postponed = canDeploy ? QStringList() : hostsWithoutCertificateFile(snapshot);
    if (!canDeploy && std::ranges::all_of(certificateHolders(snapshot.project), [&](const QString &holder) {
            return postponed.contains(hostOfHolder(holder));
        }))
        return startWithNewAuthority(snapshot);
    postponeHosts(snapshot.project, snapshot.facts, postponed);
    for (const QString &host : canDeploy ? QStringList() : certificateHolders(snapshot.project)) {
        if (identityOf(secrets, host).certificate.isEmpty())
            return fail(
                refusal("outdated-secrets",
                        WorkflowText::tr("the CA cannot be rotated: %1 has a certificate that is not in these secrets")
                            .arg(host),
                        pullSecretsHint()));
    }

    // A host that has missed the previous step would meet certificates that it does not trust.
    const bool hostsAreCurrent = plan(snapshot.project, snapshot.facts, snapshot.inputs).isEmpty();
    if (!hostsAreCurrent && canDeploy)
        return fail(refusal("undeployed-changes",
                            WorkflowText::tr("the CA cannot be rotated while the hosts differ from the project"),
                            WorkflowText::tr("deploy first")));
    const Secret before = secrets.value(QLatin1String(secret_name::authority));
    const bool wasRotating = isRotatingAuthority(snapshot.project, secrets);
    const Result<AuthorityChange> change = changeAuthority(snapshot.project, secrets, snapshot.when, hostsAreCurrent);
    if (!change)
        return fail(change.error());
    const bool isRestarted = wasRotating && secrets.value(QLatin1String(secret_name::authority)) != before;
    return afterStep(*change, snapshot, isRestarted, postponed);
}

} // namespace howdah
