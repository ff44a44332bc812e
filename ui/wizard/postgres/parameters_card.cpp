#include "ui/wizard/postgres/parameters_card.h"

#include "ui/theme/fonts.h"
#include "ui/theme/icons.h"
#include "ui/widgets/cell_delegate.h"
#include "ui/widgets/text.h"
#include "ui/wizard/postgres/member_size.h"
#include "ui/wizard/postgres/parameter_model.h"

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

ParametersCard::ParametersCard(Workspace &workspace, QWidget *parent)
    : QWidget(parent),
      workspace_(workspace),
      model_(new ParameterModel(workspace, this)),
      filtered_(new ParameterFilter(*model_, this)),
      source_(mutedLabel()),
      filter_(new QLineEdit),
      add_(new QPushButton(icon(QStringLiteral("list-add")), tr("&Set value"))),
      reset_(new QPushButton(icon(QStringLiteral("edit-undo")), tr("Reset to computed"))),
      table_(new QTableView)
{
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
    table_->verticalHeader()->setDefaultSectionSize(26);
    table_->horizontalHeader()->setDefaultAlignment(Qt::AlignLeft | Qt::AlignVCenter);
    table_->horizontalHeader()->setSectionResizeMode(QHeaderView::Stretch);
    table_->horizontalHeader()->setSectionResizeMode(ParameterModel::Name, QHeaderView::Interactive);
    table_->setColumnWidth(ParameterModel::Name, QFontMetrics(codeFont()).horizontalAdvance(QString(33, u'x')));
    for (const int narrow : {ParameterModel::Unit, ParameterModel::Restart})
        table_->horizontalHeader()->setSectionResizeMode(narrow, QHeaderView::ResizeToContents);
    table_->horizontalHeader()->setHighlightSections(false);
    table_->horizontalHeader()->setFixedHeight(28);
    table_->setFixedHeight(28 + 10 * 26 + 2);

    filter_->setPlaceholderText(tr("Find or add a parameter"));
    filter_->setAccessibleName(tr("Find a parameter"));
    filter_->setClearButtonEnabled(true);
    auto *tools = new QHBoxLayout;
    tools->addWidget(filter_, 1);
    tools->addWidget(add_);
    tools->addWidget(reset_);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->addLayout(tools);
    layout->addWidget(table_);
    layout->addWidget(source_);

    connect(filter_, &QLineEdit::textChanged, this, [this](const QString &text) {
        filtered_->setFilterFixedString(text.trimmed());
        showCurrent();
    });
    connect(filter_, &QLineEdit::returnPressed, this, &ParametersCard::add);
    connect(add_, &QPushButton::clicked, this, &ParametersCard::add);
    connect(reset_, &QPushButton::clicked, this,
            [this] { model_->reset(filtered_->mapToSource(table_->currentIndex()).row()); });
    connect(table_->selectionModel(), &QItemSelectionModel::currentChanged, this, &ParametersCard::showCurrent);
    connect(model_, &QAbstractItemModel::dataChanged, this, &ParametersCard::showCurrent);
    connect(model_, &QAbstractItemModel::modelReset, this, &ParametersCard::showCurrent);
    connect(&workspace_.knowledge, &HostKnowledge::changed, this, &ParametersCard::showSource);
    connect(&workspace_.document, &ProjectDocument::changed, this, &ParametersCard::showSource);
    showSource();
    showCurrent();
}

QWidget *ParametersCard::find(const QString &name)
{
    filter_->setText(name);
    return filter_;
}

void ParametersCard::showSource()
{
    const std::optional<MemberSize> size = memberSize(workspace_.document.project(), workspace_.knowledge);
    if (!size) {
        source_->setText(tr("no hosts checked yet; values are computed on deploy"));
        return;
    }
    const int checked = static_cast<int>(size->checked.size());
    source_->setText(
        checked == size->members
            ? tr("based on %n checked host(s)", nullptr, checked)
            : tr("based on the smallest checked host (%1 of %n checked)", nullptr, size->members).arg(checked));
}

void ParametersCard::showCurrent()
{
    const QString typed = filter_->text().trimmed();
    table_->setColumnHidden(ParameterModel::Running, !model_->hasRunningValues());
    add_->setEnabled(!typed.isEmpty());
    reset_->setEnabled(model_->hasOwn(filtered_->mapToSource(table_->currentIndex()).row()));
}

void ParametersCard::add()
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
