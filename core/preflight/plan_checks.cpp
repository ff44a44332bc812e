#include "core/preflight/fact_checks.h"

#include "core/base/task_table.h"
#include "core/facts/postgres/other_servers.h"
#include "core/plan/recipes/etcd/former_certificates.h"
#include "core/platform/platform.h"
#include "core/preflight/preflight_text.h"
#include "core/project/required_secrets.h"
#include "core/secrets/stored_password.h"

#include <QRegularExpression>
#include <QSet>

#include <algorithm>

namespace howdah {

namespace {

/// The hosts for which something can be planned. The others have their own problem already, and may not hide what is wrong with these.
Project withoutUnknown(const PreflightInput &input)
{
    Project project = input.project;
    std::erase_if(project.hosts, [&](const Host &host) {
        const auto facts = input.facts.constFind(host.name);
        return facts == input.facts.constEnd() || !platformFor(input.project, facts->os);
    });
    return project;
}

/// A refusal names its host in its text; one that names several or none is about the cluster.
QString hostIn(const QString &text, const Project &project)
{
    QString only;
    for (const Host &host : project.hosts) {
        const QRegularExpression word(
            QStringLiteral("(?<![\\w.-])%1(?![\\w-])").arg(QRegularExpression::escape(host.name)));
        if (!word.match(text).hasMatch())
            continue;
        if (!only.isEmpty())
            return {};
        only = host.name;
    }
    return only;
}

/// An owner may do that, and then the secrets name a password that opens nothing.
void tellOwnPasswords(const PreflightInput &input, const Plan &wanted, PreflightItems &items)
{
    const bool areSet = std::any_of(wanted.steps.begin(), wanted.steps.end(),
                                    [](const Step &step) { return step.id.endsWith(QLatin1String("/passwords")); });
    const auto server = std::find_if(input.facts.begin(), input.facts.end(),
                                     [](const HostFacts &facts) { return facts.postgres.found() != nullptr; });
    if (areSet || server == input.facts.end())
        return;
    for (const QString &owner : databaseOwners(input.project)) {
        const QString name = secret_name::databaseOwner(owner);
        const Secret stored = server->postgres.found()->passwords.value(owner);
        const Secret password = input.inputs.secrets.value(name);
        if (!stored.isEmpty() && !password.isEmpty() && !opensRole(password, owner, stored))
            items.warning({}, "password",
                          PreflightText::tr("the password of role %1 does not match the stored secret").arg(owner),
                          advise(PreflightText::tr("store the current password as secret \"%1\", or set a new one by "
                                                   "running %2 with that secret name"),
                                 {name, taskCommand(TaskId::Rotate)}));
    }
}

/// Those that the plan stops, or keeps from starting; those that it must not touch it refuses itself.
void addOtherServers(const Project &project, const ClusterFacts &facts, PreflightItems &items)
{
    const PostgresSettings &postgres = project.postgres;
    for (const Host *host : project.withRole(Role::Postgres)) {
        for (const PackagedCluster &rival : rivalsFor(postgres.port, *facts.constFind(host->name))) {
            if (rival.runs && rival.hasData && !postgres.mayStop(host->name, rival.name))
                continue;
            items.warning(host->name, "other-servers",
                          (rival.runs ? PreflightText::tr("%1 is using port %2")
                                      : PreflightText::tr("%1 starts at boot and uses port %2"))
                              .arg(describe(rival), QString::number(postgres.port)),
                          rival.runs
                              ? PreflightText::tr("the deployment stops and disables that server; its data is kept")
                              : PreflightText::tr("the deployment disables that server; its data is kept"));
        }
    }
}

bool lacksDevice(const Project &project, const Host *host)
{
    return host != nullptr && project.disks.mode == DiskMode::FormatAndMount
           && std::ranges::any_of(project.disks.mountPoints,
                                  [&](const QString &point) { return !host->devices.contains(point); });
}

} // namespace

void fact_check::planned(const PreflightInput &input, PreflightItems &items)
{
    const Project project = withoutUnknown(input);
    if (project.hosts.empty())
        return;
    PlanInputs inputs = input.inputs;
    // If this fails, the plan says which certificate stays valid.
    static_cast<void>(revokeFormerCertificates(project, input.facts, inputs.secrets, QDateTime::currentDateTimeUtc()));
    const Plan wanted = plan(project, input.facts, inputs);
    QSet<QString> refused;
    for (const Error &error : wanted.blocked) {
        const QString host = hostIn(error.what, project);
        refused.insert(host);
        // The wizard checks hosts before their disks are chosen, and validation reports a missing choice.
        if (error.code == u"disk-missing" && lacksDevice(project, project.findHost(host)))
            continue;
        items.problem(host, "plan", error.what, error.hint);
    }
    for (const Step &step : wanted.steps) {
        for (const Loss &loss : step.losses()) {
            if (loss.hasCommits)
                items.warning(
                    step.host, "wipe", PreflightText::tr("the deployment DESTROYS %1").arg(loss.what),
                    PreflightText::tr("disks.allow_wipe permits erasing this disk; remove the entry to keep the data"));
            else
                items.warning(step.host, "plan", PreflightText::tr("the deployment gives up %1").arg(loss.what),
                              loss.facts.join(u' '));
        }
    }
    for (const Loss &loss : wanted.ownLosses)
        items.warning({}, "plan", PreflightText::tr("the deployment gives up %1").arg(loss.what),
                      loss.facts.join(u' '));
    tellOwnPasswords(input, wanted, items);
    for (const Note &note : wanted.ownNotes)
        items.warning({}, "plan", PreflightText::tr("the deployment %1").arg(note.what), note.hint);
    for (const Step &step : wanted.steps) {
        for (const Note &note : step.notes())
            items.warning(step.host, "plan", PreflightText::tr("the deployment %1").arg(note.what), note.hint);
    }
    addOtherServers(project, input.facts, items);
    for (const Host &host : project.hosts) {
        if (!refused.contains(host.name) && !refused.contains(QString()))
            items.ok(host.name, "plan",
                     PreflightText::tr("the deployment does not conflict with existing data, servers or disks"));
    }
}

} // namespace howdah
