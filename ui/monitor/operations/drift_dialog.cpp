#include "ui/monitor/operations/drift_dialog.h"

#include "core/facts/postgres/running_versions.h"
#include "core/plan/planner.h"
#include "core/project/secret_parameters.h"
#include "core/run/survey/survey.h"
#include "ui/monitor/close_behind.h"
#include "ui/monitor/operations/config_dialog.h"
#include "ui/monitor/operations/operation_dialog.h"
#include "ui/theme/fonts.h"
#include "ui/widgets/empty_text.h"
#include "ui/widgets/text.h"

#include <QHBoxLayout>
#include <QHeaderView>
#include <QPushButton>
#include <QTableWidget>
#include <QVBoxLayout>

namespace howdah::ui {

namespace {

constexpr int columns = 4;

} // namespace

DriftDialog::DriftDialog(Workspace &workspace, bool readOnly, QWidget *parent)
    : QDialog(parent),
      workspace_(workspace),
      readOnly_(readOnly),
      headline_(textLabel()),
      table_(new QTableWidget(0, columns)),
      adopt_(new QPushButton(tr("Upd&ate the project"))),
      apply_(new QPushButton(tr("A&pply to the cluster…")))
{
    setProperty("helpTopic", QStringLiteral("maintenance.md"));
    setWindowTitle(tr("Configuration drift: %1").arg(workspace.monitor.project().cluster));
    setWindowModality(Qt::WindowModal);
    setAttribute(Qt::WA_DeleteOnClose);
    resize(860, 380);
    headline_->setFont(nameFont());
    table_->setHorizontalHeaderLabels({tr("Setting"), tr("In the project"), tr("In the cluster"), tr("Source")});
    table_->setAccessibleName(tr("Settings that differ"));
    table_->setSelectionBehavior(QAbstractItemView::SelectRows);
    table_->setSelectionMode(QAbstractItemView::SingleSelection);
    table_->setEditTriggers(QAbstractItemView::NoEditTriggers);
    table_->setShowGrid(false);
    table_->setTabKeyNavigation(false);
    table_->verticalHeader()->hide();
    table_->verticalHeader()->setSectionResizeMode(QHeaderView::ResizeToContents); // a cause is longer than its column
    table_->horizontalHeader()->setSectionResizeMode(QHeaderView::Stretch);
    new EmptyText(table_, tr("Settings that differ are listed here."));
    apply_->setProperty("changesHosts", true);
    auto *review = new QPushButton(tr("Compare &everything…"));
    auto *close = new QPushButton(tr("Close"));
    for (QPushButton *button : {adopt_, apply_, review})
        button->setAutoDefault(false);
    QLabel *note =
        mutedLabel(tr("Compares the project with Patroni’s dynamic configuration and the PostgreSQL settings in effect "
                      "on each member. “Compare everything” also checks files, packages and services."));
    note->setWordWrap(true);
    auto *buttons = new QHBoxLayout;
    buttons->addWidget(adopt_);
    buttons->addWidget(apply_);
    buttons->addWidget(review);
    buttons->addStretch(1);
    buttons->addWidget(close);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(18, 14, 18, 12);
    layout->setSpacing(10);
    layout->addWidget(headline_);
    layout->addWidget(table_, 1);
    layout->addWidget(note);
    layout->addLayout(buttons);
    close->setDefault(true);
    connect(adopt_, &QPushButton::clicked, this, &DriftDialog::adopt);
    connect(apply_, &QPushButton::clicked, this, &DriftDialog::apply);
    connect(review, &QPushButton::clicked, this, [this] {
        Q_EMIT reviewRequested();
        accept();
    });
    connect(close, &QPushButton::clicked, this, &QDialog::reject);
    connect(table_, &QTableWidget::itemSelectionChanged, this, &DriftDialog::choose);
    connect(&workspace.monitor, &ClusterMonitor::changed, this, &DriftDialog::refresh);
    connect(&workspace.document, &ProjectDocument::changed, this, &DriftDialog::refresh);
    look(); // first: hosts that nobody is reading count as not read
    refresh();
}

void DriftDialog::look()
{
    look_.start(
        [project = workspace_.monitor.project(), connect = workspace_.access().connect,
         knownHosts = workspace_.access().knownHostsFile](const std::stop_token &stop) {
            return survey(project, connect, {}, {false, knownHosts}, {}, stop).facts;
        },
        [this](const ClusterFacts &facts) {
            hosts_ = facts;
            refresh();
        });
}

void DriftDialog::reject()
{
    look_.requestStop();
    closeBehind(look_, *this);
}

void DriftDialog::refresh()
{
    const QMap<QString, QString> deployed = deployedParameters(workspace_.document.project(), hosts_);
    const std::optional<QJsonObject> config = dynamicConfigOf(workspace_.monitor);
    const SettingsSeen seen = settingsSeen(workspace_.monitor.facts());
    items_ = config ? configDrift(workspace_.document.project(), *config, deployed,
                                  oldestRunningPatroni(workspace_.monitor.facts()))
                    : std::vector<DriftItem>{};
    for (DriftItem &item : serverDrift(workspace_.document.project(), seen))
        items_.push_back(std::move(item));
    headline_->setText(!config ? tr("Could not read the configuration from any member.")
                       : items_.empty() && !seen.silent.isEmpty()
                           ? tr("No drift found, but the PostgreSQL settings in effect on %1 could not be read.")
                                 .arg(seen.silent.join(QStringLiteral(", ")))
                       : items_.empty() ? tr("The cluster configuration matches the project.")
                                        : tr("%n setting(s) differ", nullptr, static_cast<int>(items_.size())));
    if (config && items_.empty() && deployed.isEmpty())
        headline_->setText(look_.isRunning()
                               ? tr("Reading host resources to calculate automatic settings…")
                               : tr("No drift in the project’s explicit settings. Settings calculated from host "
                                    "resources were not compared, because some hosts could not be read."));
    const int row = table_->currentRow();
    table_->setRowCount(static_cast<int>(items_.size()));
    for (int i = 0; i < table_->rowCount(); ++i) {
        const DriftItem &item = items_[static_cast<std::size_t>(i)];
        const QString source = item.cause.isEmpty() ? tr("Patroni’s configuration") : item.cause;
        const QStringList texts{item.setting, item.wanted.isEmpty() ? tr("not set") : item.wanted,
                                item.found.isEmpty() ? tr("not set") : item.found,
                                item.isSecret
                                    ? source + u'\n' + tr("It may be a secret, so it is not copied to the project.")
                                          + u' ' + howToSetSecretParameter()
                                    : source};
        for (int column = 0; column < columns; ++column) {
            if (table_->item(i, column) == nullptr)
                table_->setItem(i, column, new QTableWidgetItem);
            table_->item(i, column)->setText(texts[column]);
            table_->item(i, column)->setToolTip(texts[column]);
        }
    }
    if (row < 0 && table_->rowCount() > 0)
        table_->selectRow(0);
    choose();
}

const DriftItem *DriftDialog::chosen() const
{
    const int row = table_->currentRow();
    return row >= 0 && row < static_cast<int>(items_.size()) ? &items_[static_cast<std::size_t>(row)] : nullptr;
}

void DriftDialog::choose()
{
    const DriftItem *item = chosen();
    adopt_->setEnabled(item != nullptr && item->adopt);
    adopt_->setToolTip(item != nullptr && !item->adopt ? tr("This value cannot be stored in a project") : QString());
    const bool helps = item != nullptr && (item->isResetByDeploy || !item->apply.changes.isEmpty());
    apply_->setEnabled(helps && !readOnly_);
    apply_->setToolTip(readOnly_ ? tr("Read-only mode is on")
                       : item != nullptr && item->isResetByDeploy
                           ? tr("The Review page shows the step that resets this setting")
                           : QString());
}

void DriftDialog::adopt()
{
    if (const DriftItem *item = chosen(); item != nullptr && item->adopt)
        workspace_.document.edit(tr("Copy %1 into the project").arg(item->setting), {},
                                 std::function<void(Project &)>(item->adopt));
}

void DriftDialog::apply()
{
    const DriftItem *item = chosen();
    if (item == nullptr || readOnly_)
        return;
    if (item->isResetByDeploy) {
        Q_EMIT reviewRequested();
        accept();
    } else {
        (new OperationDialog(workspace_, item->apply, tr("&Apply"), parentWidget()))->open();
    }
}

} // namespace howdah::ui
