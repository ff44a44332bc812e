#pragma once

#include "ui/widgets/state.h"

#include <QIcon>

#include <optional>

class QPainter;
class QStyleOption;

namespace howdah::ui {

/// A row of the sidebar. In a narrow one, only its icon is painted.
struct NavigationRow {
    QString title;
    QIcon icon;
    bool isCurrent = false;
    std::optional<State> state{};
    bool isHeading = false;
};

inline constexpr int wideSidebar = 176;
inline constexpr int narrowSidebar = 48;

void paintNavigationRow(QPainter &painter, const QStyleOption &option, const NavigationRow &row);

} // namespace howdah::ui
