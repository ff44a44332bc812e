#include "ui/wizard/postgres/postgres_page.h"

#include "core/project/file/customized_keys.h"
#include "ui/document/databases_field.h"
#include "ui/document/field_bindings.h"
#include "ui/document/finding_messages.h"
#include "ui/document/fixed_setting.h"
#include "ui/document/open_checks.h"
#include "ui/widgets/forms/meaning_card.h"
#include "ui/wizard/postgres/passwords_card.h"
#include "ui/wizard/postgres/postgres_meaning.h"
#include "ui/wizard/postgres/sections.h"

namespace howdah::ui {

PostgresPage::PostgresPage(Workspace &workspace, QWidget *parent)
    : FormPage(tr("PostgreSQL"), {}, parent),
      workspace_(workspace),
      bindings_(new FieldBindings(workspace.document, this)),
      meaning_(new MeaningCard(tr("What this means")))
{
    Form *form = addForm({});
    addVersionFields(form, workspace, *bindings_);
    addDataDirectoryField(form, workspace, *bindings_);
    addClientNetworksField(form, workspace, *bindings_);
    addSynchronousModeField(form, *bindings_);
    addFailoverPresetField(form, *this, *bindings_);
    addExtensionFields(form, *this, *bindings_);
    form->addField(QStringLiteral("postgres.databases"), tr("Databases"), new DatabasesField(workspace.document));

    advanced(tr("Passwords"))->addWide(new PasswordsCard(workspace));
    addFailoverFields(advanced(tr("Failover")), *bindings_);
    Form *initialization = advanced(tr("Initialization"));
    addInitializationFields(initialization, *bindings_);
    addPackageFields(advanced(tr("Packages")), workspace.document, *bindings_);
    addSystemFields(advanced(tr("Operating system")), *bindings_);
    addSide(meaning_);
    for (const char *field : {"postgres.version", "postgres.data_parent"})
        fixOnceDeployed(*form->editor(QLatin1String(field)), workspace);
    for (const char *field : {"postgres.first_leader", "postgres.data_checksums", "postgres.locale"})
        fixOnceDeployed(*initialization->editor(QLatin1String(field)), workspace);

    const auto refresh = [this] {
        showMessages();
        showMeaning();
    };
    connect(&workspace.document, &ProjectDocument::changed, this, refresh);
    connect(&workspace.knowledge, &HostKnowledge::changed, this, refresh);
    refresh();
}

void PostgresPage::showMessages()
{
    const Project &project = workspace_.document.project();
    setFieldStates(messagesOf(project, findingsWithHosts(workspace_)), customizedKeys(project));
}

void PostgresPage::showMeaning()
{
    const Project &project = workspace_.document.project();
    meaning_->setMeanings(postgresMeanings(project, memberSize(project, workspace_.knowledge)));
}

} // namespace howdah::ui
