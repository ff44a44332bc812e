#include "ui/monitor/restore/extract_fields.h"

#include "ui/widgets/save_file.h"

#include <QComboBox>
#include <QDir>
#include <QFormLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>

namespace howdah::ui {

ExtractFields::ExtractFields(const Project &project, QFormLayout &form, QWidget *parent)
    : QObject(parent),
      form_(form),
      sourceRow_(new QWidget),
      destinationRow_(new QWidget),
      database_(new QComboBox),
      table_(new QLineEdit),
      kind_(new QComboBox),
      destination_(new QLineEdit),
      browse_(new QPushButton(tr("Browse…")))
{
    database_->setEditable(true);
    database_->setInsertPolicy(QComboBox::NoInsert);
    database_->setCompleter(nullptr); // "app" must not become "app_old"
    for (const Database &database : project.postgres.databases)
        database_->addItem(database.name);
    database_->setAccessibleName(tr("Database"));
    table_->setObjectName(QStringLiteral("extractTable"));
    table_->setAccessibleName(tr("Table"));
    table_->setPlaceholderText(tr("schema.name; empty for the whole database"));
    kind_->addItems({tr("New name in the cluster"), tr("Dump file on this computer")});
    kind_->setAccessibleName(tr("Destination"));
    destination_->setObjectName(QStringLiteral("extractDestination"));
    destination_->setAccessibleName(tr("New name or file"));
    browse_->setAutoDefault(false);

    auto *source = new QHBoxLayout(sourceRow_);
    source->setContentsMargins(0, 0, 0, 0);
    source->addWidget(database_, 1);
    source->addWidget(new QLabel(tr("Table")));
    source->addWidget(table_, 2);
    auto *destination = new QHBoxLayout(destinationRow_);
    destination->setContentsMargins(0, 0, 0, 0);
    destination->addWidget(kind_);
    destination->addWidget(destination_, 1);
    destination->addWidget(browse_);
    browse_->hide();
    auto *label = new QLabel(tr("Source &database"));
    label->setBuddy(database_);
    form.addRow(label, sourceRow_);
    form.addRow(tr("Destination"), destinationRow_);
    setShown(false);

    connect(database_, &QComboBox::editTextChanged, this, &ExtractFields::changed);
    for (QLineEdit *field : {table_, destination_})
        connect(field, &QLineEdit::textChanged, this, &ExtractFields::changed);
    connect(kind_, &QComboBox::currentIndexChanged, this, [this] {
        browse_->setVisible(isDump());
        destination_->clear();
    });
    connect(browse_, &QPushButton::clicked, this, [this] {
        askWhereToSave(destination_, tr("Dump file"), database_->currentText() + QStringLiteral(".dump"),
                       tr("PostgreSQL dump (*.dump)"), [this](const QString &path) { destination_->setText(path); });
    });
}

void ExtractFields::setShown(bool shown)
{
    form_.setRowVisible(sourceRow_, shown);
    form_.setRowVisible(destinationRow_, shown);
}

bool ExtractFields::hasDestination() const
{
    return !destination_->text().trimmed().isEmpty();
}

bool ExtractFields::isDump() const
{
    return kind_->currentIndex() == 1;
}

Result<ExtractOrder> ExtractFields::order() const
{
    const QString text = destination_->text().trimmed();
    const bool hasFile = isDump() && !text.isEmpty();
    return readExtractOrder(database_->currentText(), table_->text().trimmed(), isDump() ? QString() : text,
                            hasFile ? QDir::home().absoluteFilePath(text) : QString());
}

} // namespace howdah::ui
