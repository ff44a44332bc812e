#include "app/howdahctl/commands/migrate_command.h"

#include "app/howdahctl/output/json_result.h"
#include "app/howdahctl/terminal/console.h"
#include "app/howdahctl/terminal/terminal_interaction.h"
#include "app/howdahctl/workflow_command.h"

#include "core/workflow/migrate/migration_workflow.h"

#include <algorithm>

namespace howdah::ctl {

namespace {

int showMigration(const Session &session)
{
    const Result<Survey> found = requireAnyHost(session.project(), session.look());
    if (!found)
        return report(found.error());
    const std::optional<MigrationStatus> migration = migrationOf(found->facts);
    if (session.common().json)
        setJsonResult({{QStringLiteral("migration"), migrationJson(migration)}});
    else
        print(migration ? QStringList{migrationText(*migration), migration->error}.join(u'\n').trimmed()
                        : QStringLiteral("No migration has begun."));
    return Success;
}

/// An empty password suits a source that asks for none.
Result<Secret> passwordOfSource(const Session &session, const MigrationOrder &order)
{
    if (const Result<QJsonObject> request = migrationRequest(session.project(), order);
        !request && !order.source.isEmpty())
        return fail(request.error());
    const Secrets stored = session.knownSecrets().value_or(Secrets());
    if (stored.contains(sourcePasswordSecret))
        return stored.value(sourcePasswordSecret);
    const std::optional<Secret> typed = session.common().noInput
                                            ? std::nullopt
                                            : promptSecret(QStringLiteral("Password of the source"), session.stop());
    if (!typed)
        return fail(
            refusal("secret-missing", QStringLiteral("the password of the source is missing"),
                    QStringLiteral("Enter it at a terminal, or store it as the secret %1.").arg(sourcePasswordSecret)));
    return *typed;
}

int runMigration(const Session &session, const MigrationOrder &order)
{
    MigrationWorkflow workflow(order);
    const bool isJson = session.common().json;
    const auto preview = [&](const Prepared &prepared) -> std::optional<int> {
        if (prepared.plan.blocked.empty()) {
            tellForecast(prepared);
            return std::nullopt;
        }
        if (isJson)
            setJsonResult(migrationResultJson(workflow.inspection().findings, workflow.inspection().report, false));
        return report(prepared.forecast.refused.value_or(prepared.plan.blocked.front()));
    };
    const auto conclude = [&](const Prepared &prepared, const Outcome &outcome) {
        if (!outcome.error && order.action == MigrationOrder::Action::Start)
            tell(QStringLiteral("To move the applications, run howdahctl migrate %1 cutover.")
                     .arg(session.common().projectFile));
        if (!isJson)
            return printSummary(prepared, outcome);
        setJsonResult(migrationResultJson(workflow.inspection().findings, workflow.result(), !outcome.error));
        return outcome.error ? report(*outcome.error) : int{Success};
    };
    return runWorkflowCommand(
        session, workflow,
        {.preview = preview, .conclude = conclude, .asks = order.action != MigrationOrder::Action::Trial});
}

} // namespace

MigrateCommand::MigrateCommand(CLI::App &app, Arguments &arguments, CommonOptions &common, int &code) : common_(common)
{
    CLI::App *migrate = app.add_subcommand("migrate", "Move databases from another PostgreSQL server into the cluster");
    arguments.commonWithOutput(migrate, common);
    arguments.text(migrate, "action", action_, "What to do")
        ->check(CLI::IsMember({"check", "start", "status", "cutover", "abort"}))
        ->required();
    arguments.text(migrate, "--source", order_.source,
                   "check, start: connection string of the source, without its password");
    migrate
        ->add_option("--database", databases_,
                     "NAME or NAME=NEW-NAME; can be repeated (default: that of --source, or all)")
        ->allow_extra_args(false)
        ->needs("--source");
    migrate->add_flag("--online", order_.isOnline, "Use logical replication, for a short downtime")->needs("--source");
    migrate->add_option("--jobs", order_.jobs, "Parallel jobs (default: 4)")
        ->check(CLI::Range(1, 64))
        ->needs("--source");
    arguments.text(migrate, "--owner", order_.owner, "Role that gets the databases and their owners' objects")
        ->needs("--source");
    migrate->add_option("--accept", accepted_, "ID of a difference to accept; can be repeated")
        ->allow_extra_args(false)
        ->delimiter(',');
    migrate->add_flag("--new-password", hasNewPassword_, "Replace the source's password that the members have")
        ->excludes("--source");
    migrate->add_flag("--replace", order_.replaces, "start: discard the copy, and copy again");
    arguments.text(migrate, "--compare", comparison_, "cutover: compare all rows (default), or only their number")
        ->check(CLI::IsMember({"rows", "counts"}));
    migrate->add_flag("--writers-stopped", order_.writersStopped,
                      "cutover: you have stopped the writers that cannot be locked out");
    migrate->add_flag("--without-source", order_.withoutSource, "abort, or a cutover's cleanup: the source is gone");
    migrate->add_flag("-y,--yes", common.assumeYes, "Do not ask for confirmation");
    arguments.text(migrate, "--confirm", common.confirm, "Cluster name; confirms a cutover, or the removal of a copy",
                   clusterKind);
    arguments.workflow(migrate, common);
    migrate->footer("The source's password is asked for, unless it is stored as the secret migration/source-password.");
    migrate->callback([this, &code] { code = run(); });
}

int MigrateCommand::run()
{
    const qsizetype action = QStringLiteral("check start cutover abort").split(u' ').indexOf(action_);
    if (!order_.source.isEmpty() && action != 0 && action != 1)
        return report({ErrorKind::Usage, QStringLiteral("--source applies only to check and start"), {}, {}});
    const Result<Session> session = Session::open(common_, Purpose::Tend, false);
    if (!session)
        return report(session.error());
    if (action < 0)
        return showMigration(*session);
    order_.action = static_cast<MigrationOrder::Action>(action);
    order_.comparesRows = comparison_ != u"counts";
    std::ranges::transform(databases_, std::back_inserter(order_.databases), QString::fromStdString);
    std::ranges::transform(accepted_, std::back_inserter(order_.accepted), QString::fromStdString);
    const Result<Secret> password =
        order_.source.isEmpty() && !hasNewPassword_ ? Secret() : passwordOfSource(*session, order_);
    if (!password)
        return report(password.error());
    order_.password = *password;
    return runMigration(*session, order_);
}

} // namespace howdah::ctl
