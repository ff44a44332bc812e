#include "core/plan/plan_text.h"
#include "core/plan/recipes/recipes.h"
#include "core/plan/recipes/take_over.h"
#include "core/resource/act.h"

#include <algorithm>

namespace howdah {

namespace {

constexpr QLatin1String librariesKey("shared_preload_libraries");

QStringList listOf(const QString &libraries)
{
    QStringList names;
    for (const QString &name : libraries.split(QLatin1Char(','), Qt::SkipEmptyParts))
        names << name.trimmed();
    return names;
}

/// What the member's server has yet to load. Of one that does not tell, nothing is known.
QStringList missingOn(const HostFacts &facts, const QString &wanted)
{
    QStringList missing;
    if (!facts.settings || !facts.settings->inForce.contains(librariesKey))
        return missing;
    const QStringList loaded = listOf(facts.settings->inForce[librariesKey].value);
    for (const QString &library : listOf(wanted)) {
        if (!loaded.contains(library))
            missing << library;
    }
    return missing;
}

/// Patroni reads the configuration every loop_wait seconds, and has it written for PostgreSQL then. patronictl ends well also where the restart
/// did not.
constexpr auto restartScript = R"sh(wanted=$1 psql=$2 port=$3 config=$4 cluster=$5 member=$6 seconds=$7
ask() { PGOPTIONS='-c search_path=pg_catalog' "$psql" -XAtq -h /var/run/postgresql -p "$port" -d postgres -c "$1"; }
until ask "SELECT setting FROM pg_file_settings WHERE name = 'shared_preload_libraries' ORDER BY seqno DESC LIMIT 1" | grep -qxF -e "$wanted"; do
    seconds=$((seconds - 1))
    if [ "$seconds" -le 0 ]; then
        echo "Patroni has not told PostgreSQL on $member to load $wanted" >&2
        exit 1
    fi
    sleep 1
done
timeout 300 patronictl -c "$config" restart "$cluster" "$member" --force
ask 'SHOW shared_preload_libraries' | grep -qxF -e "$wanted" || {
    echo "PostgreSQL on $member was not restarted" >&2
    exit 1
}
)sh";

Command restartMember(const PlanContext &context, const Host &host, const QString &wanted)
{
    return Command::script(QString::fromLatin1(restartScript),
                           {wanted, context.platformOf(host).binDir + QStringLiteral("/psql"),
                            QString::number(context.project.postgres.port), context.paths.patroniConfig(),
                            context.project.cluster, host.name, QString::number(context.project.patroni.loopWait + 30)})
        .as(QStringLiteral("postgres"))
        .within(std::chrono::seconds(context.project.patroni.loopWait + 400))
        .shownAs(PlanText::tr("patronictl restart %1 %2, when Patroni has read the new libraries")
                     .arg(context.project.cluster, host.name));
}

} // namespace

void planLibraries(const PlanContext &context, PlanBuilder &plan)
{
    if (context.leader == nullptr || !context.initialized || nobodyLeads(context))
        return;
    const QString wanted = wantedParameters(context).value(librariesKey);
    std::vector<const Host *> members = context.project.withRole(Role::Postgres);
    std::stable_partition(members.begin(), members.end(), [&](const Host *host) { return host != context.leader; });
    QStringList before{stepId(*context.leader, "settings")};
    for (const Host *host : members) {
        const HostFacts &facts = context.factsOf(*host);
        const QStringList missing = missingOn(facts, wanted);
        if (missing.isEmpty() || awaitsTakeOver(context, *host))
            continue;
        StepBuilder step(stepId(*host, "libraries"), facts, PlanText::tr("Restart PostgreSQL for new libraries"));
        step.needs(before);
        step.needs({stepId(*host, "patroni"), stepId(*host, "own-settings")});
        step.add(Act{PlanText::tr("Load %1").arg(missing.join(QStringLiteral(", "))),
                     [](const HostFacts &) { return false; },
                     {restartMember(context, *host, wanted)},
                     {},
                     {QStringLiteral("PostgreSQL")}});
        before = QStringList{step.id()}; // one after another, and the leader last
        plan.add(std::move(step));
    }
}

} // namespace howdah
