#include "core/preflight/setting_probe.h"

#include "core/platform/platform.h"
#include "core/preflight/preflight_text.h"
#include "core/tools/host_script.h"

#include <algorithm>

namespace howdah {

namespace {

using namespace std::chrono_literals;

constexpr int notThere = 69;

struct Witness {
    QString host;
    QString program;
    std::shared_ptr<Transport> transport;
};

std::optional<Witness> witnessOf(const Project &project, const ClusterFacts &facts, const HostTransports &transports)
{
    for (const Host *host : project.withRole(Role::Postgres)) {
        const auto found = facts.constFind(host->name);
        const std::shared_ptr<Transport> transport = transports.value(host->name);
        if (found == facts.constEnd() || !transport)
            continue;
        const Result<Platform> platform = platformFor(project, found->os);
        if (!platform)
            continue;
        const QStringList server = platform->packagesOf(Component::Postgresql);
        const bool isInstalled = std::all_of(
            server.begin(), server.end(), [&](const QString &package) { return found->installed.contains(package); });
        if (isInstalled)
            return Witness{host->name, platform->binDir + QStringLiteral("/postgres"), transport};
    }
    return std::nullopt;
}

} // namespace

std::vector<PreflightItem> probeSettings(const Project &project, const ClusterFacts &facts,
                                         const HostTransports &transports, std::stop_token stop)
{
    QStringList settings;
    const QMap<QString, QString> &parameters = project.postgres.parameters;
    for (auto it = parameters.begin(); it != parameters.end(); ++it) {
        if (!it.key().contains(QLatin1Char('.')))
            settings << it.key() + QLatin1Char('=') + it.value();
    }
    const std::optional<Witness> witness = settings.isEmpty() ? std::nullopt : witnessOf(project, facts, transports);
    if (!witness)
        return {};
    PreflightItems items;
    const Result<CommandOutput> read = witness->transport->run(
        Command::script(hostScript("check_parameters.sh"), QStringList(witness->program) + settings)
            .as(QString())
            .within(60s)
            .shownAs(PreflightText::tr("validate the project's parameters with postgres -C")),
        std::move(stop));
    if (!read || read->status != 0) {
        items.notChecked(witness->host, "parameters",
                         !read                      ? read.error().what
                         : read->status == notThere ? PreflightText::tr("could not run %1").arg(witness->program)
                                                    : QString::fromUtf8(read->err).trimmed());
        return items.take();
    }
    const QStringList refused = QString::fromUtf8(read->out).split(QLatin1Char('\n'), Qt::SkipEmptyParts);
    for (const QString &line : refused) {
        const QString name = line.section(QLatin1Char('\t'), 0, 0);
        const QString said = line.section(QLatin1Char('\t'), 1).trimmed();
        if (said.startsWith(QLatin1String("unrecognized")))
            items.warning(witness->host, "parameters",
                          PreflightText::tr("%1 is not a PostgreSQL parameter; Patroni ignores it").arg(name),
                          PreflightText::tr("remove postgres.parameters.%1, or correct its name").arg(name));
        else
            items.problem(witness->host, "parameters", PreflightText::tr("PostgreSQL would not start: %1").arg(said),
                          PreflightText::tr("correct postgres.parameters.%1").arg(name));
    }
    if (refused.isEmpty())
        items.ok(
            witness->host, "parameters",
            PreflightText::tr("the installed server accepts all parameters in the project (%1)").arg(settings.size()));
    return items.take();
}

} // namespace howdah
