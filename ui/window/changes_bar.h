#pragma once

#include "core/record/cluster_record.h"
#include "ui/document/workspace.h"

#include <QWidget>

namespace howdah::ui {

class InlineQuestion;

/// Lists the settings in which the project differs from the last deployment that the hosts have recorded. Hidden if there are none.
class ChangesBar final : public QWidget {
    Q_OBJECT

public:
    explicit ChangesBar(Workspace &workspace, QWidget *parent = nullptr);

    void setRecord(std::optional<ClusterRecord> record);
    /// False on the pages that show the changes themselves.
    void setWanted(bool isWanted);

Q_SIGNALS:
    void reviewRequested();

private:
    void followMonitor();
    void refresh();

    Workspace &workspace_;
    InlineQuestion *card_;
    std::optional<ClusterRecord> record_;
    QDateTime read_; ///< the time of the deployment whose record was last requested
    bool isWanted_ = true;
    Background reading_; // last: its thread ends first
};

} // namespace howdah::ui
