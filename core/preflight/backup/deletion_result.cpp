#include "core/preflight/backup/deletion_result.h"

#include "core/project/repositories.h"
#include "core/secrets/local_state.h"

namespace howdah {

namespace {

constexpr auto bucketsFolder = "buckets";

/// In the order of DeletionResult::Verdict.
QStringList deletionVerdictNames()
{
    return {"untested", "protected", "unversioned", "key-deletes", "unverifiable"};
}

} // namespace

void rememberDeletionResult(const QString &projectId, const RepositorySettings &repository,
                            const DeletionResult &result)
{
    QJsonObject results = readLocalState(bucketsFolder, projectId);
    results.insert(locationId(repository),
                   QJsonObject{{"verdict", deletionVerdictNames().at(static_cast<int>(result.verdict))},
                               {"tested", result.tested.toString(Qt::ISODate)}});
    writeLocalState(bucketsFolder, projectId, results);
}

DeletionResult lastDeletionResult(const QString &projectId, const RepositorySettings &repository)
{
    const QJsonObject result = readLocalState(bucketsFolder, projectId).value(locationId(repository)).toObject();
    const qsizetype verdict = deletionVerdictNames().indexOf(result[u"verdict"].toString());
    const QDateTime tested = QDateTime::fromString(result[u"tested"].toString(), Qt::ISODate);
    if (verdict < 0 || !tested.isValid())
        return {};
    return {static_cast<DeletionResult::Verdict>(verdict), tested};
}

} // namespace howdah
