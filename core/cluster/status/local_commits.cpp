#include "core/cluster/status/local_commits.h"

#include "core/base/line_splitter.h"
#include "core/cluster/cluster_text.h"
#include "core/facts/postgres/unmet_settings.h"
#include "core/project/availability/expected_failover.h"

namespace howdah {

bool serverCommitsLocally(const HostFacts &leader)
{
    const QString name = QStringLiteral("synchronous_commit");
    const QString effective = leader.settings ? leader.settings->inForce.value(name).value : QString();
    return isLocalCommit(effective.isEmpty() ? parametersIn(leader.patroniConfig.value_or(QJsonObject())).value(name)
                                             : effective);
}

QStringList localCommitScopes(const ClusterFacts &facts, const QString &leader)
{
    const HostFacts &own = hostIn(facts, leader);
    QStringList scopes;
    if (serverCommitsLocally(own))
        scopes << ClusterText::tr("the server");
    // The settings of roles and databases are replicated.
    const auto replica = std::ranges::find_if(facts, [](const HostFacts &host) { return host.live.has_value(); });
    const std::optional<LivePostgres> &live = own.live || replica == facts.end() ? own.live : replica->live;
    if (!live)
        return scopes;
    for (const auto &[role, database] : live->localCommits)
        scopes << printable(!role.isEmpty()       ? ClusterText::tr("role %1").arg(role)
                            : !database.isEmpty() ? ClusterText::tr("database %1").arg(database)
                                                  : ClusterText::tr("all roles"));
    scopes.removeDuplicates();
    return scopes;
}

} // namespace howdah
