#include "ui/wizard/postgres/extension_fields.h"

#include "core/project/postgis.h"
#include "ui/widgets/text.h"
#include "ui/wizard/postgres/postgres_page.h"
#include "ui/wizard/postgres/sections.h"

#include <QGridLayout>
#include <QHBoxLayout>
#include <QVBoxLayout>

namespace howdah::ui {

namespace {

const auto extensionsField = QStringLiteral("postgres.extensions");
const QStringList &usualExtensions()
{
    static const QStringList names{QStringLiteral("postgis"), QStringLiteral("timescaledb")};
    return names;
}

/// Debian, Ubuntu and PGDG all package the Apache edition.
QString timescaleEditionText(const PackageSettings &packages)
{
    if (packages.source == PackageSource::Custom || !packages.folder.isEmpty() || !packages.additional.empty())
        return ExtensionsField::tr("The TimescaleDB edition depends on your packages.");
    return ExtensionsField::tr("TimescaleDB Apache 2 Edition: no compression or continuous aggregates.");
}

QWidget *postgisCompanionBoxes(FieldBindings &bindings)
{
    auto *boxes = new QWidget;
    auto *grid = new QGridLayout(boxes);
    grid->setContentsMargins(0, 4, 0, 0);
    grid->setHorizontalSpacing(16);
    grid->setVerticalSpacing(0);
    grid->setColumnStretch(2, 1);
    for (const QString &name : postgisCompanions()) {
        auto *box = new QCheckBox(name);
        const int place = grid->count();
        grid->addWidget(box, place / 2, place % 2);
        if (place == 0)
            boxes->setFocusProxy(box);
        bindings.follow(box, [box, name](const Project &project) {
            FieldBindings::showTick(box, postgisCompanions(project.postgres.postgisExclude).contains(name));
        });
        QObject::connect(box, &QCheckBox::toggled, &bindings, [box, name, &bindings](bool isCreated) {
            bindings.edit(box, ExtensionsField::tr("Choose the extensions"), {}, [&](Project &project) {
                QStringList &excluded = project.postgres.postgisExclude;
                excluded = withPostgisCompanion(excluded, name, isCreated);
            });
        });
    }
    return boxes;
}

} // namespace

ExtensionsField::ExtensionsField(FieldBindings &bindings, QWidget *parent)
    : QWidget(parent), bindings_(bindings), further_(new QLineEdit)
{
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(4);
    auto *row = new QHBoxLayout;
    row->setSpacing(16);
    for (const QString &name : usualExtensions()) {
        auto *box =
            new QCheckBox(name == QLatin1String("postgis") ? QStringLiteral("PostGIS") : QStringLiteral("TimescaleDB"));
        box->setMinimumHeight(28);
        box->setAccessibleDescription(tr("Install this extension’s packages"));
        row->addWidget(box);
        usual_.push_back(box);
        connect(box, &QCheckBox::toggled, this, [this, box] { change(box); });
        bindings.follow(box, [box, name](const Project &project) {
            FieldBindings::showTick(box, project.postgres.extensions.contains(name));
        });
    }
    row->addWidget(further_, 1);
    layout->addLayout(row);
    further_->setPlaceholderText(tr("Others, e.g. vector"));
    further_->setAccessibleName(tr("Further extensions"));
    connect(further_, &QLineEdit::textChanged, this, [this] { change(further_); });
    bindings.follow(further_, [this](const Project &project) {
        QStringList others;
        for (const QString &name : project.postgres.extensions) {
            if (!usualExtensions().contains(name))
                others << name;
        }
        if (FieldBindings::wordsOf(further_->text()) == others)
            return;
        const QSignalBlocker quiet(further_);
        further_->setText(others.join(QStringLiteral(", ")));
    });
    QLabel *edition = mutedLabel();
    edition->setWordWrap(true);
    layout->addWidget(edition);
    bindings.follow([edition](const Project &project) {
        edition->setText(timescaleEditionText(project.packages));
        edition->setVisible(project.postgres.extensions.contains(QLatin1String("timescaledb")));
    });
    setFocusProxy(usual_.front());
}

void ExtensionsField::change(const QWidget *by)
{
    QStringList wanted;
    for (std::size_t i = 0; i < usual_.size(); ++i) {
        if (usual_[i]->isChecked())
            wanted << usualExtensions()[static_cast<qsizetype>(i)];
    }
    wanted += FieldBindings::wordsOf(further_->text());
    bindings_.edit(by, tr("Choose the extensions"), by == further_ ? extensionsField : QString(),
                   [&](Project &project) {
                       QStringList &now = project.postgres.extensions;
                       // The order of the file is kept; it says nothing, and would look like a change.
                       QStringList kept;
                       for (const QString &name : now) {
                           if (wanted.contains(name))
                               kept << name;
                       }
                       for (const QString &name : wanted) {
                           if (!kept.contains(name))
                               kept << name;
                       }
                       now = kept;
                   });
}

void addExtensionFields(Form *form, FormPage &page, FieldBindings &bindings)
{
    form->addField(extensionsField, PostgresPage::tr("E&xtensions"), new ExtensionsField(bindings));
    const auto statistics = QStringLiteral("postgres.pg_stat_statements");
    auto *record = new QCheckBox(PostgresPage::tr("Record statements for Top queries"));
    page.advanced(PostgresPage::tr("Statistics"))
        ->addField(statistics, QStringLiteral("pg_stat_statements"), record,
                   PostgresPage::tr("Turning it on restarts the members."));
    bindings.bind(
        record, statistics, PostgresPage::tr("Choose the extensions"),
        [](auto &project) -> auto & { return project.postgres.statementStatistics; });
    const auto companions = QStringLiteral("postgres.postgis_exclude");
    Form *topic = page.advanced(QStringLiteral("PostGIS"));
    topic->addField(
        companions, PostgresPage::tr("Create with PostGIS"), postgisCompanionBoxes(bindings),
        PostgresPage::tr(
            "The topology and geocoder extensions add to search_path. Existing extensions are never dropped."));
    bindings.follow([&page, topic](const Project &project) {
        page.setTopicVisible(topic, project.postgres.extensions.contains(QLatin1String("postgis"))
                                        || !project.postgres.postgisExclude.isEmpty());
    });
}

} // namespace howdah::ui
