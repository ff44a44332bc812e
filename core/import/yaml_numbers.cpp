#include "core/import/yaml_numbers.h"

#include <QRegularExpression>

#include <optional>

namespace howdah::importing {

namespace {

std::optional<qint64> yamlInteger(const QString &text)
{
    static const QRegularExpression form(QStringLiteral(
        R"(\A([-+]?)(?:0b([01_]+)|0x([0-9a-fA-F_]+)|(0[0-7_]+)|([1-9][0-9_]*)((?::[0-5]?[0-9]){0,2}))\z)"));
    const QRegularExpressionMatch match = form.match(text);
    for (const auto &[group, base] : {std::pair{2, 2}, {3, 16}, {4, 8}, {5, 10}}) {
        bool ok = false;
        qint64 number = match.captured(group).remove(QLatin1Char('_')).toLongLong(&ok, base);
        if (!ok || number > std::numeric_limits<qint64>::max() / 4000)
            continue;
        for (const QString &part : match.captured(6).split(QLatin1Char(':'), Qt::SkipEmptyParts))
            number = number * 60 + part.toInt();
        return match.captured(1) == QLatin1String("-") ? -number : number;
    }
    return std::nullopt;
}

bool isFileMode(const YamlEntry &entry)
{
    static const QRegularExpression octal(QStringLiteral(R"(\A0[0-7]{3}\z)"));
    return (entry.key == QLatin1String("log_file_mode") || entry.key == QLatin1String("unix_socket_permissions"))
           && entry.value.text.contains(octal);
}

} // namespace

void resolveYamlNumbers(YamlValue &value)
{
    if (const std::optional<qint64> number = value.isPlain ? yamlInteger(value.text) : std::nullopt)
        value.text = QString::number(*number);
    for (YamlValue &item : value.items)
        resolveYamlNumbers(item);
    for (YamlEntry &entry : value.entries) {
        if (!isFileMode(entry))
            resolveYamlNumbers(entry.value);
    }
}

} // namespace howdah::importing
