#include "core/plan/recipes/users/access_changes.h"

#include "core/project/access/users.h"
#include "core/project/network_address.h"
#include "core/project/parameter_units.h"

#include <QCoreApplication>

#include <algorithm>

namespace howdah {

namespace {

struct AccessWords {
    Q_DECLARE_TR_FUNCTIONS(howdah::AccessChanges)
};

qsizetype rankOfLevel(const QString &level)
{
    return QStringList{access_level::readOnly, access_level::readWrite, access_level::owner}.indexOf(level);
}

QString levelText(const QString &level)
{
    return level == access_level::owner       ? AccessWords::tr("owner")
           : level == access_level::readWrite ? AccessWords::tr("read/write")
                                              : AccessWords::tr("read-only");
}

/// "" stands for every network.
bool coversNetworks(const QString &wide, const QString &narrow)
{
    const auto isCovered = [&](const QString &inner) {
        return std::ranges::any_of(wide.split(QStringLiteral(", ")), [&](const QString &outer) {
            return includesNetwork(parseNetworkOrAddress(outer).value_or(IpNetwork()),
                                   parseNetworkOrAddress(inner).value_or(IpNetwork()));
        });
    };
    return wide.isEmpty() || (!narrow.isEmpty() && std::ranges::all_of(narrow.split(QStringLiteral(", ")), isCovered));
}

/// One role, before and after.
class RoleChange {
public:
    RoleChange(QString role, AccessItems before, AccessItems after, AccessChanges &changes)
        : role_(std::move(role)), before_(std::move(before)), after_(std::move(after)), changes_(changes)
    {}

    void describe()
    {
        describeLogin();
        if (before_.contains(secondLogin_) || after_.contains(secondLogin_))
            return;
        QStringList keys = before_.keys() + after_.keys();
        keys.removeDuplicates();
        for (const QString &key : std::as_const(keys)) {
            if (before_.value(key) != after_.value(key))
                describeItem(key.section(u':', 0, 0), key.section(u':', 1), before_.value(key), after_.value(key));
        }
    }

private:
    [[nodiscard]] static bool isUser(const AccessItems &items)
    {
        return !items.isEmpty() && items != AccessItems{{QStringLiteral("login"), QStringLiteral("off")}};
    }

    void describeLogin()
    {
        const QString before = before_.value(QStringLiteral("login"));
        const QString after = after_.value(QStringLiteral("login"));
        if (before_.isEmpty() && after == u"on" && after_.contains(QStringLiteral("owner")))
            return;
        if (after == u"off" && before != u"off") {
            changes_.removed << AccessWords::tr(
                                    "Login %1 is disabled, and its sessions are terminated. The role is not dropped.")
                                    .arg(role_);
            changes_.disconnected << role_;
        } else if (after == u"on" && before.isEmpty() && !before_.isEmpty()) {
            changes_.removed
                << AccessWords::tr("The password of role %1 changes; applications must use the new one.").arg(role_);
        } else if (after == u"on" && before != u"on") {
            changes_.added << (isUser(before_) || after_.contains(secondLogin_)
                                   ? AccessWords::tr("Enable login %1 with a new password")
                                   : AccessWords::tr("Add user %1"))
                                  .arg(role_);
        } else if (before_.isEmpty()) {
            changes_.added << AccessWords::tr("Adopt role %1, which keeps its password").arg(role_);
        }
    }

    void describeAccess(const QString &database, const QString &before, const QString &after)
    {
        if (rankOfLevel(after) > rankOfLevel(before))
            changes_.added
                << AccessWords::tr("Give %1 %2 access to database %3").arg(role_, levelText(after), database);
        else if (after.isEmpty())
            changes_.removed
                << AccessWords::tr("Role %1 loses %2 access to database %3.").arg(role_, levelText(before), database);
        else
            changes_.removed << AccessWords::tr("The access of %1 to database %2 is reduced from %3 to %4.")
                                    .arg(role_, database, levelText(before), levelText(after));
        if (before == access_level::owner && !changes_.disconnected.contains(role_)) {
            changes_.removed
                << AccessWords::tr("The sessions of %1 are terminated, because they act as the owner.").arg(role_);
            changes_.disconnected << role_ << secondLogin(role_);
        }
    }

