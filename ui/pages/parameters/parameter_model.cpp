#include "ui/pages/parameters/parameter_model.h"

#include "core/facts/postgres/unmet_settings.h"
#include "core/project/parameter_table.h"
#include "core/project/start_parameters.h"
#include "ui/widgets/data_role.h"
#include "ui/widgets/state.h"
#include "ui/wizard/postgres/member_size.h"

#include <algorithm>

namespace howdah::ui {

namespace {

const auto prefix = QStringLiteral("postgres.parameters.");

} // namespace

ParameterModel::ParameterModel(Workspace &workspace, QObject *parent)
    : QAbstractTableModel(parent), workspace_(workspace)
{
    follow();
    connect(&workspace_.document, &ProjectDocument::changed, this, &ParameterModel::follow);
    connect(&workspace_.document, &ProjectDocument::changed, this, &ParameterModel::followMonitor);
    connect(&workspace_.knowledge, &HostKnowledge::changed, this, &ParameterModel::follow);
    connect(&workspace_.monitor, &ClusterMonitor::changed, this, &ParameterModel::followMonitor);
    connect(&workspace_, &Workspace::undeployedKeysChanged, this, &ParameterModel::followMonitor);
    followMonitor();
}

int ParameterModel::rowCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : static_cast<int>(rows_.size());
}

int ParameterModel::columnCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : ColumnCount;
}

QVariant ParameterModel::data(const QModelIndex &index, int role) const
{
    if (!index.isValid())
        return {};
    const Row &row = rows_[static_cast<std::size_t>(index.row())];
    if (role == CodeRole)
        return index.column() != Status;
    if (index.column() == Value)
        return valueData(row, role);
    if (index.column() == Status)
        return statusData(row, role);
    if (role == Qt::ToolTipRole && index.column() == Name)
        return description(index.row());
    if (role != Qt::DisplayRole && role != Qt::ToolTipRole)
        return {};
    return index.column() == Name ? row.name : running_.value(row.name.toLower()).value;
}

QString ParameterModel::description(int row) const
{
    if (row < 0 || row >= rowCount())
        return {};
    const Row &found = rows_[static_cast<std::size_t>(row)];
    QStringList sentences{running_.value(found.name.toLower()).description};
    if (!found.form.unit.isEmpty())
        sentences << tr("Default unit: %1.").arg(found.form.unit);
    if (needsRestart(found.name))
        sentences << tr("A change requires a restart.");
    return sentences.join(u' ').trimmed();
}

int ParameterModel::differing() const
{
    return static_cast<int>(
        std::ranges::count_if(running_, [](const RunningValue &one) { return one.differs || !one.next.isEmpty(); }));
}

QVariant ParameterModel::valueData(const Row &row, int role) const
{
    const auto finding = std::ranges::find(findings_, prefix + row.name, &Finding::field);
    const bool isWrong = finding != findings_.end();
    const QString automatic = !row.computed.isEmpty() ? row.computed
                              : row.isSet && !asked_.contains(row.name) && row.own.isEmpty()
                                  ? (workspace_.hasServed() ? tr("automatic") : tr("computed on deploy"))
                                  : tr("default");
    const QString shown = row.own.isEmpty() ? automatic : withUnit(row.own, row.form);
    switch (role) {
    case Qt::DisplayRole: return shown;
    case Qt::EditRole: return row.own;
    case MutedRole: return row.own.isEmpty();
    case StrongRole: return !row.own.isEmpty();
    case StateRole:
        return isWrong ? QVariant::fromValue(finding->severity == Severity::Problem ? State::Problem : State::Warning)
                       : QVariant();
    case Qt::ToolTipRole:
    case ReasonRole:
        if (isWrong)
            return finding->text;
        return row.own.isEmpty() ? tr("Click or press F2 to override") : tr("Without this value: %1").arg(automatic);
    case Qt::AccessibleTextRole: return isWrong ? tr("%1, %2").arg(shown, finding->text) : shown;
    default: return {};
    }
}

QVariant ParameterModel::statusData(const Row &row, int role) const
{
    const RunningValue running = running_.value(row.name.toLower());
    if (!running.differs && running.next.isEmpty())
        return {};
    if (role == StateRole)
        return QVariant::fromValue(State::Warning);
    if (role != Qt::DisplayRole)
        return {};
    if (running.isOverridden)
        return tr("set by ALTER SYSTEM");
    return running.differs ? tr("differs") : tr("%1 after a restart").arg(running.next);
}

bool ParameterModel::setData(const QModelIndex &index, const QVariant &value, int role)
{
    if (!index.isValid() || role != Qt::EditRole || index.column() != Value)
        return false;
    const QString name = rows_[static_cast<std::size_t>(index.row())].name;
    const QString own = value.toString().trimmed();
    workspace_.document.edit(tr("Set %1").arg(name), prefix + name, [&](Project &project) {
        if (own.isEmpty())
            project.postgres.parameters.remove(name);
        else
            project.postgres.parameters.insert(name, own);
    });
    return true;
}

QVariant ParameterModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation != Qt::Horizontal || role != Qt::DisplayRole)
        return {};
    switch (section) {
    case Name: return tr("Parameter");
    case Running: return tr("Running");
    case Value: return tr("Project");
    case Status: return tr("Status");
    default: return {};
    }
}

