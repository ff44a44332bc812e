#include "core/import/ansible/references.h"

#include <QRegularExpression>

namespace howdah::importing {

namespace {

class Resolver {
public:
    Resolver(const VariableView &variables, std::vector<const YamlValue *> *used) : variables_(variables), used_(used)
    {}

    std::optional<QString> text(const QString &from)
    {
        if (!isExpression(from))
            return from;
        if (from.contains(QLatin1String("{%")))
            return std::nullopt;
        static const QRegularExpression braces(QStringLiteral(R"(\{\{(.*?)\}\})"));
        QString whole;
        qsizetype at = 0;
        for (auto it = braces.globalMatch(from); it.hasNext();) {
            const QRegularExpressionMatch match = it.next();
            const std::optional<QString> value = expression(match.captured(1));
            if (!value)
                return std::nullopt;
            whole += from.mid(at, match.capturedStart() - at) + *value;
            at = match.capturedEnd();
        }
        return whole + from.mid(at);
    }

private:
    const VariableView &variables_;
    std::vector<const YamlValue *> *used_;
    int left_ = 100; // references: variables that name each other would never end

    std::optional<QString> variable(const QString &path)
    {
        const QStringList keys = path.split(QLatin1Char('.'));
        const Variable *found = variables_.find(keys.front());
        const YamlValue *value = found == nullptr ? nullptr : &found->value;
        for (qsizetype i = 1; i < keys.size() && value != nullptr; ++i)
            value = value->find(keys[i]);
        if (value == nullptr || value->kind != YamlValue::Kind::Text || !value->tag.isEmpty() || --left_ < 0)
            return std::nullopt;
        if (used_ != nullptr)
            used_->push_back(value);
        return text(value->text);
    }

    /// What stands between the braces: a variable, perhaps with what holds in its absence. Filters that only say what kind it is are passed over.
    std::optional<QString> expression(const QString &inside)
    {
        static const QRegularExpression form(
            QStringLiteral(
                R"(\A\s*([A-Za-z_]\w*(?:\.[A-Za-z_]\w*)*)\s*)"
                R"x((?:\|\s*(?:default|d)\(\s*(?:'([^']*)'|"([^"]*)"|([0-9]+|true|false)|(\w+))\s*(?:,\s*true\s*)?\)\s*)?)x"
                R"((?:\|\s*(?:int|string|bool|trim|(lower))\s*)*\z)"),
            QRegularExpression::CaseInsensitiveOption);
        const QRegularExpressionMatch match = form.match(inside);
        if (!match.hasMatch())
            return std::nullopt;
        std::optional<QString> value = variable(match.captured(1));
        for (const int literal : {2, 3, 4}) {
            if (!value && match.capturedStart(literal) >= 0)
                value = match.captured(literal);
        }
        if (!value && match.capturedStart(5) >= 0)
            value = variable(match.captured(5));
        return value && match.capturedStart(6) >= 0 ? value->toLower() : value;
    }
};

} // namespace

bool isTemplate(const QString &text)
{
    static const QRegularExpression whole(QStringLiteral(R"(\{\{.*\}\}|\{%.*%\})"));
    return text.contains(whole);
}

std::optional<QString> withoutReferences(const QString &text, const VariableView &variables,
                                         std::vector<const YamlValue *> *used)
{
    return Resolver(variables, used).text(text);
}

} // namespace howdah::importing
