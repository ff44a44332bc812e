#include "core/cluster/journal/failover_loss.h"

#include "core/base/line_splitter.h"
#include "core/base/moment.h"
#include "core/project/availability/member_check_names.h"

#include <QCoreApplication>
#include <QJsonArray>
#include <QJsonDocument>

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

QJsonArray lossReports(const MemberCheckNames &names, const HostFacts &host)
{
    const auto json = [&](const QString &path) {
        return QJsonDocument::fromJson(host.file(path).content.value_or(Secret()).reveal());
    };
    const QJsonDocument complete = json(names.lossesFile());
    return complete.isArray() ? complete.array() : json(names.stateFile()).object().value(u"losses").toArray();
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

std::optional<FailoverLoss> lossAt(const TimelineEnd &end, const QString &cluster, const ClusterFacts &facts)
{
    if (!end.isPromotion())
        return std::nullopt;
    for (const auto &[member, host] : facts.asKeyValueRange()) {
        for (const QJsonValue report : lossReports({cluster}, host)) {
            if (report[u"timeline"].toInt() != end.timeline || report[u"fork"].toInteger() != end.position)
                continue;
            FailoverLoss loss = reportedLoss(member, report);
            const int next = end.next > 0 ? end.next : newestListedTimeline(facts);
            if (loss.unknown.isEmpty() && loss.count == 0 && next != end.timeline + 1)
                loss.unknown = next > end.timeline ? QStringLiteral("skipped-timeline") : QStringLiteral("no-report");
            return loss;
        }
    }
    return FailoverLoss{.unknown = QStringLiteral("no-report")};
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
            {"transactions", transactions}};
}

} // namespace howdah
