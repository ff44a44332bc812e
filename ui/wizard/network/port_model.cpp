#include "ui/wizard/network/port_model.h"

#include "core/plan/recipes/haproxy/shared_balancer.h"
#include "core/project/availability/pooler.h"
#include "core/project/services.h"
#include "ui/widgets/data_role.h"

#include <algorithm>

namespace howdah::ui {

namespace {

/// The ports of the optional services are next to their other settings.
std::vector<const ServicePort *> portsOfRoles()
{
    std::vector<const ServicePort *> ports = servicePorts();
    std::erase_if(ports,
                  [](const ServicePort *port) { return !serviceWithPort(port->user).role || port->isForMonitoring(); });
    return ports;
}

const ServicePort &knownAt(int row)
{
    return *portsOfRoles()[static_cast<std::size_t>(row)];
}

QString hostsText(const QStringList &names, Role role)
{
    if (names.isEmpty())
        return PortModel::tr("not on any host");
    if (names.size() <= 4 && names.join(QString()).size() <= 32)
        return PortModel::tr("on %1").arg(names.join(QStringLiteral(", ")));
    const int count = static_cast<int>(names.size());
    switch (role) {
    case Role::Postgres: return PortModel::tr("on %n PostgreSQL host(s)", nullptr, count);
    case Role::Etcd: return PortModel::tr("on %n etcd member(s)", nullptr, count);
    case Role::Haproxy: return PortModel::tr("on %n load balancer(s)", nullptr, count);
    case Role::Backup: break;
    }
    return {};
}

QString fromText(PortUser user, const Project &project)
{
    const QString pooled = PortModel::tr("PgBouncer (port %1), direct clients");
    switch (user) {
    case PortUser::Postgres:
    case PortUser::PatroniRest: return PortModel::tr("members, load balancers");
    case PortUser::EtcdClients: return PortModel::tr("PostgreSQL hosts");
    case PortUser::EtcdPeers: return PortModel::tr("etcd members");
    case PortUser::HaproxyPrimary:
        return hasPooler(project) ? pooled.arg(project.pooler.primaryPort) : PortModel::tr("read/write clients");
    case PortUser::HaproxyReplicas:
        return hasPooler(project) ? pooled.arg(project.pooler.replicaPort) : PortModel::tr("read-only clients");
    case PortUser::HaproxyStats:
        return project.haproxy.statsUser.isEmpty()
                   ? PortModel::tr("statistics page users")
                   : PortModel::tr("%1, with a password").arg(project.haproxy.statsUser);
    default: return {};
    }
}

QString boundText(const NeededPort &port, const Host &host, bool known)
{
    const auto loopback = QStringLiteral("127.0.0.1");
    if (port.user == PortUser::Postgres && !known)
        return PortModel::tr("at the host’s address, if an interface has it");
    if (port.bound.isEmpty())
        return PortModel::tr("at all addresses");
    if (port.bound.contains(host.memberAddress()) && port.user != PortUser::HaproxyStats)
        return port.bound.contains(loopback) ? PortModel::tr("at the host’s address and loopback")
                                             : PortModel::tr("at the host’s address");
    return PortModel::tr("at %1").arg(port.bound.join(QStringLiteral(", ")));
}

/// "by nginx"; "" = the port is free, or this cluster has it.
QString otherUserOf(const NeededPort &port, const Project &project, const HostFacts &facts)
{
    if (const QString owner = otherHaproxyOn(port, project.cluster, facts); !owner.isEmpty())
        return PortModel::tr("by %1").arg(owner);
    if (holderOf(port, project, facts) != PortHolder::Foreign)
        return {};
    const QString process = listenerAt(port, facts)->process;
    return process.isEmpty() ? PortModel::tr("by another process") : PortModel::tr("by %1").arg(process);
}

} // namespace

PortModel::PortModel(Workspace &workspace, QObject *parent) : QAbstractTableModel(parent), workspace_(workspace)
{
    rows_.resize(portsOfRoles().size());
    follow();
    connect(&workspace_.document, &ProjectDocument::changed, this, &PortModel::follow);
    connect(&workspace_.knowledge, &HostKnowledge::changed, this, &PortModel::follow);
}

int PortModel::rowCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : static_cast<int>(rows_.size());
}

int PortModel::columnCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : ColumnCount;
}

QVariant PortModel::data(const QModelIndex &index, int role) const
{
    if (!index.isValid())
        return {};
    const Row &row = rows_[static_cast<std::size_t>(index.row())];
    const bool wrong = index.column() == Port && row.finding;
    switch (role) {
    case Qt::DisplayRole:
    case Qt::EditRole:
        switch (index.column()) {
        case Service: return row.service;
        case Port: return row.port;
        case From: return row.from;
        default: return row.found;
        }
    case SubTextRole:
        return index.column() == Service ? row.hosts
               : index.column() == From  ? row.bound
               : index.column() == Found ? row.foundDetail
                                         : QVariant();
    case StateRole:
        if (index.column() == Found)
            return row.state == State::Off ? QVariant() : QVariant::fromValue(row.state);
        if (wrong)
            return QVariant::fromValue(row.finding->severity == Severity::Problem ? State::Problem : State::Warning);
        return {};
    case CodeRole: return index.column() == Port;
    case MutedRole: return !row.served || (index.column() == Found && row.state != State::Problem);
    case ReasonRole: return wrong ? QVariant(row.finding->text) : QVariant();
    case Qt::ToolTipRole:
        if (wrong)
            return QStringLiteral("%1 (%2)").arg(row.finding->text, row.finding->hint);
        return index.column() == Service && !row.allHosts.isEmpty() ? row.allHosts
               : index.column() == Port                             ? tr("Click or press F2 to change the port")
                                        : QStringLiteral("%1 %2").arg(row.found, row.foundDetail).trimmed();
    case Qt::AccessibleTextRole:
        switch (index.column()) {
        case Service: return tr("%1, %2").arg(row.service, row.hosts);
        case Port: return wrong ? tr("%1, %2").arg(row.port).arg(row.finding->text) : QString::number(row.port);
        case From: return tr("%1, %2").arg(row.from, row.bound);
        default: return tr("%1: %2 %3").arg(word(row.state), row.found, row.foundDetail);
        }
    default: return {};
    }
}

