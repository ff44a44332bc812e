#include "core/plan/recipes/users/users_recipe.h"

#include "core/base/task_table.h"
#include "core/plan/plan_text.h"
#include "core/plan/recipes/adoption/take_over.h"
#include "core/plan/recipes/patroni/access_rules.h"
#include "core/plan/recipes/pooler/pooler_recipe.h"
#include "core/plan/recipes/postgres/role_sql.h"
#include "core/plan/recipes/users/access_changes.h"
#include "core/plan/restore/clone_recipe.h"
#include "core/plan/restore/start_from_backup.h"
#include "core/project/access/user_hba.h"
#include "core/project/access/users.h"
#include "core/project/availability/pooler.h"
#include "core/project/required_secrets.h"
#include "core/resource/act.h"
#include "core/secrets/stored_password.h"
#include "core/secrets/unknown_secrets.h"
#include "core/tools/host_program.h"
#include "core/tools/host_script.h"

#include <QJsonArray>
#include <QJsonDocument>

#include <algorithm>

namespace howdah {

namespace {

using namespace std::chrono_literals;

bool restoresData(const PlanContext &context)
{
    return startsFromBackup(context) || clonesSource(context);
}

Command applyAccess(const Project &project, const AccessState &state, const QJsonObject &verifiers)
{
    return accessProgram(project, "apply")
        .withInput(accessJson(state, false) + '\n')
        .withSecretInput(Secret(QJsonDocument(verifiers).toJson(QJsonDocument::Compact)))
        .whileAdvancing()
        .shownAs(PlanText::tr("create and alter roles, and grant and revoke their privileges"));
}

/// `server` is null if the deployment creates or restores the data.
void refuseUnfitRoles(const PlanContext &context, const PostgresFacts *server, const AccessState &applied,
                      const AccessState &wanted, PlanBuilder &plan)
{
    if (server == nullptr && restoresData(context))
        return;
    const PostgresFacts found = server != nullptr ? *server : PostgresFacts();
    for (const auto &[role, items] : wanted.roles.asKeyValueRange()) {
        const bool adopts = items.contains(QStringLiteral("adopt"));
        if (adopts && !found.roles.contains(role))
            plan.refuse(refusal("role-conflict",
                                PlanText::tr("role %1 cannot be adopted, because it does not exist").arg(role),
                                PlanText::tr("correct the name, or remove adopt from the user to create the role")));
        else if (!adopts && found.roles.contains(role) && !applied.roles.contains(role)
                 && !isOwner(context.project, role))
            plan.refuse(refusal(
                "role-conflict",
                PlanText::tr("role %1 already exists, and was not created as a user of this project").arg(role),
                items.contains(QStringLiteral("second-login"))
                    ? PlanText::tr("rename that role; the rotation needs its name")
                    : PlanText::tr(
                        "set adopt: true for the user to keep the role and its password, or choose another name")));
        for (const QString &superuser : found.rights.superusers) {
            if (items.contains(QStringLiteral("member:") + superuser))
                plan.refuse(refusal("role-conflict",
                                    PlanText::tr("%1 would become a member of the superuser %2").arg(role, superuser),
                                    PlanText::tr("run ALTER ROLE %1 NOSUPERUSER, or give the user other access")
                                        .arg(sqlIdentifier(superuser))));
        }
    }
}

/// Without its rules, a user could connect from anywhere. So it is removed before them.
void planUserRemoval(const PlanContext &context, const AccessState &applied, const AccessState &wanted,
                     PlanBuilder &plan)
{
    AccessState remaining{applied.roles};
    remaining.roles.removeIf([&](const auto &role) {
        const QString user = role.value().value(QStringLiteral("second-login"), role.key());
        const AccessItems items = applied.roles.value(user);
        const bool usesSecond = applied.roles.value(secondLogin(user)).contains(QStringLiteral("second-login"));
        return !wanted.roles.contains(user)
               && (usesSecond || items.contains(QStringLiteral("networks")) || items.contains(QStringLiteral("ldap")));
    });
    if (remaining.roles.size() == applied.roles.size())
        return;
    const Host &leader = *context.leader;
    StepBuilder step(stepId(leader, "users-remove"), context.factsOf(leader), PlanText::tr("Disable removed users"));
    step.needs(stepId(leader, "patroni"));
    step.add(Act::always(PlanText::tr("Disable removed users"), {applyAccess(context.project, remaining, {})}));
    plan.add(std::move(step));
}

/// Each Patroni writes pg_hba.conf in its next cycle. A user must not be enabled, or reported as ready, before that.
QStringList planRuleWaits(const PlanContext &context, PlanBuilder &plan)
{
    const QStringList wanted = hbaRules(context.project, context.facts);
    const QJsonObject config = context.factsOf(*context.leader).patroniConfig.value_or(QJsonObject());
    QStringList present = config[QLatin1String("postgresql")][QLatin1String("pg_hba")].toVariant().toStringList();
    if (present == wanted || std::ranges::none_of(present + wanted, isUserRule))
        return {};
    QStringList steps;
    for (const Host *member : context.project.withRole(Role::Postgres)) {
        if (!saysRunning(context.factsOf(*member)))
            continue;
        const int seconds = 3 * context.project.patroni.loopWait + 30;
        StepBuilder step(stepId(*member, "access-rules"), context.factsOf(*member),
                         PlanText::tr("Wait for the access rules"));
        step.needs({stepId(*context.leader, "settings"), stepId(*member, "patroni")});
        step.add(Act::always(PlanText::tr("Wait until Patroni has written pg_hba.conf"),
                             {Command::script(hostScript("await_access_rules.sh"),
                                              {context.dataDirectory(*member), QString::number(seconds)})
                                  .as(QStringLiteral("postgres"))
                                  .withInput(wanted.join(u'\n').toUtf8())
                                  .within(std::chrono::seconds(2 * seconds))
                                  .shownAs(PlanText::tr("compare pg_hba.conf with the project's rules"))}));
        steps << step.id();
        plan.add(std::move(step));
    }
    return steps;
}

void addUserChanges(const PlanContext &context, const AccessState &applied, const AccessState &wanted,
                    StepBuilder &step)
{
    QJsonObject verifiers;
    std::vector<Note> notes;
    QStringList returning = enabledOwners(context.project);
    returning.removeIf(
        [&](const QString &owner) { return applied.roles.value(owner).value(QStringLiteral("login")) != u"off"; });
    for (const QString &login : passwordLogins(context.project) + returning) {
        if (applied.roles.value(login).value(QStringLiteral("login")) == u"on")
            continue;
        const QString name = loginSecret(context.project, login);
        if (const Secret password = context.inputs.secrets.value(name); !password.isEmpty())
            verifiers.insert(login, QString::fromUtf8(passwordToStore(password, ownSalt(context, login)).reveal()));
        else if (isUnknown(context.inputs.secrets, name) && !startsFromBackup(context))
            notes.push_back(
                {PlanText::tr("creates role %1 without a password, because its password is unknown").arg(login),
                 advise(PlanText::tr("the role cannot log in until you run %1"),
                        {taskCommand(TaskId::Rotate, "PROJECT %1", name)})});
    }
    step.add(Act::always(restoresData(context)
                             ? PlanText::tr("Replace the users and access in the backup with those of the project")
                             : PlanText::tr("Set up users and access"),
                         {applyAccess(context.project, wanted, verifiers)}));
    step.note(notes);
}

/// A pooler would go on using server connections from before the change, also for new clients.
void planSessions(const PlanContext &context, const AccessState &applied, PlanBuilder &plan)
{
    const Project &project = context.project;
    const AccessChanges changes = accessChanges(context);
    const bool reconnects = changes.outdatesSessions && hasPooler(project);
    QStringList memberSteps;
    for (const Host *member : project.withRole(Role::Postgres)) {
        const PostgresFacts *server = context.factsOf(*member).postgres.found();
        QStringList logins = server != nullptr ? server->disabledSessions : QStringList(); // after an interruption
        logins.removeIf(
            [&](const QString &login) { return applied.roles.value(login).value(QStringLiteral("login")) != u"off"; });
        logins += changes.disconnected;
        logins.removeDuplicates();
        if (server == nullptr || (logins.isEmpty() && !reconnects))
            continue;
        const QString title = logins.isEmpty()
                                  ? PlanText::tr("Wait until the member has the new privileges")
                                  : PlanText::tr("Terminate the sessions of %1").arg(logins.join(QStringLiteral(", ")));
        StepBuilder step(stepId(*member, "user-sessions"), context.factsOf(*member), title);
        step.needs({stepId(*context.leader, "users"), stepId(*member, "patroni")});
        step.add(Act::always(title, {accessProgram(project, "disconnect", logins).within(10min).shownAs(title)}));
        memberSteps << step.id();
        plan.add(std::move(step));
    }
    for (const Host *balancer : reconnects ? project.withRole(Role::Haproxy) : std::vector<const Host *>()) {
        const QString title = PlanText::tr("Renew the pooler's server connections");
        StepBuilder step(stepId(*balancer, "user-pools"), context.factsOf(*balancer), title);
        step.needs(memberSteps + QStringList{stepId(*balancer, "pooler")});
        step.add(Act::always(title, {reconnectPoolers(project)}));
        plan.add(std::move(step));
    }
}

} // namespace

Command accessProgram(const Project &project, const char *mode, const QStringList &names)
{
    return hostProgram("access.main",
                       {{QStringLiteral("mode"), QLatin1String(mode)},
                        {QStringLiteral("names"), QJsonArray::fromStringList(names)},
                        {QStringLiteral("port"), project.postgres.port},
                        {QStringLiteral("copy"), QString()},
                        {QStringLiteral("bin"), project.packages.repository.binDir},
                        {QStringLiteral("live_socket"), QStringLiteral("/var/run/postgresql")},
                        {QStringLiteral("patroni_config"), ClusterPaths(project.cluster).patroniConfig()}});
}

Files accessStateFiles(const PlanContext &context, const Host &member)
{
    const AccessState wanted = wantedAccess(context.project);
    const QString path = accessStateFile(context.project.cluster);
    const auto hasRecord = [](const HostFacts &host) {
        return host.postgres.found() != nullptr && !host.postgres.found()->accessRecord.isEmpty();
    };
    if (isApplied({}, wanted) && context.factsOf(member).file(path).kind == FileKind::Absent && !restoresData(context)
        && std::ranges::none_of(context.facts, hasRecord))
        return {};
    return {{{path, Secret(accessJson(wanted, true)), QStringLiteral("root"), QStringLiteral("postgres"), 0640}}};
}

QStringList enabledByHowdah(const PostgresFacts &server)
{
    AccessState applied = appliedAccess(server).value_or(AccessState());
    applied.roles.removeIf([](const auto &role) { return role.value().value(QStringLiteral("login")) != u"on"; });
    return applied.roles.keys();
}

void planUsers(const PlanContext &context, PlanBuilder &plan)
{
    if (context.leader == nullptr)
        return;
    const Host &leader = *context.leader;
    const HostFacts &facts = context.factsOf(leader);
    const PostgresFacts *server = facts.postgres.found();
    // The next plan sees what cannot be read now.
    if (server != nullptr ? server->inRecovery
                          : context.initialized || isAdopted(context.project) || !facts.postgres.isAbsent())
        return;
    const Result<AccessState> applied = server != nullptr ? appliedAccess(*server) : AccessState();
    if (!applied) {
        plan.refuse(applied.error());
        return;
    }
    const AccessState wanted = wantedAccess(context.project);
    refuseUnfitRoles(context, server, *applied, wanted, plan);
    planUserRemoval(context, *applied, wanted, plan);
    StepBuilder step(stepId(leader, "users"), facts, PlanText::tr("Set up users and access"));
    step.needs({stepId(leader, "databases"), stepId(leader, "passwords"), stepId(leader, "users-remove")});
    step.needs(planRuleWaits(context, plan));
    if (std::ranges::any_of(hbaRules(context.project, context.facts), isUserRule)) {
        for (const Host *balancer : context.project.withRole(Role::Haproxy))
            step.needs(stepId(*balancer, "pooler"));
    }
    if (!isApplied(*applied, wanted) || restoresData(context))
        addUserChanges(context, *applied, wanted, step);
    if (server != nullptr && !isApplied(*applied, wanted))
        plan.addTrial({leader.name, accessProgram(context.project, "try").withInput(accessJson(wanted, false))});
    plan.add(std::move(step));
    planSessions(context, *applied, plan);
}

} // namespace howdah
