#pragma once

#include <QStringList>

#include <vector>

namespace howdah {

// The pages of the manual, resources/help/NAME.md. A translation is in the subfolder of its language; a page without one is shown in English.

/// The names of the pages, in the order of the contents: "index", "hosts".
[[nodiscard]] QStringList manualPages();
/// Markdown; empty if there is no such page.
[[nodiscard]] QString manualText(const QString &page);
/// The first heading.
[[nodiscard]] QString manualTitle(const QString &page);

struct ManualSection {
    QString page;
    QString heading;
};

/// The sections that contain every one of the words, the most relevant first.
[[nodiscard]] std::vector<ManualSection> searchManual(const QStringList &words);

} // namespace howdah
