#include "app/howdahctl/commands/extract_options.h"

#include "app/howdahctl/output/json_result.h"
#include "app/howdahctl/terminal/console.h"
#include "app/howdahctl/workflow_command.h"

#include "core/workflow/restore/recover/recovery_json.h"
#include "core/workflow/restore/table/extract_workflow.h"

namespace howdah::ctl {

void ExtractOptions::addTo(CLI::App *restore, Arguments &arguments)
{
    databaseOption_ = arguments
                          .text(restore, "--database", database_,
                                "Recover only this database, or one of its tables, without downtime", databaseKind)
                          ->excludes("--only-copy", "--in-place");
    tableOption_ =
        arguments.text(restore, "--table", table_, "Recover only this table (SCHEMA.NAME, quoted as in SQL)")
            ->needs(databaseOption_);
    CLI::Option *as =
        arguments.text(restore, "--as", newName_, "Load the table or database into the cluster under this unused name")
            ->needs(databaseOption_);
    arguments
        .text(restore, "--dump", file_, "Save the table or database to this new file on this computer, for pg_restore",
              fileKind)
        ->needs(databaseOption_)
        ->excludes(as);
}

int ExtractOptions::run(const CommonOptions &common, const RestoreOrder &restore) const
{
    if (tableOption_->count() > 0 && table_.isEmpty()) // an unset shell variable must not select the whole database
        return report({ErrorKind::Usage, QStringLiteral("--table requires a name"), {}, {}});
    const bool keepsName = restore.target.kind == TargetKind::BeforeDrop && newName_.isEmpty() && file_.isEmpty();
    if (newName_.isEmpty() && file_.isEmpty() && !keepsName)
        return report({ErrorKind::Usage, QStringLiteral("--database requires --as NEW_NAME or --dump FILE"), {}, {}});
    const Result<ExtractOrder> order = readExtractOrder(database_, table_, keepsName ? table_ : newName_, file_);
    if (!order)
        return report(order.error());
    const Result<Session> session = Session::open(common, Purpose::Tend, false);
    if (!session)
        return report(session.error());

    ExtractWorkflow workflow(restore, *order);
    QJsonObject json;
    const auto finish = [&](int code) {
        if (common.json)
            setJsonResult(json);
        return code;
    };
    const auto preview = [&](const Prepared &prepared) -> std::optional<int> {
        json.insert(QStringLiteral("picture"), howdah::toJson(workflow.picture(prepared)));
        if (!prepared.plan.blocked.empty())
            return finish(report(prepared.plan.blocked.front()));
        tellForecast(prepared);
        return std::nullopt;
    };
    const auto conclude = [&](const Prepared &prepared, const Outcome &outcome) {
        const std::optional<ExtractReport> &result = workflow.result();
        json.insert(QStringLiteral("extracted"), result ? QJsonValue(howdah::toJson(*order, *result)) : QJsonValue());
        return finish(common.json && !outcome.error ? Success : printSummary(prepared, outcome));
    };
    return runWorkflowCommand(*session, workflow, {preview, conclude, [&] { return finish(Pending); }});
}

} // namespace howdah::ctl
