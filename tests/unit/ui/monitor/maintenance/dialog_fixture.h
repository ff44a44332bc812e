#pragma once

#include "core/workflow/runner.h"
#include "tests/unit/plan/simulation.h"
#include "ui/monitor/maintenance/deployment_dialog.h"

#include <QLabel>
#include <QLineEdit>
#include <QPushButton>

namespace howdah::test {

/// What the dialog's preview would find on that cluster.
[[nodiscard]] inline ui::ComparedPlan previewOf(const ui::DeploymentDialog &dialog, const Simulation &cluster)
{
    const std::shared_ptr<Workflow> workflow = dialog.makeWorkflow();
    Snapshot snapshot{cluster.project, cluster.inputs, cluster.facts, {}, QDateTime::currentDateTimeUtc()};
    ClusterSession session(cluster.project, {});
    const Result<> decided = workflow->decide(snapshot, session, {});
    return {planWorkflow(*workflow, snapshot), workflow, {}, decided ? std::nullopt : std::optional(decided.error())};
}

[[nodiscard]] inline std::string wordsOf(const QWidget &dialog)
{
    QString all;
    for (const QLabel *label : dialog.findChildren<QLabel *>())
        all += label->text() + '\n';
    return all.toStdString();
}

[[nodiscard]] inline QAbstractButton *buttonOf(const QWidget &dialog, const QString &beginning)
{
    for (QAbstractButton *button : dialog.findChildren<QAbstractButton *>()) {
        if (button->text().remove('&').startsWith(beginning))
            return button;
    }
    return nullptr;
}

inline void typeInto(const QWidget &dialog, const QString &name, const QString &text)
{
    for (QLineEdit *field : dialog.findChildren<QLineEdit *>()) {
        if (field->accessibleName() == name)
            field->setText(text);
    }
}

} // namespace howdah::test
