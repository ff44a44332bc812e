#include "core/workflow/upgrade/upgrade_report.h"

#include "core/base/amount.h"
#include "core/base/moment.h"
#include "core/plan/recipes/packages/required_versions.h"
#include "core/project/repositories.h"
#include "core/record/cluster_record.h"
#include "core/workflow/workflow_text.h"

#include <QJsonDocument>
#include <QVersionNumber>

#include <algorithm>

namespace howdah {

namespace {

constexpr qint64 oldestBackupSeconds = qint64{26} * 3600; // a daily backup, and the time that it takes
constexpr int oldestRehearsalDays = 30;

// What a rehearsal cannot measure. tests/bench/upgrade is the source of these figures.
constexpr double stopAndStartSeconds = 8;
constexpr double transferBytesPerSecond = 50e6;
constexpr double secondsBesidesSchema = 4;

/// Members that report the same thing share one finding.
void addFinding(std::vector<UpgradeFinding> &findings, UpgradeFinding finding, const QString &host)
{
    auto same = std::ranges::find_if(findings, [&](const UpgradeFinding &other) {
        return other.code == finding.code && other.object == finding.object && other.detail == finding.detail
               && other.database == finding.database;
    });
    if (same == findings.end())
        same = findings.insert(same, std::move(finding));
    if (!same->hosts.contains(host))
        same->hosts << host;
}

void addHostFindings(UpgradeReport &report, const QString &member, const QJsonObject &output)
{
    if (!output.contains(u"findings"))
        addFinding(report.findings, {QStringLiteral("no-report")}, member);
    for (const QJsonValue entry : output[u"findings"].toArray())
        addFinding(report.findings,
                   {shortLine(entry[u"code"].toString()), shortLine(entry[u"object"].toString()),
                    entry[u"detail"].toString().simplified(), shortLine(entry[u"database"].toString())},
                   member);
}

void compareVersions(UpgradeReport &report, const QString &leader, const QMap<QString, QJsonObject> &outputs)
{
    const QJsonObject expected = outputs.value(leader)[u"versions"].toObject();
    for (auto member = outputs.cbegin(); member != outputs.cend(); ++member) {
        const QJsonObject own = member.value()[u"versions"].toObject();
        for (const QString &name : own.keys()) {
            if (expected.contains(name) && own[name] != expected[name])
                addFinding(report.findings,
                           {QStringLiteral("unequal"), shortLine(name),
                            shortLine(own[name].toString() + QLatin1Char(' ') + expected[name].toString())},
                           member.key());
        }
    }
}

qint64 wholeSeconds(double seconds)
{
    return qRound64(std::clamp(seconds, 1.0, 1e7));
}

/// False if they are for another upgrade, or too old.
bool takeRehearsalFigures(UpgradeReport &report, const Snapshot &snapshot, const QJsonObject &output)
{
    const QDateTime finished = QDateTime::fromSecsSinceEpoch(output[u"finished"].toInteger(), Qt::UTC);
    if (!output.contains(u"upgrade_seconds") || output[u"from"] != report.from || output[u"to"] != report.to
        || finished.daysTo(snapshot.when) > oldestRehearsalDays
        || (report.rehearsed.isValid() && finished < report.rehearsed))
        return false;
    const auto replicas = static_cast<double>(memberNames(snapshot.project).size() - 1);
    report.rehearsed = finished;
    report.statisticsSeconds = wholeSeconds(output[u"statistics_seconds"].toDouble());
    report.downtimeSeconds = wholeSeconds(stopAndStartSeconds + output[u"upgrade_seconds"].toDouble()
                                          + replicas * output[u"transfer_bytes"].toDouble() / transferBytesPerSecond);
    return true;
}

void addBackupFindings(std::vector<UpgradeFinding> &findings, const Snapshot &snapshot, const ClusterStatus &status)
{
    if (snapshot.project.backup.type == RepositoryType::None) {
        findings.push_back({QStringLiteral("no-repository")});
        return;
    }
    for (const Repository &repository : repositoriesOf(snapshot.project)) {
        if (const RepositoryStatus found = status.repository(repository.number); !found.read)
            findings.push_back({QStringLiteral("repository"), QString::number(repository.number), found.fault});
    }
    const HostFacts host = snapshot.facts.value(status.leader);
    if (const PostgresFacts *leader = host.postgres.found(); leader != nullptr && !leader->failedWal.isEmpty())
        findings.push_back({QStringLiteral("archiving"), leader->failedWal});
    const bool isRecent = std::ranges::any_of(status.backups, [&](const BackupStatus &backup) {
        return !backup.failed && snapshot.when.toSecsSinceEpoch() - backup.stopped <= oldestBackupSeconds;
    });
    if (!isRecent && status.repositoryRead)
        findings.push_back({QStringLiteral("old-backup")});
}

std::vector<Error> findingTexts(const UpgradeReport &report, bool blockers)
{
    std::vector<Error> texts;
    for (const UpgradeFinding &finding : report.findings) {
        if (finding.isBlocker() == blockers)
            texts.push_back(finding.text(report.from, report.to));
    }
    return texts;
}

QJsonObject reportJson(const UpgradeReport &report)
{
    QJsonArray blockers;
    QJsonArray warnings;
    for (const UpgradeFinding &finding : report.findings) {
        const Error text = finding.text(report.from, report.to);
        (finding.isBlocker() ? blockers : warnings)
            .append(QJsonObject{{QStringLiteral("code"), finding.code},
                                {QStringLiteral("object"), finding.object},
                                {QStringLiteral("database"), finding.database},
                                {QStringLiteral("hosts"), QJsonArray::fromStringList(finding.hosts)},
                                {QStringLiteral("what"), text.what},
                                {QStringLiteral("hint"), text.hint}});
    }
    const auto number = [](const std::optional<qint64> &value) { return value ? QJsonValue(*value) : QJsonValue(); };
    return {{QStringLiteral("from"), report.from},
            {QStringLiteral("to"), report.to},
            {QStringLiteral("blockers"), blockers},
            {QStringLiteral("warnings"), warnings},
            {QStringLiteral("expected_downtime_seconds"), number(report.downtimeSeconds)},
            {QStringLiteral("statistics_seconds"), number(report.statisticsSeconds)},
            {QStringLiteral("rehearsed"),
             report.rehearsed.isValid() ? QJsonValue(report.rehearsed.toString(Qt::ISODate)) : QJsonValue()}};
}

} // namespace

std::vector<Error> UpgradeReport::blockers() const
{
    return findingTexts(*this, true);
}

std::vector<Error> UpgradeReport::warnings() const
{
    return findingTexts(*this, false);
}

QStringList UpgradeReport::estimates() const
{
    if (!downtimeSeconds)
        return {};
    if (!rehearsed.isValid())
        return {WorkflowText::tr("Expected downtime: roughly %1. A rehearsal gives a better estimate.")
                    .arg(spanText(*downtimeSeconds))};
    return {WorkflowText::tr("Expected downtime: %1, according to the rehearsal of %2.")
                .arg(spanText(*downtimeSeconds), momentText(rehearsed)),
            WorkflowText::tr("Refreshing the statistics then takes about %1; until it ends, queries can be slow.")
                .arg(spanText(statisticsSeconds.value_or(0)))};
}

QJsonObject upgradeOutput(const Result<CommandOutput> &output)
{
    const QByteArray marker = "\nhowdah-upgrade ";
    const QByteArray text = '\n' + output.value_or(CommandOutput()).out;
    const qsizetype at = text.lastIndexOf(marker);
    return at < 0 ? QJsonObject() : QJsonDocument::fromJson(text.mid(at + marker.size()).split('\n').first()).object();
}

std::vector<UpgradeFinding> findingsInFacts(const Snapshot &snapshot, int to)
{
    const ClusterStatus status = clusterStatus(snapshot.project, snapshot.facts);
    std::vector<UpgradeFinding> findings;
    addBackupFindings(findings, snapshot, status);
    const QVersionNumber oldest = oldestPatroniFor(to);
    for (const MemberStatus &member : status.members) {
        if (oldest.isNull())
            addFinding(findings, {QStringLiteral("patroni-unknown"), member.patroni}, member.name);
        else if (QVersionNumber::fromString(member.patroni) < oldest)
            addFinding(findings, {QStringLiteral("patroni"), member.patroni, oldest.toString()}, member.name);
        else if (to == 19 && QVersionNumber::fromString(member.patroni) == oldest)
            addFinding(findings, {QStringLiteral("patroni-rewinds"), member.patroni}, member.name);
    }
    return findings;
}

UpgradeReport reportOfCheck(const Snapshot &snapshot, const UpgradeState &state,
                            const QMap<QString, QJsonObject> &outputs)
{
    UpgradeReport report{state.from, state.to, findingsInFacts(snapshot, state.to)};
    for (auto member = outputs.cbegin(); member != outputs.cend(); ++member)
        addHostFindings(report, member.key(), member.value());
    compareVersions(report, state.leader, outputs);
    const QJsonObject leader = outputs.value(state.leader);
    if (leader.contains(u"checksums"))
        report.checksums = leader[u"checksums"].toBool();
    const bool copiesAll = !state.linked.contains(state.leader) && !hasReflinksOn(snapshot, state.leader);
    if (const double schema = leader[u"schema_seconds"].toDouble(); schema > 0 && !copiesAll)
        report.downtimeSeconds = wholeSeconds(stopAndStartSeconds + secondsBesidesSchema + schema);
    std::pair<QString, QJsonObject> newest;
    for (const HostFacts &host : snapshot.facts) {
        const Secret stored = host.file(rehearsalFile(snapshot.project.cluster)).content.value_or(Secret());
        const QJsonObject rehearsal = QJsonDocument::fromJson(stored.reveal()).object();
        if (takeRehearsalFigures(report, snapshot, rehearsal))
            newest = {host.host, rehearsal};
    }
    if (newest.second.contains(u"findings"))
        addHostFindings(report, newest.first, newest.second);
    return report;
}

void addRehearsal(UpgradeReport &report, const Snapshot &snapshot, const QString &member, const QJsonObject &output)
{
    std::erase_if(report.findings, [](const UpgradeFinding &earlier) {
        return earlier.code == u"statistics" || earlier.code == u"extension-update";
    });
    addHostFindings(report, member, output);
    report.rehearsed = {};
    report.downtimeSeconds = report.statisticsSeconds = std::nullopt;
    takeRehearsalFigures(report, snapshot, output);
}

QJsonObject upgradeJson(const std::optional<UpgradeReport> &report, bool isDone, const QString &summary,
                        std::optional<double> downtimeSeconds)
{
    QJsonObject json = report ? reportJson(*report) : QJsonObject();
    json.insert(QStringLiteral("done"), isDone);
    json.insert(QStringLiteral("summary"), summary);
    json.insert(QStringLiteral("downtime_seconds"), downtimeSeconds ? QJsonValue(*downtimeSeconds) : QJsonValue());
    return json;
}

} // namespace howdah
