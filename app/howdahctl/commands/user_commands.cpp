#include "app/howdahctl/commands/user_commands.h"

#include "app/howdahctl/commands/asked_cluster.h"
#include "app/howdahctl/output/json_result.h"
#include "app/howdahctl/output/users_text.h"
#include "app/howdahctl/project_edit.h"
#include "app/howdahctl/terminal/console.h"
#include "app/howdahctl/workflow_command.h"

#include "core/project/access/users.h"
#include "core/project/network_address.h"
#include "core/project/validation.h"
#include "core/workflow/users/repair_access_workflow.h"
#include "core/workflow/users/unmanaged.h"
#include "core/workflow/users/users_json.h"

#include <algorithm>

namespace howdah::ctl {

namespace {

int reportUnreadHosts(const AccessReport &access)
{
    int code = Success;
    for (const Error &failure : access.failures)
        code = report(failure);
    return code;
}

int runUsers(const CommonOptions &common, bool showsRules)
{
    const Result<Asked> asked = askCluster(common);
    if (!asked)
        return report(asked.error());
    const Project &project = asked->session.project();
    const AccessReport access = readAccessReport(project, asked->found, asked->session.stop());
    if (common.json)
        setJsonResult(usersJson(project, access));
    else
        print(showsRules ? rulesText(access) : usersText(project, access));
    return reportUnreadHosts(access);
}

int runRepair(const CommonOptions &common, const QString &subject)
{
    const Result<Session> session = Session::open(common, Purpose::Tend, false);
    if (!session)
        return report(session.error());
    RepairAccessWorkflow workflow(subject);
    const auto preview = [](const Prepared &prepared) -> std::optional<int> {
        if (!prepared.plan.blocked.empty())
            return report(prepared.plan.blocked.front());
        tellForecast(prepared);
        return std::nullopt;
    };
    return runWorkflowCommand(*session, workflow,
                              {.preview = preview, .conclude = [&](const Prepared &prepared, const Outcome &outcome) {
                                   if (!common.json)
                                       return printSummary(prepared, outcome);
                                   setJsonResult({{QStringLiteral("done"), !outcome.error}});
                                   return outcome.error ? report(*outcome.error) : int{Success};
                               }});
}

Result<> adopt(const Session &session, const std::vector<Unmanaged> &items)
{
    Result<Secrets> secrets = session.secrets()->load(session.project().id);
    if (!secrets)
        return fail(secrets.error());
    for (const Unmanaged &item : items)
        keepOwnerPassword(session.project(), item, *secrets);
    if (const Result<> stored = session.secrets()->store(session.project().id, *secrets); !stored)
        return stored;
    return editProjectFile(session.common().projectFile, [&](Project project) -> Result<Project> {
        for (const Unmanaged &item : items)
            addToProject(project, item);
        for (const Finding &finding : validate(project)) {
            if (finding.severity == Severity::Problem)
                return fail(Error{ErrorKind::Usage, finding.text, finding.hint, {}});
        }
        return project;
    });
}

/// Without a name, it adds all databases.
int runAdopt(const CommonOptions &common, const QString &name)
{
    const Result<Asked> asked = askCluster(common);
    if (!asked)
        return report(asked.error());
    const Project &project = asked->session.project();
    const AccessReport access = readAccessReport(project, asked->found, asked->session.stop());
    std::vector<Unmanaged> items = unmanagedIn(project, access);
    std::erase_if(items,
                  [&](const Unmanaged &item) { return name.isEmpty() ? item.owner.isEmpty() : item.name != name; });
    if (items.empty())
        return access.logins
                   ? report(refusal("nothing-to-do",
                                    QStringLiteral("the cluster has no such database or login that the project lacks"),
                                    QStringLiteral("list them with howdahctl users PROJECT")))
                   : report(refusal("no-leader", QStringLiteral("the leader did not answer"),
                                    QStringLiteral("find the cause with howdahctl status")));
    if (const Result<> adopted = adopt(asked->session, items); !adopted)
        return report(adopted.error());
    for (const Unmanaged &item : items)
        tell(QStringLiteral("Added %1 to the project. Deploy to apply the project to it.").arg(item.name));
    if (common.json)
        setJsonResult({{QStringLiteral("done"), true}});
    return Success;
}

int runReach(const CommonOptions &common, const QString &login, const QString &database, const QString &addressText)
{
    const std::optional<QHostAddress> address = parseIpAddress(addressText);
    if (!address)
        return report({ErrorKind::Usage,
                       QStringLiteral("\"%1\" is not an IP address").arg(addressText),
                       QStringLiteral("give the client's address as the cluster's hosts see it, such as 10.1.0.31"),
                       {}});
    const Result<Asked> asked = askCluster(common);
    if (!asked)
        return report(asked.error());
    const Project &project = asked->session.project();
    const AccessReport access = readAccessReport(project, asked->found, asked->session.stop(), database);
    const std::vector<PortAnswer> answers =
        answerReach(project, asked->found.facts, access, {login, database, *address});
    if (common.json)
        setJsonResult(reachJson(answers));
    else
        print(reachText(answers));
    return reportUnreadHosts(access);
}

Result<> requireUnused(const Session &session, const QString &login)
{
    const Result<Survey> found = session.look();
    if (!found)
        return fail(found.error());
    const AccessReport access = readAccessReport(session.project(), *found, session.stop());
    if (!access.failures.isEmpty())
        return fail(access.failures.first());
    if (const QStringList lines = sessionLines(session.project(), access, login); !lines.isEmpty())
        return fail(refusal("login-in-use", QStringLiteral("login %1 still has sessions").arg(login),
                            QStringLiteral("move these clients to the new login, or add --terminate"),
                            lines.join(u'\n')));
    return {};
}

Result<Project> withUser(Project project, const DatabaseUser &user)
{
    if (const Result<DatabaseUser> known = requireUser(project, user.name); !known)
        return fail(known.error());
    storeRotation(project, user);
    return project;
}

} // namespace

UserCommands::UserCommands(CLI::App &app, Arguments &arguments, CommonOptions &common, int &code)
{
    CLI::App *users =
        app.add_subcommand("users", "Show the users, their sessions, and privileges that were changed by hand");
    arguments.commonWithOutput(users, common);
    users->add_flag("--rules", showsRules_, "Show the rules of pg_hba.conf and of the pooler instead");
    arguments.text(users, "--repair", repaired_, "Set again what Howdah has set on this role or database")
        ->excludes("--rules");
    const CLI::Option *adopts =
        arguments
            .text(users, "--adopt", adopted_, "Add this database or login to the project (default: all databases)")
            ->expected(0, 1)
            ->excludes("--rules", "--repair");
    users->add_flag("-y,--yes", common.assumeYes, "Do not ask for confirmation");
    arguments.workflow(users, common);
    users->footer("To add, change or remove a user, edit postgres.users in the project and deploy.");
    users->callback([&, adopts] {
        code = adopts->count() > 0   ? runAdopt(common, adopted_)
               : repaired_.isEmpty() ? runUsers(common, showsRules_)
                                     : runRepair(common, repaired_);
    });

    CLI::App *reach = app.add_subcommand("reach", "Show on which ports a login can reach a database from an address");
    arguments.commonWithOutput(reach, common);
    arguments.text(reach, "login", login_, "Role that logs in")->required();
    arguments.text(reach, "database", database_, "Database name", databaseKind)->required();
    arguments.text(reach, "address", address_, "IP address of the client")->required();
    reach->callback([&] { code = runReach(common, login_, database_, address_); });
}

Result<QString> prepareUserRotation(Session &session, const DeployOptions &options, SecretChanges &changes)
{
    const QString file = session.common().projectFile;
    Result<DatabaseUser> user = requireUser(session.project(), options.user);
    if (!user)
        return fail(user.error());
    const DatabaseUser before = *user;
    if (options.finish)
        user->rotating = false;
    Result<> possible = options.finish ? Result<>() : startRotation(*user);
    if (possible && options.finish && !options.terminate)
        possible = requireUnused(session, otherLogin(*user));
    if (possible && *user != before)
        possible = requireWritableProject(file);
    if (!possible)
        return fail(possible.error());
    if (*user != before) {
        session.replaceProject(withUser(session.project(), *user).value_or(session.project()));
        changes.saveProject = [file, edited = *user] {
            return editProjectFile(file, [&](const Project &project) { return withUser(project, edited); });
        };
        if (!options.finish) // a colleague's secrets may still have the password that this login had before
            changes.rotate << loginSecret(session.project(), currentLogin(*user));
    }
    if (options.finish)
        return QStringLiteral("User %1 now has only the login %2.").arg(user->name, currentLogin(*user));
    return QStringLiteral("Both logins work. Move the applications from %1 to %2 and its password:\n"
                          "  howdahctl connect %3 --user %4 --for uri --with-password\n"
                          "Then disable %1:\n  howdahctl rotate %3 --user %4 --finish")
        .arg(otherLogin(*user), currentLogin(*user), shellQuoted(file), shellQuoted(user->name));
}

} // namespace howdah::ctl
