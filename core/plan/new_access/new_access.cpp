#include "core/plan/new_access/new_access.h"

#include "core/facts/member/member_comparison.h"
#include "core/plan/firewall_rules.h"
#include "core/plan/plan_text.h"
#include "core/plan/recipes/patroni/access_rules.h"
#include "core/plan/recipes/patroni/managed_settings.h"
#include "core/project/access/users.h"
#include "core/project/availability/pooler.h"
#include "core/project/network_address.h"
#include "core/project/site/peer_site.h"

#include <algorithm>

namespace howdah {

namespace {

QStringList hostNetworks(const std::vector<const Host *> &hosts, const ClusterFacts &facts)
{
    QStringList networks;
    for (const Host *host : hosts) {
        for (const QString &source : sourcesOf(*host, facts))
            networks << cidrText(parseNetworkOrAddress(source).value_or(IpNetwork()));
    }
    return networks;
}

QStringList membershipsIn(const AccessItems &items)
{
    QStringList groups;
    for (const QString &item : items.keys()) {
        if (item.startsWith(u"member:"))
            groups << item.section(u':', 1);
    }
    return groups;
}

void applyRoles(RoleRights &rights, const AccessState &applied, const AccessState &wanted)
{
    for (const QString &role : wanted.roles.keys() + applied.roles.keys()) {
        const AccessItems items = roleAfter(applied, wanted, role);
        const QStringList former = membershipsIn(applied.roles.value(role));
        rights.groups[role].removeIf([&](const QString &group) { return former.contains(group); });
        rights.groups[role] += membershipsIn(items);
        if (const QString login = items.value(QStringLiteral("login")); login == u"on")
            rights.logins << role;
        else if (login == u"off")
            rights.logins.removeAll(role);
    }
}

void applyDatabase(RoleRights &rights, const Database &database, const AccessItems &applied, const AccessItems &wanted)
{
    const auto everybody = QStringLiteral("public");
    const bool isNew = !rights.connect.contains(database.name);
    QStringList &grantees = rights.connect[database.name];
    if (isNew)
        grantees << ownerOf(database);
    if (wanted.contains(QStringLiteral("private")))
        grantees.removeAll(everybody);
    else if (isNew || applied.contains(QStringLiteral("private")))
        grantees << everybody;
    for (const auto &[item, group] : wanted.asKeyValueRange()) {
        if (item.startsWith(u"group:"))
            grantees << group;
    }
}

/// Those of the leader. If it does not answer, only the rules are compared.
std::pair<RoleRights, RoleRights> rightsBeforeAndAfter(const PlanContext &context)
{
    const PostgresFacts *server = context.factsOf(*context.leader).postgres.found();
    if (server != nullptr && !server->rights.logins.isEmpty())
        return {server->rights,
                rightsAfter(server->rights, appliedAccess(*server).value_or(AccessState()), context.project)};
    const auto superuser = QStringLiteral("postgres");
    const RoleRights initial{.logins = {superuser, QStringLiteral("replicator"), QStringLiteral("rewinder")},
                             .superusers = {superuser},
                             .replicators = {QStringLiteral("replicator")},
                             .connect = {{superuser, {QStringLiteral("public")}}}};
    const RoleRights expected = rightsAfter(initial, {}, context.project);
    return {expected, expected};
}

struct PolicyChange {
    LoginPolicy present;
    LoginPolicy wanted;
    std::optional<LoginPolicy> recorded;
};

PolicyChange policyChange(const PlanContext &context)
{
    const auto [before, after] = rightsBeforeAndAfter(context);
    PolicyChange change{{}, loginPolicy(context.project, context.facts, after), {}};
    if (!context.initialized)
        return change;
    if (context.record)
        change.recorded = loginPolicy(context.record->project, context.facts, before);
    change.present = change.recorded.value_or(change.wanted);
    change.present.rights = before;
    if (const QStringList rules = presentRules(context, presentConfig(context).value_or(QJsonObject()));
        !rules.isEmpty())
        change.present.rules = rules;
    if (!change.recorded) // each client network has a rule
        change.present.clientNetworks.removeIf(
            [&](const QString &network) { return change.present.rules.filter(u' ' + network + u' ').isEmpty(); });
    return change;
}

std::vector<NewLogins> privilegedLogins(const LoginPolicy &before, LoginPolicy after)
{
    const RoleRights all = after.rights;
    after.rights.logins.removeIf([&](const QString &login) { return !isPrivilegedRole(all, login); });
    std::vector<NewLogins> found = newLogins(before, after);
    std::erase_if(found, [](const NewLogins &one) { return !one.isPrivileged; });
    return found;
}

Advice howToKeepClosed(const Project &project)
{
    return project.postgres.superuserClients ? PlanText::tr("To prevent this, turn off postgres.superuser_clients.")
                                             : PlanText::tr("To prevent this, narrow the rules in postgres.hba.");
}

QString newSourceText(const NewSource &source)
{
    QString text = source.address.isEmpty() ? PlanText::tr("the local socket") : source.address;
    if (source.way == NewSource::Way::WithoutTls)
        text = PlanText::tr("%1 without TLS").arg(text);
    else if (source.way == NewSource::Way::WithoutPassword)
        text = PlanText::tr("%1 without a password").arg(text);
    return source.isCertain ? text : PlanText::tr("possibly %1").arg(text);
}

} // namespace

RoleRights rightsAfter(RoleRights rights, const AccessState &applied, const Project &project)
{
    const AccessState wanted = wantedAccess(project);
    rights.logins += enabledOwners(project);
    applyRoles(rights, applied, wanted);
    rights.logins.removeAll(poolerRole); // it needs the pooler's certificate
    rights.logins.sort();
    rights.logins.removeDuplicates();
    for (const Database &database : project.postgres.databases)
        applyDatabase(rights, database, applied.databases.value(database.name), wanted.databases.value(database.name));
    return rights;
}

LoginPolicy loginPolicy(const Project &project, const ClusterFacts &facts, const RoleRights &rights)
{
    return {hbaRules(project, facts),
            rights,
            project.security.tls || project.postgres.parameters.contains(QStringLiteral("ssl")),
            project.postgres.clientNetworks,
            hostNetworks(project.withRole(Role::Haproxy), facts),
            hostNetworks(project.withRole(Role::Postgres), facts),
            peerSources(project)};
}

std::vector<NewLogins> newAccess(const PlanContext &context)
{
    if (!context.initialized)
        return {};
    const PolicyChange change = policyChange(context);
    return newLogins(change.present, change.wanted);
}

QString newAccessText(const NewLogins &found)
{
    QStringList sources;
    std::ranges::transform(found.sources, std::back_inserter(sources), newSourceText);
    QStringList databases = found.databases;
    std::ranges::replace(databases, QString(), PlanText::tr("physical replication"));
    return (found.isPrivileged ? PlanText::tr("%1 can connect to %2 from %3, with superuser or replication privileges.")
                               : PlanText::tr("%1 can connect to %2 from %3."))
        .arg(shortList(found.logins), shortList(databases), shortList(sources));
}

// A project that is deployed unchanged asks nothing, even if the cluster's rules were narrowed by hand.
void guardPrivilegedAccess(const PlanContext &context, Plan &plan)
{
    if (context.leader == nullptr || plan.steps.empty())
        return;
    const PolicyChange policies = policyChange(context);
    const std::vector<NewLogins> opened = privilegedLogins(policies.present, policies.wanted);
    if (opened.empty())
        return;
    QStringList roles;
    QStringList lines;
    for (const NewLogins &found : opened) {
        roles += found.logins;
        lines << newAccessText(found);
    }
    roles.removeDuplicates();
    const Advice hint = howToKeepClosed(context.project);
    if (context.initialized && (!policies.recorded || !privilegedLogins(*policies.recorded, policies.wanted).empty()))
        plan.ownLosses.push_back(
            {PlanText::tr("the rule that keeps clients from logging in as %1").arg(roles.join(u", ")), lines << hint,
             false});
    else
        plan.ownNotes.push_back(
            {PlanText::tr("lets clients log in as %1, with superuser or replication privileges").arg(shortList(roles)),
             hint});
}

} // namespace howdah
