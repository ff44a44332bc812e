#pragma once

#include "core/project/file/yaml_value.h"

#include <QByteArray>
#include <QString>

#include <vector>

namespace howdah::importing {

/// A member as `patronictl list` shows it.
struct ListedMember {
    QString cluster; ///< "" where the list does not say it
    QString name;
    QString address; ///< without its port
    bool isLeader = false;
    bool isStandbyLeader = false;
    bool isCitus = false;
    int port = 0; ///< 0 = not shown
    YamlValue tags{};
    QString file{};
};

/// Of its table, or of `-f tsv`. Empty: the text is none of these.
[[nodiscard]] std::vector<ListedMember> membersOfTable(const QByteArray &text);
/// Of `-f json` and `-f yaml`.
[[nodiscard]] std::vector<ListedMember> membersOfList(const YamlValue &document);

/// "192.0.2.11:5432", "[2001:db8::1]:5432", "http://pg1:2379/" → the host.
[[nodiscard]] QString hostOf(const QString &address);
/// The port of the same; 0 = there is none.
[[nodiscard]] int portOf(const QString &address);

} // namespace howdah::importing
