#include "ui/start/project_model.h"

#include "core/project/file/project_file.h"
#include "ui/start/seen_text.h"
#include "ui/widgets/text.h"

#include <QFileInfo>

#include <algorithm>
#include <limits>

namespace howdah::ui {

namespace {

/// "" = the file is there and ours.
QString problemOf(const QString &path)
{
    if (!QFileInfo::exists(path))
        return ProjectModel::tr("File not found");
    const Result<Project> project = loadProject(path, Purpose::Tend);
    return project ? QString() : project.error().what;
}

QString leaderSeen(const RecentProject &entry)
{
    if (!entry.seen || entry.whenWord != WhenWord::Seen)
        return {};
    const std::vector<SeenMember> &members = entry.seen->members;
    const auto found = std::find_if(members.begin(), members.end(),
                                    [](const SeenMember &member) { return member.role == MemberRole::Leader; });
    return found == members.end() ? QString() : found->name;
}

struct Figure {
    QString text;
    double rank = 0; ///< the worst is the lowest
    std::optional<State> state{};
    QString detail{};
};

Figure ageFigure(const QDateTime &time, const QString &never)
{
    return time.isValid() ? Figure{seenAgoText(time, QDateTime::currentDateTimeUtc()),
                                   static_cast<double>(time.toSecsSinceEpoch())}
                          : Figure{never, 0};
}

/// Absent if it is not known.
std::optional<Figure> figureOf(const SeenCluster &seen, int column)
{
    std::optional<qint64> lag;
    for (const SeenMember &member : seen.members)
        lag = std::max(lag, member.lag);
    if (column == ProjectModel::Lag && lag)
        return Figure{sizeText(*lag), -static_cast<double>(*lag)};
    if (column == ProjectModel::Disk && seen.diskPercent)
        return Figure{
            ProjectModel::tr("%1%").arg(*seen.diskPercent), -static_cast<double>(*seen.diskPercent), std::nullopt,
            seen.diskMount.isEmpty() ? seen.diskHost : ProjectModel::tr("%1 on %2").arg(seen.diskMount, seen.diskHost)};
    if (column == ProjectModel::Backup)
        return ageFigure(seen.backupEnded, ProjectModel::tr("none seen"));
    if (column == ProjectModel::RestoreTest)
        return seen.restoreTestFailed ? Figure{ProjectModel::tr("failed"), -1, State::Problem}
                                      : ageFigure(seen.restoreTested, ProjectModel::tr("none seen"));
    return std::nullopt;
}

QVariant figureData(const RecentProject &row, int column, int role)
{
    const Figure figure = (row.seen ? figureOf(*row.seen, column) : std::nullopt)
                              .value_or(Figure{QStringLiteral("–"), std::numeric_limits<double>::max()});
    switch (role) {
    case Qt::DisplayRole: return figure.text;
    case SubTextRole: return figure.detail;
    case SortRole: return figure.rank;
    case StateRole: return figure.state ? QVariant::fromValue(*figure.state) : QVariant();
    case MutedRole: return !row.seen || row.whenWord != WhenWord::Seen; // the last check has not confirmed it
    default: return {};
    }
}

QVariant clusterData(const RecentProject &row, bool isMissing, int role)
{
    const QString name = row.name.isEmpty() ? QFileInfo(row.path).completeBaseName() : row.name;
    QStringList marks = row.tags;
    if (row.isProduction)
        marks.prepend(ProjectModel::tr("Production"));
    switch (role) {
    case Qt::DisplayRole:
    case SortRole: return name;
    case StrongRole: return true;
    case MutedRole: return isMissing;
    case SubTextRole: return isMissing ? homePath(row.path) : (marks << row.software).join(QStringLiteral(" · "));
    case Qt::ToolTipRole: return QStringLiteral("%1\n%2").arg(row.path, row.summary());
    default: return {};
    }
}

} // namespace

ProjectModel::ProjectModel(RecentProjects &recent, QObject *parent)
    : QAbstractTableModel(parent), recent_(recent), rows_(recent.all())
{
    connect(&recent_, &RecentProjects::changed, this, &ProjectModel::follow);
    connect(&minute_, &QTimer::timeout, this, [this] { changeRows(0, rowCount() - 1); });
    minute_.start(std::chrono::seconds(30));
    lookForFiles();
}

int ProjectModel::rowCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : static_cast<int>(rows_.size());
}

const RecentProject *ProjectModel::at(const QModelIndex &index) const
{
    return index.isValid() && index.row() < rowCount() ? &rows_[static_cast<std::size_t>(index.row())] : nullptr;
}

QModelIndex ProjectModel::indexOf(const QString &path) const
{
    const auto found =
        std::find_if(rows_.begin(), rows_.end(), [&](const RecentProject &row) { return row.path == path; });
    return found == rows_.end() ? QModelIndex() : index(static_cast<int>(found - rows_.begin()), 0);
}

