#include "core/secrets/secrets_json.h"

#include "core/base/unicode.h"
#include "core/secrets/secrets_text.h"

#include <QJsonDocument>
#include <QJsonObject>

namespace howdah {

QByteArray toJson(const Secrets &secrets)
{
    QJsonObject object;
    for (auto it = secrets.begin(); it != secrets.end(); ++it)
        object.insert(it.key(), textOfUtf8(it.value().reveal()));
    // QJsonDocument drops a U+FEFF at the beginning of a text that it reads, unless it is escaped.
    return QJsonDocument(object).toJson(QJsonDocument::Indented).replace("\xEF\xBB\xBF", "\\ufeff");
}

Result<Secrets> secretsFromJson(const QByteArray &json, const QString &where)
{
    const QString form =
        SecretsText::tr("Expected a JSON object that maps secret names to strings: {\"backup/s3-key\": \"…\"}.");
    QJsonParseError error;
    const QJsonDocument document = QJsonDocument::fromJson(json, &error);
    if (error.error != QJsonParseError::NoError) {
        const auto line = json.left(error.offset).count('\n') + 1;
        return fail(ErrorKind::Parse,
                    SecretsText::tr("%1 is not valid JSON: line %2, %3.").arg(where).arg(line).arg(error.errorString()),
                    form);
    }
    if (!document.isObject())
        return fail(ErrorKind::Parse, SecretsText::tr("%1 does not contain a JSON object.").arg(where), form);
    Secrets secrets;
    const QJsonObject object = document.object();
    for (auto it = object.begin(); it != object.end(); ++it) {
        if (!it.value().isString())
            return fail(ErrorKind::Parse,
                        SecretsText::tr("%1: the value of \"%2\" is not a string.").arg(where, it.key()), form);
        secrets.insert(it.key(), Secret(it.value().toString()));
    }
    return secrets;
}

} // namespace howdah
