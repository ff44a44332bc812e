#pragma once

#include <QJsonObject>
#include <QRegularExpression>

namespace howdah {

// Patroni 5 lets a key such as postgresql.pg_hba_replica override its base key on the members that have that role.

/// "pg_hba" for "pg_hba_replica". Any other key of the section postgresql is returned unchanged.
[[nodiscard]] inline QString baseKeyOf(const QString &key)
{
    static const QRegularExpression form(
        QStringLiteral(R"(\A(parameters|pg_hba|pg_ident|pg_hosts)_(?:primary|replica|standby_leader)\z)"));
    const QRegularExpressionMatch match = form.match(key);
    return match.hasMatch() ? match.captured(1) : key;
}

/// Those keys in a dynamic configuration.
[[nodiscard]] inline QStringList roleSpecificKeys(const QJsonObject &config)
{
    QStringList keys = config[u"postgresql"].toObject().keys();
    keys.removeIf([](const QString &key) { return baseKeyOf(key) == key; });
    return keys;
}

} // namespace howdah
