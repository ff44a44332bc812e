#include "core/workflow/restore/point_in_time/left_branch.h"

#include <QRegularExpression>

#include <algorithm>

namespace howdah {

std::vector<LeftBranch> leftBranches(const QJsonArray &history)
{
    // As PostgreSQL writes it into the timeline's history, in its own time zone: the first commit that was left out.
    static const QRegularExpression wentBack(
        QStringLiteral("^before (\\d{4}-\\d\\d-\\d\\d) (\\d\\d:\\d\\d:\\d\\d(?:\\.\\d+)?)([+-]\\d\\d)(?::(\\d\\d))?$"));
    std::vector<LeftBranch> branches;
    for (qsizetype i = 0; i < history.size(); ++i) {
        const QRegularExpressionMatch match = wentBack.match(history[i][2].toString());
        if (!match.hasMatch())
            continue;
        const QString zone = match.captured(3) + QLatin1Char(':')
                             + (match.captured(4).isEmpty() ? QStringLiteral("00") : match.captured(4));
        LeftBranch branch{
            history[i][0].toInt(),
            QDateTime::fromString(match.captured(1) + QLatin1Char('T') + match.captured(2).left(12) + zone,
                                  Qt::ISODateWithMs)
                .toUTC(),
            {}};
        // Patroni was off when it happened, and may have noted the time with the next switch alone.
        for (qsizetype later = i; later < history.size() && !branch.until.isValid(); ++later)
            branch.until = QDateTime::fromString(history[later][3].toString(), Qt::ISODateWithMs).toUTC();
        if (branch.from.isValid() && branch.until.isValid())
            branches.push_back(branch);
    }
    return branches;
}

std::optional<LeftBranch> branchAt(const std::vector<LeftBranch> &branches, const QDateTime &moment)
{
    const auto found = std::find_if(branches.begin(), branches.end(), [&](const LeftBranch &branch) {
        return moment >= branch.from && moment < branch.until;
    });
    return found == branches.end() ? std::nullopt : std::optional(*found);
}

} // namespace howdah
