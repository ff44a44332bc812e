#include "core/kit/install_kit.h"
#include "core/kit/runbook.h"
#include "tests/fuzz/bytes.h"

// The decrypted content of a recovery kit.

extern "C" int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    using namespace howdah;
    Result<Kit> kit = parseKit(Secret(fuzz::bytes(data, size)), QStringLiteral("kit"));
    if (!kit)
        return 0;
    fuzz::require(!kit->project.id.contains(QLatin1Char('/')) && !kit->project.cluster.contains(QLatin1Char('/')));
    const QMap<QString, QString *> settings = kitFileSettings(kit->project);
    fuzz::require(settings.keys() == kit->files.keys());
    for (auto it = settings.begin(); it != settings.end(); ++it)
        fuzz::require(*it.value() == it.key());
    static_cast<void>(notIncludedIn(*kit));
    if (const Result<Kit> rebuilt = kitForRebuild(*kit, 1))
        fuzz::require(rebuilt->project.disks.allowWipe.empty() && !rebuilt->project.hasAdoptedHost());
    fuzz::require(!runbookHtml(kit->project).value_or(QString()).contains(QLatin1String("<script")));
    return 0;
}
