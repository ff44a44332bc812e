#include "ui/run/proof_list.h"

#include "core/base/moment.h"
#include "core/cluster/config/setting_text.h"
#include "core/cluster/status/unhealthy_text.h"
#include "ui/widgets/text.h"

#include <QCoreApplication>

#include <algorithm>

namespace howdah::ui {

namespace {

struct Words {
    Q_DECLARE_TR_FUNCTIONS(howdah::ui::ProofList)
};

QString timeText(qint64 milliseconds)
{
    return momentText(QDateTime::fromMSecsSinceEpoch(milliseconds));
}

void addService(std::vector<ProofLine> &lines, const Project &project, const DeploymentEnd &end)
{
    for (const Proof &proof : end.proofs) {
        lines.push_back(
            {State::Ok,
             Words::tr("Test write through %1 reached the leader %2").arg(proof.writtenThrough, proof.leaderAddress),
             proof.readThrough.isEmpty() ? Words::tr("at %1").arg(proof.position)
                                         : Words::tr("at LSN %1, read back through %2 from replica %3")
                                               .arg(proof.position, proof.readThrough, proof.replicaAddress)});
    }
    if (end.proofs.empty() && !project.withRole(Role::Haproxy).empty())
        lines.push_back({State::Problem, Words::tr("Could not verify connections through the load balancer"),
                         end.error ? end.error->what : QString()});
}

void addMembers(std::vector<ProofLine> &lines, const ClusterStatus &status)
{
    const auto running = std::count_if(status.members.begin(), status.members.end(), [](const MemberStatus &member) {
        return member.isListed() && member.state.isHealthy();
    });
    const bool all = running == std::ssize(status.members) && !status.leader.isEmpty();
    QString text = status.leader.isEmpty() ? Words::tr("No leader") : Words::tr("%1 is the leader").arg(status.leader);
    text += QStringLiteral(", ") + Words::tr("%1 of %2 members running").arg(running).arg(status.members.size());
    const bool votes = status.etcdHealthy == status.etcdVoters;
    lines.push_back({all && votes ? State::Ok : State::Problem, text,
                     !all ? unhealthyText(status)
                     : status.etcdVoters == 0
                         ? QString()
                         : Words::tr("%1 of %2 etcd members healthy").arg(status.etcdHealthy).arg(status.etcdVoters)});
}

void addBackups(std::vector<ProofLine> &lines, const Project &project, const ClusterStatus &status,
                const QStringList &finishedSteps)
{
    if (project.backup.type == RepositoryType::None) {
        lines.push_back({State::Warning, Words::tr("Backups are not set up"), {}});
        return;
    }
    if (status.archivedTo.isEmpty())
        lines.push_back({State::Warning, Words::tr("No WAL has been archived yet"), {}});
    else
        lines.push_back({State::Ok, Words::tr("WAL archiving is working"), {}});
    if (status.backups.empty()) {
        lines.push_back({State::Warning, Words::tr("No backup has been taken yet"), {}});
        return;
    }
    const BackupStatus &last = status.backups.back();
    const bool tookFirst =
        status.backups.size() == 1 && !finishedSteps.filter(QStringLiteral("/first-backup")).isEmpty();
    lines.push_back({State::Ok,
                     tookFirst ? Words::tr("The first backup is in the repository")
                               : Words::tr("Backups in the repository: %1").arg(status.backups.size()),
                     Words::tr("%1, %2 stored for %3 of data, finished %4")
                         .arg(last.label, sizeText(last.repositorySize), sizeText(last.databaseSize),
                              timeText(last.stopped * 1000))});
}

void addPlan(std::vector<ProofLine> &lines, const Project &project, const DeploymentEnd &end)
{
    if (!end.left) {
        lines.push_back({State::Unknown, Words::tr("Could not compare the hosts with the project again"),
                         end.error ? end.error->what : QString()});
        return;
    }
    if (end.left->isEmpty()) {
        const bool isUnmet = end.settings && !end.settings->unmet.empty();
        lines.push_back({State::Ok,
                         isUnmet ? Words::tr("Final comparison: no deployment steps remain")
                                 : Words::tr("Final comparison: all hosts match the project"),
                         Words::tr("%1 hosts were checked").arg(project.hosts.size())});
        return;
    }
    QStringList left;
    for (const Error &error : end.left->blocked)
        left << error.what;
    for (const Step &step : end.left->steps)
        left << QStringLiteral("%1: %2").arg(step.host, step.title);
    lines.push_back(
        {State::Problem, Words::tr("Final comparison: changes are still pending"), left.join(QStringLiteral("; "))});
}

void addSettings(std::vector<ProofLine> &lines, const SettingsSeen &settings)
{
    QStringList unmet;
    for (const UnmetSetting &setting : settings.unmet)
        unmet << QStringLiteral("%1: %2, %3").arg(setting.member, settingText(setting), causeOf(setting));
    if (!unmet.isEmpty())
        lines.push_back(
            {State::Warning, Words::tr("Some settings are not in effect"), unmet.join(QStringLiteral("; "))});
    else if (!settings.silent.isEmpty())
        lines.push_back({State::Unknown, Words::tr("Could not verify that all settings are in effect"),
                         settings.silent.join(QStringLiteral(", "))});
    else
        lines.push_back({State::Ok, Words::tr("The project’s PostgreSQL settings are in effect"), {}});
}

} // namespace

std::vector<ProofLine> proofLines(const Project &project, const DeploymentEnd &end)
{
    std::vector<ProofLine> lines;
    // A standby site accepts no test write, and takes no backup.
    const SiteStatus site = (end.status ? end.status->site : std::nullopt).value_or(SiteStatus());
    if (site.role != SiteRole::Standby)
        addService(lines, project, end);
    else if (end.error || !site.detached.isEmpty() || site.peerLeader.isEmpty())
        lines.push_back({State::Warning, siteText(site), {}});
    else
        lines.push_back({State::Ok, Words::tr("A new replication connection reached %1").arg(site.peer), {}});
    if (end.status)
        addMembers(lines, *end.status);
    if (end.status && site.role != SiteRole::Standby)
        addBackups(lines, project, *end.status, end.run ? end.run->finishedSteps : QStringList());
    addPlan(lines, project, end);
    if (end.settings)
        addSettings(lines, *end.settings);
    if (!end.runLogError.isEmpty())
        lines.push_back({State::Warning, Words::tr("The run log is incomplete"), end.runLogError});
    return lines;
}

QString evidenceText(const Project &project, const DeploymentEnd &end, const RunSummary &summary, const QString &title)
{
    QStringList lines;
    lines << (title.isEmpty() ? Words::tr("Deployment of %1").arg(project.cluster)
                              : QStringLiteral("%1: %2").arg(title, project.cluster));
    if (summary.started != 0)
        lines << Words::tr("Started %1, took %2").arg(timeText(summary.started), durationText(summary.milliseconds));
    if (!end.runLog.isEmpty())
        lines << Words::tr("Run log: %1").arg(end.runLog);
    lines << QString();
    for (const ProofLine &line : proofLines(project, end)) {
        lines << QStringLiteral("[%1] %2").arg(word(line.state), line.text);
        if (!line.detail.isEmpty())
            lines << QStringLiteral("    ") + line.detail;
    }
    for (const HostSummary &host : summary.hosts) {
        lines << QString() << host.name;
        for (const StepSummary &step : host.steps)
            lines << QStringLiteral("    %1  %2  %3")
                         .arg(name(step.state), -9)
                         .arg(durationText(step.milliseconds), 12)
                         .arg(step.title.isEmpty() ? step.id : step.title);
    }
    return lines.join(QLatin1Char('\n')) + QLatin1Char('\n');
}

} // namespace howdah::ui
