#include "core/secrets/local_state.h"

#include "core/base/whole_file.h"
#include "core/secrets/private_file.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QJsonDocument>
#include <QStandardPaths>
#include <QUuid>

namespace howdah {

namespace {

QString localStateFile(const char *folder, const QString &projectId)
{
    return QStringLiteral("%1/howdah/%2/%3.json")
        .arg(QStandardPaths::writableLocation(QStandardPaths::GenericDataLocation), QLatin1String(folder),
             QUuid::fromString(projectId).toString(QUuid::WithoutBraces));
}

} // namespace

QJsonObject readLocalState(const char *folder, const QString &projectId)
{
    QFile file(localStateFile(folder, projectId));
    if (!file.open(QIODevice::ReadOnly))
        return {};
    return QJsonDocument::fromJson(readWholeFile(file).value_or(QByteArray())).object();
}

void writeLocalState(const char *folder, const QString &projectId, const QJsonObject &state)
{
    const QString path = localStateFile(folder, projectId);
    QDir().mkpath(QFileInfo(path).path());
    static_cast<void>(writePrivateFile(path, QJsonDocument(state).toJson()));
}

} // namespace howdah
