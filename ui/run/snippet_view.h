#pragma once

#include "core/workflow/snippet.h"

#include <QWidget>

#include <vector>

namespace howdah::ui {

/// SQL or a shell command, highlighted, below its title and a Copy button.
class SnippetView final : public QWidget {
    Q_OBJECT

public:
    explicit SnippetView(const Snippet &snippet, QWidget *parent = nullptr);
};

/// All SQL becomes one script, in which the titles are comments. Shell commands stay separate, because they can be alternatives.
[[nodiscard]] std::vector<Snippet> joinSql(const std::vector<Snippet> &snippets);

} // namespace howdah::ui