Qt::ItemFlags ParameterModel::flags(const QModelIndex &index) const
{
    if (!index.isValid())
        return Qt::NoItemFlags;
    const Qt::ItemFlags base = QAbstractTableModel::flags(index) | Qt::ItemNeverHasChildren;
    return index.column() == Value ? base | Qt::ItemIsEditable : base;
}

int ParameterModel::rowFor(const QString &name)
{
    const QString wanted = name.trimmed();
    if (wanted.isEmpty())
        return -1;
    const auto find = [&] {
        const auto found = std::find_if(rows_.begin(), rows_.end(), [&](const Row &row) { return row.name == wanted; });
        return found == rows_.end() ? -1 : static_cast<int>(found - rows_.begin());
    };
    if (!isSet(find())) {
        asked_ << wanted;
        follow();
    }
    return find();
}

bool ParameterModel::hasOwn(int row) const
{
    return row >= 0 && row < rowCount() && !rows_[static_cast<std::size_t>(row)].own.isEmpty();
}

bool ParameterModel::isOverridden(int row) const
{
    return row >= 0 && row < rowCount()
           && running_.value(rows_[static_cast<std::size_t>(row)].name.toLower()).isOverridden;
}

bool ParameterModel::isSet(int row) const
{
    if (row < 0 || row >= rowCount())
        return false;
    const Row &found = rows_[static_cast<std::size_t>(row)];
    return found.isSet || statusData(found, StateRole).isValid();
}

void ParameterModel::reset(int row)
{
    if (hasOwn(row))
        setData(index(row, Value), QString(), Qt::EditRole);
}

void ParameterModel::follow()
{
    const Project &project = workspace_.document.project();
    const std::optional<MemberSize> size = memberSize(project, workspace_.knowledge);
    PostgresSettings withoutOwn = project.postgres;
    withoutOwn.parameters.clear();
    const ServerBuild build{size ? size->version : project.postgres.version, project.packages.source};
    // Which parameters are set does not hang on the size; their values do.
    const QMap<QString, QString> computed = tunedParameters(size ? size->smallest : HostSize(), withoutOwn, build);
    const QMap<QString, QString> bySize = tunedParameters(HostSize{qint64{1} << 40, 512, 0}, withoutOwn, build);

    QMap<QString, Row> rows;
    const int version = project.postgres.version > 0 ? std::min(project.postgres.version, newestKnownPostgres())
                                                     : newestKnownPostgres();
    for (const ParameterRow &known : parameterRows()) {
        if (known.first <= version && version <= known.last)
            rows.insert(known.name, {known.name, known.form, false, {}, {}});
    }
    const QMap<QString, QString> &own = project.postgres.parameters;
    asked_.removeIf([&](const QString &name) { return own.contains(name); });
    for (const QString &name : computed.keys() + own.keys() + asked_) {
        const bool isKnown = size || bySize.value(name) == computed.value(name);
        rows[name] = {name, rows.value(name).form, true, isKnown ? computed.value(name) : QString(), own.value(name)};
    }

    findings_.clear();
    for (const Finding &finding : workspace_.document.openFindings()) {
        if (finding.field.startsWith(prefix))
            findings_.push_back(finding);
    }
    const std::vector<Row> wanted(rows.cbegin(), rows.cend());
    const auto sameNames = [&] {
        return std::equal(wanted.begin(), wanted.end(), rows_.begin(), rows_.end(),
                          [](const Row &a, const Row &b) { return a.name == b.name; });
    };
    if (sameNames()) {
        rows_ = wanted;
        if (!rows_.empty())
            Q_EMIT dataChanged(index(0, 0), index(rowCount() - 1, ColumnCount - 1));
    } else {
        beginResetModel();
        rows_ = wanted;
        endResetModel();
    }
}

void ParameterModel::followMonitor()
{
    const ClusterMonitor &monitor = workspace_.monitor;
    const auto leader = monitor.facts().constFind(monitor.status().leader);
    QMap<QString, RunningValue> running;
    if (leader != monitor.facts().cend()) {
        const ServerSettings settings = leader->settings.value_or(ServerSettings());
        for (const auto &[name, setting] : settings.inForce.asKeyValueRange())
            running.insert(name, {withUnit(setting.value, setting.form),
                                  withUnit(setting.next.value_or(QString()), setting.form), setting.description});
        const PostgresSettings &postgres = workspace_.document.project().postgres;
        const QMap<QString, QString> deployed =
            tunedParameters(HostSize(), postgres); // completes lists such as the libraries
        QMap<QString, QString> wanted = parametersIn(leader->patroniConfig.value_or(QJsonObject()));
        for (const auto &[name, own] : postgres.parameters.asKeyValueRange())
            wanted.insert(name.toLower(), deployed.value(name, own));
        for (const UnmetSetting &unmet : unmetSettings(wanted, *leader)) {
            running[unmet.name].differs = unmet.why != UnmetSetting::Why::AwaitsRestart;
            running[unmet.name].isOverridden = unmet.why == UnmetSetting::Why::Overridden;
        }
        // Patroni still has a value that was removed from the project.
        for (const QString &key : workspace_.undeployedKeys()) {
            if (const QString name = key.mid(prefix.size());
                key.startsWith(prefix) && !postgres.parameters.contains(name))
                running[name.toLower()].differs = true;
        }
    }
    if (std::exchange(running_, running) != running)
        Q_EMIT dataChanged(index(0, Name), index(rowCount() - 1, Status));
}

} // namespace howdah::ui
