#pragma once

#include "ui/monitor/topology/cluster_picture.h"

#include <QAbstractTableModel>

namespace howdah::ui {

/// A row for each cause, worst first: what has failed, since when, and what to do. Its consequences can follow it.
class AlertModel final : public QAbstractTableModel {
    Q_OBJECT

public:
    enum Column { What, Since, Next, Count };

    explicit AlertModel(QObject *parent = nullptr) : QAbstractTableModel(parent) {}

    void setFindings(const std::vector<MonitorFinding> &findings, qint64 now);
    void setShowsConsequences(bool shows);
    /// For the row of a consequence, its cause.
    [[nodiscard]] const MonitorFinding *at(int row) const;
    [[nodiscard]] int consequences() const;
    [[nodiscard]] int problems() const;
    /// Everything as text, a paragraph each.
    [[nodiscard]] QString asText() const;

    [[nodiscard]] int rowCount(const QModelIndex &parent = {}) const override;
    [[nodiscard]] int columnCount(const QModelIndex &parent = {}) const override;
    [[nodiscard]] QVariant data(const QModelIndex &index, int role) const override;
    [[nodiscard]] QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

private:
    [[nodiscard]] QString sinceText(const Alert &alert) const;

    std::vector<MonitorFinding> findings_;
    std::vector<std::pair<std::size_t, int>> rows_; ///< a finding, and its consequence or -1
    bool showsConsequences_ = false;
    qint64 now_ = 0;
};

} // namespace howdah::ui
