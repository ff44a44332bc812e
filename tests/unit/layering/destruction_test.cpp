// What destroys stands in few places, each behind a guard: this test finds every other.

#include "tests/support/source_path.h"

#include <gtest/gtest.h>

#include <QDirIterator>
#include <QFile>
#include <QMap>
#include <QRegularExpression>
#include <QSet>

namespace howdah::test::destruction_test {
namespace {

struct Source {
    QString path; ///< "core/plan/plan.cpp"
    QString
        text; ///< without comments; the words of a command in a list stand there once more, as a shell would have them
};

std::vector<Source> readSources()
{
    static const QRegularExpression comment(QStringLiteral(R"((?m)^\s*(//|///|#).*$)"));
    static const QRegularExpression between(QStringLiteral(R"re("\s*\)?,\s*(QStringLiteral\(\s*)?")re"));
    std::vector<Source> all;
    for (const char *folder : {"core", "app", "ui", "templates"}) {
        QDirIterator it(test::sourcePath() + QLatin1Char('/') + QLatin1String(folder), QDir::Files,
                        QDirIterator::Subdirectories);
        while (it.hasNext()) {
            QFile file(it.next());
            EXPECT_TRUE(file.open(QIODevice::ReadOnly));
            const QString text = QString::fromUtf8(file.readAll()).remove(comment);
            all.push_back({file.fileName().mid(test::sourcePath().size() + 1),
                           text + QLatin1Char('\n') + QString(text).replace(between, QStringLiteral(" "))});
        }
    }
    return all;
}

/// Where the pattern is found, but not the places that are known.
QStringList strangers(const QString &pattern, const QSet<QString> &known)
{
    static const std::vector<Source> sources = readSources();
    const QRegularExpression form(pattern);
    QStringList found;
    for (const Source &source : sources) {
        if (source.text.contains(form) && !known.contains(source.path))
            found << source.path;
    }
    return found;
}

void expectOnlyIn(const QString &pattern, const QSet<QString> &known)
{
    const QStringList found = strangers(pattern, known);
    EXPECT_TRUE(found.isEmpty()) << pattern.toStdString() << " also stands in "
                                 << found.join(QStringLiteral(", ")).toStdString();
    const QStringList all = strangers(pattern, {});
    for (const QString &path : known) {
        EXPECT_TRUE(all.contains(path)) << path.toStdString() << " does not hold " << pattern.toStdString()
                                        << " any more: take it off the list";
    }
}

QString words(const QStringList &patterns)
{
    return patterns.join(QLatin1Char('|'));
}

} // namespace

// Its check refuses a device with data unless the project permits that very device, and the change says what it destroys.
TEST(Destruction, DevicesAreWrittenByOneResource)
{
    expectOnlyIn(words({QStringLiteral(R"(\bmkfs\.\w+ -)"), QStringLiteral(R"(wipefs -a -q)"),
                        QStringLiteral(R"(\bdd \b.*of=/dev)"),
                        QStringLiteral(R"(\b(sgdisk|sfdisk|parted|pvcreate|pvremove|mdadm|blkdiscard) -)")}),
                 {QStringLiteral("core/resource/scripts/format_device.sh"),
                  QStringLiteral("core/resource/scripts/finish_xfs.sh")});
    expectOnlyIn(QStringLiteral(R"(\bfinish_xfs\.sh\b)"),
                 {QStringLiteral("core/plan/recipes/os/move_filesystem.sh"),
                  QStringLiteral("core/resource/scripts/format_device.sh"),
                  QStringLiteral("core/resource/scripts/mount_filesystem.sh")});
    expectOnlyIn(QStringLiteral(R"(\b(format_device|mount_filesystem)\.sh\b)"),
                 {QStringLiteral("core/resource/mounted_filesystem.cpp")});
}

TEST(Destruction, ThatResourceSaysWhatItDestroysAndAsksForPermission)
{
    QFile file(test::sourcePath() + QStringLiteral("/core/resource/mounted_filesystem.cpp"));
    ASSERT_TRUE(file.open(QIODevice::ReadOnly));
    const QByteArray text = file.readAll();
    EXPECT_TRUE(text.contains("change.losses.push_back"));
    EXPECT_TRUE(text.contains("allow_wipe"));
}

// forecast() says what is lost and what is to be typed; OperationWorkflow puts both into its plan.
TEST(Destruction, PatroniIsAskedToDestroyOnlyByHandlers)
{
    expectOnlyIn(QStringLiteral(R"re("/(failover|reinitialize|switchover)")re"),
                 {QStringLiteral("core/workflow/operation/handlers/failover.cpp"),
                  QStringLiteral("core/workflow/operation/handlers/reinitialize.cpp"),
                  QStringLiteral("core/workflow/operation/handlers/switchover.cpp"),
                  QStringLiteral("core/workflow/operation/handlers/cancel_switchover.cpp")});
}

TEST(Destruction, AnOperationBecomesARequestInOnePlace)
{
    // Others look at a call, to show it or to name its member.
    expectOnlyIn(QStringLiteral(R"(restCommand\(.*\bcall\.request\b)"),
                 {QStringLiteral("core/workflow/operation/operation_change.cpp")});
    expectOnlyIn(QStringLiteral(R"(= operationRequest\()"),
                 {QStringLiteral("core/workflow/operation/operation_change.cpp"),
                  QStringLiteral("core/workflow/operation/switchover_commands.cpp"),
                  QStringLiteral("core/workflow/drill/drill_plan.cpp")});
}

// drillForecast() names the commits that it can lose; DrillWorkflow puts them into its plan.
TEST(Destruction, OnlyADrillCrashesALeader)
{
    expectOnlyIn(QStringLiteral(R"(\bcrash_member\.sh\b)"), {QStringLiteral("core/workflow/drill/drill_commands.cpp")});
    expectOnlyIn(QStringLiteral(R"(\bcrashMemberCommand\((?!const ))"),
                 {QStringLiteral("core/workflow/drill/drill_plan.cpp")});
}

// Scratch folders of our own, made by mktemp in the same script; and in patroni_files.cpp a copy that was cut off, once there is a whole one.
TEST(Destruction, NothingIsRemovedButScratchFolders)
{
    expectOnlyIn(
        QStringLiteral(R"(\brm -(r|rf|fr|R)\b)"),
        {QStringLiteral("core/facts/facts.sh"), QStringLiteral("core/cluster/proof.sh"),
         QStringLiteral("core/remote/ssh/shell_protocol.cpp"),
         QStringLiteral("core/facts/live/check_repository.sh"), // its notes of what it has verified
         QStringLiteral("core/plan/recipes/pgbackrest/create_stanza.sh"),
         QStringLiteral("core/plan/recipes/pgbackrest/trial_repository.sh"),
         QStringLiteral("core/workflow/restore/point_in_time/scripts/archive_wal.sh"),
         QStringLiteral("core/workflow/restore/point_in_time/scripts/back_up_new_timeline.sh"),
         QStringLiteral("core/plan/recipes/patroni/patroni_files.cpp"),
         QStringLiteral("core/workflow/removal/remove_cluster_files.sh"),  // Howdah's records of a cluster
         QStringLiteral("core/plan/recipes/metrics/remove_monitoring.sh"), // monitoring's configuration and metrics
         QStringLiteral(
             "core/workflow/upgrade/scripts/swap_version.sh"),   // within an upgrade's own copy, and pgBackRest's spool
         QStringLiteral("core/programs/howdah/upgrade/copy.py"), // likewise
         QStringLiteral("core/workflow/site/site_rejoin.cpp"),   // only as the description of a command
         QStringLiteral("core/plan/member_check/member_check_recipe.cpp"), // the programs of an earlier release
         QStringLiteral("core/plan/recipes/former_files.sh"),              // copies of configuration files in /run
         QStringLiteral("core/tools/scripts/service_trials.sh"), QStringLiteral("core/tools/scripts/data_layout.sh")});
    expectOnlyIn(QStringLiteral(R"(\brm -rf %2\.copying )"),
                 {QStringLiteral("core/plan/recipes/patroni/patroni_files.cpp")});
    // Of a copy that is under way or was cut off, before it had the name of a data directory. replica-layout also removes, in
    // Patroni's place, the data of a member that Patroni was asked to reinitialize. A disk move removes its own earlier copy.
    expectOnlyIn(words({QStringLiteral(R"(\bfind \S.* -delete\b)"), QStringLiteral(R"(\bremoveRecursively\()")}),
                 {QStringLiteral("templates/copy-leader"), QStringLiteral("templates/replica-layout"),
                  QStringLiteral("core/plan/recipes/os/move_filesystem.sh")});
}

// A kept copy is a loss that the user confirms. The temporary copy of a table recovery or an upgrade belongs to that run;
// upgradeLosses() names the data that an upgrade without reflinks does not keep.
TEST(Destruction, CopiesAreRemovedByThreeWorkflows)
{
    expectOnlyIn(QStringLiteral(R"(\bremove_copy\.sh\b)"),
                 {QStringLiteral("core/workflow/restore/copies/kept_copy_workflow.cpp")});
    expectOnlyIn(QStringLiteral(R"(\bremoveKeptCopy\((?!const ))"),
                 {QStringLiteral("core/workflow/restore/copies/kept_copy_workflow.cpp"),
                  QStringLiteral("core/workflow/restore/table/extract_workflow.cpp"),
                  QStringLiteral("core/workflow/upgrade/upgrade_commands.cpp")});
}

// A host loses Howdah's files only when it is removed, or when its cluster is decommissioned, which is a loss that the user confirms.
TEST(Destruction, HostsAreCleanedUpByTwoWorkflows)
{
    expectOnlyIn(QStringLiteral(R"(\bremove_cluster_files\.sh\b)"),
                 {QStringLiteral("core/workflow/removal/host_cleanup.cpp")});
    expectOnlyIn(QStringLiteral(R"(\bcleanup\.removeFiles\()"),
                 {QStringLiteral("core/workflow/removal/remove_host.cpp"),
                  QStringLiteral("core/workflow/removal/decommission_workflow.cpp")});
}

// What stands there as a list of words is found, too.
TEST(Destruction, AListOfWordsIsNoHidingPlace)
{
    EXPECT_TRUE(strangers(QStringLiteral(R"(\brm -f\b)"), {})
                    .contains(QStringLiteral("core/plan/recipes/unread_settings.cpp")));
}

// A site is emptied only by its rebuild. Unless its data is kept, that is a loss that the user confirms.
TEST(Destruction, ASiteIsEmptiedByOneWorkflow)
{
    const QString rejoin = QStringLiteral("core/workflow/site/site_rejoin.cpp");
    expectOnlyIn(QStringLiteral(R"(\bset_site_data_aside\.sh\b)"), {rejoin});
    expectOnlyIn(QStringLiteral(R"re(siteControl\(.*"forget")re"), {rejoin});
    expectOnlyIn(QStringLiteral("deleterange"), {QStringLiteral("core/programs/howdah/etcd.py")});
    expectOnlyIn(QStringLiteral(R"(\.delete_below\b)"), {QStringLiteral("core/programs/howdah/site/control.py")});
}

// Except the objects that the service check, a drill and a clone create for themselves, the pooler's own role and schema, and the interim database and role of a recovery.
TEST(Destruction, NoDatabaseRepositoryOrClusterIsDropped)
{
    expectOnlyIn(
        words({QStringLiteral(
                   R"(\bDROP (DATABASE|ROLE|TABLE|SCHEMA|TABLESPACE)\b(?!( IF EXISTS)? howdah_(proof|drill|clone)\b))"),
               QStringLiteral(R"(\bdropdb\b)"), QStringLiteral(R"(stanza-delete)"), QStringLiteral(R"(pg_resetwal)"),
               QStringLiteral(R"(etcdctl del)"), QStringLiteral(R"(force-new-cluster)"),
               QStringLiteral(R"(apt-get (purge|remove|autoremove))"), QStringLiteral(R"(\buserdel\b)")}),
        {QStringLiteral("core/programs/howdah/extract/database.py"),
         QStringLiteral("core/programs/howdah/migrate/copies.py"), // a migration's own copy, and an empty database
         QStringLiteral("core/programs/howdah/extract/table.py"),
         QStringLiteral("core/plan/recipes/pooler/pooler_role.cpp")});
}

// Only while Patroni reports that the cluster never had a leader, and nothing was written after initdb; see wait_test.py.
TEST(Destruction, PatronisKeysAreRemovedInOnePlace)
{
    expectOnlyIn(QStringLiteral(R"re(patronictl (-c|\d+) \S+ remove|"patronictl",.* "remove")re"),
                 {QStringLiteral("core/programs/howdah/wait/repair.py")});
}

// recoveryPicture() says what is given up and what is to be typed; its steps copy or rename etcd's data first.
TEST(Destruction, EtcdIsMadeAnewInOnePlace)
{
    expectOnlyIn(QStringLiteral(R"(ETCD_FORCE_NEW_CLUSTER)"),
                 {QStringLiteral("core/workflow/restore/recover/scripts/force_new_etcd_cluster.sh"),
                  QStringLiteral("core/workflow/restore/recover/etcd_commands.cpp")});
    expectOnlyIn(QStringLiteral(R"(\b(force_new_etcd_cluster|rejoin_etcd|delete_position_keys)\.sh\b)"),
                 {QStringLiteral("core/workflow/restore/recover/etcd_commands.cpp")});
    // A member off the list loses its vote and no data; a plan says which, and refuses to take more than the quorum can spare.
    expectOnlyIn(QStringLiteral(R"(etcdctl \S+ member remove)"),
                 {QStringLiteral("core/plan/scripts/add_etcd_learner.sh"),
                  QStringLiteral("core/plan/scripts/remove_etcd_members.sh")});
    expectOnlyIn(QStringLiteral(R"(\b(add_etcd_learner|remove_etcd_members)\.sh\b)"),
                 {QStringLiteral("core/plan/etcd_member_commands.cpp")});
    expectOnlyIn(QStringLiteral(R"(etcdctl \S+ del)"),
                 {QStringLiteral("core/workflow/restore/recover/scripts/delete_position_keys.sh")});
    expectOnlyIn(QStringLiteral(R"((forceEtcd|joinEtcd|forgetPosition)\((?!const |context\b))"),
                 {QStringLiteral("core/workflow/restore/recovery_plan.cpp")});
}

namespace {

/// Where the text stands in the function that begins with `head`; -1: nowhere.
qsizetype placeIn(const QString &path, const char *head, const char *text)
{
    QFile file(test::sourcePath() + QLatin1Char('/') + path);
    EXPECT_TRUE(file.open(QIODevice::ReadOnly));
    const QByteArray all = file.readAll();
    const qsizetype from = all.indexOf(head);
    EXPECT_GE(from, 0) << path.toStdString() << " has no " << head;
    return all.indexOf(text, from);
}

} // namespace

// The data of a member are renamed by the wait for a copy that was interrupted, by a restore, and by an upgrade. Who overwrites them in
// place has no other copy.
TEST(Destruction, DataGiveWayToARestoreInOnePlace)
{
    // The runbook is text for people, and restores into a new directory.
    expectOnlyIn(QStringLiteral(R"(--type=time\b)"), {QStringLiteral("core/programs/howdah/restore/replay.py"),
                                                      QStringLiteral("templates/documents/runbook.html")});
    expectOnlyIn(QStringLiteral(R"(\b(rename_data|swap_in_restored_data|rewind_member|discard_working_copy)\.sh\b)"),
                 {QStringLiteral("core/workflow/restore/point_in_time/restore_commands.cpp"),
                  QStringLiteral("core/workflow/upgrade/scripts/swap_version.sh")});
    expectOnlyIn(QStringLiteral(R"(\b(swap_version|set_system_identifier)\.sh\b)"),
                 {QStringLiteral("core/workflow/upgrade/upgrade_commands.cpp")});
    expectOnlyIn(QStringLiteral(
                     R"((putDataAside|takeCopy|endRecovery|releaseData|rewindMember|discardWorkingCopy)\((?!const ))"),
                 {QStringLiteral("core/workflow/restore/recovery_plan.cpp")});
}

// The restore program removes only the directories of the copy that it is creating.
TEST(Destruction, PythonRemovesDirectoriesInOnePlace)
{
    expectOnlyIn(QStringLiteral(R"(\brmtree\()"),
                 {QStringLiteral("core/programs/howdah/server/layout.py"),
                  QStringLiteral("core/programs/howdah/member/final_wal.py"), // only its own copies of WAL
                  QStringLiteral("core/programs/howdah/member/losses.py"),
                  QStringLiteral("core/programs/howdah/member/backlog_watch.py"), // only the spool of one repository
                  QStringLiteral("core/programs/howdah/member/repository_watch.py"),
                  QStringLiteral("core/programs/howdah/settings/scratch.py"), // only its scratch clusters
                  QStringLiteral("core/programs/howdah/settings/drop_slots.py")});
}

// That recipe lists each slot as a loss.
TEST(Destruction, DeclaredSlotsAreDroppedByOneRecipe)
{
    expectOnlyIn(QStringLiteral(R"re("drop_slots")re"), {QStringLiteral("core/plan/recipes/patroni/slot_removal.cpp")});
}

TEST(Destruction, TheExecutorAsksTheGuardBeforeAnyStep)
{
    const QString path = QStringLiteral("core/run/engine/executor.cpp");
    const qsizetype guard = placeIn(path, "Result<RunReport> execute(", "consent.covers(plan.losses())");
    EXPECT_GT(guard, 0);
    for (const char *act : {"workOn(", "undoSteps("})
        EXPECT_GT(placeIn(path, "Result<RunReport> execute(", act), guard) << act;
}

// Only the executor runs a step. A consent comes only from what a person has typed.
TEST(Destruction, ThereIsNoWayPastTheGuard)
{
    expectOnlyIn(QStringLiteral(R"(\brunStep\((?!const ))"), {QStringLiteral("core/run/engine/executor.cpp")});
    expectOnlyIn(QStringLiteral(R"(\brunCommand\((?!const ))"), {QStringLiteral("core/run/engine/step_runner.cpp")});
    expectOnlyIn(QStringLiteral(R"(Consent::typed\()"),
                 {QStringLiteral("core/base/guard.cpp"), QStringLiteral("app/howdahctl/terminal/agreement.cpp"),
                  QStringLiteral("ui/monitor/operations/operation_frame.cpp")});
    expectOnlyIn(QStringLiteral(R"(\bagreed_ =)"),
                 {QStringLiteral("core/base/guard.cpp"), QStringLiteral("ui/window/flows/deploy_flow.cpp")});
}

// Nothing that reads a project or the output of a host can set the command, or run another one.
TEST(SecretsCommand, IsSetOnlyByItsOptionAndItsDialog)
{
    const QString manager = QStringLiteral("core/secrets/secret_manager");
    expectOnlyIn(QStringLiteral(R"(\bsetSecretsCommand\b)"),
                 {manager + ".h", manager + ".cpp", QStringLiteral("app/howdahctl/commands/company_commands.cpp"),
                  QStringLiteral("ui/window/secret_manager_dialog.cpp")});
    expectOnlyIn(QStringLiteral(R"(\bsecretsCommandFile\b)"), {manager + ".h", manager + ".cpp"});
    expectOnlyIn(QStringLiteral(R"(\bCommandSecretStore\b)"),
                 {manager + ".cpp", QStringLiteral("core/secrets/command_secret_store.h"),
                  QStringLiteral("core/secrets/command_secret_store.cpp")});
}

} // namespace howdah::test::destruction_test
