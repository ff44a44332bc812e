#include "core/workflow/restore/recover/recovery_json.h"

#include <QJsonArray>

namespace howdah {

namespace {

QString name(RecoveryVerdict verdict)
{
    switch (verdict) {
    case RecoveryVerdict::Nothing: return QStringLiteral("nothing");
    case RecoveryVerdict::Heals: return QStringLiteral("heals");
    case RecoveryVerdict::Start: return QStringLiteral("start");
    case RecoveryVerdict::EtcdLost: return QStringLiteral("etcd-lost");
    case RecoveryVerdict::Restore: return QStringLiteral("restore");
    case RecoveryVerdict::Refused: break;
    }
    return QStringLiteral("refused");
}

QJsonValue costJson(const RestoreCost &cost)
{
    if (cost.methodText.isEmpty())
        return {};
    QJsonArray space;
    for (const RestoreSpace &disk : cost.space)
        space.append(QJsonObject{{QStringLiteral("member"), disk.member},
                                 {QStringLiteral("mount_point"), disk.mountPoint},
                                 {QStringLiteral("needed"), disk.needed},
                                 {QStringLiteral("available"), disk.available}});
    const char *copy = cost.method == RestoreMethod::Reflink ? "reflink" : "full-copy";
    return QJsonObject{
        {QStringLiteral("method"), QLatin1String(cost.method == RestoreMethod::InPlace ? "in-place" : copy)},
        {QStringLiteral("space"), space},
        {QStringLiteral("offers_in_place"), cost.offersInPlace}};
}

} // namespace

QJsonObject toJson(const RecoveryPicture &picture)
{
    QJsonArray steps;
    for (const RecoveryStep &step : picture.steps)
        steps.append(QJsonObject{{QStringLiteral("act"), name(step.act)},
                                 {QStringLiteral("host"), step.host},
                                 {QStringLiteral("title"), step.title},
                                 {QStringLiteral("reason"), step.reason}});
    const std::optional<Error> &refused = picture.forecast.refused;
    return {{QStringLiteral("verdict"), name(picture.verdict)},
            {QStringLiteral("summary"), picture.summary},
            {QStringLiteral("found"), QJsonArray::fromStringList(picture.found)},
            {QStringLiteral("newest"), picture.newest},
            {QStringLiteral("unknown"), QJsonArray::fromStringList(picture.unknown)},
            {QStringLiteral("strangers"), QJsonArray::fromStringList(picture.strangers)},
            {QStringLiteral("etcd"),
             QJsonObject{{QStringLiteral("survivor"), picture.etcd.survivor},
                         {QStringLiteral("surviving"), QJsonArray::fromStringList(picture.etcd.surviving)},
                         {QStringLiteral("unreached"), QJsonArray::fromStringList(picture.etcd.unreached)},
                         {QStringLiteral("wiped"), QJsonArray::fromStringList(picture.etcd.wiped)}}},
            {QStringLiteral("means"), QJsonArray::fromStringList(picture.forecast.effects)},
            {QStringLiteral("confirm"), picture.forecast.peril.isNone() ? QString() : picture.forecast.peril.name},
            {QStringLiteral("steps"), steps},
            {QStringLiteral("cost"), costJson(picture.cost)},
            {QStringLiteral("refused"), refused ? QJsonValue(describe(*refused)) : QJsonValue()}};
}

} // namespace howdah
