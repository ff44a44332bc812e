#include "ui/document/databases_field.h"

#include "ui/document/database_model.h"
#include "ui/theme/icons.h"
#include "ui/widgets/cell_delegate.h"

#include <QHeaderView>
#include <QPushButton>
#include <QTableView>
#include <QVBoxLayout>

#include <algorithm>

namespace howdah::ui {

DatabasesField::DatabasesField(ProjectDocument &document, QWidget *parent)
    : QWidget(parent),
      model_(new DatabaseModel(document, this)),
      table_(new QTableView),
      add_(new QPushButton(icon(QStringLiteral("list-add")), tr("&Add database"))),
      remove_(new QPushButton(icon(QStringLiteral("list-remove")), tr("&Remove"))),
      adopt_(new QPushButton(tr("Add to the project")))
{
    table_->setModel(model_);
    setCluster(false, std::nullopt, {});
    adopt_->setObjectName(QStringLiteral("adoptDatabase"));
    table_->setItemDelegate(new CellDelegate(table_));
    table_->setAccessibleName(tr("Databases"));
    table_->setSelectionBehavior(QAbstractItemView::SelectRows);
    table_->setSelectionMode(QAbstractItemView::SingleSelection);
    table_->setEditTriggers(QAbstractItemView::EditKeyPressed | QAbstractItemView::AnyKeyPressed);
    table_->setTabKeyNavigation(false);
    table_->setShowGrid(false);
    table_->setWordWrap(false);
    table_->verticalHeader()->hide();
    table_->horizontalHeader()->setSectionResizeMode(QHeaderView::Stretch);
    table_->horizontalHeader()->setDefaultAlignment(Qt::AlignLeft | Qt::AlignVCenter);
    table_->horizontalHeader()->setHighlightSections(false);
    table_->horizontalHeader()->setFixedHeight(28);
    table_->setVerticalScrollMode(QAbstractItemView::ScrollPerPixel);

    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    auto *buttons = new QHBoxLayout;
    buttons->addWidget(add_);
    buttons->addWidget(remove_);
    buttons->addWidget(adopt_);
    buttons->addStretch(1);
    remove_->setToolTip(tr("Removes the database from the project. Howdah never drops a database."));
    layout->addWidget(table_);
    layout->addLayout(buttons);
    setFocusProxy(table_);

    connect(add_, &QPushButton::clicked, this, [this] {
        const QModelIndex added = model_->index(model_->add(), DatabaseModel::Name);
        table_->setCurrentIndex(added);
        table_->setFocus();
        table_->edit(added);
    });
    connect(table_, &QTableView::clicked, this, [this](const QModelIndex &index) {
        if (index.flags().testFlag(Qt::ItemIsEditable))
            table_->edit(index);
    });
    connect(adopt_, &QPushButton::clicked, this, [this] {
        Q_EMIT adoptionRequested(table_->currentIndex().siblingAtColumn(DatabaseModel::Name).data().toString());
    });
    connect(remove_, &QPushButton::clicked, this, [this] { model_->remove(table_->currentIndex().row()); });
    const auto current = [this] {
        remove_->setEnabled(model_->isInProject(table_->currentIndex().row()));
        adopt_->setEnabled(table_->currentIndex().isValid() && !remove_->isEnabled());
        adopt_->setVisible(model_->rowCount() > 0 && !model_->isInProject(model_->rowCount() - 1));
    };
    connect(table_->selectionModel(), &QItemSelectionModel::currentChanged, this, current);
    for (const auto changed : {&QAbstractItemModel::rowsInserted, &QAbstractItemModel::rowsRemoved}) {
        connect(model_, changed, this, [this, current] {
            current();
            fit();
        });
    }
    connect(model_, &QAbstractItemModel::modelReset, this, [this, current] {
        current();
        fit();
    });
    current();
    fit();
}

void DatabasesField::setCluster(bool exists, const std::optional<QMap<QString, QString>> &owners,
                                const QMap<QString, qint64> &sizes)
{
    model_->setCluster(owners);
    model_->setSizes(sizes);
    for (const int column : {DatabaseModel::Size, DatabaseModel::Status})
        table_->setColumnHidden(column, !exists);
    remove_->setText(exists ? tr("Stop managing") : tr("&Remove"));
}

void DatabasesField::fit()
{
    const int rows = std::clamp(model_->rowCount(), 1, 8);
    table_->setFixedHeight(28 + rows * 28 + 2);
}

} // namespace howdah::ui
