#include "core/facts/postgres/output_plugins.h"
#include "core/facts/postgres/unmet_settings.h"
#include "core/plan/plan_text.h"
#include "core/plan/recipes/adoption/take_over.h"
#include "core/plan/recipes/postgres/allowed_plugins.h"
#include "core/plan/recipes/postgres/role_sql.h"
#include "core/plan/recipes/recipes.h"
#include "core/resource/act.h"

namespace howdah {

namespace {

Command resetSetting(const PlanContext &context, const Host &host, const QString &name)
{
    const QString reset = QStringLiteral("ALTER SYSTEM RESET %1").arg(name);
    return psqlOn(context, host, QStringLiteral("postgres"))
        .withInput((onlyBuiltIn + reset + QStringLiteral(";\nSELECT pg_reload_conf() \\gset\n")).toUtf8())
        .shownAs(reset);
}

} // namespace

void planOwnSettings(const PlanContext &context, PlanBuilder &plan)
{
    const QMap<QString, QString> wanted = wantedParameters(context);
    for (const Host *host : context.project.withRole(Role::Postgres)) {
        if (awaitsTakeOver(context, *host)) // that moves them to where Patroni has the last word
            continue;
        const HostFacts &facts = context.factsOf(*host);
        StepBuilder step(stepId(*host, "own-settings"), facts, PlanText::tr("Correct ALTER SYSTEM settings"));
        step.needs(stepId(*host, "patroni"));
        const bool setsPlugins = dropsOutputPlugins(context, *host);
        if (setsPlugins && !facts.settings)
            setOutputPluginsOn(context, *host, step);
        for (const UnmetSetting &setting : unmetSettings(wanted, facts)) {
            if (setsPlugins && setting.name == outputPluginsParameter) {
                setOutputPluginsOn(context, *host, step);
                continue;
            }
            if (setting.why != UnmetSetting::Why::Overridden)
                continue;
            const QString own = setting.next.isEmpty() ? setting.inForce : setting.next;
            step.add(Act::always(PlanText::tr("Reset %1, which is overridden to %2 on %3 (cluster value: %4)")
                                     .arg(setting.name, own, host->name, setting.wanted),
                                 {resetSetting(context, *host, setting.name)}));
        }
        plan.add(std::move(step));
    }
}

} // namespace howdah
