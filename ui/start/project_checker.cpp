#include "ui/start/project_checker.h"

#include "core/project/file/project_file.h"
#include "core/run/survey/survey.h"
#include "core/run/survey/watch.h"

#include <QTimer>

#include <algorithm>

namespace howdah::ui {

namespace {

constexpr std::size_t mostAtATime = 8;

struct Found {
    std::function<void(RecentProject &)> change{}; ///< absent = nothing was found out
    bool isRefused = false;
};

bool needsAPerson(const Error &error)
{
    return error.kind == ErrorKind::Auth || error.kind == ErrorKind::HostKey || error.kind == ErrorKind::KeyChanged;
}

Found lookAt(const QString &path, const TransportFactory &connect, const QString &knownHosts,
             const std::stop_token &stop)
{
    const Result<Project> project = loadProject(path, Purpose::Tend);
    if (!project)
        return {}; // the row says it already
    const Survey found = survey(*project, connect, {}, {false, knownHosts, true, healthRequest}, {}, stop);
    const QDateTime now = QDateTime::currentDateTimeUtc();
    const bool isRefused = std::any_of(found.failures.begin(), found.failures.end(), needsAPerson);
    const ClusterStatus status = clusterStatus(*project, found.facts);
    const std::vector<Alert> alerts = alertsOf({*project, status, found.facts, found.failures, now});
    const auto change = [now, status, alerts, isRefused, checked = *project,
                         facts = found.facts](RecentProject &entry) {
        observe(entry, checked, status, facts, now, alerts);
        if (facts.isEmpty() && isRefused) {
            entry.state = State::NeedsYou;
            entry.stateText = ProjectChecker::tr("Open the project to log in");
        }
    };
    return {change, isRefused};
}

} // namespace

ProjectChecker::ProjectChecker(RecentProjects &recent, TransportFactory connect, QString knownHostsFile,
                               QObject *parent)
    : QObject(parent), recent_(recent), connect_(std::move(connect)), knownHostsFile_(std::move(knownHostsFile))
{}

void ProjectChecker::start(const QStringList &paths)
{
    for (const QString &path : paths) {
        enqueue(path);
        Q_EMIT checking(path, true);
    }
    next();
}

void ProjectChecker::refresh()
{
    const QDateTime justNow = QDateTime::currentDateTimeUtc().addSecs(-30);
    int running = 0;
    for (const RecentProject &entry : recent_.all()) {
        if ((!entry.seen && entry.unfinished.isEmpty()) || entry.state == State::Off || ++running > keptFresh)
            continue;
        if (entry.when < justNow && entry.state != State::NeedsYou && !refused_.contains(entry.path))
            enqueue(entry.path);
    }
    next();
}

void ProjectChecker::enqueue(const QString &path)
{
    const bool isLookedAt =
        std::any_of(looks_.begin(), looks_.end(), [&](const Look &look) { return look.path == path; });
    if (!isLookedAt && !waiting_.contains(path))
        waiting_ << path;
}

void ProjectChecker::stop()
{
    for (const QString &path : std::exchange(waiting_, {}))
        Q_EMIT checking(path, false);
    for (const Look &look : looks_) {
        *look.isStopped = true;
        look.work->requestStop();
    }
}

void ProjectChecker::next()
{
    while (looks_.size() < mostAtATime && !waiting_.isEmpty())
        look(waiting_.takeFirst());
}

void ProjectChecker::look(const QString &path)
{
    auto work = std::make_unique<Background>();
    Background *running = work.get();
    const auto isStopped = std::make_shared<bool>(false);
    looks_.push_back({path, std::move(work), isStopped});
    auto *timer = new QTimer(running);
    timer->setSingleShot(true);
    connect(timer, &QTimer::timeout, running, &Background::requestStop);
    timer->start(limit_);
    running->start([path, factory = connect_, knownHosts = knownHostsFile_](
                       const std::stop_token &stop) { return lookAt(path, factory, knownHosts, stop); },
                   [this, path, isStopped](const Found &found) {
                       if (found.isRefused)
                           refused_.insert(path);
                       else
                           refused_.remove(path);
                       if (found.change && !*isStopped)
                           recent_.update(path, found.change);
                       // Not from within the work that is to be destroyed.
                       QMetaObject::invokeMethod(
                           this, [this, path] { ended(path); }, Qt::QueuedConnection);
                   });
}

void ProjectChecker::ended(const QString &path)
{
    looks_.erase(std::remove_if(looks_.begin(), looks_.end(), [&](const Look &look) { return look.path == path; }),
                 looks_.end());
    Q_EMIT checking(path, false);
    next();
}

} // namespace howdah::ui
