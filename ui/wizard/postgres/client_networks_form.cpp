#include "core/project/network_address.h"
#include "ui/wizard/postgres/postgres_page.h"
#include "ui/wizard/postgres/sections.h"

#include <QHBoxLayout>
#include <QPushButton>

#include <algorithm>
#include <array>

namespace howdah::ui {

namespace {

bool isPrivateSubnet(const IpNetwork &subnet)
{
    static constexpr std::array ranges{"10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16", "fc00::/7"};
    return std::any_of(ranges.begin(), ranges.end(), [&](const char *range) {
        return subnet.address.isInSubnet(QHostAddress::parseSubnet(QLatin1String(range)));
    });
}

/// The subnets in which the hosts reach each other. A public subnet is not offered, because it usually holds the hosts of strangers.
QStringList clusterSubnets(const Project &project, const HostKnowledge &knowledge)
{
    QStringList found;
    for (const Host &host : project.hosts) {
        const HostFacts *facts = knowledge.facts(host.name);
        if (facts == nullptr)
            continue;
        const std::optional<QHostAddress> address = parseIpAddress(host.memberAddress());
        for (const QString &text : facts->subnets) {
            const std::optional<IpNetwork> subnet = parseIpNetwork(text);
            // A host name does not identify one of several interfaces.
            if (subnet && isPrivateSubnet(*subnet)
                && (address ? address->isInSubnet(subnet->address, subnet->prefix) : facts->subnets.size() == 1))
                found << text;
        }
    }
    found.removeDuplicates();
    return found;
}

} // namespace

void addClientNetworksField(Form *form, Workspace &workspace, FieldBindings &bindings)
{
    const auto field = QStringLiteral("postgres.client_networks");
    const QString step = PostgresPage::tr("Change the client networks");
    auto *box = new QWidget;
    auto *networks = new QLineEdit;
    auto *offer = new QPushButton;
    auto *row = new QHBoxLayout(box);
    row->setContentsMargins(0, 0, 0, 0);
    row->addWidget(networks, 1);
    row->addWidget(offer);
    box->setFocusProxy(networks);
    form->addField(field, PostgresPage::tr("Client net&works"), box,
                   PostgresPage::tr("Applications may connect from these networks. Separate them with commas."));
    networks->setAccessibleName(box->accessibleName());
    networks->setPlaceholderText(PostgresPage::tr("e.g. %1").arg(QStringLiteral("10.2.0.0/16")));
    bindings.bindWords(
        networks, field, step, [](auto &project) -> auto & { return project.postgres.clientNetworks; });

    const auto showOffer = [offer, &workspace] {
        const Project &project = workspace.document.project();
        const QStringList subnets = clusterSubnets(project, workspace.knowledge);
        offer->setText(subnets.size() == 1 ? PostgresPage::tr("Add %1").arg(subnets.first())
                                           : PostgresPage::tr("Add host subnets"));
        offer->setToolTip(PostgresPage::tr("Allow clients in the same subnet as the hosts: %1")
                              .arg(subnets.join(QStringLiteral(", "))));
        offer->setVisible(!subnets.isEmpty());
        offer->setEnabled(std::any_of(subnets.begin(), subnets.end(), [&](const QString &subnet) {
            return !project.postgres.clientNetworks.contains(subnet);
        }));
    };
    bindings.follow([showOffer](const Project &) { showOffer(); });
    QObject::connect(&workspace.knowledge, &HostKnowledge::changed, offer, showOffer);
    QObject::connect(offer, &QPushButton::clicked, networks, [networks, step, &workspace] {
        networks->setFocus(); // the button is disabled next
        workspace.document.edit(step, {}, [&](Project &project) {
            project.postgres.clientNetworks += clusterSubnets(project, workspace.knowledge);
            project.postgres.clientNetworks.removeDuplicates();
        });
    });
}

} // namespace howdah::ui
