#include "core/plan/recipes/stale_files.h"

#include "core/plan/plan_builder.h"
#include "core/plan/recipes/postgres/role_sql.h"
#include "core/project/repositories.h"
#include "core/project/site/peer_site.h"
#include "core/project/tls_names.h"
#include "core/record/shared_project.h"
#include "core/record/staleness.h"
#include "core/secrets/stored_password.h"
#include "core/tls/cluster_certificates.h"
#include "core/tls/company_certificates.h"

namespace howdah {

DeployedState deployedState(const Project &project, const PlanInputs &inputs)
{
    const QString authority = QLatin1String(secret_name::authority);
    FileContents contents{{QStringLiteral("packages.repository.key_file"), inputs.repositoryKey},
                          {QStringLiteral("monitoring.ca_file"), inputs.receiverCa},
                          {QStringLiteral("postgres.ldap.ca_file"), inputs.ldapCa},
                          {QStringLiteral("security.ca_file"), inputs.secrets.value(authority).reveal()}};
    for (const Repository &repository : repositoriesOf(project))
        contents.insert(repository.key(repository.type == RepositoryType::S3 ? "s3.ca_file" : "azure.ca_file"),
                        repository.number == 2 ? inputs.secondBackupCa : inputs.backupCa);
    DeployedState state{sharedProject(project, contents), {}};

    // Certificates are left out: each user's Howdah issues them again for the same key. So are passphrases, which belong to a location.
    QStringList names;
    for (const RequiredSecret &required : requiredSecrets(project)) {
        if (!isRepositoryPassphrase(required.name))
            names << required.name;
    }
    for (const QString &name : hasPeerSite(project) ? inputs.secrets.keys() : QStringList()) {
        if (name.startsWith(secret_name::peerPrefix) && !isRepositoryPassphrase(name.section(u'/', 1)))
            names << name;
    }
    for (const QString &host : certificateHolders(project))
        names << secret_name::hostKey(host);
    for (const QString &holder : usesCompanyCa(project) ? companyHolders(project) : QStringList())
        names << secret_name::companyChain(holder);
    if (project.security.tls && project.security.caFile.isEmpty())
        names << authority;
    for (const QString &name : std::as_const(names)) {
        if (const Secret value = inputs.secrets.value(name); !value.isEmpty())
            state.secrets.insert(name, value);
        if (inputs.secrets.contains(secret_name::replaced(name)))
            state.replaced.insert(name, inputs.secrets.value(secret_name::replaced(name)));
    }
    return state;
}

std::optional<bool> opensItsRole(const Project &project, const ClusterFacts &facts, const QString &name,
                                 const Secret &value)
{
    for (const PasswordRole &account : passwordRoles(project)) {
        for (const HostFacts &host : facts) {
            if (const PostgresFacts *server = host.postgres.found();
                account.secret == name && server != nullptr && server->passwords.contains(account.role))
                return opensRole(value, account.role, server->passwords.value(account.role));
        }
    }
    return std::nullopt;
}

std::optional<Error> staleFiles(const Project &project, const ClusterFacts &facts, const PlanInputs &inputs)
{
    const FoundRecord found = recordIn(facts, project.cluster);
    if (found.problem || !found.record)
        return found.problem;
    Staleness staleness = stalenessOf(*found.record, deployedState(project, inputs), inputs.origin);
    // A rotation that stopped before it changed the role has replaced nothing.
    std::erase_if(staleness.missed, [&](const MissedChange &change) {
        return change.kind == MissedChange::Kind::Secret && !change.revision.finished
               && opensItsRole(project, facts, change.key, inputs.secrets.value(change.key)).value_or(false);
    });
    return staleness.missed.empty() ? std::nullopt : std::optional(staleFilesError(staleness, project.cluster));
}

bool isAboutStaleFiles(const Error &refusal)
{
    return refusal.code == ErrorCode::staleFiles || refusal.code == ErrorCode::outdatedSecrets
           || refusal.code == ErrorCode::unusableRecord;
}

void refuseStaleFiles(const PlanContext &context, PlanBuilder &plan)
{
    // `check` also runs without secrets.
    if (!context.initialized || context.inputs.secrets.isEmpty())
        return;
    const int overwritten = context.inputs.origin.overwriteUpTo;
    if (overwritten > 0 && (!context.record || context.record->latest().number <= overwritten))
        return;
    if (const std::optional<Error> refusal = staleFiles(context.project, context.facts, context.inputs))
        plan.refuse(*refusal);
}

} // namespace howdah
