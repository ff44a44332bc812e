#include "core/cluster/config/config_effect.h"

#include "core/facts/postgres/role_specific_keys.h"
#include "core/project/start_parameters.h"

namespace howdah {

ConfigEffect configEffect(const QJsonObject &changes)
{
    ConfigEffect effect;
    for (const QString &key : changes.keys()) {
        if (key != QLatin1String("postgresql")) {
            effect.patroni << key;
            continue;
        }
        const QJsonObject postgresql = changes.value(key).toObject();
        for (const QString &part : postgresql.keys()) {
            const QString base = baseKeyOf(part);
            if (base == QLatin1String("pg_hba") || base == QLatin1String("pg_ident")) {
                effect.hostRules = true;
            } else if (base == QLatin1String("parameters")) {
                for (const QString &setting : postgresql.value(part).toObject().keys())
                    (needsRestart(setting) ? effect.restart : effect.reload) << setting;
            } else {
                effect.patroni << part;
            }
        }
    }
    return effect;
}

} // namespace howdah
