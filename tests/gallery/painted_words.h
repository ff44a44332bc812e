#pragma once

#include <QWidget>

namespace howdah::test {

/// The words that a widget and its children paint, in the order of painting. A word has at least one letter.
[[nodiscard]] QStringList paintedWords(QWidget &widget);

} // namespace howdah::test
