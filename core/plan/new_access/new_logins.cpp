#include "core/plan/new_access/new_logins.h"

#include "core/project/access/hba_match.h"
#include "core/project/access/user_hba.h"

#include <QRegularExpression>

#include <algorithm>
#include <cmath>
#include <map>

// The networks of the rules nest, so all addresses of a network that are in none of its subnets are treated alike. Each network stands
// for those addresses.

namespace howdah {

namespace {

constexpr unsigned anyWay = 1;
constexpr unsigned plainWay = 2;
constexpr unsigned passwordlessWay = 4;

struct Origin {
    QString text; ///< "" = the local socket
    std::optional<IpNetwork> network;
};

Origin originOf(const QString &column)
{
    const std::optional<IpNetwork> network = networkOfColumn(column);
    return {network ? cidrText(*network) : column, network};
}

std::vector<Origin> originsOf(const QStringList &columns)
{
    std::vector<Origin> origins;
    std::ranges::transform(columns, std::back_inserter(origins), originOf);
    return origins;
}

bool isWithinOrigin(const Origin &inner, const Origin &outer)
{
    return inner.network && outer.network && includesNetwork(*outer.network, *inner.network);
}

bool isWithinAny(const Origin &inner, const std::vector<Origin> &outer)
{
    return std::ranges::any_of(outer, [&](const Origin &one) { return isWithinOrigin(inner, one); });
}

struct LoginRule {
    QString text;
    HbaLine line;
    Origin origin;
    bool accepts = false;
};

/// The rules that can match a login and a database, and whether they surely do.
using LoginRules = std::vector<std::pair<const LoginRule *, HbaMatch>>;

struct LoginVerdict {
    unsigned possible = 0; ///< ways
    unsigned certain = 0;
    QStringList doubts{}; ///< the rules that only the server can match
    bool operator==(const LoginVerdict &) const = default;

    void add(const LoginVerdict &other)
    {
        possible |= other.possible;
        certain |= other.certain;
        doubts += other.doubts;
    }
};

HbaMatch matchOrigin(const LoginRule &rule, const Origin &origin, bool isTls)
{
    const QString &type = rule.line.type;
    if (origin.text.isEmpty() || type == u"local")
        return origin.text == rule.origin.text ? HbaMatch::Yes : HbaMatch::No;
    if (type == QLatin1String(isTls ? "hostnossl" : "hostssl") || (type == u"hostgssenc" && !isTls))
        return HbaMatch::No;
    if (rule.origin.text == u"all" || rule.origin.text == origin.text || isWithinOrigin(origin, rule.origin))
        return HbaMatch::Yes;
    const std::optional<IpNetwork> &network = rule.origin.network;
    if (origin.network || !network || network->prefix == addressBits(network->address))
        return HbaMatch::No;
    return network->prefix == 0 ? HbaMatch::Yes : HbaMatch::Perhaps;
}

LoginVerdict firstMatch(const LoginRules &rules, const Origin &origin, bool isTls)
{
    LoginVerdict verdict{0, ~0U};
    for (const auto &[rule, names] : rules) {
        const HbaMatch match = std::min(names, matchOrigin(*rule, origin, isTls));
        if (match == HbaMatch::No)
            continue;
        const unsigned ways = anyWay | (isTls ? 0 : plainWay) | (rule->line.method == u"trust" ? passwordlessWay : 0);
        verdict.possible |= rule->accepts ? ways : 0;
        verdict.certain &= rule->accepts ? ways : 0;
        if (match == HbaMatch::Yes)
            return verdict;
        verdict.doubts << rule->text;
    }
    verdict.certain = 0;
    return verdict;
}

QStringList groupsOf(const RoleRights &rights, const QString &role)
{
    QStringList groups{role};
    for (qsizetype next = 0; next < groups.size(); ++next) {
        groups += rights.groups.value(groups[next]);
        groups.removeDuplicates();
    }
    return groups;
}

bool isPatronisRole(const QString &role)
{
    return role == u"replicator" || role == u"rewinder";
}

class PolicyJudge {
public:
    explicit PolicyJudge(const LoginPolicy &policy)
        : policy_(policy),
          clients_(originsOf(policy.clientNetworks)),
          balancers_(originsOf(policy.balancers)),
          members_(originsOf(policy.members)),
          peers_(originsOf(policy.peers))
    {
        for (const QString &text : policy.rules) {
            const std::optional<HbaLine> line = parseHbaLine(text);
            // The pooler enforces the networks of such a user, whose other rules name them too.
            const bool isPoolers = line && isUserRule(text) && !line->options.filter(u"clientcert=").isEmpty();
            if (line)
                rules_.push_back({text, *line, originOf(line->address),
                                  line->method != u"reject" && line->method != u"peer" && !isPoolers});
        }
    }

