#pragma once

#include <QAbstractItemModel>

namespace howdah::ui {

/// Whether any cell of the column shows a text.
[[nodiscard]] inline bool hasText(const QAbstractItemModel &model, int column)
{
    for (int row = 0; row < model.rowCount(); ++row) {
        if (!model.index(row, column).data().toString().isEmpty())
            return true;
    }
    return false;
}

} // namespace howdah::ui
