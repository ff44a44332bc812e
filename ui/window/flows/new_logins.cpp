#include "ui/window/flows/new_logins.h"

#include "core/plan/recipes/users/users_recipe.h"
#include "core/project/access/users.h"
#include "ui/document/connection_dialog.h"
#include "ui/widgets/inline_question.h"
#include "ui/window/notice_area.h"

#include <QPushButton>

#include <algorithm>

namespace howdah::ui {

namespace {

/// The owners of the databases that the deployment has added to a running cluster.
QStringList newOwners(const ComparedPlan &compared)
{
    QStringList owners;
    for (const HostFacts &host : compared.facts) {
        const PostgresFacts *server = host.postgres.found();
        if (server == nullptr || server->inRecovery)
            continue;
        for (const Database &database : compared.project.postgres.databases) {
            if (ownerOf(database) != u"postgres"
                && std::ranges::count(server->databases, database.name, &DatabaseFact::name) == 0)
                owners << ownerOf(database);
        }
    }
    return owners;
}

} // namespace

void announceNewLogins(Workspace &workspace, NoticeArea &notices)
{
    const std::shared_ptr<const ComparedPlan> compared = workspace.deployment.compared();
    const std::optional<DeploymentEnd> &end = workspace.deployment.end();
    if (!compared || !end || !end->isProven())
        return;
    QStringList logins;
    for (const HostFacts &host : compared->facts) {
        if (const PostgresFacts *server = host.postgres.found();
            server != nullptr && !server->inRecovery
            && compared->plan.find(host.host + QStringLiteral("/users")) != nullptr) {
            const QStringList before = enabledByHowdah(*server);
            logins = passwordLogins(compared->project);
            for (const DatabaseUser &user : compared->project.postgres.users) {
                if (isOwner(compared->project, currentLogin(user)))
                    logins << user.name;
            }
            logins.removeIf([&](const QString &login) { return before.contains(login); });
        }
    }
    if (logins.isEmpty())
        logins = newOwners(*compared);
    if (logins.isEmpty())
        return;
    auto *card = new InlineQuestion(Tone::Accent);
    card->setButtonsInRow();
    card->setHeadline(ConnectionDialog::tr("Ready to log in: %1").arg(logins.mid(0, 5).join(QStringLiteral(", "))));
    const DatabaseUser *first = userOfLogin(compared->project, logins.first());
    QObject::connect(card->addButton(ConnectionDialog::tr("Connection string…")), &QPushButton::clicked, card,
                     [&workspace, card, user = first != nullptr ? first->name : logins.first()] {
                         (new ConnectionDialog(workspace, card->window(), user))->open();
                         card->deleteLater();
                     });
    QObject::connect(card->addButton(ConnectionDialog::tr("Close")), &QPushButton::clicked, card,
                     &QObject::deleteLater);
    notices.addPassing(card);
}

} // namespace howdah::ui
