#pragma once

#include "core/cluster/status/cluster_status.h"

#include <QAbstractTableModel>

namespace howdah::ui {

/// The backups in the repository, newest first.
class BackupModel final : public QAbstractTableModel {
    Q_OBJECT

public:
    enum Column { Finished, Type, Took, Size, Stored, Label, Count };

    explicit BackupModel(QObject *parent = nullptr) : QAbstractTableModel(parent) {}

    void setBackups(const std::vector<BackupStatus> &backups, const std::vector<BackupStatus> &earlier = {});
    /// From before a major upgrade or its rollback.
    [[nodiscard]] bool isEarlier(int row) const { return row >= current_; }
    [[nodiscard]] const BackupStatus *at(int row) const;

    [[nodiscard]] int rowCount(const QModelIndex &parent = {}) const override;
    [[nodiscard]] int columnCount(const QModelIndex &parent = {}) const override;
    [[nodiscard]] QVariant data(const QModelIndex &index, int role) const override;
    [[nodiscard]] QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

private:
    [[nodiscard]] QString typeText(int row) const;

    int current_ = 0;
    std::vector<BackupStatus> backups_; ///< newest first
};

} // namespace howdah::ui