    void choose(const QString &login)
    {
        static const QRegularExpression special(QStringLiteral("all|[+/@]"));
        login_ = {login, {}, {}, true, groupsOf(policy_.rights, login)};
        isSuperuser_ = policy_.rights.superusers.contains(login);
        ofLogin_.clear();
        if (!policy_.rights.logins.contains(login))
            return;
        for (const LoginRule &rule : rules_) {
            const QString &column = rule.line.user;
            const bool mayMatch = column.contains(login) || column.contains(special);
            if (const HbaMatch match = mayMatch ? matchUser(column, login, login_.groups) : HbaMatch::No;
                match != HbaMatch::No)
                ofLogin_.emplace_back(&rule, match);
        }
    }

    [[nodiscard]] LoginRules rulesFor(const QString &database)
    {
        login_.database = database;
        LoginRules found;
        if (!hasPrivilege(database))
            return found;
        for (const auto &[rule, user] : ofLogin_) {
            if (const HbaMatch match = std::min(user, matchDatabaseOf(*rule)); match != HbaMatch::No)
                found.emplace_back(rule, match);
        }
        return found;
    }

    [[nodiscard]] LoginVerdict judge(const LoginRules &rules, const Origin &origin) const
    {
        std::vector<Origin> paths{origin};
        for (const Origin &balancer : isWithinAny(origin, clients_) ? balancers_ : std::vector<Origin>()) {
            if (!isOwnOrigin(balancer))
                paths.push_back(balancer);
        }
        LoginVerdict verdict;
        for (const Origin &path : paths) {
            verdict.add(firstMatch(rules, path, false));
            if (policy_.hasTls)
                verdict.add(firstMatch(rules, path, true));
        }
        return verdict;
    }

    /// Whether only the cluster's own programs connect from there as this login.
    [[nodiscard]] bool isOwnOrigin(const Origin &origin) const
    {
        static const QStringList local{QString(), QStringLiteral("127.0.0.1/32"), QStringLiteral("::1/128")};
        if (isPatronisRole(login_.user) && (isWithinAny(origin, members_) || isWithinAny(origin, peers_)))
            return true;
        return local.contains(origin.text) || (isWithinAny(origin, members_) && !isWithinAny(origin, balancers_));
    }

private:
    [[nodiscard]] bool hasPrivilege(const QString &database) const
    {
        const RoleRights &rights = policy_.rights;
        if (database.isEmpty())
            return isSuperuser_ || rights.replicators.contains(login_.user);
        const auto grantees = rights.connect.constFind(database);
        const auto includesLogin = [&](const QString &role) {
            return role == u"public" || (login_.groups && login_.groups->contains(role));
        };
        return grantees != rights.connect.cend() && (isSuperuser_ || std::ranges::any_of(*grantees, includesLogin));
    }

    [[nodiscard]] HbaMatch matchDatabaseOf(const LoginRule &rule) const
    {
        const QString &column = rule.line.database;
        if (login_.database.isEmpty())
            return column.split(u',').contains(u"replication") ? HbaMatch::Yes : HbaMatch::No;
        return column == u"all" ? HbaMatch::Yes : matchDatabase(column, login_);
    }

    const LoginPolicy &policy_;
    const std::vector<Origin> clients_;
    const std::vector<Origin> balancers_;
    const std::vector<Origin> members_;
    const std::vector<Origin> peers_;
    std::vector<LoginRule> rules_;
    HbaConnection login_;
    bool isSuperuser_ = false;
    LoginRules ofLogin_;
};

/// Whether its subnets leave no address of its own.
bool isFilledBySubnets(const Origin &origin, const std::vector<Origin> &all)
{
    std::vector<Origin> subnets; // the largest come first
    double share = 0;
    for (const Origin &other : all) {
        if (other.text == origin.text || !isWithinOrigin(other, origin) || isWithinAny(other, subnets))
            continue;
        subnets.push_back(other);
        share += std::exp2(origin.network.value_or(IpNetwork()).prefix - other.network.value_or(IpNetwork()).prefix);
    }
    return share >= 1;
}

class LoginComparison {
public:
    LoginComparison(const LoginPolicy &before, const LoginPolicy &after)
        : before_(before),
          after_(after),
          rights_(after.rights),
          networks_(before.clientNetworks + after.clientNetworks),
          hasSamePaths_(before.clientNetworks == after.clientNetworks && before.balancers == after.balancers
                        && before.hasTls == after.hasTls)
    {}

