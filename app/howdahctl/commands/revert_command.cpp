#include "app/howdahctl/commands/revert_command.h"

#include "app/howdahctl/exit_code.h"
#include "app/howdahctl/output/json_result.h"
#include "app/howdahctl/output/revision_text.h"
#include "app/howdahctl/project_edit.h"
#include "app/howdahctl/terminal/console.h"
#include "core/project/file/project_file.h"
#include "core/workflow/pull/deployment_history.h"

namespace howdah::ctl {

namespace {

Result<DeploymentHistory> deploymentHistoryOf(const Session &session, const Transports &known = {})
{
    const CommonOptions &common = session.common();
    return readDeploymentHistory(session.project(), common.projectFile, session.connect(), common.knownHostsFile,
                                 session.stop(), known);
}

/// Unlike the session, it fails on lines that are not understood, which saving would lose.
Result<Revert> revertOfFile(const Session &session, int revision, const QString &setting)
{
    const CommonOptions &common = session.common();
    if (const Result<Project> whole = loadProject(common.projectFile); !whole)
        return fail(whole.error());
    if (const Result<> writable = common.dryRun ? Result<>() : requireWritableProject(common.projectFile); !writable)
        return fail(writable.error());
    const Result<DeploymentHistory> history = deploymentHistoryOf(session);
    return history ? history->revertTo(revision, session.project(), setting) : fail(history.error());
}

} // namespace

std::optional<int> prepareRevert(Session &session, int revision, const QString &setting,
                                 std::function<Result<>()> &save)
{
    const Result<Revert> revert = revertOfFile(session, revision, setting);
    if (!revert)
        return report(revert.error());
    addJsonField(QStringLiteral("revert"), revertJson(*revert));
    tell(revertText(*revert));
    if (revert->changes.empty()) {
        setJsonResult({{QStringLiteral("done"), true}, {QStringLiteral("planned_steps"), 0}});
        return Success;
    }
    save = [file = session.common().projectFile, before = session.project(), revert = *revert] {
        const auto replace = [&](const Project &present) -> Result<Project> {
            if (present == before)
                return revert.project;
            return fail(ErrorKind::Usage, QStringLiteral("%1 was edited after the revert was planned").arg(file),
                        QStringLiteral("run the command again; nothing was changed"));
        };
        return revert.project == before ? Result<>() : editProjectFile(file, replace, !revert.replacedEdits.empty());
    };
    const Result<> valid = session.revertProject(revert->project, revert->revertedDigest);
    return valid ? std::nullopt : std::optional(report(valid.error()));
}

int showRevisions(const CommonOptions &common)
{
    const Result<Session> session = Session::open(common, Purpose::Tend, false);
    const Result<DeploymentHistory> history = session ? deploymentHistoryOf(*session) : fail(session.error());
    if (!history)
        return report(history.error());
    for (const Error &error : history->failures)
        tell(QStringLiteral("howdahctl: %1").arg(error.what));
    if (common.json)
        setJsonResult(revisionsJson(history->record));
    else
        print(revisionsText(history->record));
    return history->problem ? report(*history->problem) : Success;
}

void printRevisions(const Session &session, const Transports &known)
{
    const Result<DeploymentHistory> history = deploymentHistoryOf(session, known);
    if (history)
        print(revisionsText(history->record) + u'\n');
    if (const std::optional<Error> error = history ? history->problem : history.error();
        error && error->code == ErrorCode::unusableRecord)
        tell(QStringLiteral("howdahctl: %1").arg(error->what));
}

} // namespace howdah::ctl
