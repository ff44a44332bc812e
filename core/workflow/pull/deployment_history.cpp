#include "core/workflow/pull/deployment_history.h"

#include "core/record/local_origin.h"
#include "core/workflow/cluster_session.h"
#include "core/workflow/pull/pulled_files.h"
#include "core/workflow/workflow_text.h"

namespace howdah {

Result<Revert> DeploymentHistory::revertTo(int revision, const Project &project, const QString &setting) const
{
    return problem ? fail(*problem) : planRevert(record, revision, project, origin, contents, setting);
}

Result<DeploymentHistory> readDeploymentHistory(const Project &project, const QString &file,
                                                const TransportFactory &connect, const QString &knownHostsFile,
                                                const std::stop_token &stop, const Transports &known)
{
    Project members = project;
    std::erase_if(members.hosts, [](const Host &host) { return !host.has(Role::Postgres); });
    const auto onlyRecord = [](const Project &asked, const Host &) {
        FactRequest request;
        request.files << recordFile(asked.cluster);
        return request;
    };
    const SurveyOptions options{.knownHostsFile = knownHostsFile, .request = onlyRecord, .timeSync = false};
    const Result<Survey> found = requireAnyHost(members, survey(members, connect, known, options, {}, stop));
    if (stop.stop_requested())
        return fail(ErrorKind::Cancelled, WorkflowText::tr("stopped; nothing was changed"));
    if (!found)
        return fail(found.error());
    const FoundRecord newest = recordIn(found->facts, project.cluster);
    if (!newest.record)
        return fail(
            newest.problem.value_or(refusal("no-record",
                                            WorkflowText::tr("there is no deployment record of cluster %1 on %2")
                                                .arg(project.cluster, found->facts.keys().join(QStringLiteral(", "))),
                                            WorkflowText::tr("The history begins with the next deployment."))));
    return DeploymentHistory{*newest.record, newest.problem, found->failures, originOf(project.id, file),
                             readLocalFiles(project)};
}

} // namespace howdah
