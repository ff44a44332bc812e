#pragma once

#include "core/cluster/activity/activity.h"

#include <QTreeWidget>

namespace howdah::ui {

/// "4711  app@shop"
[[nodiscard]] QString whoText(const ServerSession &session);

/// Sessions, each below the one whose locks it waits for.
class SessionTree final : public QTreeWidget {
    Q_OBJECT

public:
    explicit SessionTree(QWidget *parent = nullptr);

    /// What was selected stays so, unless its number is another session's by now.
    void setActivity(const Activity &activity);
    [[nodiscard]] const ServerSession *selected() const; ///< until the next setActivity(); null = none
};

} // namespace howdah::ui
