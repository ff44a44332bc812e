#include "core/plan/recipes/users/access_state.h"

#include "core/plan/plan_text.h"
#include "core/project/access/users.h"

#include <QJsonDocument>
#include <QJsonObject>

#include <algorithm>

namespace howdah {

namespace {

/// A second login inherits the user's privileges, but neither its limit nor its settings.
AccessItems sessionItemsOf(const Project &project, const DatabaseUser &user)
{
    AccessItems items;
    if (user.connectionLimit > 0)
        items.insert(QStringLiteral("limit"), QString::number(user.connectionLimit));
    for (const auto &[name, value] : user.settings.asKeyValueRange())
        items.insert(QStringLiteral("set:") + name, value);
    // Default privileges apply only to what the owner itself creates.
    for (const Database &database : project.postgres.databases) {
        if (user.access.value(database.name) == access_level::owner)
            items.insert(QStringLiteral("role:") + database.name, ownerOf(database));
    }
    return items;
}

void addUser(const Project &project, const DatabaseUser &user, AccessState &state)
{
    const QString on = QStringLiteral("on");
    const QStringList enabled = enabledLogins(user);
    AccessItems items = sessionItemsOf(project, user);
    if (const QString second = secondLogin(user.name); enabled.contains(second)) {
        state.roles[second] = items;
        state.roles[second].insert({{QStringLiteral("login"), on},
                                    {QStringLiteral("second-login"), user.name},
                                    {QStringLiteral("member:") + user.name, on},
                                    {QStringLiteral("set:role"), user.name}});
    }
    if (!enabled.contains(user.name) || !user.adopt)
        items.insert(QStringLiteral("login"), enabled.contains(user.name) ? on : QStringLiteral("off"));
    if (isOwner(project, user.name))
        items.insert(QStringLiteral("owner"), on);
    if (user.adopt)
        items.insert(QStringLiteral("adopt"), on);
    if (user.authentication == Authentication::Ldap)
        items.insert(QStringLiteral("ldap"), on);
    if (!user.networks.isEmpty())
        items.insert(QStringLiteral("networks"), user.networks.join(QStringLiteral(", ")));
    for (const Database &database : project.postgres.databases) {
        const QString level = user.access.value(database.name);
        if (level.isEmpty())
            continue;
        const QString group = level == access_level::owner ? ownerOf(database) : accessGroup(database.name, level);
        items.insert({{QStringLiteral("access:") + database.name, level}, {QStringLiteral("member:") + group, on}});
        state.databases[database.name].insert(level, ownerOf(database));
        if (level != access_level::owner)
            state.databases[database.name].insert(QStringLiteral("group:") + level, group);
    }
    state.roles.insert(user.name, items);
}

QMap<QString, AccessItems> recordedItems(const QJsonObject &entries, const QMap<QString, qint64> &ids)
{
    QMap<QString, AccessItems> all;
    for (auto entry = entries.begin(); entry != entries.end(); ++entry) {
        const QJsonObject items = entry->toObject().value(u"items").toObject();
        if (entry->toObject().value(u"oid").toInteger() != ids.value(entry.key(), -1))
            continue;
        for (auto item = items.begin(); item != items.end(); ++item)
            all[entry.key()].insert(item.key(), item->toString());
    }
    return all;
}

QJsonObject itemsJson(const QMap<QString, AccessItems> &all)
{
    QJsonObject entries;
    for (const auto &[name, items] : all.asKeyValueRange()) {
        QJsonObject object;
        for (const auto &[key, value] : items.asKeyValueRange())
            object.insert(key, value);
        entries.insert(name, object);
    }
    return entries;
}

} // namespace

AccessState wantedAccess(const Project &project)
{
    AccessState state;
    for (const Database &database : project.postgres.databases) {
        AccessItems &items = state.databases[database.name];
        if (project.postgres.privateDatabases)
            items.insert(QStringLiteral("private"), ownerOf(database));
    }
    for (const DatabaseUser &user : project.postgres.users)
        addUser(project, user, state);
    return state;
}

Result<AccessState> appliedAccess(const PostgresFacts &server)
{
    if (server.accessRecord.isEmpty())
        return AccessState();
    const QJsonObject record = QJsonDocument::fromJson(server.accessRecord.toUtf8()).object();
    if (record.value(u"format").toInt() != 1)
        return fail(refusal(
            "unusable-access-record",
            PlanText::tr("the cluster's record of users is damaged, or is from a later release of Howdah"),
            PlanText::tr("use the release that last deployed the cluster; if the record is damaged, "
                         "remove the schema howdah_access from database postgres, and set adopt: true for each user")));
    QMap<QString, qint64> databaseIds;
    for (const DatabaseFact &database : server.databases)
        databaseIds.insert(database.name, database.id);
    return AccessState{recordedItems(record.value(u"roles").toObject(), server.roleIds),
                       recordedItems(record.value(u"databases").toObject(), databaseIds)};
}

AccessItems roleAfter(const AccessState &applied, const AccessState &wanted, const QString &role)
{
    const QString login = QStringLiteral("login");
    AccessItems items = wanted.roles.value(role);
    if (const QString owner = QStringLiteral("owner"); items.isEmpty() && applied.roles.value(role).contains(owner))
        return {{login, QStringLiteral("on")}, {owner, QStringLiteral("on")}};
    if (applied.roles.value(role).contains(login) && !items.contains(login))
        items.insert(login, QStringLiteral("off"));
    return items;
}

bool isApplied(const AccessState &applied, const AccessState &wanted)
{
    const auto hasRole = [&](const QString &role) {
        return applied.roles.value(role) == roleAfter(applied, wanted, role);
    };
    const auto hasDatabase = [&](const QString &name) {
        AccessItems after = applied.databases.value(name);
        after.remove(QStringLiteral("private")); // the others are never taken back
        after.insert(wanted.databases.value(name));
        return after == applied.databases.value(name);
    };
    return std::ranges::all_of(applied.roles.keys() + wanted.roles.keys(), hasRole)
           && std::ranges::all_of(wanted.databases.keys(), hasDatabase);
}

QByteArray accessJson(const AccessState &state, bool isIndented)
{
    return QJsonDocument(QJsonObject{{QStringLiteral("roles"), itemsJson(state.roles)},
                                     {QStringLiteral("databases"), itemsJson(state.databases)}})
        .toJson(isIndented ? QJsonDocument::Indented : QJsonDocument::Compact);
}

} // namespace howdah
