#include "ui/pages/parameters/parameters_page.h"

#include "ui/document/finding_messages.h"
#include "ui/document/open_checks.h"
#include "ui/document/tasks.h"
#include "ui/pages/parameters/parameter_model.h"
#include "ui/theme/icons.h"
#include "ui/widgets/cell_delegate.h"
#include "ui/widgets/forms/form.h"
#include "ui/widgets/summary_head.h"
#include "ui/widgets/text.h"
#include "ui/wizard/postgres/member_size.h"

#include <QHBoxLayout>
#include <QHeaderView>
#include <QLineEdit>
#include <QPushButton>
#include <QSortFilterProxyModel>
#include <QTableView>
#include <QVBoxLayout>

namespace howdah::ui {

namespace {

class ParameterFilter final : public QSortFilterProxyModel {
public:
    ParameterFilter(ParameterModel &model, QObject *parent) : QSortFilterProxyModel(parent), model_(model) {}

protected:
    [[nodiscard]] bool filterAcceptsRow(int row, const QModelIndex &parent) const override
    {
        return filterRegularExpression().pattern().isEmpty() ? model_.isSet(row)
                                                             : QSortFilterProxyModel::filterAcceptsRow(row, parent);
    }

private:
    ParameterModel &model_;
};

} // namespace

ParametersPage::ParametersPage(Workspace &workspace, QWidget *parent)
    : Page({}, {}, parent),
      workspace_(workspace),
      model_(new ParameterModel(workspace, this)),
      filtered_(new ParameterFilter(*model_, this)),
      description_(textLabel()),
      filter_(new QLineEdit),
      add_(new QPushButton(icon(QStringLiteral("list-add")), tr("&Set value"))),
      reset_(new QPushButton(icon(QStringLiteral("edit-undo")), tr("Reset"))),
      table_(new QTableView),
      messages_(new Form)
{
    setAccessibleName(tr("Parameters"));
    filtered_->setSourceModel(model_);
    filtered_->setFilterCaseSensitivity(Qt::CaseInsensitive);
    filtered_->setFilterKeyColumn(ParameterModel::Name);
    table_->setModel(filtered_);
    table_->setItemDelegate(new CellDelegate(table_));
    table_->setAccessibleName(tr("PostgreSQL parameters"));
    table_->setSelectionMode(QAbstractItemView::SingleSelection);
    table_->setSelectionBehavior(QAbstractItemView::SelectRows);
    table_->setTabKeyNavigation(false);
    table_->setAlternatingRowColors(true);
    table_->setShowGrid(false);
    table_->setWordWrap(false);
    table_->verticalHeader()->hide();
    table_->horizontalHeader()->setDefaultAlignment(Qt::AlignLeft | Qt::AlignVCenter);
    table_->horizontalHeader()->setSectionResizeMode(QHeaderView::Stretch);
    table_->horizontalHeader()->setHighlightSections(false);
    table_->horizontalHeader()->setFixedHeight(28);

    filter_->setPlaceholderText(tr("Find or add a parameter"));
    filter_->setAccessibleName(tr("Find a parameter"));
    filter_->setClearButtonEnabled(true);
    auto *tools = new QHBoxLayout;
    tools->addWidget(filter_, 1);
    tools->addWidget(add_);
    tools->addWidget(reset_);
    auto *history = new QPushButton(tr("History…"));
    offerTask(*history, {TaskId::Revert});
    head_ = new SummaryHead({history});
    auto *noEditor = new QWidget; // the form shows a message below a field
    noEditor->setFixedHeight(0);
    messages_->addWideField(QStringLiteral("postgres.parameters"), noEditor);
    description_->setMinimumHeight(fontMetrics().height());
    body()->addWidget(head_);
    body()->addLayout(tools);
    body()->addWidget(table_, 1);
    body()->addWidget(description_);
    body()->addWidget(messages_);
    setFocusProxy(filter_);

    connect(table_, &QTableView::clicked, this, [this](const QModelIndex &index) {
        if (index.column() == ParameterModel::Value)
            table_->edit(index);
    });
    connect(filter_, &QLineEdit::textChanged, this, [this](const QString &text) {
        filtered_->setFilterFixedString(text.trimmed());
        showCurrent();
    });
    connect(filter_, &QLineEdit::returnPressed, this, &ParametersPage::add);
    connect(add_, &QPushButton::clicked, this, &ParametersPage::add);
    connect(reset_, &QPushButton::clicked, this, [this] {
        if (const int row = filtered_->mapToSource(current()).row(); model_->isOverridden(row))
            requestTask(*this, {TaskId::Deploy});
        else
            model_->reset(row);
    });
    connect(table_->selectionModel(), &QItemSelectionModel::currentChanged, this, &ParametersPage::showCurrent);
    connect(model_, &QAbstractItemModel::dataChanged, this, &ParametersPage::showCurrent);
    connect(model_, &QAbstractItemModel::modelReset, this, &ParametersPage::showCurrent);
    connect(&workspace_.knowledge, &HostKnowledge::changed, this, &ParametersPage::showMessages);
    connect(&workspace_.document, &ProjectDocument::changed, this, &ParametersPage::showMessages);
    connect(&workspace_.monitor, &ClusterMonitor::changed, this, &ParametersPage::showCurrent);
    showMessages();
    showCurrent();
}

void ParametersPage::find(const QString &name)
{
    filter_->setText(name);
    filter_->setFocus();
}

void ParametersPage::showMessages()
{
    auto messages = messagesOf(workspace_.document.project(), findingsWithHosts(workspace_));
    for (auto &[field, message] : messages) {
        // The messages about all parameters appear together below the table.
        if (const QString name = field.section(QLatin1Char('.'), 2); !message.text.contains(name))
            message.text = QStringLiteral("%1: %2").arg(name, message.text);
    }
    static_cast<void>(messages_->setMessages(messages));
}

void ParametersPage::showSummary()
{
    const bool isRunning = model_->hasRunningValues();
    const std::optional<MemberSize> size = memberSize(workspace_.document.project(), workspace_.knowledge);
    if (isRunning && model_->differing() > 0)
        head_->setSummary(State::Warning, tr("%n value(s) not in effect on the leader", nullptr, model_->differing()));
    else if (isRunning)
        head_->setSummary(State::Ok, tr("The leader uses these values"));
    else if (workspace_.hasServed())
        head_->setSummary(State::Unknown, tr("The values on the leader have not been read"));
    else
        head_->setSummary(
            State::Waiting, tr("Changes take effect with the next deployment."),
            size ? tr("Computed values are based on %1, the smallest checked host.").arg(size->smallestMemory)
                 : QString());
    for (const int column : {ParameterModel::Running, ParameterModel::Status})
        table_->setColumnHidden(column, !isRunning && !workspace_.hasServed());
}

QModelIndex ParametersPage::current() const
{
    return table_->currentIndex().isValid() || filtered_->rowCount() != 1 ? table_->currentIndex()
                                                                          : filtered_->index(0, 0);
}

void ParametersPage::showCurrent()
{
    const QString typed = filter_->text().trimmed();
    const int row = filtered_->mapToSource(current()).row();
    const QString about = model_->description(row);
    description_->setText(
        about.isEmpty()
            ? about
            : QStringLiteral("%1: %2").arg(current().siblingAtColumn(ParameterModel::Name).data().toString(), about));
    showSummary();
    add_->setEnabled(!typed.isEmpty());
    reset_->setEnabled(model_->hasOwn(row) || model_->isOverridden(row));
}

void ParametersPage::add()
{
    // The one that is shown when the filter leaves one; else exactly what was typed.
    const QModelIndex only = filtered_->rowCount() == 1 ? filtered_->index(0, ParameterModel::Value) : QModelIndex();
    const int row = only.isValid() ? filtered_->mapToSource(only).row() : model_->rowFor(filter_->text());
    if (row < 0)
        return;
    const QModelIndex cell = filtered_->mapFromSource(model_->index(row, ParameterModel::Value));
    table_->setCurrentIndex(cell);
    table_->setFocus();
    table_->edit(cell);
}

} // namespace howdah::ui
