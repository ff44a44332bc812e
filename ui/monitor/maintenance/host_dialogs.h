#pragma once

#include "ui/monitor/operations/workflow_dialog.h"

class QCheckBox;

namespace howdah::ui {

/// Takes a host out of service. Its preview is also the answer to "may this host go down now?"
class TakeOutDialog final : public WorkflowDialog {
    Q_OBJECT

public:
    TakeOutDialog(Workspace &workspace, QString host, QWidget *parent = nullptr);
    void replan() override;

private:
    const QString host_;
};

class ReturnDialog final : public WorkflowDialog {
    Q_OBJECT

public:
    ReturnDialog(Workspace &workspace, QString host, QWidget *parent = nullptr);
    void replan() override;

private:
    [[nodiscard]] std::function<Result<PlanInputs>()> planInputs() const override;

    const QString host_;
    QCheckBox *deploys_;
};

class RebootDialog final : public WorkflowDialog {
    Q_OBJECT

public:
    /// No hosts = all that are in service are selected.
    RebootDialog(Workspace &workspace, const QStringList &hosts, QWidget *parent = nullptr);
    void replan() override;

private:
    void describe(OperationPreview &preview) override;
    [[nodiscard]] QStringList selectedHosts() const;

    QList<QCheckBox *> hosts_;
};

} // namespace howdah::ui
