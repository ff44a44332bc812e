#include "core/plan/recipes/unusable_secrets.h"

#include "core/base/task_table.h"
#include "core/plan/plan_text.h"
#include "core/project/repositories.h"
#include "core/project/tls_names.h"
#include "core/secrets/unknown_secrets.h"
#include "core/tls/certificate.h"
#include "core/tls/cluster_certificates.h"

namespace howdah {

namespace {

QByteArray installedBytes(const HostFacts &facts, const QString &path)
{
    return facts.file(path).content.value_or(Secret()).reveal();
}

/// Empty if the secrets keep every revocation that this host enforces.
QString undoneRevocation(const Project &project, const QString &host, const QByteArray &list, const Secrets &secrets)
{
    for (const QString &owner : certificateHolders(project)) {
        if (isRevoked(identityOf(secrets, owner).certificate, list))
            return PlanText::tr("these secrets are out of date: their certificate for %1 has been revoked (%2 on %3)")
                .arg(owner, tlsRevokedFile(project.cluster), host);
    }
    // A list that no trusted CA has signed is left over from a retired CA or from another cluster.
    if (isListSignedBy(list, secrets.value(QLatin1String(secret_name::authority)).reveal())
        && !revokedSerials(secrets.value(QLatin1String(secret_name::revoked)).reveal()).contains(revokedSerials(list)))
        return PlanText::tr("these secrets are out of date: with them, etcd would accept revoked certificates again "
                            "(%1 on %2)")
            .arg(tlsRevokedFile(project.cluster), host);
    return {};
}

/// True if the secrets are from before the last step of a CA rotation, and every host has completed that step.
bool restoresRetiredAuthority(const Project &project, const ClusterFacts &facts, const Secrets &secrets)
{
    const QByteArray wanted = secrets.value(QLatin1String(secret_name::authority)).reveal();
    if (!project.security.caFile.isEmpty() || !trustsPreviousAuthority(project, wanted))
        return false;
    QList<QByteArray> installed;
    for (const HostFacts &host : facts)
        installed += certificatesIn(installedBytes(host, tlsAuthorityFile(project.cluster)));
    const QList<QByteArray> trusted = certificatesIn(wanted);
    return installed.contains(trusted.first()) && !installed.contains(trusted.last());
}

} // namespace

Advice pullSecretsHint()
{
    return advise(PlanText::tr("read the current secrets from the hosts with %1"),
                  {taskCommand(TaskId::Pull, "PROJECT --with-secrets")});
}

std::optional<Error> refusalOfOutdatedCertificates(const Project &project, const ClusterFacts &facts,
                                                   const Secrets &secrets)
{
    if (!project.security.tls)
        return std::nullopt;
    for (auto host = facts.cbegin(); host != facts.cend(); ++host) {
        const QByteArray list = installedBytes(*host, tlsRevokedFile(project.cluster));
        if (list.isEmpty())
            continue;
        if (const QString what = undoneRevocation(project, host.key(), list, secrets); !what.isEmpty())
            return refusal("outdated-secrets", what, pullSecretsHint());
    }
    if (restoresRetiredAuthority(project, facts, secrets))
        return refusal(
            "outdated-secrets",
            PlanText::tr("these secrets are out of date: with them, the hosts would trust the previous CA again"),
            pullSecretsHint());
    return std::nullopt;
}

void refuseUnusableSecrets(const PlanContext &context, PlanBuilder &plan)
{
    const Secrets &secrets = context.inputs.secrets;
    if (const std::optional<Error> outdated = refusalOfOutdatedCertificates(context.project, context.facts, secrets))
        plan.refuse(*outdated);
    for (const RequiredSecret &secret : requiredSecrets(context.project)) {
        // No file on a host contains the password of a database owner or a user.
        if (!isUnknown(secrets, secret.name) || secret_name::isClientPassword(secret.name))
            continue;
        const Advice hint =
            isRepositoryPassphrase(secret.name)
                ? advise(PlanText::tr("%1, or store it as \"%2\" in the secrets"), {pullSecretsHint(), secret.name})
                : advise(PlanText::tr("%1, or set a new value with %2"),
                         {pullSecretsHint(), taskCommand(TaskId::Rotate, "PROJECT %1", secret.name)});
        plan.refuse(refusal(
            "outdated-secrets",
            PlanText::tr("the %1 is unknown, but a deployment must write it to the hosts").arg(secret.label), hint));
    }
}

} // namespace howdah
