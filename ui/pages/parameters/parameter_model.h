#pragma once

#include "ui/document/workspace.h"

#include <QAbstractTableModel>

namespace howdah::ui {

/// Every parameter of PostgreSQL, with the value on the leader and the project's: the DBA's own, or else the one that Howdah computes.
class ParameterModel final : public QAbstractTableModel {
    Q_OBJECT

public:
    enum Column { Name, Running, Value, Status, ColumnCount };

    explicit ParameterModel(Workspace &workspace, QObject *parent = nullptr);

    [[nodiscard]] int rowCount(const QModelIndex &parent = {}) const override;
    [[nodiscard]] int columnCount(const QModelIndex &parent = {}) const override;
    [[nodiscard]] QVariant data(const QModelIndex &index, int role) const override;
    /// An empty own value is none.
    bool setData(const QModelIndex &index, const QVariant &value, int role) override;
    [[nodiscard]] QVariant headerData(int section, Qt::Orientation orientation, int role) const override;
    [[nodiscard]] Qt::ItemFlags flags(const QModelIndex &index) const override;

    /// The row of a parameter, which is made a row when it was none; its own value is still to be entered. -1: no name.
    int rowFor(const QString &name);
    [[nodiscard]] bool hasOwn(int row) const;
    /// ALTER SYSTEM on the leader overrides the cluster's value. A deployment resets it.
    [[nodiscard]] bool isOverridden(int row) const;
    /// A deployment sets it, it has a status, or the user has asked for it by name.
    [[nodiscard]] bool isSet(int row) const;
    [[nodiscard]] bool hasRunningValues() const { return !running_.isEmpty(); }
    void reset(int row);
    /// The server's description, the unit, and whether a change requires a restart.
    [[nodiscard]] QString description(int row) const;
    /// The parameters whose value on the leader is not the wanted one, or waits for a restart.
    [[nodiscard]] int differing() const;

private:
    struct Row {
        QString name;
        ParameterForm form;
        bool isSet = false;
        QString computed; ///< "" = none, or it depends on hosts that were not checked
        QString own;
    };
    struct RunningValue {
        QString value;
        QString next; ///< after a restart; "" = none is pending
        QString description;
        bool differs = false; ///< from the project's own value, or else from Patroni's
        bool isOverridden = false;
        bool operator==(const RunningValue &) const = default;
    };

    void follow();
    void followMonitor();
    [[nodiscard]] QVariant valueData(const Row &row, int role) const;
    [[nodiscard]] QVariant statusData(const Row &row, int role) const;

    Workspace &workspace_;
    std::vector<Row> rows_;
    QMap<QString, RunningValue> running_; ///< by name, in lower case
    QStringList asked_;                   ///< added by name, without a value yet
    std::vector<Finding> findings_;       ///< of postgres.parameters alone
};

} // namespace howdah::ui
