#include "core/import/ansible/inventory.h"

#include <algorithm>

namespace howdah::importing {

namespace {

/// What can be reached from these by one kind of step, themselves included.
std::vector<int> reachable(const std::vector<InventoryGroup> &groups, std::vector<int> from,
                           std::vector<int> InventoryGroup::*next, const std::vector<bool> &closed = {})
{
    std::vector<bool> seen(groups.size(), false);
    std::vector<int> found;
    while (!from.empty()) {
        const int one = from.back();
        from.pop_back();
        if (seen[static_cast<std::size_t>(one)])
            continue;
        seen[static_cast<std::size_t>(one)] = true;
        found.push_back(one);
        for (const int further : groups[static_cast<std::size_t>(one)].*next) {
            if (closed.empty() || !closed[static_cast<std::size_t>(further)])
                from.push_back(further);
        }
    }
    return found;
}

/// Takes away what nothing leads to, again and again, and tells each of it to `visit`. What stays is in a ring, or behind one.
template <typename Visit>
void peel(const std::vector<InventoryGroup> &groups, std::vector<bool> &left, std::vector<int> InventoryGroup::*back,
          std::vector<int> InventoryGroup::*next, Visit visit)
{
    std::vector<int> waiting(groups.size(), 0);
    std::vector<int> free;
    for (std::size_t i = 0; i < groups.size(); ++i) {
        if (!left[i])
            continue;
        for (const int before : groups[i].*back)
            waiting[i] += left[static_cast<std::size_t>(before)] ? 1 : 0;
        if (waiting[i] == 0)
            free.push_back(static_cast<int>(i));
    }
    while (!free.empty()) {
        const int one = free.back();
        free.pop_back();
        left[static_cast<std::size_t>(one)] = false;
        for (const int further : groups[static_cast<std::size_t>(one)].*next) {
            visit(one, further);
            if (left[static_cast<std::size_t>(further)] && --waiting[static_cast<std::size_t>(further)] == 0)
                free.push_back(further);
        }
    }
}

} // namespace

Inventory::Inventory()
{
    group(QStringLiteral("all"));
}

int Inventory::group(const QString &name, YamlPosition position)
{
    const auto found = groupNumbers_.constFind(name);
    if (found != groupNumbers_.constEnd())
        return *found;
    const int number = static_cast<int>(groups.size());
    groupNumbers_.insert(name, number);
    groups.push_back({name, position, {}, {}, {}, {}, 0});
    return number;
}

int Inventory::host(const QString &name, YamlPosition position)
{
    const auto found = hostNumbers_.constFind(name);
    if (found != hostNumbers_.constEnd())
        return *found;
    const int number = static_cast<int>(hosts.size());
    hostNumbers_.insert(name, number);
    hosts.push_back({name, position, {}, {}});
    return number;
}

int Inventory::findGroup(const QString &name) const
{
    return groupNumbers_.value(name, -1);
}

void Inventory::addHost(int group, int host)
{
    const std::pair member(group, host);
    if (members_.contains(member))
        return;
    members_.insert(member);
    hosts[static_cast<std::size_t>(host)].groups.push_back(group);
    groups[static_cast<std::size_t>(group)].hosts.push_back(host);
}

void Inventory::addChild(int parent, int child)
{
    groups[static_cast<std::size_t>(parent)].children.push_back(child);
    groups[static_cast<std::size_t>(child)].parents.push_back(parent);
}

std::vector<int> Inventory::arrange()
{
    for (std::size_t i = 0; i < groups.size(); ++i) {
        if (i != allGroup && groups[i].parents.empty())
            addChild(allGroup, static_cast<int>(i));
    }
    std::vector<bool> left(groups.size(), true);
    peel(groups, left, &InventoryGroup::parents, &InventoryGroup::children, [this](int parent, int child) {
        int &depth = groups[static_cast<std::size_t>(child)].depth;
        depth = std::max(depth, groups[static_cast<std::size_t>(parent)].depth + 1);
    });
    // What only hangs below a ring is in none.
    peel(groups, left, &InventoryGroup::children, &InventoryGroup::parents, [](int, int) {});
    std::vector<int> rings;
    for (std::size_t i = 0; i < left.size(); ++i) {
        if (left[i])
            rings.push_back(static_cast<int>(i));
    }
    return rings;
}

std::vector<int> Inventory::groupsOf(int host) const
{
    std::vector<int> found = reachable(groups, hosts[static_cast<std::size_t>(host)].groups, &InventoryGroup::parents);
    found.erase(std::remove(found.begin(), found.end(), allGroup), found.end());
    return found;
}

std::vector<int> Inventory::hostsBelow(const std::vector<int> &of, const std::vector<bool> &closed) const
{
    std::vector<int> found;
    for (const int one : reachable(groups, of, &InventoryGroup::children, closed)) {
        const std::vector<int> &named = groups[static_cast<std::size_t>(one)].hosts;
        found.insert(found.end(), named.begin(), named.end());
    }
    std::sort(found.begin(), found.end());
    found.erase(std::unique(found.begin(), found.end()), found.end());
    return found;
}

std::vector<bool> Inventory::populated() const
{
    std::vector<int> named;
    for (std::size_t i = 0; i < groups.size(); ++i) {
        if (!groups[i].hosts.empty())
            named.push_back(static_cast<int>(i));
    }
    std::vector<bool> found(groups.size(), false);
    for (const int group : reachable(groups, named, &InventoryGroup::parents))
        found[static_cast<std::size_t>(group)] = true;
    return found;
}

} // namespace howdah::importing
