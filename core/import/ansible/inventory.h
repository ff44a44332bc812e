#pragma once

#include "core/project/file/yaml_value.h"

#include <QHash>
#include <QSet>
#include <QStringList>

#include <utility>
#include <vector>

namespace howdah::importing {

/// What Ansible knows under a name.
struct Variable {
    YamlValue value;
    QString file; ///< in which it stands
};
using Variables = QHash<QString, Variable>;

struct InventoryHost {
    QString name;
    YamlPosition position;   ///< where it is named first
    std::vector<int> groups; ///< that name it themselves, in the order of the file
    Variables variables;
};

struct InventoryGroup {
    QString name;
    YamlPosition position;
    std::vector<int> parents;
    std::vector<int> children;
    std::vector<int> hosts; ///< that it names itself
    Variables variables;
    int depth = 0; ///< the longest way from "all"
};

/// An Ansible inventory, whichever form it had: nothing here knows what the groups mean. Hosts and groups are numbers, so that those of a whole
/// company take no time.
class Inventory {
public:
    Inventory();

    QString file;
    std::vector<InventoryHost> hosts; ///< in the order of the file
    std::vector<InventoryGroup> groups;

    /// Of this name; made where there is none yet.
    int group(const QString &name, YamlPosition position = {});
    int host(const QString &name, YamlPosition position = {});
    [[nodiscard]] int findGroup(const QString &name) const; ///< -1: none
    void addHost(int group, int host);
    void addChild(int parent, int child);

    /// Once all is read: hangs what is nowhere below "all", and measures the depths. Returns the groups that contain themselves, by number.
    [[nodiscard]] std::vector<int> arrange();

    /// Those that hold the host, by themselves or through others; "all" is not among them.
    [[nodiscard]] std::vector<int> groupsOf(int host) const;
    /// Every host in these groups and in those below them, in the order of the file. What is `closed` is not entered from above.
    [[nodiscard]] std::vector<int> hostsBelow(const std::vector<int> &of, const std::vector<bool> &closed) const;
    /// By group: whether it has a host, itself or below it.
    [[nodiscard]] std::vector<bool> populated() const;

private:
    QHash<QString, int> hostNumbers_;
    QHash<QString, int> groupNumbers_;
    QSet<std::pair<int, int>> members_; // group and host
};

/// The number of "all".
inline constexpr int allGroup = 0;

} // namespace howdah::importing
