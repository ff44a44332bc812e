#include "ui/wizard/network/network_page.h"

#include "core/plan/recipes/haproxy/shared_balancer.h"
#include "core/project/file/customized_keys.h"
#include "ui/document/field_bindings.h"
#include "ui/document/finding_messages.h"
#include "ui/theme/fonts.h"
#include "ui/theme/icons.h"
#include "ui/widgets/card.h"
#include "ui/widgets/cell_delegate.h"
#include "ui/widgets/forms/field_labels.h"
#include "ui/widgets/text.h"
#include "ui/wizard/network/company_ca_field.h"
#include "ui/wizard/network/connection_text.h"
#include "ui/wizard/network/endpoint_forms.h"
#include "ui/wizard/network/network_meaning.h"
#include "ui/wizard/network/port_model.h"
#include "ui/wizard/network/read_port_form.h"
#include "ui/wizard/network/role_field.h"

#include <QAbstractTextDocumentLayout>
#include <QClipboard>
#include <QComboBox>
#include <QGridLayout>
#include <QGuiApplication>
#include <QHeaderView>
#include <QLabel>
#include <QPushButton>
#include <QTableView>
#include <QTextEdit>
#include <QVBoxLayout>
#include <QtMath>

namespace howdah::ui {

namespace {

const auto votersField = QStringLiteral("hosts.etcd");
const auto portsField = QStringLiteral("ports");
const auto balancersField = QStringLiteral("hosts.haproxy");

/// Wrapped, and as high as that takes: the strings differ only in a port or a parameter, anywhere in them. A label would break long names
/// only with characters that are copied with it.
QTextEdit *wholeUri(const ConnectionText &text)
{
    auto *uri = new QTextEdit;
    uri->setReadOnly(true);
    uri->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    uri->setTabChangesFocus(true);
    uri->setFont(codeFont());
    uri->setAccessibleName(text.purpose);
    uri->setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    uri->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    QObject::connect(uri->document()->documentLayout(), &QAbstractTextDocumentLayout::documentSizeChanged, uri,
                     [uri](const QSizeF &size) { uri->setFixedHeight(qCeil(size.height()) + 2 * uri->frameWidth()); });
    uri->setPlainText(text.uri);
    return uri;
}

} // namespace

NetworkPage::NetworkPage(Workspace &workspace, QWidget *parent)
    : FormPage(tr("Network"), {}, parent),
      workspace_(workspace),
      bindings_(new FieldBindings(workspace.document, this)),
      meaning_(new MeaningCard(tr("What this means"))),
      ports_(new PortModel(workspace, this)),
      table_(new QTableView)
{
    Form *endpoints = addForm({});
    addEndpointFields(endpoints, workspace, *bindings_);
    addPorts(endpoints);
    addEndpointTopics(*this, *bindings_);
    addPlaces();
    addTls();
    addFirewall();
    addReadPortFields(advanced(tr("Read-only port")), *bindings_);
    addStatistics();
    addConnections();
    addSide(meaning_);
    connect(&workspace.document, &ProjectDocument::changed, this, &NetworkPage::follow);
    follow();
}

void NetworkPage::addPorts(Form *endpoints)
{
    for (int row = 0; row < ports_->rowCount(); ++row) {
        const QString service = ports_->index(row, PortModel::Service).data().toString();
        labelField(PortModel::fieldOf(row), tr("Port: %1").arg(service), tr("Network"));
    }
    const int portRowHeight = fontMetrics().height() + QFontMetrics(captionFont()).height() + 8;
    table_->setModel(ports_);
    table_->setItemDelegate(new CellDelegate(table_));
    table_->setAccessibleName(tr("Ports of the cluster"));
    table_->setSelectionMode(QAbstractItemView::SingleSelection);
    table_->setEditTriggers(QAbstractItemView::EditKeyPressed | QAbstractItemView::AnyKeyPressed);
    connect(table_, &QTableView::clicked, table_, [this](const QModelIndex &cell) {
        if (cell.column() == PortModel::Port)
            table_->edit(cell);
    });
    table_->setTabKeyNavigation(false);
    table_->setShowGrid(false);
    table_->setWordWrap(false);
    table_->setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    table_->verticalHeader()->hide();
    table_->verticalHeader()->setDefaultSectionSize(portRowHeight);
    QHeaderView *header = table_->horizontalHeader();
    header->setDefaultAlignment(Qt::AlignLeft | Qt::AlignVCenter);
    header->setHighlightSections(false);
    header->setFixedHeight(28);
    header->setSectionResizeMode(QHeaderView::Interactive);
    header->setSectionResizeMode(PortModel::From, QHeaderView::Stretch);
    header->resizeSection(PortModel::Service, 152);
    header->resizeSection(PortModel::Port, 84);
    header->resizeSection(PortModel::Found, 124);
    table_->setFixedHeight(28 + ports_->rowCount() * portRowHeight + 2 * table_->frameWidth());
    Form *form = advanced(tr("Ports"));
    form->addWide(mutedLabel(tr("All hosts use the same ports. Click a port to change it.")));
    form->addWideField(portsField, table_);
    useFreePorts_ = new QPushButton;
    useFreePorts_->setSizePolicy(QSizePolicy::Maximum, QSizePolicy::Fixed);
    useFreePorts_->setToolTip(tr("Another HAProxy instance on a load balancer already uses some of these ports."));
    endpoints->addWide(useFreePorts_);
    connect(useFreePorts_, &QPushButton::clicked, this, [this] {
        reveal(table_); // the button disappears
        workspace_.document.edit(tr("Change a port"), {},
                                 [free = freePorts()](Project &project) { project.haproxy = free; });
    });
    connect(&workspace_.knowledge, &HostKnowledge::changed, this, &NetworkPage::follow);
}

HaproxySettings NetworkPage::freePorts() const
{
    const Project &project = workspace_.document.project();
    ClusterFacts facts;
    for (const Host *host : project.withRole(Role::Haproxy)) {
        if (const HostFacts *found = workspace_.knowledge.facts(host->name))
            facts.insert(host->name, *found);
    }
    return withFreeHaproxyPorts(project, facts);
}

void NetworkPage::offerFreePorts()
{
    const HaproxySettings free = freePorts();
    useFreePorts_->setText(
        tr("Use free HAProxy ports (%1, %2, %3)").arg(free.primaryPort).arg(free.replicaPort).arg(free.statsPort));
    useFreePorts_->setVisible(free != workspace_.document.project().haproxy);
}

void NetworkPage::addPlaces()
{
    Form *form = advanced(tr("Host roles"));
    form->addField(votersField, tr("etcd members"), new RoleField(workspace_.document, Role::Etcd));
    form->addField(balancersField, tr("Load balancers"), new RoleField(workspace_.document, Role::Haproxy));
}

void NetworkPage::addTls()
{
    Form *form = advanced(tr("TLS"));
    auto *tls = new QCheckBox(tr("Encr&ypt everything"));
    form->addField(QStringLiteral("security.tls"), tr("Connections"), tls,
                   tr("Covers etcd, Patroni, replication and clients, using a generated CA. Cannot be enabled on a "
                      "cluster deployed without TLS."));
    bindings_->bind(
        tls, QStringLiteral("security.tls"), tr("Change encryption"),
        [](auto &project) -> auto & { return project.security.tls; });
    auto *plain = new QCheckBox(tr("Also allow clients &without TLS"));
    form->addField(QStringLiteral("security.plain_clients"), tr("Old clients"), plain,
                   tr("For drivers without TLS. Members always use TLS."));
    bindings_->bind(
        plain, QStringLiteral("security.plain_clients"), tr("Change client encryption"),
        [](auto &project) -> auto & { return project.security.plainClients; });
    auto *names = new QLineEdit;
    names->setPlaceholderText(QStringLiteral("db.example.net"));
    form->addField(QStringLiteral("security.names"), tr("Ex&tra names"), names,
                   tr("Other names that clients connect to. They are added to the certificates."));
    bindings_->bindWords(
        names, QStringLiteral("security.names"), tr("Change the names in the certificates"),
        [](auto &project) -> auto & { return project.security.names; });
    auto *issuer = new QComboBox;
    issuer->addItem(tr("The cluster’s own CA"), static_cast<int>(ServerCertificates::Cluster));
    issuer->addItem(tr("The company’s CA"), static_cast<int>(ServerCertificates::Company));
    issuer->setMaximumWidth(320);
    const auto issuerField = QStringLiteral("security.certificates");
    form->addField(issuerField, tr("Server certificates"), issuer,
                   tr("Who signs the certificates that clients see. The company’s CA key is not needed."));
    bindings_->bind(
        issuer, issuerField, tr("Change who signs the certificates"),
        [](auto &project) -> auto & { return project.security.certificates; });
    const auto companyField = QStringLiteral("company-certificates");
    form->addField(companyField, tr("Company CA"), new CompanyCaField(workspace_));
    bindings_->follow([form, companyField, plain, names](const Project &project) {
        form->setFieldVisible(companyField, project.security.certificates == ServerCertificates::Company);
        plain->setEnabled(project.security.tls);
        names->setEnabled(project.security.tls);
    });
}

void NetworkPage::addFirewall()
{
    Form *form = advanced(tr("Firewalls"));
    auto *firewall = new QComboBox;
    firewall->addItem(tr("Open the required ports"), static_cast<int>(FirewallSetting::Open));
    firewall->addItem(tr("Leave unchanged"), static_cast<int>(FirewallSetting::Leave));
    firewall->setMaximumWidth(320);
    form->addField(QStringLiteral("security.firewall"), tr("Firewa&lls"), firewall,
                   tr("If ufw, firewalld or nftables is active, adds rules that allow only the hosts and client "
                      "networks. Never enables or disables a firewall or changes other rules."));
    bindings_->bind(
        firewall, QStringLiteral("security.firewall"), tr("Change firewall handling"),
        [](auto &project) -> auto & { return project.security.firewall; });
    auto *networks = new QLineEdit;
    const auto field = QStringLiteral("peer_site.networks");
    form->addField(field, tr("Other site"), networks,
                   tr("Further networks from which the members of a standby site or primary site connect, for example "
                      "through a NAT."));
    bindings_->bindWords(
        networks, field, tr("Change the networks of the other site"),
        [](auto &project) -> auto & { return project.peerSite.networks; });
}

void NetworkPage::addStatistics()
{
    Form *form = advanced(tr("HAProxy statistics"));
    auto *bind = new QLineEdit;
    bind->setMaximumWidth(220);
    form->addField(
        QStringLiteral("haproxy.stats_bind"), tr("&Address"), bind,
        tr("127.0.0.1 requires an SSH tunnel; * means all addresses. The page and its password are sent without TLS."));
    bindings_->bind(
        bind, QStringLiteral("haproxy.stats_bind"), tr("Change the statistics page address"),
        [](auto &project) -> auto & { return project.haproxy.statsBind; });
    auto *user = new QLineEdit;
    user->setMaximumWidth(220);
    form->addField(
        QStringLiteral("haproxy.stats_user"), tr("&User"), user,
        tr("If a user is set, Howdah generates a password (see the PostgreSQL page). Otherwise no login is required."));
    bindings_->bind(
        user, QStringLiteral("haproxy.stats_user"), tr("Change the statistics page user"),
        [](auto &project) -> auto & { return project.haproxy.statsUser; });
}

void NetworkPage::addConnections()
{
    connections_ = new Card(tr("How clients connect"));
    addSide(connections_);
}

void NetworkPage::follow()
{
    std::vector<std::pair<QString, FieldMessage>> messages;
    for (const Finding &finding : workspace_.document.openFindings()) {
        // Both are said of the whole list of hosts; here each has its place.
        Finding here = finding;
        if (finding.rule == QLatin1String("etcd-voters"))
            here.field = votersField;
        else if (finding.rule == QLatin1String("no-haproxy"))
            here.field = balancersField;
        else if (finding.field.startsWith(QLatin1String("hosts")))
            continue;
        messages.push_back(messagesOf(workspace_.document.project(), {here}).front());
    }
    std::vector<std::pair<QString, FieldMessage>> ofPorts;
    for (int row = 0; row < ports_->rowCount(); ++row) {
        for (const auto &[field, message] : messages) {
            if (field != PortModel::fieldOf(row))
                continue;
            FieldMessage named = message;
            named.text =
                QStringLiteral("%1: %2").arg(ports_->index(row, PortModel::Service).data().toString(), message.text);
            ofPorts.emplace_back(portsField, named);
        }
    }
    messages.insert(messages.end(), ofPorts.begin(), ofPorts.end());
    if (const std::optional<FieldMessage> cloud = cloudMessage(workspace_))
        messages.emplace_back(QStringLiteral("haproxy.virtual_ip"), *cloud);
    QStringList customized = customizedKeys(workspace_.document.project());
    for (int row = 0; row < ports_->rowCount(); ++row) {
        if (customized.contains(PortModel::fieldOf(row)))
            customized << portsField;
    }
    setFieldStates(messages, customized);
    meaning_->setMeanings(networkMeanings(workspace_.document.project()));
    showConnections();
    offerFreePorts();
}

void NetworkPage::showConnections()
{
    const std::vector<ConnectionText> texts = connectionTexts(workspace_.document.project());
    const QString path = clientPathText(workspace_.document.project());
    QStringList uris{path};
    for (const ConnectionText &text : texts)
        uris << text.uri;
    if (connectionList_ != nullptr && uris == shownConnections_)
        return;
    shownConnections_ = uris;
    delete connectionList_;
    connectionList_ = new QWidget;
    auto *grid = new QGridLayout(connectionList_);
    grid->setContentsMargins(0, 0, 0, 0);
    grid->setVerticalSpacing(4);
    grid->setColumnStretch(0, 1);
    if (texts.empty())
        grid->addWidget(textLabel(tr("Add a PostgreSQL host first.")), 0, 0);
    else if (!path.isEmpty())
        grid->addWidget(mutedLabel(path), 0, 0, 1, 2);
    for (const ConnectionText &text : texts) {
        const int row = grid->rowCount();
        QTextEdit *uri = wholeUri(text);
        auto *copy = new QPushButton(icon(QStringLiteral("edit-copy")), tr("Copy"));
        copy->setAccessibleName(tr("Copy: %1").arg(text.purpose));
        connect(copy, &QPushButton::clicked, this,
                [value = text.uri] { QGuiApplication::clipboard()->setText(value); });
        grid->addWidget(textLabel(text.purpose), row, 0);
        grid->addWidget(copy, row, 1);
        grid->addWidget(uri, row + 1, 0, 1, 2);
    }
    connections_->body()->addWidget(connectionList_);
}

} // namespace howdah::ui
