#include "core/secrets/unknown_secrets.h"

namespace howdah {

QString unknownMarker(const QString &name)
{
    return QStringLiteral("unknown/") + name;
}

void markAsUnknown(Secrets &secrets, const QString &name)
{
    secrets.remove(name);
    // Not empty, because an empty entry counts as missing; too short to be masked in output.
    secrets.insert(unknownMarker(name), Secret(QByteArray("yes")));
}

bool isUnknown(const Secrets &secrets, const QString &name)
{
    return secrets.contains(unknownMarker(name)) && secrets.value(name).isEmpty();
}

} // namespace howdah
