#include "ui/monitor/backups/restore_test_bar.h"

#include "core/base/amount.h"
#include "core/base/moment.h"
#include "core/cluster/status/restore_estimate.h"
#include "core/cluster/status/restore_tests.h"
#include "ui/widgets/chip.h"

#include <QHBoxLayout>
#include <QPushButton>
#include <QTextDocument>
#include <QVBoxLayout>

#include <algorithm>

namespace howdah::ui {

namespace {

Chip restoreTestChip(const RestoreTestStatus &test, const std::vector<Alert> &alerts)
{
    const QString passed = test.lastPassed
                               ? RestoreTestBar::tr("Last successful restore test: %1, took %2")
                                     .arg(momentText(test.lastPassed->finished), spanText(test.lastPassed->seconds))
                               : RestoreTestBar::tr("No restore test has passed yet");
    if (test.last && test.last->result == RestoreTestResult::Failed)
        return stateChip(State::Problem, RestoreTestBar::tr("The last test failed. %1").arg(passed));
    if (test.last && test.last->result == RestoreTestResult::Skipped)
        return stateChip(State::Warning, RestoreTestBar::tr("The last test was skipped. %1").arg(passed));
    if (std::ranges::any_of(alerts, [&](const Alert &alert) {
            return alert.kind == AlertKind::RestoreTestOverdue
                   && alert.subject == QStringLiteral("repo%1").arg(test.repository);
        }))
        return stateChip(State::Warning, RestoreTestBar::tr("A test is overdue. %1").arg(passed));
    if (test.lastPassed && !test.lastPassed->omitted.isEmpty())
        return stateChip(State::Warning, RestoreTestBar::tr("The time limit ended its checks. %1").arg(passed));
    return test.lastPassed ? stateChip(State::Ok, passed) : Chip{passed};
}

} // namespace

RestoreTestBar::RestoreTestBar(QWidget *parent)
    : QWidget(parent), results_{new ChipLabel, new ChipLabel}, test_(new QPushButton(tr("&Test restore…")))
{
    test_->setProperty("changesHosts", true);
    auto *column = new QVBoxLayout;
    for (ChipLabel *result : results_)
        column->addWidget(result, 0, Qt::AlignLeft);
    auto *row = new QHBoxLayout(this);
    row->setContentsMargins(0, 0, 0, 0);
    row->addLayout(column, 1);
    row->addWidget(test_, 0, Qt::AlignTop);
    connect(test_, &QPushButton::clicked, this, &RestoreTestBar::testRequested);
}

void RestoreTestBar::refresh(const ClusterMonitor &monitor, bool readOnly)
{
    const std::vector<RestoreTestStatus> &tests = monitor.status().restoreTests;
    setVisible(!tests.empty() && monitor.hasAnswers());
    for (std::size_t i = 0; i < results_.size(); ++i) {
        results_[i]->setVisible(i < tests.size());
        if (i >= tests.size())
            continue;
        const std::optional<RestoreTestRun> &last = tests[i].last;
        Chip chip = restoreTestChip(tests[i], monitor.alerts());
        if (tests.size() > 1)
            chip.text = tr("Repository %1: %2").arg(QString::number(tests[i].repository), chip.text);
        results_[i]->setChip(chip);
        const QString details = !last ? QString()
                                : last->result == RestoreTestResult::Passed
                                    ? restoreTestSummary(*last) + u'\n'
                                          + restoreEstimateText(restoreEstimate(monitor.status(), tests[i].repository))
                                    : restoreTestCause(*last);
        results_[i]->setToolTip(last ? Qt::convertFromPlainText(details, Qt::WhiteSpaceNormal) : details);
    }
    const QString running = runningRestoreTest(monitor.project(), monitor.facts());
    const QString why = readOnly                           ? tr("Read-only mode is on")
                        : !running.isEmpty()               ? tr("A restore test is running on %1").arg(running)
                        : monitor.status().backups.empty() ? tr("No backups found")
                                                           : QString();
    test_->setEnabled(why.isEmpty());
    test_->setToolTip(why);
}

} // namespace howdah::ui
