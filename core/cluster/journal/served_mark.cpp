#include "core/cluster/journal/served_mark.h"

#include "core/cluster/journal/cluster_journal.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>

namespace howdah {

namespace {

QString servedMarkOf(const QString &projectId)
{
    return ClusterJournal::of(projectId).file() + QStringLiteral(".served");
}

} // namespace

void markAsServed(const QString &projectId)
{
    QFile mark(servedMarkOf(projectId));
    QDir().mkpath(QFileInfo(mark).path());
    (void)mark.open(QIODevice::WriteOnly);
}

bool isMarkedAsServed(const QString &projectId)
{
    return QFile::exists(servedMarkOf(projectId));
}

} // namespace howdah
