#include "core/plan/recipes/recipe_script.h"

#include <QFile>

// Q_INIT_RESOURCE must stand outside of a namespace; a static library's resources are not registered without it.
static void initRecipeScripts()
{
    Q_INIT_RESOURCE(recipe_scripts);
}

namespace howdah {

QString recipeScript(const QString &name)
{
    initRecipeScripts();
    QFile file(QStringLiteral(":/plan/") + name);
    const bool opened = file.open(QIODevice::ReadOnly);
    Q_ASSERT(opened);
    return opened ? QString::fromUtf8(file.readAll()) : QString();
}

} // namespace howdah
