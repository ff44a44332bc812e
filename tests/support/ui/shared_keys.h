#pragma once

#include <QStringList>

class QWidget;

namespace howdah::test {

/// Keys that several things in this window want at once, so that none of them works, or the wrong one does: "Alt+N: Next, Further names".
/// What is hidden or disabled wants none; the entries of a menu share theirs with nobody else.
/// A label whose key leads nowhere is told, too. `around`: texts with keys that stand around a page where it is in its window.
[[nodiscard]] QStringList sharedKeys(const QWidget &window, const QStringList &around = {});

/// For `around`, in the language that is installed.
[[nodiscard]] QStringList menuTitles();
[[nodiscard]] QStringList footerTexts();

} // namespace howdah::test
