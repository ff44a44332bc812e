#include "core/facts/postgres/other_servers.h"
#include "core/plan/plan_text.h"
#include "core/plan/recipes/adoption/take_over.h"
#include "core/plan/recipes/recipes.h"
#include "core/resource/act.h"
#include "core/resource/files.h"

#include <QRegularExpression>

#include <algorithm>

namespace howdah {

namespace {

using namespace std::chrono_literals;

/// start.conf with another word in it; its comments stay. Written by the account that owns the directory.
Files startingByHand(const PackagedCluster &cluster, const FileFact &found)
{
    static const QRegularExpression word(QStringLiteral(R"(^([ \t]*)(?:auto|manual|disabled)\b)"),
                                         QRegularExpression::MultilineOption);
    QString text = found.content ? QString::fromUtf8(found.content->reveal()) : QString();
    if (text.contains(word))
        text.replace(word, QStringLiteral("\\1manual"));
    else
        text += QStringLiteral("manual\n");
    const bool isTheirs = found.kind == FileKind::File && found.owner != QLatin1String("root");
    const QString owner = isTheirs ? found.owner : QStringLiteral("postgres");
    return Files{{{cluster.startFile(), Secret(text), owner, isTheirs ? found.group : owner, 0644}}, owner};
}

/// Its data and settings stay, and `pg_ctlcluster 17 main start` brings it back.
void makeWay(const PlanContext &context, const Host &host, const PackagedCluster &cluster, StepBuilder &step)
{
    if (cluster.runs && cluster.hasData && !context.project.postgres.mayStop(host.name, cluster.name)) {
        step.refuse(refusal(
            "port-in-use",
            (cluster.startsAtBoot() ? PlanText::tr("%1 is running on port %2 of %3 and starts at boot")
                                    : PlanText::tr("%1 is running on port %2 of %3"))
                .arg(describe(cluster), QString::number(cluster.port), host.name),
            (context.initialized
                 ? PlanText::tr("if that server is no longer needed, allow the deployment to stop and disable it "
                                "(its data is kept): postgres: {stop_other_servers: [{host: %1, cluster: %2}]}")
                 : PlanText::tr("if that server is no longer needed, allow the deployment to stop and disable it "
                                "(its data is kept): postgres: {stop_other_servers: [{host: %1, cluster: %2}]}; "
                                "or set postgres.port to a different port"))
                .arg(host.name, cluster.name)));
        return;
    }
    // In this order a cut in between heals at the next boot.
    if (step.add(startingByHand(cluster, context.factsOf(host).file(cluster.startFile()))))
        step.follow(PlanText::tr("Reload systemd to disable the server at boot"),
                    Command::program({QStringLiteral("systemctl"), QStringLiteral("daemon-reload")}).within(60s));
    if (!cluster.runs)
        return;
    // Status 2: it does not run any more.
    const QString version = cluster.name.section(QLatin1Char('/'), 0, 0);
    const QString name = cluster.name.section(QLatin1Char('/'), 1);
    step.add(Act::always(
        PlanText::tr("Stop %1; its data is kept").arg(describe(cluster)),
        {Command::script(QStringLiteral("pg_ctlcluster \"$1\" \"$2\" stop || [ $? -eq 2 ]\n"), {version, name})
             .within(300s)
             .shownAs(QStringLiteral("pg_ctlcluster %1 %2 stop").arg(version, name))},
        {QStringLiteral("postgresql@%1-%2.service").arg(version, name)}));
}

/// What is no cluster of Debian's cannot be kept from starting by anybody but who set it up.
void refuseStranger(const PlanContext &context, const Host &host, StepBuilder &step)
{
    const HostFacts &facts = context.factsOf(host);
    const int port = context.project.postgres.port;
    const std::vector<PackagedCluster> rivals = rivalsFor(port, facts);
    if (std::any_of(rivals.begin(), rivals.end(), [](const PackagedCluster &rival) { return rival.runs; }))
        return;
    const bool isOurs = facts.file(context.paths.patroniConfig()).kind == FileKind::File;
    const QString stranger = strangerOn(port, context.project.patroniUnit(), facts);
    if (isOurs ? stranger.isEmpty() || saysRunning(facts) : !facts.isListening(port))
        return;
    step.refuse(
        refusal("port-in-use",
                stranger.isEmpty()
                    ? PlanText::tr("another process is already listening on port %1 of %2").arg(port).arg(host.name)
                    : PlanText::tr("%1 is already listening on port %2 of %3").arg(stranger).arg(port).arg(host.name),
                isOurs ? PlanText::tr("stop and disable that server (systemctl disable --now, if it is a service)")
                       : PlanText::tr("stop and disable that server (systemctl disable --now, if it is a service), or "
                                      "set postgres.port to a different port")));
}

} // namespace

// A server belongs to the cluster by its data directory, never by its port. Debian's default cluster starts at boot, and would take the port
// on every member after a power failure. This keeps it from starting. Its data is not touched, nor, without permission, a server that is in use.
void planOtherServers(const PlanContext &context, PlanBuilder &plan)
{
    const int port = context.project.postgres.port;
    for (const Host *host : context.project.withRole(Role::Postgres)) {
        if (awaitsTakeOver(context, *host))
            continue;
        const HostFacts &facts = context.factsOf(*host);
        const std::vector<PackagedCluster> rivals = rivalsFor(port, facts);
        StepBuilder step(stepId(*host, "other-servers"), facts, PlanText::tr("Free the PostgreSQL port"));
        // As late as can be: until then it serves whoever uses it.
        step.needs({stepId(*host, "packages"), stepId(*host, "disks")});
        for (const PackagedCluster &rival : rivals)
            makeWay(context, *host, rival, step);
        refuseStranger(context, *host, step);
        plan.add(std::move(step));
    }
}

} // namespace howdah