QVariant ProjectModel::data(const QModelIndex &index, int role) const
{
    const RecentProject *row = at(index);
    if (row == nullptr)
        return {};
    switch (role) {
    case PathRole: return row->path;
    case TagsRole: return row->tags;
    case ProductionRole: return row->isProduction;
    case HostsRole: return row->hosts;
    case MissingRole: return isMissing(row->path);
    default: break;
    }
    if (index.column() == Cluster)
        return clusterData(*row, isMissing(row->path), role);
    return index.column() == Health ? healthData(*row, role) : figureData(*row, index.column(), role);
}

QVariant ProjectModel::healthData(const RecentProject &row, int role) const
{
    const QString problem = fileProblem(row.path).section(u'\n', 0, 0);
    const bool isChecking = checking_.contains(row.path);
    const State state = problem.isEmpty() ? row.state : State::Unknown;
    const QString text = isChecking ? tr("Checking…") : problem.isEmpty() ? row.stateText : problem;
    QStringList details{whenText(row, QDateTime::currentDateTimeUtc())};
    if (const QString leader = leaderSeen(row); !leader.isEmpty())
        details << tr("%1 is the leader").arg(leader);
    const QString detail = problem.isEmpty() ? details.join(QStringLiteral(" · ")) : tr("Double-click to locate it");
    switch (role) {
    case Qt::DisplayRole:
    case Qt::ToolTipRole: return text;
    case SubTextRole: return detail;
    case Qt::AccessibleTextRole: return QStringLiteral("%1, %2").arg(text, detail);
    case StateRole: return QVariant::fromValue(isChecking ? State::Running : state);
    case SortRole: return static_cast<int>(state);
    default: return {};
    }
}

int ProjectModel::columnCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : ColumnCount;
}

QVariant ProjectModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    const QStringList titles{tr("Cluster"),      tr("Health"),      tr("Lag"),
                             tr("Fullest disk"), tr("Last backup"), tr("Restore test")};
    return orientation == Qt::Horizontal && role == Qt::DisplayRole ? titles.value(section) : QVariant();
}

void ProjectModel::changeRows(int first, int last)
{
    if (first <= last)
        Q_EMIT dataChanged(index(first, 0), index(last, ColumnCount - 1));
}

void ProjectModel::setChecking(const QString &path, bool checking)
{
    const bool before = isChecking();
    if (checking)
        checking_.insert(path);
    else
        checking_.remove(path);
    if (const QModelIndex row = indexOf(path); row.isValid())
        changeRows(row.row(), row.row());
    if (before != isChecking())
        Q_EMIT checkingChanged(isChecking());
}

void ProjectModel::lookForFiles()
{
    if (work_.isRunning()) {
        lookAgain_ = true;
        return;
    }
    QStringList paths;
    for (const RecentProject &row : rows_)
        paths << row.path;
    work_.start(
        [paths](const std::stop_token &stop) {
            QMap<QString, QString> problems;
            for (const QString &path : paths) {
                if (stop.stop_requested())
                    break;
                if (const QString problem = problemOf(path); !problem.isEmpty())
                    problems.insert(path, problem);
            }
            return problems;
        },
        [this](const QMap<QString, QString> &problems) {
            if (problems != fileProblems_) {
                fileProblems_ = problems;
                changeRows(0, rowCount() - 1);
            }
            Q_EMIT filesLookedFor();
            if (std::exchange(lookAgain_, false))
                lookForFiles();
        });
}

void ProjectModel::follow()
{
    const std::vector<RecentProject> &next = recent_.all();
    const auto samePath = [](const RecentProject &one, const RecentProject &other) { return one.path == other.path; };
    // The usual change is one row's state: selection and scroll position stay.
    if (std::equal(rows_.begin(), rows_.end(), next.begin(), next.end(), samePath)) {
        rows_ = next;
        changeRows(0, rowCount() - 1);
    } else {
        beginResetModel();
        rows_ = next;
        endResetModel();
    }
    lookForFiles();
}

void ProjectFilter::setText(const QString &text)
{
    words_ = text.split(QLatin1Char(' '), Qt::SkipEmptyParts);
    invalidateFilter();
}

bool ProjectFilter::filterAcceptsRow(int row, const QModelIndex &parent) const
{
    const QModelIndex index = sourceModel()->index(row, 0, parent);
    const QStringList haystack = QStringList(index.data(Qt::DisplayRole).toString())
                                 + index.data(HostsRole).toStringList() + index.data(TagsRole).toStringList();
    return std::all_of(words_.begin(), words_.end(), [&](const QString &word) {
        return std::any_of(haystack.begin(), haystack.end(),
                           [&](const QString &text) { return text.contains(word, Qt::CaseInsensitive); });
    });
}

} // namespace howdah::ui
