#include "tests/unit/plan/simulated_config.h"

#include "core/project/file/yaml_parser.h"

#include <gtest/gtest.h>

#include <QJsonArray>

namespace howdah::test {

namespace {

/// As PyYAML reads what the emitter leaves unquoted; good enough for numbers and switches.
QJsonValue jsonOf(const YamlValue &value)
{
    if (value.kind == YamlValue::Kind::Map) {
        QJsonObject object;
        for (const YamlEntry &entry : value.entries)
            object.insert(entry.key, jsonOf(entry.value));
        return object;
    }
    if (value.kind == YamlValue::Kind::List) {
        QJsonArray array;
        for (const YamlValue &item : value.items)
            array.append(jsonOf(item));
        return array;
    }
    if (value.kind != YamlValue::Kind::Text)
        return QJsonValue::Null;
    bool isNumber = false;
    const qint64 number = value.text.toLongLong(&isNumber);
    if (isNumber)
        return number;
    if (value.text == QLatin1String("true") || value.text == QLatin1String("false"))
        return value.text == QLatin1String("true");
    return value.text;
}

} // namespace

QJsonObject yamlObject(const QByteArray &yaml)
{
    const Result<YamlValue> read = parseYaml(yaml, "simulated");
    EXPECT_TRUE(read) << (read ? "" : describe(read.error()).toStdString()) << yaml.toStdString();
    return read ? jsonOf(*read).toObject() : QJsonObject();
}

QJsonObject merged(QJsonObject base, const QJsonObject &patch)
{
    for (auto it = patch.begin(); it != patch.end(); ++it) {
        if (it->isNull())
            base.remove(it.key());
        else
            base.insert(it.key(), it->isObject() ? QJsonValue(merged(base[it.key()].toObject(), it->toObject())) : *it);
    }
    return base;
}

} // namespace howdah::test
