#pragma once

#include <QWidget>

#include <functional>

namespace howdah::test {

/// Shows the main pages of a cluster named prod in a window of that size, from the start page to daily work, and calls `visit` for each.
void visitMainPages(QSize size, const std::function<void(QWidget &window, const QString &page)> &visit);

} // namespace howdah::test
