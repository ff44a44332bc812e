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

/// As GitHub derives it: "No leader (503)" has the anchor "no-leader-503".
[[nodiscard]] QString headingAnchor(const QString &heading);
/// The Markdown of one section with its subsections; empty if the page has no such heading.
[[nodiscard]] QString manualSectionText(const QString &page, const QString &anchor);

struct ManualSection {
    QString page;
    QString heading;
};

/// The sections that contain every one of the words, the most relevant first.
[[nodiscard]] std::vector<ManualSection> searchManual(const QStringList &words);

} // namespace howdah
