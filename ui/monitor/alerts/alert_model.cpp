#include "ui/monitor/alerts/alert_model.h"

#include "core/base/moment.h"
#include "core/base/text_only.h"
#include "ui/document/tasks.h"
#include "ui/widgets/cell_delegate.h"
#include "ui/widgets/data_role.h"
#include "ui/widgets/forms/field_labels.h"
#include "ui/widgets/text.h"

#include <QRegularExpression>

#include <algorithm>

namespace howdah::ui {

namespace {

/// The action is a button.
QString adviceText(const Alert &alert)
{
    return withFieldLabels(withTaskNames(withoutCommand(alert.next)));
}

QVariant consequenceData(const Alert &alert, int role)
{
    switch (role) {
    case Qt::DisplayRole: return QStringLiteral("      → ") + alert.what;
    case Qt::ToolTipRole: return withTaskNames(alert.cause);
    case MutedRole:
    case wrapRole: return true;
    default: return {};
    }
}

} // namespace

void AlertModel::setFindings(const std::vector<MonitorFinding> &findings, qint64 now)
{
    std::vector<std::pair<std::size_t, int>> rows;
    for (std::size_t index = 0; index < findings.size(); ++index) {
        for (int row = -1; row < (showsConsequences_ ? std::ssize(findings[index].consequences) : 0); ++row)
            rows.emplace_back(index, row);
    }
    const bool same =
        rows == rows_
        && std::ranges::equal(findings, findings_, isSame, &MonitorFinding::alert, &MonitorFinding::alert);
    if (!same)
        beginResetModel();
    findings_ = findings;
    rows_ = std::move(rows);
    now_ = now;
    if (!same)
        endResetModel();
    else if (!findings_.empty())
        Q_EMIT dataChanged(index(0, 0), index(rowCount() - 1, Count - 1));
}

void AlertModel::setShowsConsequences(bool shows)
{
    showsConsequences_ = shows;
    setFindings(std::vector(findings_), now_);
}

int AlertModel::consequences() const
{
    std::size_t count = 0;
    for (const MonitorFinding &finding : findings_)
        count += finding.consequences.size();
    return static_cast<int>(count);
}

const MonitorFinding *AlertModel::at(int row) const
{
    return row >= 0 && row < rowCount() ? &findings_[rows_[static_cast<std::size_t>(row)].first] : nullptr;
}

int AlertModel::problems() const
{
    return static_cast<int>(std::count_if(findings_.begin(), findings_.end(), [](const MonitorFinding &finding) {
        return finding.state == State::Problem;
    }));
}

QString AlertModel::asText() const
{
    QStringList parts;
    for (const MonitorFinding &finding : findings_) {
        QStringList lines{QStringLiteral("%1: %2").arg(word(finding.state), finding.text)};
        for (const QString &line : {sinceText(finding.alert), finding.alert.cause, textOnly(finding.alert.next)})
            if (!line.isEmpty())
                lines << QStringLiteral("  ") + line;
        for (const Alert &consequence : finding.consequences)
            lines << QStringLiteral("  → ") + consequence.what;
        parts << lines.join(QLatin1Char('\n'));
    }
    return parts.join(QStringLiteral("\n\n"));
}

QString AlertModel::sinceText(const Alert &alert) const
{
    if (!alert.since.isValid())
        return {};
    const QString time = clockText(alert.since, QDateTime::fromMSecsSinceEpoch(now_));
    return alert.orEarlier ? tr("%1 or earlier").arg(time) : time;
}

int AlertModel::rowCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : static_cast<int>(rows_.size());
}

int AlertModel::columnCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : Count;
}

QVariant AlertModel::data(const QModelIndex &index, int role) const
{
    const MonitorFinding *finding = at(index.row());
    if (!index.isValid() || finding == nullptr)
        return {};
    if (const int row = rows_[static_cast<std::size_t>(index.row())].second; row >= 0)
        return index.column() == What ? consequenceData(finding->consequences[static_cast<std::size_t>(row)], role)
                                      : QVariant();
    const Alert &alert = finding->alert;
    switch (role) {
    case StateRole: return index.column() == What ? QVariant::fromValue(finding->state) : QVariant();
    case SubTextRole: return index.column() == What ? withFieldLabels(withTaskNames(alert.cause)) : QVariant();
    case HostRole: return alert.host;
    case wrapRole: return index.column() == Next || index.column() == What;
    case Qt::ToolTipRole:
    case Qt::AccessibleDescriptionRole:
        return QStringList{finding->text, withFieldLabels(withTaskNames(alert.cause)), sinceText(alert),
                           adviceText(alert)}
            .filter(QRegularExpression(QStringLiteral(".")))
            .join(QLatin1Char('\n'));
    case Qt::DisplayRole: break;
    default: return {};
    }
    switch (index.column()) {
    case What: return finding->text;
    case Since: return sinceText(alert);
    case Next: return adviceText(alert);
    default: return {};
    }
}

QVariant AlertModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation != Qt::Horizontal)
        return {};
    if (role == Qt::TextAlignmentRole)
        return QVariant(Qt::AlignLeft | Qt::AlignVCenter);
    if (role != Qt::DisplayRole)
        return {};
    switch (section) {
    case What: return tr("Alert");
    case Since: return tr("Since");
    case Next: return tr("What to do");
    default: return {};
    }
}

} // namespace howdah::ui
