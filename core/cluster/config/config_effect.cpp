#include "core/cluster/config/config_effect.h"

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
            if (part == QLatin1String("pg_hba") || part == QLatin1String("pg_ident"))
                effect.hostRules = true;
            else if (part != QLatin1String("parameters"))
                effect.patroni << part;
        }
        for (const QString &setting : postgresql.value(QLatin1String("parameters")).toObject().keys())
            (needsRestart(setting) ? effect.restart : effect.reload) << setting;
    }
    return effect;
}

} // namespace howdah
