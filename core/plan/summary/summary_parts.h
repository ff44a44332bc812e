#pragma once

#include "core/plan/context.h"
#include "core/plan/summary/plan_summary.h"

#include <QCoreApplication>

namespace howdah {

/// howdahctl installs no translator, so these texts cannot use %n.
struct SummaryText {
    Q_DECLARE_TR_FUNCTIONS(howdah::PlanSummary)
};

/// The part of a step's id after the host: "patroni".
[[nodiscard]] inline QString kindOfStep(const Step &step)
{
    return step.id.section(QLatin1Char('/'), 1);
}

[[nodiscard]] inline QString commaList(const QStringList &items)
{
    return items.join(QStringLiteral(", "));
}

/// Merges what is the same on several hosts into one line, in the order of first appearance.
class LinesByHost {
public:
    void add(const QString &text, const QString &host)
    {
        if (!hosts_.contains(text))
            texts_ << text;
        if (QStringList &hosts = hosts_[text]; !hosts.contains(host))
            hosts << host;
    }

    /// In `pattern`, %1 is the text and %2 its hosts.
    [[nodiscard]] QStringList lines(const QString &pattern) const
    {
        QStringList all;
        for (const QString &text : texts_)
            all << pattern.arg(text, commaList(hosts_.value(text)));
        return all;
    }

private:
    QStringList texts_;
    QMap<QString, QStringList> hosts_;
};

/// The names of the members that the project no longer has; an address where the name is unknown.
[[nodiscard]] QStringList removedMembers(const PlanContext &context);

struct RemovedBalancer {
    QString host; ///< "" = not in the project; the address may then also be that of a single client
    QString address;
};

/// The load balancers that the present pg_hba.conf allows and the new one does not.
[[nodiscard]] std::vector<RemovedBalancer> removedBalancers(const PlanContext &context);

/// The addresses and ports that clients can no longer use.
[[nodiscard]] QStringList lostEndpointLines(const PlanContext &context);

/// Empty for a project without the pooler.
[[nodiscard]] QStringList poolerLines(const Project &project);
/// The pooler's part of lostEndpointLines().
[[nodiscard]] QStringList lostPoolerLines(const PlanContext &context);

/// The clients that the present rules of pg_hba.conf allow and the new ones do not.
[[nodiscard]] QStringList ruleReductions(const PlanContext &context, const QJsonObject &config);

/// Compares what is in effect with the project. Empty for a new cluster.
[[nodiscard]] std::vector<Reduction> reductionsOf(const PlanContext &context, const Plan &plan);

/// Who can read the metrics, and who is notified. Empty for a project without monitoring.
[[nodiscard]] QStringList monitoringLines(const Project &project);

/// The metrics, alerts and receivers that the cluster has now and that the project lacks.
[[nodiscard]] QStringList alertingReductions(const PlanContext &context);

/// Sets `changes` and `addedHosts`.
void summarizeChanges(const PlanContext &context, const Plan &plan, PlanSummary &summary);

/// Sets `restarts` and `downtime`.
void summarizeInterruptions(const PlanContext &context, const Plan &plan, PlanSummary &summary);

} // namespace howdah
