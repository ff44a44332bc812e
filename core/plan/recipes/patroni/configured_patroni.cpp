#include "core/plan/recipes/patroni/configured_patroni.h"

#include "core/project/file/yaml_parser.h"

namespace howdah {

YamlValue configuredPatroni(const PlanContext &context, const Host &member)
{
    const FileFact &file = context.factsOf(member).file(context.paths.patroniConfig());
    return file.content ? parseYaml(file.content->reveal(), QString()).value_or(YamlValue()) : YamlValue();
}

} // namespace howdah
