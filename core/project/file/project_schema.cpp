#include "core/project/file/project_schema.h"

#include "core/base/overloaded.h"
#include "core/project/file/field.h"
#include "core/project/file/project_file.h"

#include <QJsonArray>

namespace howdah {

namespace {

/// The reader takes any scalar as text, and a YAML parser gives `17` or `on` another type.
QJsonObject textSchema()
{
    return {{"type", QJsonArray{"string", "number", "boolean"}}};
}

QJsonObject listSchema(const QJsonObject &item)
{
    return {{"type", QJsonArray{"array", "null"}}, {"items", item}};
}

QJsonObject withKeyword(QJsonObject schema, const char *keyword, const QJsonValue &value)
{
    schema.insert(QLatin1String(keyword), value);
    return schema;
}

/// A YAML 1.1 parser also reads `on` and `off` as booleans.
QJsonObject choiceSchema(const Field::Choice &choice)
{
    QJsonArray values;
    for (const QString &word : choice.words) {
        values << word;
        if (word == u"on" || word == u"true")
            values << true;
        if (word == u"off" || word == u"false")
            values << false;
    }
    const QJsonObject schema{{"enum", values}};
    return choice.get().isEmpty() ? schema : withKeyword(schema, "default", choice.get());
}

QJsonObject rolesSchema()
{
    QJsonArray names;
    for (const Role role : allRoles)
        names << name(role);
    return listSchema({{"enum", names}});
}

QJsonObject mapSchema(const Fields &fields);

QJsonObject fieldSchema(const Field &field)
{
    const QJsonObject integer{{"type", "integer"}};
    return std::visit(
        Overloaded{
            [](QString *text) { return withKeyword(textSchema(), "default", *text); },
            [](bool *flag) {
                return QJsonObject{{"enum", QJsonArray{true, false, "yes", "no", "on", "off"}}, {"default", *flag}};
            },
            [&](auto *number) { return withKeyword(integer, "default", *number); },
            [&](std::optional<int> *number) {
                return QJsonObject{{"anyOf", QJsonArray{integer, QJsonObject{{"const", "unmanaged"}}}},
                                   {"default", *number ? QJsonValue(**number) : QJsonValue("unmanaged")}};
            },
            [](QStringList *) { return listSchema(textSchema()); },
            [](QMap<QString, QString> *) {
                return QJsonObject{{"type", QJsonArray{"object", "null"}}, {"additionalProperties", textSchema()}};
            },
            [](std::set<Role> *) { return rolesSchema(); },
            [](const Field::Bounded &number) {
                return QJsonObject{{"type", "integer"},
                                   {"minimum", number.minimum},
                                   {"maximum", number.maximum},
                                   {"default", *number.value}};
            },
            [](const Field::Choice &choice) { return choiceSchema(choice); },
            [](const Fields &inner) {
                return withKeyword(mapSchema(inner), "type", QJsonArray{"object", "null"});
            },
            [](const Field::Items &items) { return listSchema(mapSchema(items.append())); },
        },
        field.value);
}

QJsonObject mapSchema(const Fields &fields)
{
    QJsonObject properties;
    for (const Field &field : fields) {
        QJsonObject schema = fieldSchema(field);
        if (field.acceptsAuto) {
            schema.remove("default");
            schema = {{"anyOf", QJsonArray{schema, QJsonObject{{"const", "auto"}}}}, {"default", "auto"}};
        }
        properties.insert(QLatin1String(field.key), schema);
    }
    return {{"type", "object"}, {"properties", properties}, {"additionalProperties", false}};
}

} // namespace

QJsonObject projectSchema()
{
    Project standard;
    int format = projectFormat;
    QJsonObject schema = mapSchema(projectFields(standard, format));
    schema.insert("$schema", "http://json-schema.org/draft-07/schema#");
    schema.insert("title", "Howdah project file");
    schema.insert("required", QJsonArray{"howdah", "id", "cluster", "hosts"});
    return schema;
}

} // namespace howdah
