#include "ui/window/project_targets.h"

#include "core/project/parameter_table.h"
#include "ui/pages/parameters/parameters_page.h"
#include "ui/widgets/forms/field_labels.h"
#include "ui/wizard/postgres/passwords_card.h"
#include "ui/wizard/postgres/postgres_page.h"
#include "ui/wizard/setup_view.h"

#include <QCoreApplication>
#include <QPushButton>

namespace howdah::ui {

namespace {

struct Words {
    Q_DECLARE_TR_FUNCTIONS(howdah::ui::ProjectTargets)
};

void addButtons(const SetupView &setup, std::vector<Target> &found)
{
    for (QPushButton *button : setup.page(setup.step())->findChildren<QPushButton *>()) {
        if (button->isVisible() && button->isEnabled() && !button->text().isEmpty())
            found.push_back(
                {button->text().remove(QLatin1Char('&')), Words::tr("on this page"), [button] { button->click(); }});
    }
}

void addFields(SetupView &setup, const std::function<void(Step)> &goTo, std::vector<Target> &found)
{
    const QStringList names = fieldLabels().keys();
    for (const QString &name : names) {
        const FieldLabel field = fieldLabels().value(name);
        found.push_back({field.label, field.page,
                         [&setup, goTo, name] {
                             goTo(stepOf(name));
                             setup.showField(name);
                         },
                         name == u"postgres.databases" ? Words::tr("add or create a database, owner") : name});
    }
}

void addPostgresCards(SetupView &setup, const std::function<void(Step)> &goTo, std::vector<Target> &found)
{
    auto *page = qobject_cast<PostgresPage *>(setup.page(Step::Postgres));
    if (page == nullptr)
        return;
    found.push_back({Words::tr("Passwords"), title(Step::Postgres), [page, goTo] {
                         goTo(Step::Postgres);
                         page->reveal(page->findChild<PasswordsCard *>());
                     }});
    auto *parameters = qobject_cast<ParametersPage *>(setup.page(Step::Parameters));
    for (const ParameterRow &row : parameterRows()) {
        if (row.last == newestKnownPostgres())
            found.push_back({row.name, Words::tr("PostgreSQL parameters"), [parameters, goTo, name = row.name] {
                                 goTo(Step::Parameters);
                                 parameters->find(name);
                             }});
    }
}

} // namespace

std::vector<Target> projectTargets(const Project &project, SetupView &setup, const std::function<void(Step)> &goTo)
{
    std::vector<Target> found;
    for (const Host &host : project.hosts)
        found.push_back({host.name, host.address, [goTo] { goTo(Step::Hosts); }});
    addButtons(setup, found);
    addFields(setup, goTo, found);
    addPostgresCards(setup, goTo, found);
    return found;
}

} // namespace howdah::ui