bool PortModel::setData(const QModelIndex &index, const QVariant &value, int role)
{
    bool isNumber = false;
    const int port = value.toString().trimmed().toInt(&isNumber);
    if (!index.isValid() || role != Qt::EditRole || index.column() != Port || !isNumber)
        return false;
    workspace_.document.edit(tr("Change a port"), fieldOf(index.row()),
                             [&](Project &project) { knownAt(index.row()).number.write(project) = port; });
    return true;
}

QVariant PortModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation != Qt::Horizontal || role != Qt::DisplayRole)
        return {};
    switch (section) {
    case Service: return tr("Service");
    case Port: return tr("Port");
    case From: return tr("Connections from");
    case Found: return tr("Last check");
    default: return {};
    }
}

Qt::ItemFlags PortModel::flags(const QModelIndex &index) const
{
    if (!index.isValid())
        return Qt::NoItemFlags;
    const Qt::ItemFlags base = QAbstractTableModel::flags(index) | Qt::ItemNeverHasChildren;
    return index.column() == Port ? base | Qt::ItemIsEditable : base;
}

QString PortModel::fieldOf(int row)
{
    return QLatin1String(knownAt(row).field);
}

void PortModel::follow()
{
    for (int row = 0; row < rowCount(); ++row)
        rows_[static_cast<std::size_t>(row)] = rowOf(row);
    Q_EMIT dataChanged(index(0, 0), index(rowCount() - 1, ColumnCount - 1));
}

PortModel::Row PortModel::rowOf(int number) const
{
    const ServicePort &known = knownAt(number);
    const Project &project = workspace_.document.project();
    const Role role = serviceWithPort(known.user).role.value_or(Role::Postgres);
    const std::vector<const Host *> hosts = project.withRole(role);
    Row row;
    row.service = name(known.user);
    row.port = known.number.read(project);
    row.from = fromText(known.user, project);
    row.served = !hosts.empty();
    row.state = State::Off;
    row.found = tr("not tested");

    QStringList names;
    int checked = 0;
    for (const Host *host : hosts) {
        names << host->name;
        const HostFacts *facts = workspace_.knowledge.facts(host->name);
        for (const NeededPort &port : neededPorts(project, *host, facts != nullptr ? *facts : HostFacts())) {
            if (port.user != known.user)
                continue;
            if (row.bound.isEmpty())
                row.bound = boundText(port, *host, facts != nullptr);
            if (facts == nullptr)
                continue;
            ++checked;
            if (const QString user = otherUserOf(port, project, *facts);
                !user.isEmpty() && row.state != State::Problem) {
                row.state = State::Problem;
                row.found = tr("in use on %1").arg(host->name);
                row.foundDetail = user;
            }
        }
    }
    row.hosts = hostsText(names, role);
    row.allHosts = names.join(QStringLiteral(", "));

    int open = 0;
    int tried = 0;
    int opens = 0;
    const PortResult *blocked = nullptr;
    for (const PortResult &result : workspace_.knowledge.reach()) {
        if (result.probe.port != row.port || !names.contains(result.probe.to))
            continue;
        ++tried;
        open += result.reach == Reach::Open ? 1 : 0;
        opens += result.opens.isEmpty() ? 0 : 1;
        if (result.reach != Reach::Open && result.reach != Reach::NotTried && result.opens.isEmpty()
            && blocked == nullptr)
            blocked = &result;
    }
    if (row.state != State::Problem && blocked != nullptr) {
        row.state = State::Problem;
        row.found = tr("blocked");
        row.foundDetail = tr("from %1 to %2").arg(blocked->probe.from, blocked->probe.to);
    } else if (row.state != State::Problem && tried > 0) {
        row.state = open == tried ? State::Ok : State::Unknown;
        row.found = open == tried ? tr("reachable") : tr("%1 of %2 paths open").arg(open).arg(tried);
        if (opens > 0)
            row.foundDetail = tr("the deployment opens %n of them", nullptr, opens);
    } else if (row.state != State::Problem && checked > 0 && checked == static_cast<int>(hosts.size())) {
        row.state = State::Ok;
        row.found = tr("available");
    }
    for (const Finding &finding : workspace_.document.openFindings()) {
        if (finding.field == QLatin1String(known.field))
            row.finding = finding;
    }
    return row;
}

} // namespace howdah::ui
