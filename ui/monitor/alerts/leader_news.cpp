#include "ui/monitor/alerts/leader_news.h"

#include "core/base/moment.h"
#include "ui/document/cluster_monitor.h"
#include "ui/widgets/text.h"

namespace howdah::ui {

LeaderNews::LeaderNews(QWidget *parent) : QLabel(parent)
{
    setTextFormat(Qt::PlainText);
    setWordWrap(true);
    setContentsMargins(12, 6, 12, 6);
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Maximum);
    hide();
}

void LeaderNews::follow(const ClusterMonitor &monitor)
{
    const QString &leader = monitor.lastLeader();
    const QDateTime &seen = monitor.leaderSeen();
    if (leader.isEmpty()) { // the watch begins anew
        hide();
    } else if (!leader_.isEmpty() && leader != leader_) {
        setText(monitor.host(leader_).isLost()
                    ? tr("%1 stopped responding at %2; %3 became the leader about %4 later.")
                          .arg(leader_, momentText(seen_), leader, durationText(seen_.msecsTo(seen)))
                    : tr("The leader changed from %2 to %1 at %3.").arg(leader, leader_, momentText(seen)));
        show();
    }
    leader_ = leader;
    seen_ = seen;
}

} // namespace howdah::ui
