#include "core/plan/recipes/adoption/primary_configuration.h"

#include "core/plan/plan_text.h"
#include "core/plan/recipes/adoption/take_over.h"
#include "core/resource/act.h"
#include "core/tools/host_script.h"

namespace howdah {

namespace {

QString adoptionStateFile(const char *name)
{
    return take_over::state + QLatin1Char('/') + QLatin1String(name);
}

struct PrimaryConfiguration {
    Secret settings;
    Secret ident;
};

/// Once the primary is adopted, its server also reports Patroni's settings and may be down, so the files that were saved are preferred.
std::optional<PrimaryConfiguration> primaryConfiguration(const PlanContext &context)
{
    const bool isSaved = oldPrimary(context) == nullptr;
    for (const HostFacts &facts : context.facts) {
        const std::optional<Secret> &role = facts.file(take_over::role).content;
        const std::optional<Secret> &settings = facts.file(adoptionStateFile("settings")).content;
        if (isSaved && role && role->reveal().trimmed() == "primary" && settings)
            return PrimaryConfiguration{*settings, facts.file(adoptionStateFile("ident")).content.value_or(Secret())};
    }
    const std::optional<MemberFacts> &leader = context.factsOf(*context.leader).member;
    if (!leader || !leader->baseSettings)
        return std::nullopt;
    return PrimaryConfiguration{*leader->baseSettings, leader->identFile};
}

Command storeConfiguration(const char *name, const Secret &content)
{
    const QString path = adoptionStateFile(name);
    return Command::script(hostScript("store_configuration.sh"), {path, QString::number(content.reveal().size())})
        .withSecretInput(content)
        .shownAs(PlanText::tr("write %1").arg(path));
}

} // namespace

void askForSavedConfiguration(FactRequest &request)
{
    request.files << adoptionStateFile("settings") << adoptionStateFile("ident");
}

void sendPrimaryConfiguration(const PlanContext &context, const Host &standby, StepBuilder &step)
{
    const std::optional<PrimaryConfiguration> primary = primaryConfiguration(context);
    if (&standby == context.leader || !primary)
        return;
    step.add(Act::always(
        PlanText::tr("Store the primary's settings and pg_ident.conf, which replace those on %1").arg(standby.name),
        {storeConfiguration("primary-ident", primary->ident),
         storeConfiguration("primary-settings", primary->settings)}));
}

} // namespace howdah
