#include "ui/document/update_look.h"

#include "core/workflow/update/update_survey.h"

namespace howdah::ui {

void UpdateLook::start()
{
    work_.start([this, project = workspace_.document.project(), secrets = workspace_.vault.secrets()](
                    const std::stop_token &stop) { return look(project, secrets, stop); },
                [this](const ComparedPlan &hosts) { Q_EMIT found(hosts); });
}

void UpdateLook::startWhenDue(const ComparedPlan &agreed)
{
    work_.start(
        [this, agreed](const std::stop_token &stop) {
            Result<> fine = agreed.update->window.await(stop);
            ComparedPlan now = fine ? look(agreed.project, agreed.inputs.secrets, stop) : ComparedPlan();
            if (fine && now.isComplete())
                fine = confirmVersions(agreed.project, agreed.facts, now.facts);
            if (!fine)
                now.error = fine.error();
            return now;
        },
        [this](const ComparedPlan &hosts) { Q_EMIT found(hosts); });
}

ComparedPlan UpdateLook::look(const Project &project, const Secrets &secrets, const std::stop_token &stop)
{
    ComparedPlan made;
    made.project = project;
    made.inputs.secrets = secrets; // an update writes none of them; they are kept out of its logs
    const auto tell = [this](const QString &what) { handOver(this, [this, what] { Q_EMIT waiting(what); }); };
    Result<Survey> hosts =
        surveyForUpdate(project, made.inputs, access_.connect, {}, access_.knownHostsFile, tell, stop);
    made.when = QDateTime::currentDateTimeUtc();
    if (hosts) {
        made.facts = std::move(hosts->facts);
        made.transports = std::move(hosts->transports);
    } else {
        made.error = hosts.error();
    }
    return made;
}

} // namespace howdah::ui
