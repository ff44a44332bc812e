#include "core/cluster/status/member_report.h"

#include "core/base/line_splitter.h"
#include "core/project/availability/member_check_names.h"

#include <QJsonArray>
#include <QJsonDocument>

#include <algorithm>

namespace howdah {

namespace {

constexpr qint64 oldestReportSeconds = 60;

QString reportedText(const QJsonValue &value)
{
    return printable(value.toString().left(300));
}

QStringList reportedNames(const QJsonValue &value)
{
    QStringList names;
    for (const QJsonValue name : value.toArray())
        names << reportedText(name);
    return names;
}

QDateTime reportedTime(const QJsonValue &value)
{
    return QDateTime::fromSecsSinceEpoch(std::clamp(value.toInteger(), 0LL, 1LL << 36), Qt::UTC);
}

} // namespace

MemberReport memberReport(const QString &cluster, const HostFacts &facts)
{
    using State = MemberReport::State;
    const MemberCheckNames names{cluster};
    const auto file = facts.files.constFind(names.stateFile());
    if (file == facts.files.constEnd())
        return {};
    const QJsonDocument json = QJsonDocument::fromJson(file->content.value_or(Secret()).reveal());
    const QDateTime time = reportedTime(json[u"time"]);
    if (!json[u"faults"].isArray() || qAbs(facts.clock / 1000 - time.toSecsSinceEpoch()) > oldestReportSeconds)
        return {facts.unit(names.unit()).load == u"not-found" ? State::NotInstalled : State::Silent};

    MemberReport report{json[u"unsampled_seconds"].toInt() < oldestReportSeconds ? State::Current : State::Blind};
    for (const QJsonValue fault : json[u"faults"].toArray())
        report.faults.push_back(
            {reportedText(fault[u"kind"]), reportedText(fault[u"detail"]), {}, reportedText(fault[u"error"])});
    report.obstacle = reportedText(json[u"obstacle"]);
    if (const QJsonValue fence = json[u"fence"]; fence[u"at"].isDouble()) {
        report.fence =
            MemberFault{reportedText(fence[u"kind"]), reportedText(fence[u"detail"]), reportedTime(fence[u"at"])};
        report.isFenced = fence[u"active"].toBool();
    }
    report.consumers = reportedNames(json[u"consumers"]);
    report.disconnected = reportedNames(json[u"disconnected"][u"slots"]);
    report.disconnectedAt = reportedTime(json[u"disconnected"][u"at"]);
    report.backlogFiles = json[u"backlog"][u"files"].toInt();
    report.backlogDirectory = reportedText(json[u"backlog"][u"directory"]);
    report.backlogSince = reportedTime(json[u"backlog"][u"since"]);
    report.walCommandFails = json[u"wal_command_fails"].toBool();
    return report;
}

} // namespace howdah
