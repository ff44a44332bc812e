#pragma once

#include "ui/document/protection_watch.h"
#include "ui/document/tasks.h"
#include "ui/widgets/state.h"

#include <QWidget>

namespace howdah::ui {

/// The worst state of the lines.
[[nodiscard]] State stateOf(const Protection &protection);

/// The lines of Protection, each with the button of its action. Its rows stay in place while their contents change.
class ProtectionList final : public QWidget {
    Q_OBJECT

public:
    enum class Shape {
        Table, ///< one row for each line
        Column ///< for a narrow place: each text is below its title, and the lines that are met share a row
    };

    /// `ownTasks` lead to the page that has the list, so their lines show the action as text.
    ProtectionList(const ProtectionWatch &watch, Shape shape, std::vector<TaskId> ownTasks);

private:
    struct Row;

    void addRow(const QString &id);
    void refresh();
    void showLine(Row &row, const ProtectionLine &line) const;

    const ProtectionWatch &watch_;
    const Shape shape_;
    const std::vector<TaskId> ownTasks_;
    std::vector<std::shared_ptr<Row>> rows_; ///< one for each line, and one for the joined lines
};

} // namespace howdah::ui
