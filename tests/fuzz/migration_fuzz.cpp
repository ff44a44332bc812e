#include "core/workflow/migrate/migration_findings.h"
#include "tests/fuzz/bytes.h"

#include <QJsonArray>

// The output of a migration's program, which quotes names from the source server.

extern "C" int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    using namespace howdah;
    const QJsonObject result = migrationResultIn(fuzz::bytes(data, size));
    const std::vector<MigrationFinding> findings = migrationFindings(result, QStringLiteral("pg1"));
    const QJsonObject json = migrationResultJson(findings, result, false);
    fuzz::require(json.value(u"findings").toArray().size() == result.value(u"findings").toArray().size());
    return 0;
}
