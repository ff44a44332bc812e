#include "ui/wizard/postgres/postgres_page.h"

#include "core/project/file/customized_keys.h"
#include "ui/document/databases_field.h"
#include "ui/document/field_bindings.h"
#include "ui/document/finding_messages.h"
#include "ui/document/open_checks.h"
#include "ui/widgets/forms/meaning_card.h"
#include "ui/wizard/postgres/parameters_card.h"
#include "ui/wizard/postgres/passwords_card.h"
#include "ui/wizard/postgres/postgres_meaning.h"
#include "ui/wizard/postgres/sections.h"

#include <QTableView>

namespace howdah::ui {

PostgresPage::PostgresPage(Workspace &workspace, QWidget *parent)
    : FormPage(tr("PostgreSQL"), {}, parent),
      workspace_(workspace),
      bindings_(new FieldBindings(workspace.document, this)),
      parameters_(new ParametersCard(workspace)),
      meaning_(new MeaningCard(tr("What this means")))
{
    Form *form = addForm({});
    addVersionFields(form, workspace, *bindings_);
    addDataDirectoryField(form, workspace, *bindings_);
    addClientNetworksField(form, workspace, *bindings_);
    addSynchronousModeField(form, *bindings_);
    addFailoverPresetField(form, *this, *bindings_);
    addExtensionFields(form, *bindings_);
    form->addField(QStringLiteral("postgres.databases"), tr("Databases"), new DatabasesField(workspace.document));

    Form *parameters = advanced(tr("Parameters"));
    auto *tuning = new QComboBox;
    tuning->addItem(tr("Scaled: also for hosts with many cores"), static_cast<int>(Tuning::Scaled));
    tuning->addItem(tr("Basic: as in Howdah 0.9"), static_cast<int>(Tuning::Basic));
    tuning->setMaximumWidth(320);
    parameters->addField(QStringLiteral("postgres.tuning"), tr("Computed values"), tuning);
    bindings_->bind(
        tuning, QStringLiteral("postgres.tuning"), tr("Change the computed parameters"),
        [](auto &project) -> auto & { return project.postgres.tuning; });
    parameters->addWideField(QStringLiteral("postgres.parameters"), parameters_);
    advanced(tr("Passwords"))->addWide(new PasswordsCard(workspace));
    addFailoverFields(advanced(tr("Failover")), *bindings_);
    addInitializationFields(advanced(tr("Initialization")), *bindings_);
    addPackageFields(advanced(tr("Packages")), workspace.document, *bindings_);
    addSystemFields(advanced(tr("Operating system")), *bindings_);
    addSide(meaning_);

    const auto refresh = [this] {
        showMessages();
        showMeaning();
    };
    connect(&workspace.document, &ProjectDocument::changed, this, refresh);
    connect(&workspace.knowledge, &HostKnowledge::changed, this, refresh);
    refresh();
}

void PostgresPage::showParameter(const QString &name)
{
    QWidget *filter = parameters_->find(name);
    reveal(parameters_->table()); // scrolls as far as its last row
    reveal(filter);
}

void PostgresPage::showMessages()
{
    const Project &project = workspace_.document.project();
    auto messages = messagesOf(project, findingsWithHosts(workspace_));
    for (auto &[field, message] : messages) {
        // The messages about all parameters appear together below the table.
        const QString name = field.section(QLatin1Char('.'), 2);
        if (field.startsWith(QLatin1String("postgres.parameters")) && !message.text.contains(name))
            message.text = QStringLiteral("%1: %2").arg(name, message.text);
    }
    setFieldStates(messages, customizedKeys(project));
}

void PostgresPage::showMeaning()
{
    const Project &project = workspace_.document.project();
    meaning_->setMeanings(postgresMeanings(project, memberSize(project, workspace_.knowledge)));
}

} // namespace howdah::ui
