#include "core/workflow/upgrade/upgrade_commands.h"

#include "core/monitoring/collector.h"
#include "core/plan/context.h"
#include "core/plan/etcd_member_commands.h"
#include "core/plan/recipes/pooler/pooler_recipe.h"
#include "core/plan/recipes/pooler/pooler_role.h"
#include "core/plan/recipes/postgres/role_sql.h"
#include "core/project/availability/pooler.h"
#include "core/project/repositories.h"
#include "core/project/tls_names.h"
#include "core/tools/host_program.h"
#include "core/tools/host_script.h"
#include "core/workflow/restore/copies/kept_copy_workflow.h"
#include "core/workflow/workflow_text.h"

#include <QJsonDocument>
#include <QRegularExpression>

#include <algorithm>

namespace howdah {

using namespace std::chrono_literals;

QString UpgradeCommands::bin(const QString &member, int version) const
{
    return binDirectoryOn(snapshot_, member, version);
}

QString UpgradeCommands::data(const QString &member) const
{
    return dataDirectoryOn(snapshot_, member);
}

int UpgradeCommands::jobs(const QString &member) const
{
    return std::clamp(snapshot_.facts.value(member).cores, 1, 8);
}

QString UpgradeCommands::stoppedFile() const
{
    return QStringLiteral("/run/postgresql/howdah-upgrade-%1.stopped").arg(snapshot_.project.cluster);
}

/// All programs have the same unit, so two of them never work on a member's copy at once.
Command UpgradeCommands::program(const char *module, const char *mode, const QString &member,
                                 const QJsonObject &more) const
{
    QJsonObject order{{QStringLiteral("mode"), QLatin1String(mode)},
                      {QStringLiteral("old_version"), state_.from},
                      {QStringLiteral("new_version"), state_.to},
                      {QStringLiteral("old_bin"), bin(member, state_.from)},
                      {QStringLiteral("bin"), bin(member, state_.to)},
                      {QStringLiteral("copy"), data(member) + upgradingSuffix},
                      {QStringLiteral("port"), snapshot_.project.postgres.port},
                      {QStringLiteral("live_socket"), QStringLiteral("/var/run/postgresql")},
                      {QStringLiteral("patroni_config"), ClusterPaths(snapshot_.project.cluster).patroniConfig()},
                      {QStringLiteral("is_leader"), member == state_.leader},
                      {QStringLiteral("hard_links"), state_.linked.contains(member)},
                      {QStringLiteral("jobs"), jobs(member)}};
    for (auto entry = more.begin(); entry != more.end(); ++entry)
        order.insert(entry.key(), entry.value());
    return hostProgram(module, order).detached(QStringLiteral("upgrade")).within(48h);
}

Command UpgradeCommands::check(const QString &member) const
{
    static const QRegularExpression notInSlotName(QStringLiteral("[^a-z0-9_]"));
    QJsonArray memberSlots;
    for (const QString &name : memberNames(snapshot_.project))
        memberSlots.append(name.toLower().replace(notInSlotName, QStringLiteral("_")));
    const bool isFullCopy =
        member == state_.leader && !state_.linked.contains(member) && !hasReflinksOn(snapshot_, member);
    return program("upgrade.check", "check", member,
                   {{QStringLiteral("member_slots"), memberSlots},
                    {QStringLiteral("full_copy"), isFullCopy},
                    {QStringLiteral("has_replicas"), memberSlots.size() > 1},
                    {QStringLiteral("has_backups"), snapshot_.project.backup.type != RepositoryType::None}})
        .shownAs(member == state_.leader
                     ? WorkflowText::tr("check extensions, settings, locales, slots and space; run pg_upgrade --check; "
                                        "restore the schema into a temporary cluster")
                     : WorkflowText::tr("check extensions, settings, locales and space"));
}

/// The copy is made as the leader will make it, if this member's filesystem allows that.
Command UpgradeCommands::rehearse(const QString &member, const QString &source) const
{
    const bool leaderCopiesAll = !state_.linked.contains(state_.leader) && !hasReflinksOn(snapshot_, state_.leader);
    return program("upgrade.rehearsal", "rehearse", member,
                   {{QStringLiteral("source"), source},
                    {QStringLiteral("hard_links"), !leaderCopiesAll && !hasReflinksOn(snapshot_, member)},
                    {QStringLiteral("extensions_script"), hostScript("update_extensions.sh")},
                    {QStringLiteral("rehearsal_file"), rehearsalFile(snapshot_.project.cluster)}})
        .shownAs(WorkflowText::tr("pg_upgrade --link on a copy of %1, then vacuumdb and ALTER EXTENSION … UPDATE on a "
                                  "server without a port")
                     .arg(source));
}

Command UpgradeCommands::discard(const QString &member, const QString &suffix) const
{
    return removeKeptCopy(data(member), suffix);
}

Command UpgradeCommands::writeState(UpgradeState::Phase phase) const
{
    const QString file = upgradeStateFile(snapshot_.project.cluster);
    return Command::script(hostScript("write_upgrade_state.sh"), {file, formatUpgradeState(state_.in(phase))})
        .shownAs(WorkflowText::tr("record the progress in %1").arg(file));
}

Command UpgradeCommands::removeState() const
{
    const QString file = upgradeStateFile(snapshot_.project.cluster);
    return Command::script(hostScript("write_upgrade_state.sh"), {file}).shownAs(QStringLiteral("rm -f ") + file);
}

Command UpgradeCommands::prepare() const
{
    return program("upgrade.member", "prepare", state_.leader)
        .shownAs(QStringLiteral("initdb -D %1%2 && pg_upgrade --check").arg(data(state_.leader), upgradingSuffix));
}

Command UpgradeCommands::pause() const
{
    const Project &project = snapshot_.project;
    const QStringList cluster{ClusterPaths(project.cluster).patroniConfig(), project.cluster};
    const Command command =
        state_.isRollback ? Command::script(hostScript("pause_for_rollback.sh"),
                                            cluster + QStringList{data(state_.leader), QString::number(state_.to)})
                          : Command::script(hostScript("pause_for_upgrade.sh"), cluster + QStringList{state_.leader});
    return command.as(QStringLiteral("postgres")).within(400s).shownAs(QStringLiteral("patronictl pause"));
}

Command UpgradeCommands::savePasswords(const std::optional<QMap<QString, Secret>> &rotated) const
{
    QJsonObject verifiers;
    for (const QString &role : rotated ? rotated->keys() : QStringList())
        verifiers.insert(role, QString::fromUtf8(rotated->value(role).reveal()));
    return program("upgrade.logins", "save", state_.leader)
        .direct()
        .within(5min)
        .withSecretInput(Secret(rotated ? QJsonDocument(verifiers).toJson(QJsonDocument::Compact) : QByteArray("null")))
        .shownAs(WorkflowText::tr("save the current role passwords"));
}

Command UpgradeCommands::runPgUpgrade() const
{
    const QString &leader = state_.leader;
    return program("upgrade.member", "upgrade", leader)
        .shownAs(QStringLiteral("cp -a %1 %2 %2%3/old-version && pg_upgrade --link --jobs=%4")
                     .arg(state_.linked.contains(leader) ? QStringLiteral("--link") : QStringLiteral("--reflink=auto"),
                          data(leader), upgradingSuffix, QString::number(jobs(leader))));
}

namespace {

QJsonArray transferTlsFiles(const Project &project)
{
    const QString service = QStringLiteral("postgres");
    return project.security.tls
               ? QJsonArray{tlsAuthorityFile(project.cluster), tlsCertificateFile(project.cluster, service),
                            tlsKeyFile(project.cluster, service)}
               : QJsonArray();
}

} // namespace

Command UpgradeCommands::send(const QStringList &replicas) const
{
    QJsonObject addresses;
    for (const QString &replica : replicas)
        addresses.insert(replica, snapshot_.project.findHost(replica)->memberAddress());
    return program(
               "upgrade.transfer", "send", state_.leader,
               {{QStringLiteral("replicas"), addresses}, {QStringLiteral("tls"), transferTlsFiles(snapshot_.project)}})
        .shownAs(WorkflowText::tr("rsync the files that pg_upgrade has not linked to %1")
                     .arg(replicas.join(QStringLiteral(", "))));
}

Command UpgradeCommands::receive(const QString &member) const
{
    const QString address = snapshot_.project.findHost(member)->memberAddress();
    return program("upgrade.transfer", "receive", member,
                   {{QStringLiteral("address"), address},
                    {QStringLiteral("is_local"), snapshot_.facts.value(member).addresses.contains(address)},
                    {QStringLiteral("tls"), transferTlsFiles(snapshot_.project)}})
        .shownAs(WorkflowText::tr("rsync --daemon on port %1, until the leader has sent its files")
                     .arg(snapshot_.project.postgres.port));
}

Command UpgradeCommands::controlScript(const char *script, const QString &member, int version, const char *label) const
{
    return Command::script(hostScript(script), {bin(member, version), data(member), QLatin1String(label)})
        .as(QStringLiteral("postgres"))
        .shownAs(QStringLiteral("pg_controldata ") + data(member));
}

Command UpgradeCommands::printPosition() const
{
    return controlScript("print_control_value.sh", state_.leader, state_.from, "Latest checkpoint location");
}

Command UpgradeCommands::requirePosition(const QString &member) const
{
    return controlScript("require_position.sh", member, state_.from, "Latest checkpoint location");
}

Command UpgradeCommands::printSystemIdentifier() const
{
    return controlScript("print_control_value.sh", state_.leader, state_.to, "Database system identifier");
}

Command UpgradeCommands::setSystemIdentifier() const
{
    const Project &project = snapshot_.project;
    return etcdScript(project, "set_system_identifier.sh", {project.cluster})
        .shownAs(WorkflowText::tr("under /service/%1, replace the key initialize and delete the keys of the previous "
                                  "leader; keep config")
                     .arg(project.cluster));
}

std::vector<Command> UpgradeCommands::startLeader(bool isCertain) const
{
    const PatroniSettings &patroni = snapshot_.project.patroni;
    QJsonArray roles;
    for (const PasswordRole &account : passwordRoles(snapshot_.project))
        roles.append(account.role);
    return {startPatroni(state_.leader),
            program("upgrade.start", "start", state_.leader,
                    {{QStringLiteral("is_leader"), isCertain},
                     {QStringLiteral("is_rollback"), state_.isRollback},
                     {QStringLiteral("roles"), roles},
                     {QStringLiteral("pooler_sql"), hasPooler(snapshot_.project) ? poolerRoleSql() : QString()},
                     {QStringLiteral("stopped_file"), stoppedFile()},
                     {QStringLiteral("patience"), patroni.ttl + 2 * patroni.loopWait + 120}})
                .shownAs(WorkflowText::tr("have Patroni start PostgreSQL, resume the cluster, and wait for a leader"))};
}

Command UpgradeCommands::requireRollbackData(const QString &member) const
{
    return Command::script(
               hostScript("require_rollback_data.sh"),
               {bin(member, state_.to), data(member), QString::number(state_.to), incomingSuffix(state_, member)})
        .shownAs(WorkflowText::tr("check that PostgreSQL %1 is installed, and that its kept data is not in use")
                     .arg(state_.to));
}

Command UpgradeCommands::stop(const QString &member) const
{
    const Project &project = snapshot_.project;
    const QString last = member == state_.leader ? stoppedFile()
                         : state_.isRollback     ? QString()
                                                 : QStringLiteral("replay");
    return Command::script(hostScript("stop_for_upgrade.sh"),
                           {data(member), QString::number(state_.to), project.patroniUnit(), bin(member, state_.from),
                            QString::number(project.postgres.port), last})
        .within(20min)
        .shownAs(QStringLiteral("systemctl disable --now %1 && pg_ctl -m fast stop").arg(project.patroniUnit()));
}

Command UpgradeCommands::copyReplica(const QString &member) const
{
    return program("upgrade.member", "copy", member)
        .shownAs(QStringLiteral("cp -a %1 %2 %2%3/old-version")
                     .arg(state_.linked.contains(member) ? QStringLiteral("--link") : QStringLiteral("--reflink=auto"),
                          data(member), upgradingSuffix));
}

Command UpgradeCommands::swap(const QString &member) const
{
    const Project &project = snapshot_.project;
    const QString kept = data(member) + replacedSuffix(state_, member);
    const QString incoming = incomingSuffix(state_, member);
    QStringList files{ClusterPaths(project.cluster).patroniConfig(), collectorProgram(project.cluster)};
    for (const Repository &repository : repositoriesOf(project))
        files << ClusterPaths::unitFile(repository.service(project.cluster));
    const QString rename = QStringLiteral("mv %1 %2").arg(data(member), kept);
    return Command::script(hostScript("swap_version.sh"),
                           QStringList{data(member), kept, project.patroniUnit(), incoming,
                                       QString::number(state_.from), QString::number(state_.to),
                                       bin(member, state_.from), bin(member, state_.to), project.cluster}
                               + files)
        .within(1h)
        .shownAs(incoming.isEmpty() ? rename : rename + QStringLiteral(" && mv %1%2 %1").arg(data(member), incoming));
}

Command UpgradeCommands::startPatroni(const QString &member) const
{
    const QString unit = snapshot_.project.patroniUnit();
    return Command::script(hostScript("start_patroni.sh"), {unit, data(member)})
        .within(10min)
        .shownAs(QStringLiteral("systemctl enable --now ") + unit);
}

Command UpgradeCommands::reconnectPooler() const
{
    return reconnectPoolers(snapshot_.project);
}

Command UpgradeCommands::upgradeStanza() const
{
    const QString &stanza = snapshot_.project.cluster;
    return Command::script(hostScript("upgrade_stanza.sh"), {stanza, QString::number(snapshot_.project.postgres.port)})
        .as(QStringLiteral("postgres"))
        .within(15min)
        .shownAs(QStringLiteral("pgbackrest --stanza=%1 stanza-upgrade && pgbackrest --stanza=%1 check").arg(stanza));
}

Command UpgradeCommands::analyze(const QString &member) const
{
    return program("upgrade.member", "analyze", member)
        .detached(QStringLiteral("upgrade-statistics"))
        .whileAdvancing()
        .shownAs(WorkflowText::tr("vacuumdb --all to analyze every table, then ANALYZE for each partitioned table"));
}

} // namespace howdah
