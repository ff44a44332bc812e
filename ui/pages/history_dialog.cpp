#include "ui/pages/history_dialog.h"

#include "core/base/moment.h"
#include "core/record/change_text.h"
#include "ui/document/questions/question_stack.h"
#include "ui/document/sentence.h"
#include "ui/monitor/close_behind.h"
#include "ui/widgets/forms/field_labels.h"
#include "ui/widgets/inline_question.h"
#include "ui/widgets/screen_room.h"
#include "ui/widgets/text.h"

#include <QHeaderView>
#include <QPushButton>
#include <QTreeWidget>
#include <QVBoxLayout>

namespace howdah::ui {

namespace {

QString subjectText(const QString &subject)
{
    return subject.startsWith(u"postgres.parameters.") ? subject.section(u'.', 2)
                                                       : fieldLabels().value(subject, {subject, {}}).label;
}

} // namespace

HistoryDialog::HistoryDialog(Workspace &workspace, QWidget *parent)
    : QDialog(parent),
      workspace_(workspace),
      status_(textLabel()),
      table_(new QTreeWidget),
      problem_(new InlineQuestion(Tone::Warn)),
      reload_(new QPushButton(tr("Re&fresh"))),
      revert_(new QPushButton)
{
    setProperty("helpTopic", QStringLiteral("changes.md#history-and-revert"));
    setWindowModality(Qt::WindowModal);
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("Deployment history: %1").arg(workspace.document.project().cluster));
    resizeWithinScreen(*this, 940, 520);
    table_->setAccessibleName(tr("Deployments"));
    table_->setHeaderLabels({tr("Setting"), tr("Before"), tr("After")});
    table_->header()->setSectionResizeMode(QHeaderView::Stretch);
    problem_->hide();
    reload_->setObjectName(QStringLiteral("reload"));
    revert_->setObjectName(QStringLiteral("revert"));
    revert_->setProperty("changesHosts", true);
    auto *close = new QPushButton(tr("Close"));
    close->setDefault(true);
    auto *footer = new QHBoxLayout;
    footer->addWidget(reload_);
    footer->addStretch(1);
    footer->addWidget(close);
    footer->addWidget(revert_);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(18, 14, 18, 12);
    layout->setSpacing(12);
    layout->addWidget(new QuestionStack(workspace.interaction));
    layout->addWidget(status_);
    layout->addWidget(table_, 1);
    layout->addWidget(problem_);
    layout->addLayout(footer);
    for (QPushButton *button : {reload_, revert_})
        button->setAutoDefault(false);

    connect(close, &QPushButton::clicked, this, &HistoryDialog::reject);
    connect(reload_, &QPushButton::clicked, this, &HistoryDialog::reload);
    connect(revert_, &QPushButton::clicked, this, &HistoryDialog::revert);
    connect(table_, &QTreeWidget::currentItemChanged, &reading_, [this] { showSelected(); });
    showSelected();
}

void HistoryDialog::reload()
{
    if (reading_.isRunning())
        return;
    status_->setText(tr("Reading the deployment record…"));
    reading_.start(
        [project = workspace_.document.project(), file = workspace_.document.path(),
         access = workspace_.access()](const std::stop_token &stop) {
            return readDeploymentHistory(project, file, access.connect, access.knownHostsFile, stop);
        },
        [this](const Result<DeploymentHistory> &history) { setHistory(history); });
    showSelected();
}

