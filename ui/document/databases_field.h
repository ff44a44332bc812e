#pragma once

#include "ui/document/project_document.h"

#include <QWidget>

class QPushButton;
class QTableView;

namespace howdah::ui {

class DatabaseModel;

/// The table of databases with its buttons.
class DatabasesField final : public QWidget {
    Q_OBJECT

public:
    explicit DatabasesField(ProjectDocument &document, QWidget *parent = nullptr);

    /// Also lists what the cluster has: the owners of its databases, by name. Absent = unknown.
    void setCluster(bool exists, const std::optional<QMap<QString, QString>> &owners,
                    const QMap<QString, qint64> &sizes);

Q_SIGNALS:
    void adoptionRequested(const QString &database);

private:
    void fit();

    DatabaseModel *model_;
    QTableView *table_;
    QPushButton *add_;
    QPushButton *remove_;
    QPushButton *adopt_;
};

} // namespace howdah::ui
