#include "core/plan/recipes/recipes.h"

#include "core/project/layout/disk_layout.h"
#include "core/render/text_template.h"
#include "core/resource/files.h"

namespace howdah {

bool addEtcdUnitFile(const PlanContext &context, const Host &host, StepBuilder &step)
{
    const Project &project = context.project;
    const Platform &platform = context.platformOf(host);
    TemplateValues values;
    values.flags = {{QStringLiteral("own"), project.etcd.ownService}};
    values.text = {{QStringLiteral("cluster"), project.cluster},
                   {QStringLiteral("data_dir"), context.paths.etcdData(etcdDataParent(context.project))},
                   {QStringLiteral("settings"), platform.etcdEnvironmentFile}};
    return step.add(Files{
        {{ClusterPaths::etcdUnitFile(project), Secret(renderTemplate(QStringLiteral("etcd.service.conf"), values))}}});
}

// A package may enable its service. After a reboot, the next plan would refuse that unconfigured etcd as somebody else's.
void holdBackPackagedEtcd(const PlanContext &context, const Host &host, StepBuilder &step)
{
    const HostFacts &facts = context.factsOf(host);
    const Platform &platform = context.platformOf(host);
    const QString dropIn = ClusterPaths::etcdUnitFile(context.project);
    if (!host.has(Role::Etcd) || context.project.etcd.ownService || facts.file(dropIn).kind != FileKind::Absent
        || facts.unit(platform.etcdUnit).load != QLatin1String("not-found")
        || facts.installed.contains(platform.packagesOf(Component::Etcd).value(0)))
        return;
    step.add(Files{
        {{dropIn,
          Secret(QByteArray("# Written by Howdah. Keeps etcd from starting until the deployment has configured it.\n"
                            "[Unit]\nConditionPathExists=!/\n"))}}});
}

} // namespace howdah
