#include "core/plan/recipes/patroni/configured_patroni.h"

#include "core/project/file/yaml_parser.h"

namespace howdah {

YamlValue configuredPatroni(const PlanContext &context, const Host &member)
{
    const FileFact &file = context.factsOf(member).file(context.paths.patroniConfig());
    return file.content ? parseYaml(file.content->reveal(), QString()).value_or(YamlValue()) : YamlValue();
}

bool loadsSoftdog(const PlanContext &context, const Host &member)
{
    const FileFact &unit = context.factsOf(member).file(ClusterPaths::unitFile(context.paths.patroniUnit()));
    return unit.content && unit.content->reveal().contains("softdog");
}

} // namespace howdah
