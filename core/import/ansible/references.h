#pragma once

#include "core/import/ansible/host_variables.h"

namespace howdah::importing {

/// Whether Ansible would work something out here.
[[nodiscard]] inline bool isExpression(const QString &text)
{
    return text.contains(QLatin1String("{{")) || text.contains(QLatin1String("{%"));
}

/// The same of a file that is no template, unless somebody took the template for the file: a password may hold half of an expression.
[[nodiscard]] bool isTemplate(const QString &text);

/// The text with the values of the variables that it names: `{{ name }}`, `{{ map.key }}`, with `default(…)` where there are none. nullopt:
/// there is more of Jinja in it, or a variable that only a host knows. `used` receives the variables that were substituted.
[[nodiscard]] std::optional<QString> withoutReferences(const QString &text, const VariableView &variables,
                                                       std::vector<const YamlValue *> *used = nullptr);

} // namespace howdah::importing
