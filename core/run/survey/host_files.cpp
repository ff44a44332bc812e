#include "core/run/survey/host_files.h"

#include "core/facts/host/haproxy_instance.h"
#include "core/plan/planner.h"
#include "core/record/cluster_record.h"

namespace howdah {

FactRequest hostFilesRequest(const Project &project, const Host &host)
{
    const FactRequest whole = factRequest(project, host);
    FactRequest request;
    request.files = whole.files;
    request.files.removeAll(recordFile(project.cluster));
    for (const QString &directory : whole.dataDirectories) {
        for (const char *file :
             {"/pg_hba.conf", "/pg_ident.conf", "/postgresql.conf", "/postgresql.base.conf", "/postgresql.auto.conf"})
            request.files << directory + QLatin1String(file);
    }
    return request;
}

std::vector<HostFile> hostFiles(const QString &cluster, HostFacts facts, const Redactor &redactor)
{
    for (const HaproxyInstance &other : otherHaproxyInstances(cluster, facts)) {
        if (!other.cluster.isEmpty())
            facts.files.remove(other.config);
    }
    std::vector<HostFile> files;
    for (auto file = facts.files.cbegin(); file != facts.files.cend(); ++file) {
        const QString &path = file.key();
        const bool isKey = path.endsWith(QLatin1String(".key")) || path.endsWith(QLatin1String(".pem"))
                           || path.endsWith(QLatin1String(".asc")) || path.endsWith(QLatin1String(".crt"));
        if (isKey || file->kind == FileKind::Absent || file->kind == FileKind::Directory)
            continue;
        const QString text = file->content ? redactor.redact(QString::fromUtf8(file->content->reveal())) : QString();
        files.push_back({path, text, file->content ? QString() : file->problem});
    }
    return files;
}

} // namespace howdah
