#pragma once

#include "core/record/cluster_record.h"
#include "core/record/project_origin.h"
#include "ui/document/workspace.h"

#include <QDeadlineTimer>
#include <QWidget>

class QPushButton;

namespace howdah::ui {

class InlineQuestion;

/// Lists the settings in which the project differs from the last deployment that the hosts have recorded. Hidden if there are none.
class ChangesBar final : public QWidget {
    Q_OBJECT

public:
    explicit ChangesBar(Workspace &workspace, QWidget *parent = nullptr);

    /// A record that could not be read is reported, and requested again a minute later.
    void setRecord(Result<ClusterRecord> record);
    /// False on the pages that show the changes themselves.
    void setWanted(bool isWanted);

Q_SIGNALS:
    void applyRequested();
    void refused(const howdah::Error &error);

private:
    void followMonitor();
    void refresh();
    void discard();
    [[nodiscard]] QStringList changedKeys(const ClusterRecord &record) const;

    Workspace &workspace_;
    InlineQuestion *card_;
    QPushButton *apply_;
    QPushButton *discard_;
    QPushButton *merge_;
    ProjectOrigin origin_;
    std::optional<Result<ClusterRecord>> record_; ///< absent until it has been read
    std::optional<QJsonObject> config_;           ///< of Patroni, as last seen
    QDeadlineTimer retry_{QDeadlineTimer::Forever};
    QDateTime read_; ///< the time of the deployment whose record was last requested
    bool isWanted_ = true;
    Background reading_; // last: its thread ends first
};

} // namespace howdah::ui
