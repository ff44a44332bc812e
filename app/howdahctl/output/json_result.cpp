#include "app/howdahctl/output/json_result.h"

#include "app/howdahctl/exit_code.h"
#include "app/howdahctl/terminal/console.h"
#include "core/run/journal/event_json.h"

#include <QJsonArray>

#include <optional>
#include <utility>

namespace howdah::ctl {

namespace {

struct JsonResult {
    QJsonObject result;
    QJsonObject added;
    QStringList details;
    QJsonDocument::JsonFormat format = QJsonDocument::Compact;
    std::optional<Error> error;
};

JsonResult &pendingResult()
{
    static JsonResult pending;
    return pending;
}

} // namespace

void setJsonResult(const QJsonObject &result, QJsonDocument::JsonFormat format)
{
    pendingResult().result = result;
    pendingResult().format = format;
}

void addJsonField(const QString &name, const QJsonValue &value)
{
    pendingResult().added.insert(name, value);
}

void printDetail(const CommonOptions &common, const QString &line)
{
    if (common.json)
        pendingResult().details << line;
    else
        print(line);
}

void setJsonError(const Error &error)
{
    if (!pendingResult().error)
        pendingResult().error = error;
}

void printJsonResult(int exitCode)
{
    JsonResult pending = std::exchange(pendingResult(), {});
    for (auto field = pending.added.constBegin(); field != pending.added.constEnd(); ++field)
        pending.result.insert(field.key(), field.value());
    if (!pending.details.isEmpty()) {
        pending.result.insert(QStringLiteral("done"), exitCode == Success);
        pending.result.insert(QStringLiteral("details"), QJsonArray::fromStringList(pending.details));
    }
    if (pending.error && exitCode != Success) {
        pending.error->code = codeOf(*pending.error);
        pending.result.insert(QStringLiteral("error"), howdah::toJson(*pending.error));
    }
    if (!pending.result.isEmpty())
        print(QString::fromUtf8(QJsonDocument(pending.result).toJson(pending.format)).trimmed());
}

} // namespace howdah::ctl
