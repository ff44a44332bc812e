#include "core/cluster/journal/failover_loss.h"

#include "core/base/line_splitter.h"
#include "core/base/moment.h"
#include "core/project/availability/member_check_names.h"

#include <QCoreApplication>
#include <QJsonArray>
#include <QJsonDocument>
#include <QRegularExpression>

#include <algorithm>

namespace howdah {

namespace {

struct LossWords {
    Q_DECLARE_TR_FUNCTIONS(howdah::FailoverLoss)
};

QStringList reportedTables(const QJsonValue &value)
{
    QStringList names;
    for (const QJsonValue name : value.toArray())
        names << printable(name.toString().left(200));
    return names;
}

QJsonDocument memberCheckFile(const HostFacts &host, const QString &path)
{
    return QJsonDocument::fromJson(host.file(path).content.value_or(Secret()).reveal());
}

QJsonArray lossReports(const MemberCheckNames &names, const HostFacts &host)
{
    const QJsonDocument complete = memberCheckFile(host, names.lossesFile());
    return complete.isArray() ? complete.array() : memberCheckFile(host, names.stateFile())[u"losses"].toArray();
}

QJsonValue reportedRecords(const MemberCheckNames &names, const HostFacts &host)
{
    return memberCheckFile(host, names.stateFile())[u"loss_records"];
}

FailoverLoss reportedLoss(const QString &member, const QJsonValue &report)
{
    FailoverLoss loss{member, printable(report[u"unknown"].toString().left(40)), report[u"lost"].toInteger(-1),
                      reportedTables(report[u"tables"])};
    loss.crashed = report[u"crashed"].toBool();
    for (const QJsonValue one : report[u"transactions"].toArray())
        loss.transactions.push_back({one[u"xid"].toInteger(),
                                     QDateTime::fromString(one[u"time"].toString(), Qt::ISODateWithMs),
                                     reportedTables(one[u"tables"])});
    if (loss.count < 0 || (loss.count > 0) == loss.transactions.empty())
        return {member, QStringLiteral("incomplete")};
    return loss;
}

/// The ID becomes a part of a file name, and a host is not trusted.
std::optional<FailoverLoss> recordedLoss(const QJsonValue &record)
{
    using enum LossRecord::State;
    static const QRegularExpression validId(QStringLiteral(R"(\A[0-9]{1,20}-[0-9]{1,10}-[0-9]{1,20}\z)"));
    FailoverLoss loss = reportedLoss(printable(record[u"member"].toString().left(200)), record);
    const QString state = record[u"state"].toString();
    loss.record = {state == u"acknowledged"  ? Acknowledged
                   : state == u"unconfirmed" ? Unconfirmed
                                             : Open,
                   record[u"id"].toString(), record[u"timeline"].toInt(), record[u"fork"].toInteger(),
                   QDateTime::fromSecsSinceEpoch(std::clamp(record[u"at"].toInteger(), 0LL, 1LL << 36), Qt::UTC)};
    return loss.count > 0 && validId.match(loss.record.id).hasMatch() ? std::optional(loss) : std::nullopt;
}

int newestListedTimeline(const ClusterFacts &facts)
{
    int newest = 0;
    for (const HostFacts &host : facts) {
        for (const QJsonValue member : host.patroniCluster.value_or(QJsonObject()).value(u"members").toArray())
            newest = std::max(newest, member[u"timeline"].toInt());
    }
    return newest;
}

QString whyLossIsUnknown(const FailoverLoss &loss)
{
    if (loss.unknown == u"no-report")
        return LossWords::tr(
            "the former leader has not rejoined, cannot be reached, or has kept no copy of its last WAL");
    if (loss.unknown == u"skipped-timeline")
        return LossWords::tr("a timeline was skipped, and another leader may have committed on it");
    if (loss.unknown == u"space")
        return LossWords::tr("%1 had too little disk space to keep its last WAL").arg(loss.member);
    if (loss.unknown == u"rewound")
        return LossWords::tr("%1 was rewound before its last WAL was copied").arg(loss.member);
    if (loss.unknown == u"asynchronous-commit")
        return LossWords::
            tr("synchronous_commit is off for the server, a database or a role, so %1 may have acknowledged commits "
               "that never reached its disk")
                .arg(loss.member);
    return LossWords::tr("the copy of the last WAL of %1 is incomplete").arg(loss.member);
}

} // namespace

bool keepsLossRecords(const QString &cluster, const HostFacts &member)
{
    return reportedRecords({cluster}, member).isArray();
}

std::vector<FailoverLoss> recordedLosses(const QString &cluster, const ClusterFacts &facts)
{
    QMap<QString, FailoverLoss> byId;
    for (const HostFacts &host : facts) {
        for (const QJsonValue record : reportedRecords({cluster}, host).toArray()) {
            const std::optional<FailoverLoss> loss = recordedLoss(record);
            if (loss && (!byId.contains(loss->record.id) || loss->record.state != LossRecord::State::Open))
                byId.insert(loss->record.id, *loss);
        }
    }
    std::vector<FailoverLoss> losses(byId.cbegin(), byId.cend());
    std::ranges::stable_sort(losses, {}, [](const FailoverLoss &loss) { return loss.record.created; });
    return losses;
}

std::vector<FailoverLoss> openLosses(const QString &cluster, const ClusterFacts &facts)
{
    std::vector<FailoverLoss> losses = recordedLosses(cluster, facts);
    std::erase_if(losses, [](const FailoverLoss &loss) { return loss.record.state != LossRecord::State::Open; });
    return losses;
}

std::optional<FailoverLoss> lossAt(const TimelineEnd &end, const QString &cluster, const ClusterFacts &facts)
{
    if (!end.isPromotion())
        return std::nullopt;
    const std::vector<FailoverLoss> records = recordedLosses(cluster, facts);
    const auto found =
        std::ranges::find(records, std::pair<int, qint64>(end.timeline, end.position), [](const FailoverLoss &loss) {
            return std::pair<int, qint64>(loss.record.timeline, loss.record.fork);
        });
    FailoverLoss recorded = found == records.end() ? FailoverLoss{.unknown = QStringLiteral("no-report")} : *found;
    for (const auto &[member, host] : facts.asKeyValueRange()) {
        for (const QJsonValue report : lossReports({cluster}, host)) {
            if (report[u"timeline"].toInt() != end.timeline || report[u"fork"].toInteger() != end.position)
                continue;
            FailoverLoss loss = reportedLoss(member, report);
            loss.record = recorded.record;
            if (!keepsLossRecords(cluster, host) && loss.record.id.isEmpty())
                loss.record.state = LossRecord::State::Unsupported;
            const int next = end.next > 0 ? end.next : newestListedTimeline(facts);
            if (loss.unknown.isEmpty() && loss.count == 0 && next != end.timeline + 1)
                loss.unknown = next > end.timeline ? QStringLiteral("skipped-timeline") : QStringLiteral("no-report");
            return loss;
        }
    }
    return recorded;
}

FailoverLoss latestLossOf(const QString &member, int timeline, const QString &cluster, const ClusterFacts &facts)
{
    const QJsonArray reports = lossReports({cluster}, hostIn(facts, member));
    return reports.isEmpty() || reports.last()[u"timeline"].toInt() < timeline
               ? FailoverLoss{.unknown = QStringLiteral("no-report")}
               : reportedLoss(member, reports.last());
}

QString lossHeadline(const FailoverLoss &loss)
{
    if (loss.record.state == LossRecord::State::Unconfirmed)
        return LossWords::tr("no confirmed commit was lost; transactions that were still waiting for a standby: %1")
            .arg(loss.count);
    return !loss.unknown.isEmpty() ? LossWords::tr("it is unknown whether transactions were lost")
           : loss.count > 0        ? LossWords::tr("transactions lost: %1").arg(loss.count)
           : loss.crashed          ? LossWords::tr("no flushed commit was lost")
                                   : LossWords::tr("nothing was lost");
}

QString lossDetail(const FailoverLoss &loss)
{
    if (!loss.unknown.isEmpty())
        return whyLossIsUnknown(loss);
    if (loss.count == 0)
        return LossWords::tr("the WAL of %1 has no commit that the new leader lacks").arg(loss.member);
    const LostTransaction &first = loss.transactions.front();
    const LostTransaction &last = loss.transactions.back();
    return LossWords::tr("committed only on %1, from %2 (ID %3) to %4 (ID %5); tables: %6")
        .arg(loss.member, momentText(first.committed), QString::number(first.id), momentText(last.committed),
             QString::number(last.id),
             loss.tables.isEmpty() ? LossWords::tr("none found") : loss.tables.join(QStringLiteral(", ")));
}

QJsonObject toJson(const FailoverLoss &loss)
{
    QJsonArray transactions;
    for (const LostTransaction &one : loss.transactions)
        transactions << QJsonObject{{"xid", one.id},
                                    {"committed", one.committed.toString(Qt::ISODateWithMs)},
                                    {"tables", QJsonArray::fromStringList(one.tables)}};
    const bool isKnown = loss.unknown.isEmpty();
    return {{"former_leader", loss.member.isEmpty() ? QJsonValue() : loss.member},
            {"lost", isKnown ? loss.count : QJsonValue()},
            {"unknown_because", isKnown ? QJsonValue() : loss.unknown},
            {"unconfirmed", loss.record.state == LossRecord::State::Unconfirmed},
            {"transactions", transactions}};
}

} // namespace howdah