void HistoryDialog::setHistory(const Result<DeploymentHistory> &history)
{
    history_ = history ? std::optional(*history) : std::nullopt;
    table_->clear();
    problem_->hide();
    status_->clear();
    if (const std::optional<Error> error = history ? history->problem : history.error())
        showProblem(*error);
    if (history) {
        for (const Revision &revision : history->record.revisions)
            addRevision(revision);
        table_->expandAll();
        const std::vector<Revision> &revisions = history->record.revisions;
        const auto preferred = std::find_if(revisions.rbegin(), revisions.rend(),
                                            [&](const Revision &one) { return one.number == preferred_; });
        table_->setCurrentItem(
            table_->topLevelItem(preferred == revisions.rend() ? 1 : static_cast<int>(preferred - revisions.rbegin())));
        status_->setText(
            history->failures.isEmpty()
                ? tr(
                    "Select a change to undo, or the revision to return to. You see a preview before anything changes.")
                : tr("Could not read the record on %1.").arg(history->failures.keys().join(QStringLiteral(", "))));
    }
    showSelected();
}

void HistoryDialog::reject()
{
    reading_.requestStop();
    closeBehind(reading_, *this);
}

void HistoryDialog::addRevision(const Revision &revision)
{
    auto *heading = new QTreeWidgetItem(
        {(revision.finished ? tr("Revision %1, by %2, %3") : tr("Revision %1, by %2, %3, not completed"))
             .arg(QString::number(revision.number), shortLine(revision.who), momentText(revision.when))});
    heading->setData(0, Qt::UserRole, revision.number);
    QFont bold = table_->font();
    bold.setBold(true);
    heading->setFont(0, bold);
    table_->insertTopLevelItem(0, heading);
    heading->setFirstColumnSpanned(true);
    for (const RecordedChange &change : revision.settings) {
        for (const ChangeRow &one : changeRows(change)) {
            auto *row = new QTreeWidgetItem(heading, {subjectText(one.subject), one.before, one.after});
            row->setData(0, Qt::UserRole, change.key);
            for (int column = 0; column < row->columnCount(); ++column)
                row->setToolTip(column, row->text(column).toHtmlEscaped().prepend(QStringLiteral("<p>")));
        }
    }
    if (const QString remark = revisionRemark(revision); !remark.isEmpty())
        (new QTreeWidgetItem(heading, {remark}))->setFirstColumnSpanned(true);
}

int HistoryDialog::selectedRevision() const
{
    const QTreeWidgetItem *item = table_->currentItem();
    if (item == nullptr)
        return 0;
    const int revision = (item->parent() != nullptr ? item->parent() : item)->data(0, Qt::UserRole).toInt();
    return selectedSetting().isEmpty() ? revision : revision - 1;
}

QString HistoryDialog::selectedSetting() const
{
    const QTreeWidgetItem *item = table_->currentItem();
    return item != nullptr && item->parent() != nullptr ? item->data(0, Qt::UserRole).toString() : QString();
}

void HistoryDialog::showSelected()
{
    const int revision = selectedRevision();
    const bool isEarlier = history_ && revision > 0 && revision < history_->record.latest().number;
    revert_->setText(!selectedSetting().isEmpty() ? tr("&Revert this setting…")
                     : isEarlier                  ? tr("&Revert to revision %1…").arg(revision)
                                                  : tr("&Revert…"));
    revert_->setEnabled(isEarlier && !reading_.isRunning() && !workspace_.isReadOnly());
    revert_->setToolTip(workspace_.isReadOnly() ? tr("Read-only mode is on")
                        : isEarlier             ? QString()
                                                : tr("Select a change or an earlier revision"));
    reload_->setEnabled(!reading_.isRunning());
}

void HistoryDialog::showProblem(const Error &error)
{
    showErrorIn(*problem_, workspace_.document.project(), error);
    problem_->show();
}

void HistoryDialog::revert()
{
    if (!history_)
        return;
    const Result<Revert> planned =
        history_->revertTo(selectedRevision(), workspace_.document.project(), selectedSetting());
    if (!planned) {
        showProblem(planned.error());
    } else if (planned->changes.empty()) {
        problem_->hide();
        status_->setText(tr("The last deployment already has the settings of revision %1.").arg(planned->revision));
    } else {
        accept();
        Q_EMIT revertChosen(*planned);
    }
}

} // namespace howdah::ui
