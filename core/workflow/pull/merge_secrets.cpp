#include "core/workflow/pull/merge_secrets.h"

#include "core/base/task_table.h"
#include "core/plan/recipes/stale_files.h"
#include "core/project/repositories.h"
#include "core/project/site/peer_site.h"
#include "core/project/tls_names.h"
#include "core/secrets/unknown_secrets.h"
#include "core/tls/certificate.h"
#include "core/workflow/pull/host_secrets.h"
#include "core/workflow/workflow_text.h"

#include <algorithm>
#include <array>

namespace howdah {

namespace {

bool isAuthorityKey(const QString &name)
{
    return name == QLatin1String(secret_name::authorityKey) || name == QLatin1String(secret_name::nextAuthorityKey);
}

/// An older superseded value is dropped only if it can be replaced by rotation.
void supersede(Secrets &secrets, const QString &name)
{
    const Secret value = secrets.take(name);
    secrets.remove(secret_name::replaced(name));
    // The hosts' certificates and keys can be issued again.
    if (value.isEmpty() || (name.startsWith(QLatin1String("tls/")) && !isAuthorityKey(name)))
        return;
    QString kept = secret_name::superseded(name);
    while ((isAuthorityKey(name) || isRepositoryPassphrase(name)) && secrets.value(kept, value) != value)
        kept += QLatin1Char('~');
    secrets.insert(kept, value);
}

bool isOutdated(const Pulled &pulled, const QString &name, const Secret &value)
{
    return pulled.record && pulled.record->replacing(name, value) != nullptr;
}

/// This user's interrupted rotation, which the next deployment completes.
bool isBeingRotated(const Pulled &pulled, const Secrets &stored, const QString &name)
{
    return stored.contains(secret_name::replaced(name)) && !isOutdated(pulled, name, stored.value(name));
}

/// For a secret that the hosts do not hold. True also if nothing says otherwise.
bool mayBeCurrent(const Pulled &pulled, const QString &name, const Secret &value)
{
    if (value.isEmpty())
        return false;
    const std::optional<bool> opens = opensItsRole(pulled.project, pulled.facts, name, value);
    if (const Revision *replacing = pulled.record ? pulled.record->replacing(name, value) : nullptr)
        return !replacing->finished && opens.value_or(false);
    // Any other secret may be for a change that is not deployed yet, such as the key of a new bucket.
    if (secret_name::isClientPassword(name) && pulled.record && pulled.record->secrets.contains(name))
        return pulled.record->secrets.value(name) == pulled.record->fingerprint(value);
    return opens.value_or(true);
}

/// Keeps each CA key only under the name of the certificate that it belongs to. Another key would get a new CA generated for it.
void sortAuthorityKeys(Secrets &secrets)
{
    const QList<QByteArray> authorities = certificatesIn(secrets.value(QLatin1String(secret_name::authority)).reveal());
    const QStringList names{QLatin1String(secret_name::authorityKey), QLatin1String(secret_name::nextAuthorityKey)};
    const QList<Secret> keys{secrets.value(names.first()), secrets.value(names.last())};
    for (qsizetype i = 0; i < names.size(); ++i) {
        if (belongTogether({authorities.value(i), keys.at(i)}))
            continue;
        supersede(secrets, names.at(i));
        if (i == 0 && belongTogether({authorities.value(0), keys.last()}))
            secrets.insert(names.first(), keys.last());
    }
}

/// All of them, so that a deployment is refused until they have been copied again.
bool dropOutdatedPeerSecrets(const Pulled &pulled, Secrets &secrets)
{
    const ClusterRecord record = pulled.record.value_or(ClusterRecord());
    const bool isOutdated = std::ranges::any_of(record.secrets.keys(), [&](const QString &name) {
        return name.startsWith(secret_name::peerPrefix)
               && record.secrets.value(name) != record.fingerprint(secrets.value(name));
    });
    const auto isCopy = [](const Secrets::iterator &secret) {
        return secret.key().startsWith(secret_name::peerPrefix);
    };
    return isOutdated && secrets.removeIf(isCopy) > 0;
}

} // namespace

Result<MergedSecrets> mergeSecrets(const Pulled &pulled, const Secrets &stored)
{
    const Result<HostSecrets> hosts = secretsOnHosts(pulled.project, pulled.facts);
    if (!hosts)
        return fail(hosts.error());
    MergedSecrets merged{stored, {}, {}};
    Secrets &secrets = merged.secrets;
    for (auto found = hosts->found.cbegin(); found != hosts->found.cend(); ++found) {
        if (stored.value(found.key()) == *found || isBeingRotated(pulled, stored, found.key()))
            continue;
        if (isRepositoryPassphrase(found.key()) && !stored.value(found.key()).isEmpty())
            merged.notes << WorkflowText::tr("The previous value of %1 is kept as %2. Do not delete it while backups "
                                             "exist that were encrypted with it.")
                                .arg(found.key(), secret_name::superseded(found.key()));
        supersede(secrets, found.key());
        secrets.remove(unknownMarker(found.key()));
        secrets.insert(found.key(), *found);
        merged.taken << found.key();
    }
    if (hosts->found.contains(QLatin1String(secret_name::authority)))
        sortAuthorityKeys(secrets);
    for (const QString &name : hosts->unknown) {
        if (isBeingRotated(pulled, stored, name) || mayBeCurrent(pulled, name, secrets.value(name)))
            continue;
        supersede(secrets, name);
        markAsUnknown(secrets, name);
        merged.notes << howToReplace(pulled.project, name);
    }
    if (dropOutdatedPeerSecrets(pulled, secrets))
        merged.notes << advise(
            WorkflowText::tr("The copies of the other site's secrets were out of date. Copy them again with %1."),
            {taskCommand(TaskId::DeployBothSites)});
    return merged;
}

std::function<Result<Secrets>(const Secrets &)> secretsMerger(Pulled pulled)
{
    return [pulled = std::move(pulled)](const Secrets &stored) {
        return mergeSecrets(pulled, stored).map([](const MergedSecrets &merged) { return merged.secrets; });
    };
}

Result<> requireSameCluster(const Pulled &pulled, const Secrets &stored, const QString &storeName)
{
    const Secrets onHosts = secretsOnHosts(pulled.project, pulled.facts).value_or(HostSecrets()).found;
    const auto isOfCluster = [&](const char *password) {
        const QString name = QLatin1String(password);
        const Secret value = stored.value(name);
        const bool isRecorded =
            pulled.record && pulled.record->secrets.value(name) == pulled.record->fingerprint(value);
        return !value.isEmpty() && (isRecorded || onHosts.value(name) == value || isOutdated(pulled, name, value));
    };
    const std::array passwords{secret_name::superuser, secret_name::replication, secret_name::restApi};
    const bool isComparable = pulled.record || !onHosts.isEmpty();
    if (!isComparable || !stored.contains(QLatin1String(secret_name::superuser))
        || std::ranges::any_of(passwords, isOfCluster))
        return {};
    return fail(
        refusal("secrets-conflict",
                WorkflowText::tr("%1 already contains secrets for this project that do not belong to cluster %2")
                    .arg(storeName, pulled.project.cluster),
                WorkflowText::tr("Use a new secrets file (--secrets FILE). Nothing was changed.")));
}

} // namespace howdah
