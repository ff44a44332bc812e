#pragma once

#include "tests/support/ui/scene.h"
#include "tests/support/ui/shared_keys.h"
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

/// What has keys of its own beside a page. A dialog or a window, which has a title, has nothing beside it.
enum class Around { Menus, MenusAndFooter };

[[nodiscard]] inline QStringList textsAround(const QWidget &widget, Around around)
{
    if (!widget.windowTitle().isEmpty())
        return {};
    return around == Around::Menus ? menuTitles() : menuTitles() + footerTexts();
}

[[nodiscard]] inline QStringList faultsOf(const QWidget &widget, QSize given, Around around)
{
    QStringList found = clippedTexts(widget) + overflows(widget) + sharedKeys(widget, textsAround(widget, around));
    if (qobject_cast<const QDialog *>(&widget) != nullptr && widget.property("helpTopic").toString().isEmpty())
        found << QStringLiteral("has no helpTopic for F1");
    if (takesTooMuch(widget, given))
        found << QStringLiteral("takes %1×%2").arg(widget.width()).arg(widget.height());
    return found;
}

/// Paints each of Howdah's widgets as a layout without room would size it. A fault aborts, through the library's assertions.
inline void paintSqueezed(QWidget &scene)
{
    for (QWidget *part : scene.findChildren<QWidget *>()) {
        if (!QLatin1String(part->metaObject()->className()).startsWith(u"howdah") || part->layout() != nullptr
            || !part->children().isEmpty())
            continue;
        part->setMinimumSize(0, 0);
        for (const QSize size : {QSize(1, 1), QSize(300, 12), QSize(12, 300)}) {
            part->resize(size);
            static_cast<void>(part->grab());
        }
    }
}

/// Renders every scene light in English and dark in German, in the sizes, of which the smallest stands last and is what each page begins with.
/// Returns what is cut, wants more room, shares its key or lacks help, with the scene's name. With HOWDAH_SCENES_DIR set, the pictures are saved there;
/// HOWDAH_SCENES_IN_ONE_THEME leaves the dark ones out.
[[nodiscard]] inline QStringList checkScenes(const std::vector<Scene> &scenes, std::span<const QSize> sizes = pageSizes,
                                             Around around = Around::MenusAndFooter)
{
    const QString folder = qEnvironmentVariable("HOWDAH_SCENES_DIR");
    QTranslator german;
    if (!german.load(QStringLiteral(":/i18n/howdah_de.qm")))
        return {QStringLiteral("there is no German")};
    QStringList found;
    for (const bool dark : {false, true}) {
        if (dark && qEnvironmentVariableIsSet("HOWDAH_SCENES_IN_ONE_THEME"))
            break;
        if (dark)
            QCoreApplication::installTranslator(&german); // until it ends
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
                const QString name = QStringLiteral("%1-%2-%3")
                                         .arg(scene.name, QLatin1String(dark ? "dark" : "light"))
                                         .arg(size.width());
                for (const QString &fault : faultsOf(*widget, size, around))
                    found << name + QStringLiteral(": ") + fault;
                if (!folder.isEmpty())
                    static_cast<void>(widget->grab().save(QStringLiteral("%1/%2.png").arg(folder, name)));
            }
            if (!dark)
                paintSqueezed(*widget);
        }
    }
    ui::applyTheme(ui::ThemeChoice::Light);
    return found;
}

} // namespace howdah::test
