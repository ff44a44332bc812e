#include "ui/document/files/exit_mark.h"

#include <QDir>
#include <QFile>
#include <QUuid>

namespace howdah::ui {

ExitMark::ExitMark(const QString &folder)
    : path_(QStringLiteral("%1/%2.window").arg(folder, QUuid::createUuid().toString(QUuid::Id128))),
      lock_(path_ + QStringLiteral(".lock"))
{
    QDir().mkpath(folder);
    lock_.tryLock(0);
    note({}, {});
}

ExitMark::~ExitMark()
{
    QFile::remove(path_);
}

void ExitMark::note(const QString &cluster, const QStringList &runs)
{
    if (QFile file(path_); lock_.isLocked() && file.open(QIODevice::WriteOnly))
        file.write((QStringList{cluster} + runs).join(u'\n').toUtf8());
}

std::vector<AbnormalExit> ExitMark::takeLeft(const QString &folder)
{
    constexpr qint64 mostBytes = 4096;
    std::vector<AbnormalExit> exits;
    for (const QFileInfo &entry : QDir(folder).entryInfoList({QStringLiteral("*.window")}, QDir::Files)) {
        QLockFile lock(entry.filePath() + QStringLiteral(".lock"));
        lock.setStaleLockTime(0); // a window can be open for weeks
        QFile file(entry.filePath());
        if (!lock.tryLock(0) || !file.open(QIODevice::ReadOnly))
            continue;
        const QStringList lines = QString::fromUtf8(file.read(mostBytes)).split(u'\n');
        exits.push_back({lines.first(), lines.mid(1)});
        file.remove();
    }
    return exits;
}

} // namespace howdah::ui
