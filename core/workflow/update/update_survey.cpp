#include "core/workflow/update/update_survey.h"

#include "core/base/pause.h"
#include "core/plan/context.h"
#include "core/run/run_text.h"
#include "core/run/survey/settled_survey.h"

#include <algorithm>

namespace howdah {

namespace {

using namespace std::chrono_literals;

/// What will be over by itself, unless it has lasted too long already; "" = nothing.
QString underWay(const ClusterFacts &facts, std::chrono::steady_clock::duration waited)
{
    for (const HostFacts &host : facts) {
        if (host.packageManagerBusy && waited < 15min)
            return RunText::tr("%1 on %2 to end").arg(host.packageManagerHolder, host.host);
        if (host.patroni && !saysRunning(host) && waited < 1min)
            return RunText::tr("%1 on %2 to answer").arg(QStringLiteral("PostgreSQL"), host.host);
    }
    return {};
}

} // namespace

Result<Survey> surveyForUpdate(const Project &project, const PlanInputs &inputs, const TransportFactory &connect,
                               const Transports &known, const QString &knownHostsFile,
                               const std::function<void(const QString &what)> &waiting, const std::stop_token &stop)
{
    if (!project.packages.folder.isEmpty())
        return fail(
            ErrorKind::Blocked,
            RunText::tr("An update asks package sources, and this project's packages come from a folder"),
            RunText::tr(
                "Install the newer packages on the hosts; then howdahctl restart --role any puts them in force."));
    const auto whole = [&](Survey found) -> Result<Survey> {
        if (stop.stop_requested())
            return fail(ErrorKind::Cancelled, RunText::tr("stopped before the update began; nothing was changed"));
        if (!found.failures.isEmpty())
            return fail(found.failures.first());
        return found;
    };
    Result<Survey> found = whole(survey(project, connect, known, {false, knownHostsFile}, {}, stop));
    if (!found)
        return found;
    const Result<RunReport> asked = execute(
        planRefresh(project, found->facts, inputs), found->transports, Consent(), Redactor(inputs.secrets),
        [](const RunEvent &) {}, stop);
    if (!asked)
        return fail(asked.error());
    if (!asked->errors.empty()) {
        const Error &first = asked->errors.front();
        return fail(ErrorKind::Blocked, first.what, first.hint, first.evidence);
    }
    const auto began = std::chrono::steady_clock::now();
    for (QString told;;) {
        found = whole(settledSurvey(project, connect, found->transports, {true, knownHostsFile}, waiting, stop));
        const QString what = found ? underWay(found->facts, std::chrono::steady_clock::now() - began) : QString();
        if (what.isEmpty())
            return found;
        if (std::exchange(told, what) != what && waiting)
            waiting(what);
        (void)pauseFor(3s, stop);
    }
}

Result<> confirmVersions(const Project &project, const ClusterFacts &agreed, const ClusterFacts &now)
{
    const std::vector<PackageUpdate> seen = packageUpdates(project, agreed);
    for (const PackageUpdate &update : packageUpdates(project, now)) {
        const auto isIt = [&](const PackageUpdate &one) {
            return one.package == update.package && one.to == update.to;
        };
        if (std::none_of(seen.begin(), seen.end(), isIt))
            return fail(ErrorKind::Blocked,
                        RunText::tr("%1 %2 has come out since the update was agreed to; nothing was changed")
                            .arg(update.package, update.to),
                        RunText::tr("Look at the new plan, then update."));
    }
    return {};
}

} // namespace howdah
