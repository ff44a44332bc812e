#include "core/plan/restore/restore_test_files.h"

#include "core/plan/context.h"
#include "core/plan/restore/verified_restore.h"
#include "core/project/repositories.h"
#include "core/project/site/peer_site.h"
#include "core/render/text_template.h"
#include "core/tools/host_program.h"
#include "core/tools/host_script.h"

#include <QJsonArray>
#include <QJsonObject>

namespace howdah {

namespace {

QByteArray restoreTestProgram(const Project &project, const RestoreTestOrder &order)
{
    const RestoreTestSettings &settings = project.backup.test;
    QJsonArray repositories;
    QJsonObject locations;
    for (const Repository &repository : repositoriesOf(project)) {
        locations.insert(QString::number(repository.number), locationId(repository));
        if (order.repository == 0 || order.repository == repository.number)
            repositories.append(repository.number);
    }
    const auto members = static_cast<int>(project.withRole(Role::Postgres).size());
    const bool isShared = QLatin1String(order.instance) == QLatin1String(RestoreTestNames::scheduled)
                          && settings.host.isEmpty() && members > 1;
    const QString data = settings.directory.isEmpty()
                             ? order.dataDirectory
                             : QStringLiteral("%1/restore_test_%2/data").arg(settings.directory, project.cluster);
    QJsonObject json = restoreProgramOrder(project, "test",
                                           {.directory = data + QStringLiteral(".restore-test"),
                                            .binDir = project.packages.repository.binDir,
                                            .onlyCopy = true});
    const QJsonObject test{{QStringLiteral("host"), order.host},
                           {QStringLiteral("members"), members},
                           {QStringLiteral("state"), RestoreTestNames(project).stateDirectory()},
                           {QStringLiteral("repositories"), repositories},
                           {QStringLiteral("locations"), locations},
                           {QStringLiteral("shared_schedule"), isShared ? settings.schedule : QString()},
                           {QStringLiteral("own_disk"), !settings.directory.isEmpty()},
                           {QStringLiteral("time_limit"), settings.timeLimitMinutes * 60},
                           {QStringLiteral("stall_seconds"), project.thresholds.stallSeconds},
                           {QStringLiteral("sql"), settings.sql},
                           {QStringLiteral("database"), settings.database}};
    for (auto entry = test.begin(); entry != test.end(); ++entry)
        json.insert(entry.key(), entry.value());
    return QStringLiteral("#!/bin/sh\n# Written by Howdah.\nset -eu\nset -- %1 \"$@\"\n%2")
        .arg(Command::program(hostProgramArguments("restore_test.main", json)).shellWords(),
             hostScript("run_program.sh"))
        .toUtf8();
}

} // namespace

std::vector<ManagedFile> restoreTestFiles(const Project &project, const RestoreTestOrder &order)
{
    const RestoreTestNames names(project);
    TemplateValues values;
    values.text = {{QStringLiteral("cluster"), project.cluster}};
    values.flags = {{QStringLiteral("two_sites"), hasPeerSite(project)}};
    return {{names.program(order.instance), Secret(restoreTestProgram(project, order)), QStringLiteral("root"),
             QStringLiteral("root"), 0700},
            {ClusterPaths::unitFile(names.service()),
             Secret(renderTemplate(QStringLiteral("restore_test_CLUSTER@.service"), values))},
            {ClusterPaths::unitFile(names.cleanupService()),
             Secret(renderTemplate(QStringLiteral("restore_test_cleanup_CLUSTER@.service"), values))}};
}

void askForRestoreTests(const Project &project, FactRequest &request)
{
    const RestoreTestNames names(project);
    request.units << names.timer(); // also without a schedule: the project may have had one
    if (project.backup.test.schedule.isEmpty())
        return;
    request.units << names.cleanupService(RestoreTestNames::scheduled);
    request.files << names.program(RestoreTestNames::scheduled) << names.scheduledSince();
    for (const QString &unit : {names.timer(), names.service(), names.cleanupService()})
        request.files << ClusterPaths::unitFile(unit);
}

void askForRestoreTestResults(const Project &project, FactRequest &request)
{
    if (project.backup.type == RepositoryType::None)
        return;
    const RestoreTestNames names(project);
    request.units << names.service(RestoreTestNames::scheduled) << names.service(RestoreTestNames::manual);
    request.files << names.scheduledSince();
    for (const Repository &repository : repositoriesOf(project))
        request.files << names.record(repository.number);
}

} // namespace howdah
