#include "core/workflow/trials.h"

#include "core/base/line_splitter.h"
#include "core/plan/recipes/round_trip.h"
#include "core/workflow/workflow_text.h"

#include <algorithm>
#include <thread>

namespace howdah {

namespace {

struct TrialFinding {
    QString verdict;
    QString program;
    QString setting;
    QString message;
    Advice hint{};
    QStringList hosts{};
};

std::vector<TrialFinding> trialFindings(const Result<CommandOutput> &output, const Redactor &redactor)
{
    const auto shown = [&](const QString &text) { return printable(redactor.redact(text).left(600)); };
    const QString skipped = QStringLiteral("skipped");
    if (!output)
        return {{skipped, {}, {}, shown(output.error().what)}};
    std::vector<TrialFinding> findings;
    for (const QString &line : QString::fromUtf8(output->out).split(u'\n')) {
        if (const QStringList fields = line.split(u'\t'); fields.size() >= 5 && fields[0] == u"howdah-trial")
            findings.push_back({fields[1], shown(fields[2]), shown(fields[3]), shown(fields.mid(4).join(u' '))});
    }
    if (findings.empty() && output->status != 0)
        findings.push_back({skipped, {}, {}, shown(QString::fromUtf8(output->err).trimmed().section(u'\n', -1))});
    return findings;
}

std::vector<Result<CommandOutput>> runTrialCommands(const std::vector<Trial> &trials, const Transports &transports,
                                                    const std::stop_token &stop)
{
    std::vector<Result<CommandOutput>> outputs(trials.size(),
                                               fail(ErrorKind::Connect, WorkflowText::tr("the host is not connected")));
    std::vector<std::jthread> workers;
    for (auto host = transports.begin(); host != transports.end(); ++host) {
        if (!*host || std::ranges::count(trials, host.key(), &Trial::host) == 0)
            continue;
        workers.emplace_back([&, host] {
            for (std::size_t i = 0; i < trials.size(); ++i) {
                if (trials[i].host == host.key())
                    outputs[i] = (*host)->run(trials[i].command, stop);
            }
        });
    }
    workers.clear();
    return outputs;
}

void applyFinding(const TrialFinding &finding, Plan &plan)
{
    const QString hosts = finding.hosts.join(QStringLiteral(", "));
    const QString setting = finding.setting.isEmpty() ? WorkflowText::tr("this configuration") : finding.setting;
    if (finding.verdict == u"refused")
        plan.blocked.push_back(refusal(
            "setting-rejected",
            WorkflowText::tr("%1 on %2 would not work with %3: %4")
                .arg(finding.program, hosts, setting, finding.message),
            finding.hint.isEmpty() ? Advice(WorkflowText::tr("Correct the value in the project. Nothing was changed."))
                                   : finding.hint));
    else if (finding.verdict == u"harmful")
        plan.ownLosses.push_back({WorkflowText::tr("ordinary client transactions, which fail with %1").arg(setting),
                                  {finding.message},
                                  false});
    else if (finding.verdict == u"existing")
        plan.ownNotes.push_back({WorkflowText::tr("does not repair %1 on %2, which already fails with %3: %4")
                                     .arg(finding.program, hosts, setting, finding.message),
                                 WorkflowText::tr("correct that before the service is restarted")});
    else
        plan.ownNotes.push_back({WorkflowText::tr("could not be tried on %1: %2").arg(hosts, finding.message),
                                 WorkflowText::tr("check the changed values yourself")});
}

} // namespace

void tryPlan(Plan &plan, const Transports &transports, const Redactor &redactor, const std::stop_token &stop)
{
    const std::vector<Trial> trials = std::exchange(plan.trials, {});
    if (!plan.blocked.empty() || plan.steps.empty())
        return;
    const std::vector<Result<CommandOutput>> outputs = runTrialCommands(trials, transports, stop);
    if (stop.stop_requested()) {
        plan.blocked.push_back({ErrorKind::Cancelled, WorkflowText::tr("canceled; nothing was changed"), {}, {}});
        return;
    }
    std::vector<TrialFinding> merged;
    QByteArray printed;
    for (std::size_t i = 0; i < trials.size(); ++i) {
        if (outputs[i])
            printed += outputs[i]->out + '\n';
        for (TrialFinding &finding : trialFindings(outputs[i], redactor)) {
            finding.hint = trials[i].hint;
            auto same = std::ranges::find_if(merged, [&](const TrialFinding &other) {
                return std::tie(other.verdict, other.program, other.setting, other.message)
                       == std::tie(finding.verdict, finding.program, finding.setting, finding.message);
            });
            (same == merged.end() ? merged.emplace_back(finding) : *same).hosts << trials[i].host;
        }
    }
    for (const TrialFinding &finding : merged)
        applyFinding(finding, plan);
    if (const std::optional<Note> slow = roundTripWarning(printed))
        plan.ownNotes.push_back(*slow);
}

void tryPlan(Prepared &prepared, const Transports &transports, const std::stop_token &stop)
{
    if (prepared.plan.trials.empty())
        return;
    tryPlan(prepared.plan, transports, Redactor(prepared.inputs.secrets), stop);
    prepared.forecast.peril.losses = prepared.plan.losses();
    if (prepared.forecast.peril.name.isEmpty())
        prepared.forecast.peril.name = prepared.project.cluster;
    if (!prepared.plan.blocked.empty() && !prepared.forecast.refused)
        prepared.forecast.refused = prepared.plan.blocked.front();
}

} // namespace howdah