    void compare(const QString &login, std::vector<NewLogins> &all)
    {
        before_.choose(login);
        after_.choose(login);
        const bool isPrivileged = isPrivilegedRole(rights_, login);
        std::vector<NewLogins> own;
        std::vector<LoginRules> former;
        for (const QString &database : rights_.connect.keys() + QStringList{QString()}) {
            former.push_back(before_.rulesFor(database));
            const auto [known, isFirst] =
                cache_.try_emplace({isPatronisRole(login), former.back(), after_.rulesFor(database)});
            if (isFirst)
                known->second = newSources(former.back(), std::get<2>(known->first));
            const auto same = std::ranges::find(own, known->second, &NewLogins::sources);
            if (same != own.end())
                same->databases << database;
            else if (!known->second.empty())
                own.push_back({{login}, {database}, known->second});
        }
        for (NewLogins &found : own) {
            found.isPrivileged =
                isPrivileged && std::ranges::any_of(found.sources, [&](const NewSource &source) {
                    return !source.isInternal && (source.way != NewSource::Way::Any || !wasAccepted(former, source));
                });
            const auto same = std::ranges::find_if(all, [&](const NewLogins &other) {
                return std::tie(other.databases, other.sources, other.isPrivileged)
                       == std::tie(found.databases, found.sources, found.isPrivileged);
            });
            if (same == all.end())
                all.push_back(found);
            else
                same->logins << login;
        }
    }

private:
    /// For any database: a privileged role needs only one.
    [[nodiscard]] bool wasAccepted(const std::vector<LoginRules> &former, const NewSource &source) const
    {
        return std::ranges::any_of(former, [&](const LoginRules &rules) {
            return before_.judge(rules, originOf(source.address)).certain != 0;
        });
    }

    [[nodiscard]] std::vector<Origin> originsIn(const LoginRules &before, const LoginRules &after) const
    {
        QStringList columns = networks_;
        for (const LoginRules *rules : {&before, &after}) {
            for (const auto &[rule, match] : *rules)
                columns +=
                    rule->origin.text == u"all" ? QStringList{"0.0.0.0/0", "::/0"} : QStringList{rule->origin.text};
        }
        columns.removeDuplicates();
        std::vector<Origin> origins = originsOf(columns);
        std::ranges::stable_sort(origins, {},
                                 [](const Origin &one) { return one.network ? one.network->prefix : 129; });
        return origins;
    }

    [[nodiscard]] std::vector<NewSource> newSources(const LoginRules &before, const LoginRules &after) const
    {
        const auto isSame = [](const auto &one, const auto &other) {
            return one.first->text == other.first->text && one.second == other.second;
        };
        std::vector<NewSource> sources;
        if (hasSamePaths_ && std::ranges::equal(before, after, isSame))
            return sources;
        const std::vector<Origin> origins = originsIn(before, after);
        for (const Origin &origin : origins) {
            const LoginVerdict was = before_.judge(before, origin);
            const LoginVerdict is = after_.judge(after, origin);
            const unsigned ways = is.possible & ~was.certain;
            if (ways == 0 || was == is || isFilledBySubnets(origin, origins))
                continue;
            using enum NewSource::Way;
            const NewSource source{origin.text,
                                   (ways & passwordlessWay) != 0 ? WithoutPassword
                                   : (ways & anyWay) != 0        ? Any
                                                                 : WithoutTls,
                                   (is.certain & ~was.possible & ways) != 0,
                                   after_.isOwnOrigin(origin) && (ways & passwordlessWay) == 0};
            if (std::ranges::none_of(sources, [&](const NewSource &wider) {
                    return wider.way == source.way && wider.isCertain == source.isCertain
                           && isWithinOrigin(origin, originOf(wider.address));
                }))
                sources.push_back(source);
        }
        std::ranges::stable_sort(sources, {}, &NewSource::isInternal);
        return sources;
    }

    PolicyJudge before_;
    PolicyJudge after_;
    const RoleRights &rights_;
    const QStringList networks_;
    const bool hasSamePaths_;
    /// Most logins and databases have the same rules.
    std::map<std::tuple<bool, LoginRules, LoginRules>, std::vector<NewSource>> cache_;
};

} // namespace

bool isPrivilegedRole(const RoleRights &rights, const QString &role)
{
    const auto isSuperuser = [&](const QString &group) { return rights.superusers.contains(group); };
    return isPatronisRole(role) || rights.replicators.contains(role)
           || std::ranges::any_of(groupsOf(rights, role), isSuperuser);
}

std::vector<NewLogins> newLogins(const LoginPolicy &before, const LoginPolicy &after)
{
    std::vector<NewLogins> all;
    LoginComparison comparison(before, after);
    for (const QString &login : after.rights.logins)
        comparison.compare(login, all);
    std::ranges::stable_sort(all, std::greater(), &NewLogins::isPrivileged);
    return all;
}

} // namespace howdah
