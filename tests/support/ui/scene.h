#pragma once

#include <QWidget>

#include <functional>
#include <memory>
#include <vector>

namespace howdah::test {

/// A page in a situation, for the gallery: "hosts-twelve".
struct Scene {
    QString name;
    /// The widget; whatever it needs to live (a workspace) is kept alive by being its child or by `keep`.
    std::function<QWidget *(std::shared_ptr<void> &keep)> make;
};

/// Carries out deferred layouts and queued signals, however little of the processor there is.
void settle();

/// What does not fit in a rendered widget: "QLabel \"Backups\" is cut: 120 of 160 pixels"; empty = everything does.
[[nodiscard]] QStringList clippedTexts(const QWidget &widget);

} // namespace howdah::test
