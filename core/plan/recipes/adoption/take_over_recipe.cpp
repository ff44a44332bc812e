#include "core/base/task_table.h"
#include "core/plan/plan_text.h"
#include "core/plan/recipes/adoption/primary_configuration.h"
#include "core/plan/recipes/adoption/take_over.h"
#include "core/plan/recipes/pgbackrest/existing_pgbackrest.h"
#include "core/plan/recipes/postgres/role_sql.h"
#include "core/plan/recipes/recipes.h"

#include "core/project/required_secrets.h"
#include "core/render/text_template.h"
#include "core/resource/act.h"
#include "core/resource/files.h"
#include "core/tools/host_script.h"

#include <algorithm>

namespace howdah {

namespace {

using namespace std::chrono_literals;

Command takeOverScript(const PlanContext &context, const Host &host, const char *what)
{
    const std::vector<Host> &hosts = context.project.hosts;
    const auto standbys =
        std::count_if(hosts.begin(), hosts.end(), [](const Host &one) { return !one.adopt.isEmpty(); }) - 1;
    const QString staged = stagesBackupConfig(context, host) ? take_over::stagedBackupConfig : QLatin1String();
    return Command::script(hostScript("take_over.sh"),
                           {QLatin1String(what), host.adopt, context.dataDirectory(host),
                            context.platformOf(host).binDir, context.paths.patroniUnit(), context.paths.patroniConfig(),
                            take_over::state,
                            &host == context.leader ? QStringLiteral("primary") : QStringLiteral("standby"),
                            QString::number(standbys), staged});
}

Files wayBack(const PlanContext &context, const Host &host)
{
    TemplateValues values;
    values.text = {{QStringLiteral("cluster"), context.project.cluster},
                   {QStringLiteral("member"), host.name},
                   {QStringLiteral("old"), host.adopt},
                   {QStringLiteral("new"), context.dataDirectory(host)},
                   {QStringLiteral("bin"), context.platformOf(host).binDir},
                   {QStringLiteral("port"), QString::number(context.project.postgres.port)},
                   {QStringLiteral("state"), take_over::state},
                   {QStringLiteral("unverified"), take_over::unverified},
                   {QStringLiteral("functions"), hostScript("restore_originals.sh") + hostScript("safe_paths.sh")},
                   {QStringLiteral("in_use"), filesInUseAfterGiveBack(context, host).join(QLatin1Char(' '))},
                   {QStringLiteral("unit"), context.paths.patroniUnit()},
                   {QStringLiteral("config"), context.paths.patroniConfig()}};
    const QString root = QStringLiteral("root");
    return Files{
        {{take_over::giveBack, Secret(renderTemplate(QStringLiteral("give-back"), values)), root, root, 0755}}};
}

/// One that is there has this very password, or none: it is stored anew, as members log in with SCRAM.
void planRolesOfPatroni(const PlanContext &context, const Host &primary, const QStringList &checks, PlanBuilder &plan)
{
    StepBuilder step(stepId(primary, "roles"), context.factsOf(primary), PlanText::tr("Create missing Patroni roles"));
    step.needs(checks);
    const auto add = [&](const QString &role, const char *secret, const QString &rights) {
        const Secret password = context.inputs.secrets.value(QLatin1String(secret));
        step.add(Act::always(PlanText::tr("Create role %1 if it does not exist").arg(role),
                             {psqlOn(context, primary, QStringLiteral("postgres"))
                                  .withSecretInput(createRoleSql(context, role, password))
                                  .withSecretInput(setPasswordSql(context, role, password))
                                  .withInput(rights.toUtf8())
                                  .shownAs(QStringLiteral("CREATE ROLE %1 LOGIN PASSWORD …;\n%2").arg(role, rights))}));
    };
    add(QStringLiteral("replicator"), secret_name::replication,
        QStringLiteral("ALTER ROLE replicator LOGIN REPLICATION;\n"));
    add(QStringLiteral("rewinder"), secret_name::rewind, rewindGrants(QStringLiteral("rewinder")));
    plan.add(std::move(step));
}

/// Before the restart: Patroni starts the server as a standby, which would wait for a stanza that is not there.
void addStanza(const PlanContext &context, const Host &primary, StepBuilder &step)
{
    if (context.project.backup.type == RepositoryType::None)
        return;
    step.add(Act::always(
        PlanText::tr("Create stanza %1 in the repository").arg(context.project.cluster),
        {createStanza(context.project, {QStringLiteral("--config=") + take_over::stagedBackupConfig,
                                        QStringLiteral("--pg1-path=") + configuredOldData(context, primary)})}));
    const std::optional<ServerSettings> &settings = context.factsOf(primary).settings;
    if (settings && settings->inForce.value(QStringLiteral("archive_mode")).value != QLatin1String("off"))
        step.note(
            {{PlanText::tr(
                  "stops the existing WAL archiving on %1: older backups cannot be rolled forward past the adoption")
                  .arg(primary.name),
              PlanText::tr("to keep the existing archiving, remove the backup section from the project")}});
}

/// All that could fail or take long comes before the first client is interrupted.
QStringList beforeInterruption(const PlanContext &context)
{
    QStringList steps{stepId(*context.leader, "roles")};
    for (const Host &host : context.project.hosts) {
        steps << stepId(host, "firewall");
        if (host.has(Role::Etcd))
            steps << stepId(host, "etcd") << stepId(host, "etcd-health");
        if (host.has(Role::Postgres))
            steps << stepId(host, "patroni-files") << stepId(host, "requirements");
    }
    return steps;
}

std::vector<Note> listenNotes(const PlanContext &context, const Host &host)
{
    const HostFacts &facts = context.factsOf(host);
    if (!facts.settings || oldDataOf(context, host) == nullptr)
        return {};
    const QString before = facts.settings->inForce.value(QStringLiteral("listen_addresses")).value;
    const QString after = widerListenAddresses(context.project, host, facts, before);
    if (after.isEmpty())
        return {};
    return {
        {PlanText::tr("changes listen_addresses on %1 from '%2' to '%3'").arg(host.name, before, after),
         PlanText::tr("with postgres.listen: cluster, a member listens only on 127.0.0.1 and its cluster_address")}};
}

void planRename(const PlanContext &context, const Host &host, const QStringList &before, PlanBuilder &plan)
{
    StepBuilder step(stepId(host, "take-over"), context.factsOf(host), PlanText::tr("Adopt PostgreSQL"));
    step.needs(before);
    step.add(wayBack(context, host));
    if (&host == oldPrimary(context))
        addStanza(context, host, step);
    const QString data = context.dataDirectory(host);
    const QString shown =
        PlanText::tr("save the server's settings in %1\nif another Patroni manages the server: pause that "
                     "cluster\nCHECKPOINT; stop the server\nmv %2 %3\nwrite the settings to postgresql.base.conf in "
                     "that directory\nsystemctl enable --now %4\ndisable the old service at boot")
            .arg(take_over::state, host.adopt, data, context.paths.patroniUnit());
    step.add(Act::always(
        PlanText::tr("Stop the server, rename %1 to %2, and start the server under Patroni").arg(host.adopt, data),
        {takeOverScript(context, host, "do").detached(QStringLiteral("take-over")).within(2h).shownAs(shown)},
        {QStringLiteral("PostgreSQL")}));
    step.note({{PlanText::tr("disconnects all sessions on %1 and causes a few seconds of downtime").arg(host.name),
                advise(PlanText::tr("to undo the adoption at any step, run %1"),
                       {taskCommand(TaskId::GiveBack, "PROJECT")})}});
    step.note(listenNotes(context, host));
    step.note(replacedPgbackrestNotes(context, host));
    plan.add(std::move(step));
}

} // namespace

// Everything that can fail comes before the old server stops. Stopping it, renaming its data directory and starting Patroni are one detached
// command, and templates/give-back undoes it without Howdah. Another Patroni's cluster is paused, which makes it a primary with standbys. Its DCS
// is not joined, because it may be Consul, shared, or without TLS. The new etcd runs next to it (Project::etcdUnit), and the old one is the rollback.
void planTakeOver(const PlanContext &context, PlanBuilder &plan)
{
    if (!context.project.hasAdoptedHost() || context.leader == nullptr)
        return;
    const std::vector<const Host *> members = context.project.withRole(Role::Postgres);
    QStringList checks;
    for (const Host *host : members) {
        if (oldDataOf(context, *host) == nullptr)
            continue;
        StepBuilder step(stepId(*host, "old-server"), context.factsOf(*host),
                         PlanText::tr("Check the existing server"));
        sendPrimaryConfiguration(context, *host, step);
        step.add(Act::always(PlanText::tr("Verify that %1 can be adopted").arg(host->adopt),
                             {takeOverScript(context, *host, "check")
                                  .within(600s)
                                  .shownAs(PlanText::tr("run the checks of howdahctl adopt --check (read-only)"))}));
        checks << step.id();
        plan.add(std::move(step));
    }
    const Host &leader = *context.leader;
    if (&leader == oldPrimary(context) && !context.initialized)
        planRolesOfPatroni(context, leader, checks, plan);
    QStringList before = checks + beforeInterruption(context);
    if (awaitsTakeOver(context, leader))
        planRename(context, leader, before, plan);
    // One standby after another, and never before the primary: Patroni would promote it.
    before << stepId(leader, "patroni") << stepId(leader, "settings");
    for (const Host *host : members) {
        if (host == &leader || !awaitsTakeOver(context, *host))
            continue;
        planRename(context, *host, before, plan);
        before << stepId(*host, "patroni");
    }
}

} // namespace howdah
