#include "core/workflow/restore/recover/recovery_request.h"

#include "core/plan/context.h"
#include "core/plan/upgrade_state.h"
#include "core/project/layout/disk_layout.h"
#include "core/project/target/earlier_repository.h"
#include "core/record/cluster_record.h"
#include "core/run/survey/watch.h"
#include "core/workflow/restore/point_in_time/restore_commands.h"

namespace howdah {

QString etcdDataDirectory(const Project &project)
{
    return ClusterPaths(project.cluster).etcdData(etcdDataParent(project));
}

FactRequest recoveryRequest(const Project &project, const Host &host)
{
    FactRequest request = watchRequest(project, host, Look::Services);
    request.recovery = true;
    request.scope = project.cluster;
    request.directories = request.dataDirectories;
    request.units << endRecoveryUnit();
    request.files << upgradeStateFile(project.cluster);
    if (host.has(Role::Etcd)) {
        request.etcdDataDirectory = etcdDataDirectory(project);
        request.directories << request.etcdDataDirectory;
    }
    return request;
}

SurveyOptions restoreSurvey(const RestoreOrder &order)
{
    return {.live = true, .request = [order](const Project &project, const Host &host) {
                FactRequest request = watchRequest(project, host, Look::Repository);
                request.sizes = host.has(Role::Postgres);
                request.files << recordFile(project.cluster);
                request.formerPath = order.earlier.path;
                request.formerCipher = formerCipherDirectory(project.cluster, order.repository, order.earlier.path);
                request.repositoryTime = repositoryTargetTime(order.earlier);
                return request;
            }};
}

} // namespace howdah
