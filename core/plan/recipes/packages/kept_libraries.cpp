#include "core/plan/recipes/packages/kept_libraries.h"

#include "core/plan/plan_text.h"
#include "core/tools/host_script.h"

namespace howdah {

std::vector<Command> keepingLibraries(const QString &binDir, std::vector<Command> commands)
{
    const QString libraries = binDir.section(QLatin1Char('/'), 0, -2) + QStringLiteral("/lib");
    commands.insert(
        commands.begin(),
        Command::script(hostScript("keep_libraries.sh"), {libraries})
            .shownAs(
                PlanText::tr("keep copies of %1/*-VERSION.so in the howdah-kept subdirectory, and link back any "
                             "library that a package removes, also at boot (/etc/tmpfiles.d/howdah-libraries.conf)")
                    .arg(libraries)));
    commands.push_back(Command::script(hostScript("link_kept_libraries.sh"), {})
                           .shownAs(PlanText::tr("stop watching %1").arg(libraries)));
    return commands;
}

} // namespace howdah
