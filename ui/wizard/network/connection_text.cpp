#include "ui/wizard/network/connection_text.h"

#include "core/project/connection_string.h"
#include "ui/wizard/network/network_page.h"

namespace howdah::ui {

std::vector<ConnectionText> connectionTexts(const Project &project)
{
    const Database first = firstDatabase(project);
    const QString writing = connectionString(project, ConnectionForm::Uri, {first});
    if (writing.isEmpty())
        return {};
    return {{NetworkPage::tr("Read/write (leader)"), writing},
            {NetworkPage::tr("Read-only (replicas)"), connectionString(project, ConnectionForm::Uri, {first, true})}};
}

} // namespace howdah::ui
