#include "ui/document/files/file_watch.h"

#include "core/base/text_diff.h"
#include "core/project/file/project_file.h"
#include "core/project/file/yaml_parser.h"

#include <QFile>
#include <QFileInfo>

namespace howdah::ui {

FileWatch::FileWatch(ProjectDocument &document, QObject *parent) : QObject(parent), document_(document)
{
    // Editors write in several steps: a new file, a rename, a change of the mode.
    settle_.setSingleShot(true);
    settle_.setInterval(150);
    connect(&settle_, &QTimer::timeout, this, &FileWatch::look);
    connect(&watcher_, &QFileSystemWatcher::fileChanged, &settle_, qOverload<>(&QTimer::start));
    connect(&watcher_, &QFileSystemWatcher::directoryChanged, &settle_, qOverload<>(&QTimer::start));
    connect(&document_, &ProjectDocument::pathChanged, this, &FileWatch::follow);
    connect(&document_, &ProjectDocument::modifiedChanged, this, &FileWatch::follow);
    follow();
}

void FileWatch::follow()
{
    if (document_.path() != path_) {
        path_ = document_.path();
        known_.reset();
        told_.clear();
        toldRemoved_ = false;
        if (const QStringList watched = watcher_.files() + watcher_.directories(); !watched.isEmpty())
            watcher_.removePaths(watched);
        if (!path_.isEmpty())
            watcher_.addPaths({path_, QFileInfo(path_).absolutePath()}); // the folder: a replaced file is another one
        // A recovered copy differs from its file from the beginning.
        if (document_.isModified() && !path_.isEmpty()) {
            if (const Result<Project> read = loadProject(path_, Purpose::Tend))
                known_ = *read;
        }
    }
    // Opened, saved, or undone to what was saved: the disk has what the window has.
    if (!document_.isModified() && !path_.isEmpty())
        known_ = document_.project();
}

void FileWatch::look()
{
    if (path_.isEmpty())
        return;
    QFile file(path_);
    if (!file.open(QIODevice::ReadOnly)) {
        if (!QFileInfo::exists(path_) && !toldRemoved_) {
            toldRemoved_ = true;
            Q_EMIT removedFromDisk(path_);
        }
        return;
    }
    toldRemoved_ = false;
    if (!watcher_.files().contains(path_))
        watcher_.addPath(path_);
    const QByteArray text = file.read(yamlSizeLimit + 1);
    const Result<Project> project = parseProject(text, path_, Purpose::Tend);
    // A line that was passed over can be corrected without a change of the project.
    const bool isCorrected = document_.passedOver() != passedOver(text);
    if (project && *project == document_.project() && !isCorrected) {
        known_ = *project;
        return;
    }
    if (project && known_ && *project == *known_ && !isCorrected)
        return;
    if (text == told_)
        return;
    told_ = text;
    onDisk_ = text;
    Q_EMIT changedOnDisk(path_);
}

bool FileWatch::isForeign() const
{
    QFile file(path_);
    if (path_.isEmpty() || !file.open(QIODevice::ReadOnly))
        return false;
    const QByteArray text = file.read(yamlSizeLimit + 1);
    const Result<Project> project = parseProject(text, path_, Purpose::Tend);
    return !project || passedOver(text) != document_.passedOver()
           || (*project != document_.project() && !(known_ && *project == *known_));
}

std::vector<Finding> FileWatch::passedOver(const QByteArray &text) const
{
    const Result<ProjectReading> reading = readProjectText(text, path_);
    return reading ? findingsOf(*reading) : std::vector<Finding>();
}

QString FileWatch::difference() const
{
    return unifiedDiff(QString::fromUtf8(formatProject(document_.project())), QString::fromUtf8(onDisk_));
}

void FileWatch::acknowledge()
{
    told_ = onDisk_;
}

} // namespace howdah::ui
