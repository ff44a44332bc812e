#pragma once

#include <QString>

namespace howdah {

/// SQL or a shell command that a result asks the user to run.
struct Snippet {
    enum class Language { Sql, Shell };

    QString title; ///< "To create view v again, run:"
    QString code;
    Language language = Language::Sql;

    /// As a terminal and JSON show it.
    [[nodiscard]] QString line() const { return title + QLatin1Char(' ') + code; }
};

} // namespace howdah