    void describeNetworks(const QString &before, const QString &after)
    {
        if (after.isEmpty())
            changes_.added << AccessWords::tr("Allow %1 to connect from all client networks").arg(role_);
        else if (coversNetworks(after, before) || (!isUser(before_) && !after_.contains(QStringLiteral("adopt"))))
            changes_.added
                << AccessWords::tr("Allow %1 to connect from %2, but not through HAProxy's ports").arg(role_, after);
        else
            changes_.removed
                << AccessWords::tr(
                       "%1 can connect only from %2, and not through HAProxy's ports. Open sessions continue.")
                       .arg(role_, after);
    }

    void describeItem(const QString &kind, const QString &subject, const QString &before, const QString &after)
    {
        if (isUser(before_) && (kind == u"access" || kind == u"limit" || kind == u"set"))
            changes_.outdatesSessions = true;
        const bool isDisabled = !isUser(after_) && !after_.isEmpty();
        if (kind == u"access")
            describeAccess(subject, before, after);
        else if (isDisabled)
            return;
        else if (kind == u"networks")
            describeNetworks(before, after);
        else if (kind == u"ldap")
            (isUser(before_) || after_.contains(QStringLiteral("adopt")) ? changes_.removed : changes_.added)
                << (after.isEmpty() ? AccessWords::tr("%1 no longer logs in with LDAP.")
                                    : AccessWords::tr("%1 logs in with LDAP, and not through the pooler."))
                       .arg(role_);
        else if (kind == u"limit" || kind == u"set")
            changes_.added << (after.isEmpty()
                                   ? AccessWords::tr("Reset %1 for %2").arg(settingName(subject), role_)
                                   : AccessWords::tr("Set %1 to %2 for %3")
                                         .arg(settingName(subject), withImpliedUnit(subject, after), role_));
    }

    [[nodiscard]] static QString settingName(const QString &parameter)
    {
        return parameter.isEmpty() ? QStringLiteral("connection_limit") : parameter;
    }

    const QString secondLogin_ = QStringLiteral("second-login");
    const QString role_;
    const AccessItems before_;
    const AccessItems after_;
    AccessChanges &changes_;
};

} // namespace

AccessChanges accessChanges(const AccessState &applied, const AccessState &wanted, const QStringList &existingDatabases)
{
    AccessChanges changes;
    QStringList roles = wanted.roles.keys() + applied.roles.keys();
    roles.removeDuplicates();
    for (const QString &role : std::as_const(roles)) {
        if (const AccessItems after = roleAfter(applied, wanted, role); after != applied.roles.value(role))
            RoleChange(role, applied.roles.value(role), after, changes).describe();
    }
    for (const auto &[name, items] : wanted.databases.asKeyValueRange()) {
        const bool wasPrivate = applied.databases.value(name).contains(QStringLiteral("private"));
        if (const bool isPrivate = items.contains(QStringLiteral("private")); wasPrivate && !isPrivate)
            changes.added << AccessWords::tr("Allow every role to connect to database %1").arg(name);
        else if (isPrivate && !wasPrivate && existingDatabases.contains(name)) {
            changes.removed << AccessWords::tr(
                                   "Database %1 admits only its owner, its users, and roles that were granted CONNECT. "
                                   "PUBLIC also loses TEMPORARY, and CREATE in the schema public.")
                                   .arg(name);
            changes.outdatesSessions = true;
        }
    }
    return changes;
}

AccessChanges accessChanges(const PlanContext &context)
{
    const PostgresFacts *server = context.factsOf(*context.leader).postgres.found();
    const Result<AccessState> applied = server != nullptr ? appliedAccess(*server) : AccessState();
    if (server == nullptr || server->inRecovery || !applied)
        return {};
    QStringList databases;
    for (const DatabaseFact &database : server->databases)
        databases << database.name;
    return accessChanges(*applied, wantedAccess(context.project), databases);
}

} // namespace howdah
