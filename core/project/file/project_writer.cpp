#include "core/project/file/project_writer.h"

#include "core/base/overloaded.h"
#include "core/project/file/field.h"
#include "core/project/file/project_file.h"

namespace howdah {

namespace {

YamlValue listOf(const QStringList &texts)
{
    YamlValue list = YamlValue::ofList({});
    for (const QString &text : texts)
        list.items.push_back(YamlValue::ofText(text));
    return list;
}

YamlValue mapOf(const QMap<QString, QString> &texts)
{
    YamlValue map = YamlValue::ofMap({});
    for (auto it = texts.begin(); it != texts.end(); ++it)
        map.entries.push_back({it.key(), {}, YamlValue::ofText(it.value())});
    return map;
}

YamlValue changedFields(const Fields &fields, const Fields &defaults);

/// `standard` is the same field of a default project.
YamlValue valueOfField(const Field &field, const Field &standard)
{
    const auto number = [](qint64 value) { return YamlValue::ofText(QString::number(value)); };
    return std::visit(Overloaded{
                          [](QString *text) { return YamlValue::ofText(*text); },
                          [](bool *flag) { return YamlValue::ofText(QLatin1String(*flag ? "true" : "false")); },
                          [&](auto *value) { return number(*value); },
                          [&](std::optional<int> *value) {
                              return *value ? number(**value) : YamlValue::ofText(QStringLiteral("unmanaged"));
                          },
                          [](QStringList *texts) { return listOf(*texts); },
                          [](QMap<QString, QString> *texts) { return mapOf(*texts); },
                          [](std::set<Role> *roles) {
                              QStringList names;
                              for (const Role role : *roles)
                                  names << name(role);
                              return listOf(names);
                          },
                          [&](const Field::Bounded &bounded) { return number(*bounded.value); },
                          [](const Field::Choice &choice) { return YamlValue::ofText(choice.get()); },
                          [&](const Fields &inner) { return changedFields(inner, std::get<Fields>(standard.value)); },
                          [&](const Field::Items &items) {
                              YamlValue list = YamlValue::ofList({});
                              for (const Fields &item : items.all())
                                  list.items.push_back(
                                      changedFields(item, std::get<Field::Items>(standard.value).append()));
                              return list;
                          },
                      },
                      field.value);
}

YamlValue changedFields(const Fields &fields, const Fields &defaults)
{
    YamlValue map = YamlValue::ofMap({});
    for (std::size_t i = 0; i < fields.size(); ++i) {
        YamlValue value = valueOfField(fields[i], defaults[i]);
        const bool isDefault = value.kind == YamlValue::Kind::Text
                                   ? value.text == valueOfField(defaults[i], defaults[i]).text
                                   : value.items.empty() && value.entries.empty();
        if (const auto *choice = std::get_if<Field::Choice>(&defaults[i].value);
            choice != nullptr && choice->setsDefaults)
            choice->set(value.text);
        if (!isDefault || fields[i].isAlwaysWritten)
            map.entries.push_back({QLatin1String(fields[i].key), {}, std::move(value)});
    }
    return map;
}

} // namespace

YamlValue projectDocument(const Project &project)
{
    Project copy = project;
    Project standard;
    int format = projectFormat;
    return changedFields(projectFields(copy, format), projectFields(standard, format));
}

} // namespace howdah
