#include "core/workflow/upgrade/upgrade_report.h"
#include "tests/fuzz/bytes.h"

// The progress of an upgrade and the reports of its programs come from a host. No name in them can lead out of the data directory's parent.

extern "C" int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    using namespace howdah;
    const QString member = QStringLiteral("pg1");
    const QByteArray text = fuzz::bytes(data, size);
    Snapshot snapshot;
    snapshot.when = QDateTime::fromSecsSinceEpoch(1795348800, Qt::UTC);
    for (const QString &path : {upgradeStateFile({}), rehearsalFile({})})
        snapshot.facts[member].files.insert(path, {.kind = FileKind::File, .content = Secret(text)});
    if (const std::optional<UpgradeState> state =
            upgradeStateIn(snapshot.project, snapshot.facts).value_or(std::nullopt))
        fuzz::require(!(replacedSuffix(*state, member) + incomingSuffix(*state, member)).contains(QLatin1Char('/')));

    const QJsonObject output = upgradeOutput(CommandOutput{0, text, {}});
    UpgradeReport report = reportOfCheck(snapshot, {.from = 15, .to = 17, .leader = member}, {{member, output}});
    addRehearsal(report, snapshot, member, output);
    fuzz::require(report.downtimeSeconds.value_or(1) > 0);
    (void)upgradeJson(report, true, report.estimates().join(QLatin1Char(' ')), {});
    return 0;
}
