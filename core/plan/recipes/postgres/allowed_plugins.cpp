#include "core/plan/recipes/postgres/allowed_plugins.h"

#include "core/base/sql_text.h"
#include "core/facts/postgres/output_plugins.h"
#include "core/facts/postgres/unmet_settings.h"
#include "core/plan/plan_text.h"
#include "core/plan/recipes/packages/required_versions.h"
#include "core/plan/recipes/postgres/role_sql.h"
#include "core/render/yaml.h"
#include "core/resource/act.h"
#include "core/tools/tool_calls.h"

#include <QRegularExpression>

namespace howdah {

namespace {

QString storedOutputPlugins(const ClusterFacts &hosts)
{
    for (const HostFacts &facts : hosts) {
        if (facts.patroniConfig)
            return parametersIn(*facts.patroniConfig).value(outputPluginsParameter);
    }
    return {};
}

/// As ALTER SYSTEM writes it.
QString pluginListText(QStringList names)
{
    static const QRegularExpression plain(QStringLiteral("^[a-z_][a-z0-9_]*$"));
    for (QString &name : names)
        name = plain.match(name).hasMatch() ? name : sqlIdentifier(name);
    return names.join(QStringLiteral(", "));
}

} // namespace

QString wantedOutputPlugins(const Project &project, const ClusterFacts &hosts)
{
    const PostgresSettings &postgres = project.postgres;
    if (postgres.parameters.contains(outputPluginsParameter))
        return postgres.parameters.value(outputPluginsParameter);
    QStringList used;
    QStringList allowed = outputPluginsIn(storedOutputPlugins(hosts));
    for (const LogicalSlot &slot : postgres.logicalSlots)
        used << slot.plugin;
    for (const HostFacts &facts : hosts) {
        for (const Requirement &plugin : slotPluginsOn(facts))
            used << plugin.name;
        if (facts.settings) // the DBA may have used ALTER SYSTEM
            allowed += outputPluginsIn(facts.settings->inForce.value(outputPluginsParameter).value);
    }
    const QStringList byDefault{QStringLiteral("pgoutput"), QStringLiteral("test_decoding")};
    if (std::ranges::all_of(used, [&](const QString &name) { return byDefault.contains(name); }))
        return storedOutputPlugins(hosts);
    allowed = (allowed.isEmpty() ? byDefault : allowed) + used;
    allowed.removeDuplicates();
    return pluginListText(allowed);
}

bool dropsOutputPlugins(const PlanContext &context, const Host &member)
{
    // These versions accept only the parameters of their own table, or those that the server had when Patroni started.
    const QVersionNumber version = packagedVersion(context.project, context.inputs, context.platformOf(member),
                                                   context.factsOf(member), Component::Patroni);
    return !version.isNull()
           && (version < QVersionNumber(3, 3, 4) || (version.majorVersion() == 4 && version < QVersionNumber(4, 0, 3)));
}

void setOutputPluginsOn(const PlanContext &context, const Host &member, StepBuilder &step)
{
    const QString wanted = wantedOutputPlugins(context.project, context.facts);
    QStringList literals;
    for (const QString &name : outputPluginsIn(wanted))
        literals << sqlLiteral(name);
    if (literals.isEmpty())
        return;
    const QString set = QStringLiteral("ALTER SYSTEM SET %1 = %2").arg(outputPluginsParameter, literals.join(u", "));
    const QString sql = QStringLiteral("SELECT %1 FROM pg_settings WHERE name = '%2' AND setting <> %3 \\gexec\n"
                                       "SELECT pg_reload_conf() \\gset\n")
                            .arg(sqlLiteral(set), outputPluginsParameter, sqlLiteral(wanted));
    step.add(Act::always(
        PlanText::tr("Allow the output plugins on %1, if Patroni has not").arg(member.name),
        {psqlOn(context, member, QStringLiteral("postgres")).withInput((onlyBuiltIn + sql).toUtf8()).shownAs(set)}));
}

void storeOutputPlugins(const PlanContext &context, StepBuilder &step)
{
    const QString wanted = wantedOutputPlugins(context.project, context.facts);
    if (wanted.isEmpty() || wanted == storedOutputPlugins(context.facts))
        return;
    const YamlNode::Map parameters{{QStringLiteral("parameters"), YamlNode::Map{{outputPluginsParameter, wanted}}}};
    step.add(Act::always(PlanText::tr("Set output_plugin_libraries to %1 in the DCS").arg(wanted),
                         {patronictlCall(context.paths.patroniConfig(),
                                         {QStringLiteral("edit-config"), QStringLiteral("--apply"), QStringLiteral("-"),
                                          QStringLiteral("--force"), context.project.cluster})
                              .withInput(emitYaml(YamlNode::Map{{QStringLiteral("postgresql"), parameters}}))}));
}

} // namespace howdah
