#include "core/record/recorded_setting.h"

#include "core/project/file/field.h"
#include "core/project/file/project_file.h"
#include "core/project/file/project_writer.h"
#include "core/project/file/yaml_parser.h"
#include "core/project/file/yaml_writer.h"
#include "core/project/hba_line.h"

#include <QRegularExpression>

#include <algorithm>

namespace howdah {

namespace {

constexpr QLatin1String exactValueKey("value");
constexpr QLatin1String emptyFlowText("\"\"");

bool isEnclosed(const QString &text, QChar first, QChar last)
{
    return text.startsWith(first) && text.endsWith(last);
}

/// Absent if a comma might be inside a rule or a comment as well as between two rules.
std::optional<YamlValue> rulesFromFlow(const QString &text)
{
    static const QRegularExpression separator(QStringLiteral(R"(, (?=\s*(local|host\w*)\s))"));
    static const QRegularExpression commaInComment(QStringLiteral("#.*, "));
    if (!isEnclosed(text, u'[', u']') || text.contains(commaInComment))
        return std::nullopt;
    YamlValue rules = YamlValue::ofList({});
    for (const QString &rule : text.mid(1).chopped(1).split(separator)) {
        const std::optional<HbaLine> line = parseHbaLine(rule);
        const auto isOption = [](const QString &option) { return option.contains(u'='); };
        if (!line || rule.count(u'"') % 2 != 0 || line->method.contains(u',') || isOption(line->method)
            || !std::ranges::all_of(line->options, isOption))
            return std::nullopt;
        rules.items.push_back(YamlValue::ofText(rule));
    }
    return rules;
}

/// A user's settings are free text: "{a: x, b: y}" could also be one setting with the value "x, b: y".
std::optional<YamlValue> userSettingsFromFlow(const QString &text)
{
    const QStringList sides = text.mid(1).left(text.size() - 2).split(QStringLiteral(": "));
    if (!isEnclosed(text, u'{', u'}') || sides.size() != 2 || sides.last() == emptyFlowText)
        return std::nullopt;
    return YamlValue::ofMap({{sides.first(), {}, YamlValue::ofText(sides.last())}});
}

/// An item of a list, such as a database. Its values must be single words, as validation requires of names, addresses and paths.
std::optional<YamlValue> itemFromFlow(const QString &text, int depth = 0)
{
    static const QRegularExpression word(QStringLiteral(R"(\A[^\s,"{}\[\]]+\z)"));
    const bool isMap = isEnclosed(text, u'{', u'}');
    if (word.match(text).hasMatch())
        return YamlValue::ofText(text);
    if (depth > 1 || (!isMap && !isEnclosed(text, u'[', u']')))
        return std::nullopt;
    YamlValue whole = isMap ? YamlValue::ofMap({}) : YamlValue::ofList({});
    for (const QString &part : flowParts(text)) {
        const QString key = isMap ? part.section(QStringLiteral(": "), 0, 0) : QString();
        const QString inner = isMap ? part.mid(key.size() + 2) : part;
        std::optional<YamlValue> value =
            key == u"settings" && depth == 0 ? userSettingsFromFlow(inner) : itemFromFlow(inner, depth + 1);
        if (!value)
            return std::nullopt;
        if (isMap)
            whole.entries.push_back({key, {}, std::move(*value)});
        else
            whole.items.push_back(std::move(*value));
    }
    return whole;
}

std::optional<YamlValue> valueBefore(const RecordedChange &change, const Field &field, const PlacedSetting &place)
{
    if (!change.exactBefore.isEmpty()) {
        const YamlValue document = parseYaml(change.exactBefore.toUtf8(), {}).value_or(YamlValue());
        const YamlValue *value = document.find(exactValueKey);
        return value == nullptr ? std::nullopt : std::optional(*value);
    }
    if (std::holds_alternative<Field::Items>(field.value))
        return itemFromFlow(change.before);
    if (std::holds_alternative<QStringList *>(field.value))
        return place.item ? YamlValue::ofText(*place.item) : rulesFromFlow(change.before);
    if (change.before != emptyFlowText)
        return YamlValue::ofText(change.before);
    // Only a free-text value, such as a parameter's, can consist of two quotes.
    return std::holds_alternative<QString *>(field.value) ? std::optional(YamlValue::ofText({})) : std::nullopt;
}

/// `rest` is the part of the key below `place`. Names of parameters and items can contain dots, so the fields decide where the path ends.
std::optional<PlacedSetting> settingAmong(const Fields &fields, const QString &rest, PlacedSetting place,
                                          const RecordedChange &change)
{
    const QString name = rest.section(u'[', 0, 0).section(u'.', 0, 0);
    const auto field = std::ranges::find_if(fields, [&](const Field &one) { return name == QLatin1String(one.key); });
    if (field == fields.end())
        return std::nullopt;
    place.path << name;
    const QString below = rest.mid(name.size() + 1);
    if (const auto *inner = std::get_if<Fields>(&field->value))
        return settingAmong(*inner, below, place, change);
    if (std::holds_alternative<QMap<QString, QString> *>(field->value))
        place.path << below;
    else if (below.endsWith(u']'))
        place.item = below.chopped(1);
    std::optional<YamlValue> value = valueBefore(change, *field, place);
    if (!value)
        return std::nullopt;
    place.value = std::move(*value);
    return place;
}

} // namespace

QString exactText(const YamlValue &value)
{
    if (value.kind == YamlValue::Kind::Null
        || (value.kind == YamlValue::Kind::Text && flowText(value) != emptyFlowText))
        return {};
    return QString::fromUtf8(writeYaml(YamlValue::ofMap({{exactValueKey, {}, value}})));
}

std::optional<PlacedSetting> settingBefore(const RecordedChange &change)
{
    Project empty;
    int format = projectFormat;
    std::optional<PlacedSetting> setting = settingAmong(projectFields(empty, format), change.key, {}, change);
    if (!setting)
        return std::nullopt;
    // A project with this setting must be recorded with the same text, which is the text that the history shows.
    YamlValue document = projectDocument(empty);
    putSetting(document, *setting);
    const Result<Project> read = parseProject(writeYaml(document), {});
    return read && settingsOf(*read).value(change.key) == change.before ? setting : std::nullopt;
}

} // namespace howdah
