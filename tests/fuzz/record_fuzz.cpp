#include "core/facts/host/out_of_service.h"
#include "core/record/change_text.h"
#include "core/record/revert.h"
#include "core/record/shared_project.h"
#include "core/record/staleness.h"
#include "tests/fuzz/bytes.h"

// A deployment record comes from a host. What can be read names no local file, and can be compared with and merged into a project.

extern "C" int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    using namespace howdah;
    for (const ServiceEntry &entry : parseOutOfServiceRecord(fuzz::bytes(data, size))) {
        fuzz::require(!entry.who.contains(QChar(0x1b)));
        fuzz::require(!recalledFacts({}, entry.facts).addresses.join(u',').contains(u' '));
    }
    const Result<ClusterRecord> record = parseRecord(fuzz::bytes(data, size), QStringLiteral("prod"));
    if (!record)
        return 0;
    fuzz::require(record->project == sharedProject(record->project));
    const Project ours;
    QStringList keys;
    const Staleness staleness = stalenessOf(*record, {ours, {}}, {});
    for (const MissedChange &change : staleness.missed)
        keys << change.key;
    fuzz::require(!missedText(staleness.missed).contains(QChar(0x1b)));
    (void)takeSettings(ours, record->project, keys);
    if (const Result<Revert> revert = planRevert(*record, record->revisions.front().number, record->project, {})) {
        fuzz::require(revert->project == sharedProject(revert->project));
        fuzz::require(!(changeLines(revert->changes) + revert->limitLines()).join(u' ').contains(QChar(0x1b)));
    }
    return 0;
}
