#include "core/workflow/upgrade/rotated_passwords.h"

#include "core/plan/recipes/postgres/role_sql.h"
#include "core/record/cluster_record.h"
#include "core/secrets/stored_password.h"

#include <QSet>

namespace howdah {

QMap<QString, Secret> passwordsRotatedSince(const Snapshot &snapshot, const QDateTime &time)
{
    const Project &project = snapshot.project;
    const std::optional<ClusterRecord> record = recordIn(snapshot.facts, project.cluster).record;
    if (!record)
        return {};
    QSet<QString> changed;
    for (const Revision &revision : record->revisions) {
        for (const RecordedChange &change : revision.secrets) {
            if (revision.when >= time)
                changed << change.key;
        }
    }
    const PlanContext context{project, snapshot.facts, snapshot.inputs, {}, ClusterPaths(project.cluster)};
    QMap<QString, Secret> verifiers;
    for (const PasswordRole &account : passwordRoles(project)) {
        if (!changed.contains(account.secret))
            continue;
        const Secret password = snapshot.inputs.secrets.value(account.secret);
        const bool isCurrent =
            !password.isEmpty() && record->fingerprint(password) == record->secrets.value(account.secret);
        verifiers.insert(account.role,
                         isCurrent ? passwordToStore(password, ownSalt(context, account.role)) : Secret());
    }
    return verifiers;
}

} // namespace howdah
