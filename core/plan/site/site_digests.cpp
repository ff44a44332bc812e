#include "core/plan/site/site_digests.h"

#include "core/project/file/project_file.h"
#include "core/project/site/peer_site.h"
#include "core/project/tls_names.h"
#include "core/tls/company_certificates.h"

#include <QCryptographicHash>

namespace howdah {

namespace {

QString siteDigest(const Project &project, const Secrets &secrets, const PeerSite &site, Secrets ofSite)
{
    Project described = sharedSiteSettings(project);
    described.peerSite = site;
    described.peerSite.networks.clear();
    ofSite.removeIf([](const Secrets::iterator &secret) { return !secret.key().startsWith(secret_name::peerPrefix); });
    for (const RequiredSecret &required : requiredSecrets(project)) {
        // No host has the password of a client, so a colleague may lack it.
        if (isSharedSiteSecret(required.name) && !secret_name::isClientPassword(required.name))
            ofSite.insert(required.name, secrets.value(required.name));
    }
    QCryptographicHash hash(QCryptographicHash::Sha256);
    hash.addData(formatProject(described));
    for (const Secret &secret : std::as_const(ofSite))
        hash.addData(secret.reveal() + '\0');
    return QStringLiteral("d") + QString::fromLatin1(hash.result().toHex().left(15)); // never a number in YAML
}

} // namespace

Secrets secretsForPeer(const Project &project, const PlanInputs &inputs)
{
    Secrets copies;
    if (project.security.tls)
        copies = {{secret_name::peerAuthority, inputs.secrets.value(secret_name::authority)},
                  {secret_name::peerCompanyRoots, Secret(companyRoots(project, inputs.secrets).join())}};
    for (const Repository &repository : repositoriesOf(project)) {
        for (const RequiredSecret &required : repositorySecrets(repository, true))
            copies.insert(secret_name::peerPrefix + required.name, inputs.secrets.value(required.name));
        copies.insert(secret_name::peerPrefix + repository.secret(secret_name::repositoryCa),
                      Secret(repository.number == 2 ? inputs.secondBackupCa : inputs.backupCa));
    }
    copies.removeIf([](const Secrets::iterator &secret) { return secret->isEmpty(); });
    return copies;
}

SiteDigests siteDigests(const Project &project, const PlanInputs &inputs)
{
    return {siteDigest(project, inputs.secrets, asPeerSite(project), secretsForPeer(project, inputs)),
            siteDigest(project, inputs.secrets, project.peerSite, inputs.secrets)};
}

} // namespace howdah
