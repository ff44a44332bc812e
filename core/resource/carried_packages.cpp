#include "core/resource/carried_packages.h"

#include "core/base/amount.h"
#include "core/resource/resource_text.h"
#include "core/tools/host_script.h"

namespace howdah {

using namespace std::chrono_literals;

Check CarriedPackages::check(const HostFacts &facts) const
{
    const bool isDebian = facts.packageManager == QLatin1String("apt");
    Change change;
    qint64 bytes = 0;
    for (const CarriedFile &file : files) {
        // Of a folder for hosts of both kinds, each takes its own.
        // An index that was made anew has the size of the one before.
        const bool isIndex = file.name == QLatin1String("repodata/repomd.xml");
        if (file.name.endsWith(QLatin1String(".deb")) != isDebian
            || (!isIndex && facts.carried.value(file.name, -1) == file.content.size()))
            continue;
        const QString path = QLatin1String(directory) + QLatin1Char('/') + file.name;
        bytes += file.content.size();
        change.commands.push_back(
            Command::script(hostScript("upload_package.sh"), {path, QString::fromLatin1(file.sha256)})
                .withInput(file.content)
                .within(1800s)
                .shownAs(ResourceText::tr("write %1 (%2 bytes)").arg(path).arg(file.content.size())));
    }
    if (change.commands.empty())
        return Unchanged{QStringLiteral("all package files are already uploaded")};
    change.summary = ResourceText::tr("Upload %1 package files (%2) from this computer")
                         .arg(change.commands.size())
                         .arg(dataSizeText(bytes, 1));
    return change;
}

} // namespace howdah
