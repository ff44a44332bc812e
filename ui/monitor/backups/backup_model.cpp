#include "ui/monitor/backups/backup_model.h"

#include "ui/widgets/chip.h"
#include "ui/widgets/data_role.h"
#include "ui/widgets/text.h"

#include <QDateTime>

#include <algorithm>

namespace howdah::ui {

namespace {

bool isNumber(int column)
{
    return column == BackupModel::Took || column == BackupModel::Size || column == BackupModel::Stored;
}

bool isSame(const BackupStatus &a, const BackupStatus &b)
{
    return a.label == b.label && a.stopped == b.stopped && a.failed == b.failed && a.repository == b.repository;
}

} // namespace

void BackupModel::setBackups(const std::vector<BackupStatus> &backups, const std::vector<BackupStatus> &earlier)
{
    std::vector<BackupStatus> newest(backups.rbegin(), backups.rend());
    newest.insert(newest.end(), earlier.rbegin(), earlier.rend());
    if (current_ == std::ssize(backups)
        && std::equal(newest.begin(), newest.end(), backups_.begin(), backups_.end(), isSame))
        return;
    beginResetModel();
    backups_ = std::move(newest);
    current_ = static_cast<int>(backups.size());
    endResetModel();
}

const BackupStatus *BackupModel::at(int row) const
{
    return row >= 0 && row < rowCount() ? &backups_[static_cast<std::size_t>(row)] : nullptr;
}

QString BackupModel::typeText(int row) const
{
    return isEarlier(row) ? tr("%1; PostgreSQL %2, copy only").arg(at(row)->type).arg(at(row)->version) : at(row)->type;
}

int BackupModel::rowCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : static_cast<int>(backups_.size());
}

int BackupModel::columnCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : Count;
}

QVariant BackupModel::data(const QModelIndex &index, int role) const
{
    const BackupStatus *backup = at(index.row());
    if (!index.isValid() || backup == nullptr)
        return {};
    switch (role) {
    case Qt::TextAlignmentRole:
        return isNumber(index.column()) ? QVariant(Qt::AlignRight | Qt::AlignVCenter) : QVariant();
    case CodeRole: return index.column() == Label;
    case StateRole:
        return index.column() == Finished && backup->failed ? QVariant::fromValue(State::Problem) : QVariant();
    case ChipsRole:
        return index.column() == Type ? QVariant::fromValue(QList<Chip>{Chip{typeText(index.row()), Tone::Neutral}})
                                      : QVariant();
    case Qt::ToolTipRole:
        return backup->failed ? tr("pgBackRest found page checksum errors")
                              : tr("Required WAL: %1 to %2").arg(backup->walFrom, backup->walTo);
    case Qt::DisplayRole: break;
    default: return {};
    }
    switch (index.column()) {
    case Finished:
        return QDateTime::fromSecsSinceEpoch(backup->stopped).toString(QStringLiteral("yyyy-MM-dd HH:mm:ss"));
    case Type: return typeText(index.row());
    case Label: return backup->repository == 1 ? backup->label : tr("%1 (repository 2)").arg(backup->label);
    case Took:
        return backup->started > 0 ? durationText((backup->stopped - backup->started) * 1000) : QStringLiteral("–");
    case Size: return sizeText(backup->databaseSize);
    case Stored: return sizeText(backup->repositorySize);
    default: return {};
    }
}

QVariant BackupModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation != Qt::Horizontal)
        return {};
    if (role == Qt::TextAlignmentRole)
        return QVariant((isNumber(section) ? Qt::AlignRight : Qt::AlignLeft) | Qt::AlignVCenter);
    if (role != Qt::DisplayRole)
        return {};
    switch (section) {
    case Finished: return tr("Finished");
    case Type: return tr("Type");
    case Label: return tr("Label");
    case Took: return tr("Duration");
    case Size: return tr("Database");
    case Stored: return tr("In repository");
    default: return {};
    }
}

} // namespace howdah::ui
