#pragma once

#include "tests/support/ui/scene.h"
#include "ui/theme/appearance.h"

#include <QDialog>
#include <QScreen>
#include <QScrollArea>
#include <QTest>
#include <QTranslator>

#include <span>

namespace howdah::test {

/// What a page has of a window of 1440×900, and of the smallest one.
inline constexpr QSize pageSizes[] = {{1200, 780}, {968, 560}};

/// What of a page's forms is wider than its place, which a scroll area without a horizontal bar would hide.
[[nodiscard]] inline QStringList overflows(const QWidget &widget)
{
    QStringList found;
    for (const QScrollArea *area : widget.findChildren<QScrollArea *>()) {
        if (area->widget() != nullptr && area->isVisibleTo(&widget)
            && area->horizontalScrollBarPolicy() == Qt::ScrollBarAlwaysOff
            && area->widget()->width() > area->viewport()->width())
            found << QStringLiteral("a form is %1 wide in %2")
                         .arg(area->widget()->width())
                         .arg(area->viewport()->width());
    }
    return found;
}

/// A page has to do with what it is given; a dialog may grow as far as its screen.
[[nodiscard]] inline bool takesTooMuch(const QWidget &widget, QSize given)
{
    if (qobject_cast<const QDialog *>(&widget) != nullptr)
        return widget.height() > widget.screen()->availableSize().height();
    return widget.size() != given;
}

/// Renders every scene in both themes and the sizes, of which the smallest stands last and is what each page begins with. Returns what is cut
/// or wants more room, with the scene's name. With HOWDAH_SCENES_DIR set, the pictures are saved there; with HOWDAH_SCENES_TRANSLATION naming
/// a .qm file, they speak its language; HOWDAH_SCENES_IN_ONE_THEME leaves the dark one out.
[[nodiscard]] inline QStringList checkScenes(const std::vector<Scene> &scenes, std::span<const QSize> sizes = pageSizes)
{
    const QString folder = qEnvironmentVariable("HOWDAH_SCENES_DIR");
    QTranslator translator;
    if (translator.load(qEnvironmentVariable("HOWDAH_SCENES_TRANSLATION")))
        QCoreApplication::installTranslator(&translator);
    QStringList cut;
    for (const bool dark : {false, true}) {
        if (dark && qEnvironmentVariableIsSet("HOWDAH_SCENES_IN_ONE_THEME"))
            break;
        ui::applyTheme(dark ? ui::ThemeChoice::Dark : ui::ThemeChoice::Light);
        for (const Scene &scene : scenes) {
            std::shared_ptr<void> keep;
            const std::unique_ptr<QWidget> widget(scene.make(keep));
            for (auto at = sizes.rbegin(); at != sizes.rend(); ++at) {
                const QSize size = *at;
                widget->resize(size);
                widget->show();
                static_cast<void>(QTest::qWaitForWindowExposed(widget.get()));
                QTest::qWait(20); // timers that gather changes
                settle();
                const QStringList here = clippedTexts(*widget) + overflows(*widget);
                const QString name = QStringLiteral("%1-%2-%3")
                                         .arg(scene.name, QLatin1String(dark ? "dark" : "light"))
                                         .arg(size.width());
                for (const QString &text : here)
                    cut << name + QStringLiteral(": ") + text;
                if (takesTooMuch(*widget, size))
                    cut << QStringLiteral("%1: takes %2×%3").arg(name).arg(widget->width()).arg(widget->height());
                if (!folder.isEmpty())
                    static_cast<void>(widget->grab().save(QStringLiteral("%1/%2.png").arg(folder, name)));
            }
        }
    }
    ui::applyTheme(ui::ThemeChoice::Light);
    return cut;
}

} // namespace howdah::test
