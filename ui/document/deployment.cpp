#include "ui/document/deployment.h"

#include "core/workflow/deploy/deploy_workflow.h"
#include "core/workflow/runner.h"

#include <utility>

namespace howdah::ui {

bool DeploymentEnd::isProven() const
{
    return left && left->isEmpty() && status && status->isHealthy() && !error;
}

Deployment::Deployment(TransportFactory factory, QString knownHostsFile, QObject *parent)
    : QObject(parent), connect_(std::move(factory)), knownHostsFile_(std::move(knownHostsFile))
{
    drainTimer_.setInterval(40);
    connect(&drainTimer_, &QTimer::timeout, this, &Deployment::drain);
}

Deployment::~Deployment() = default;

WorkflowInfo Deployment::info() const
{
    return compared_ && compared_->workflow ? compared_->workflow->info(compared_->project) : WorkflowInfo();
}

void Deployment::start(std::shared_ptr<const ComparedPlan> compared, const Consent &consent)
{
    compared_ = std::move(compared);
    summary_ = {};
    end_.reset();
    drainTimer_.start();
    work_.start([this, plan = compared_, consent](const std::stop_token &stop) { return run(*plan, consent, stop); },
                [this](DeploymentEnd end) {
                    drainTimer_.stop();
                    drain();
                    notice_.clear();
                    end_ = std::move(end);
                    Q_EMIT finished();
                });
    Q_EMIT started();
}

void Deployment::replay(std::shared_ptr<const ComparedPlan> compared, const std::vector<RunEvent> &events,
                        std::optional<DeploymentEnd> end)
{
    if (isRunning())
        return;
    compared_ = std::move(compared);
    summary_ = summarize(events);
    end_.reset();
    Q_EMIT started();
    if (!events.empty())
        Q_EMIT this->events(events);
    end_ = std::move(end);
    if (end_)
        Q_EMIT finished();
}

void Deployment::clear()
{
    compared_.reset();
    summary_ = {};
    end_.reset();
    Q_EMIT cleared();
}

void Deployment::requestStop()
{
    work_.requestStop();
}

void Deployment::drain()
{
    Pending batch;
    {
        const std::scoped_lock lock(mutex_);
        batch = std::exchange(pending_, {});
    }
    if (batch.notice) {
        notice_ = *batch.notice;
        Q_EMIT noticeChanged();
    }
    if (batch.plan && compared_->window.from.isValid()) {
        auto due = std::make_shared<ComparedPlan>(*compared_);
        due->plan = std::move(*batch.plan);
        due->window.from = {};
        compared_ = std::move(due);
        Q_EMIT started();
    }
    if (batch.events.empty())
        return;
    for (const RunEvent &event : batch.events)
        summary_.apply(event);
    Q_EMIT events(batch.events);
}

DeploymentEnd Deployment::run(const ComparedPlan &compared, const Consent &consent, const std::stop_token &stop)
{
    std::vector<HostNote> notes; // for the hosts' logs, which begin with the first event
    const auto notify = [&](const QString &host, const QString &text) {
        const std::scoped_lock lock(mutex_);
        if (host.isEmpty())
            pending_.notice = text;
        else
            notes.push_back({host, text});
    };
    const auto starting = [this](const Plan &plan) {
        const std::scoped_lock lock(mutex_);
        pending_.notice = QString();
        pending_.plan = plan;
    };
    const auto collect = [&](const RunEvent &event) {
        const std::scoped_lock lock(mutex_);
        pending_.events.push_back(event);
        for (const HostNote &note : std::exchange(notes, {}))
            pending_.events.push_back({event.time, note});
    };
    ClusterSession session(compared.project, {connect_, knownHostsFile_, notify}, compared.transports);
    const RunOptions options{.events = collect, .starting = starting, .window = compared.window};
    DeploymentEnd end{runWorkflow(*compared.workflow, compared, consent, session, options, stop), {}, {}};
    if (const auto *converging = dynamic_cast<const ConvergingWorkflow *>(compared.workflow.get()))
        static_cast<DeploymentResult &>(end) = converging->result();
    if (const auto *deploy = dynamic_cast<const DeployWorkflow *>(compared.workflow.get()); deploy && end.status)
        end.nextStep = deploy->nextStep();
    return end;
}

} // namespace howdah::ui
