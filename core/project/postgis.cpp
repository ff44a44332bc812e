#include "core/project/postgis.h"

namespace howdah {

namespace {

constexpr QLatin1String tigerGeocoder("postgis_tiger_geocoder");
constexpr QLatin1String geocoderRequirement("fuzzystrmatch");

} // namespace

QStringList postgisCompanions(const QStringList &excluded)
{
    QStringList names{QStringLiteral("postgis_topology"), geocoderRequirement, QStringLiteral("address_standardizer"),
                      QStringLiteral("address_standardizer_data_us"), tigerGeocoder};
    // CREATE EXTENSION ... CASCADE would create the excluded extension for the geocoder.
    if (excluded.contains(geocoderRequirement))
        names.removeAll(tigerGeocoder);
    names.removeIf([&](const QString &name) { return excluded.contains(name); });
    return names;
}

QStringList withPostgisCompanion(const QStringList &excluded, const QString &companion, bool isCreated)
{
    QStringList created = postgisCompanions(excluded);
    if (isCreated) {
        created << companion;
        if (companion == tigerGeocoder)
            created << geocoderRequirement;
    } else {
        created.removeAll(companion);
        if (companion == geocoderRequirement)
            created.removeAll(tigerGeocoder);
    }
    QStringList others = postgisCompanions();
    others.removeIf([&](const QString &name) { return created.contains(name); });
    return others;
}

} // namespace howdah
