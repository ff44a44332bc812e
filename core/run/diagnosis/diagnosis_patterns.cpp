#include "core/run/diagnosis/diagnosis_patterns.h"

#include <QCoreApplication>

namespace howdah {

namespace {

// Messages of other programs are matched as Debian 12 and 13 print them with LC_ALL=C.UTF-8. Howdah's own scripts print
// "howdah-error CODE [ARGUMENTS]" instead of a sentence. Every row has a case in tests/cases/diagnosis/.
constexpr FailurePattern ofHost[] = {
    // The host itself.
    {"disk-full", u"No space left on device|You don't have enough free space in (\\S+)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "the disk is full"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "Free disk space on the host (check df -h), then try again.")},
    {"disk-read-only", u"Read-only file system",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "a file system on the host is read-only"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis",
                       "Check dmesg for disk errors. Repair and remount the file system, then try again.")},
    {"out-of-memory", u"Out of memory: Killed process|(?<!shared memory: )Cannot allocate memory",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "the host ran out of memory"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "Add memory to the host or lower the memory settings, then try again.")},

    {"host-restarting",
     u"^howdah-error host-restarting|Transaction for \\S+ is destructive \\(\\S+ has '\\w+' job queued",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "the host is rebooting or shutting down"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "Wait until the host is up, then try again.")},

    // Error codes of a backup.
    {"repository-unreachable", u"^howdah-error repository-silent",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "the backup repository is not responding, so no backup was started"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "Check the repository server and the network between it and the leader.")},
    {"repository-unreachable", u"^howdah-error repository-unreachable",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "the repository's server cannot be reached"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "Check that the server is running, and that every PostgreSQL host can "
                                            "connect to its port. No member uses the new settings yet.")},
    {"version-mismatch", u"expected value '([^']+)' for greeting key 'version' but got '([^']+)'",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "this host has pgBackRest %1, but the other one has %2"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "Install the same version on the members and on the backup host.")},
    {"path-conflict", u"^howdah-error repository-has-others (\\S+)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "the directory has the backups of another cluster: %1"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "Choose a path for this cluster alone, and move its backups there.")},
    {"leader-changed", u"^howdah-error backup-not-leader",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "no backup was taken, because this member is no longer the leader"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "Start the backup again.")},

    // Error codes of howdah.restore. They come before the messages of PostgreSQL and pgBackRest that accompany them.
    {"restore-gap", u"^howdah-error restore-gap (\\S+) (\\S+)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "WAL segment %1 is missing from the repository, so the recovery target was "
                                            "not reached; the latest recoverable time is %2"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "Put the segment back, or restore to %2 and lose the later transactions. A "
                                            "target after a newer backup does not need the segment.")},
    {"restore-target",
     u"^howdah-error restore-short (\\S+)",
     QT_TRANSLATE_NOOP(
         "howdah::Diagnosis",
         "the archived WAL of this timeline ends before the recovery target; the latest recoverable time is %1"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "Check that archiving works (%3), or restore to %1."),
     {TaskId::Status}},
    {"restore-target", u"^howdah-error restore-no-target (\\S+) (\\S+)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "the recovery target is not in the archived WAL from segment %1 to %2"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "Check the target. If it is on a timeline that an earlier restore "
                                            "abandoned, specify that timeline (--timeline).")},
    {"restore-gap", u"^howdah-error restore-target-gap (\\S+)",
     QT_TRANSLATE_NOOP(
         "howdah::Diagnosis",
         "the recovery target was not found; it may be in WAL segment %1, which is missing from the repository"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "Check the target, or put the segment back.")},
    {"no-backup", u"^howdah-error restore-target-early (\\S+)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "no backup ends before the recovery target at LSN %1"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "Choose a later target, or restore the oldest backup (--backup).")},
    {"restore-target", u"^howdah-error restore-incomplete (.*)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "the restore is incomplete: recovery ends at %1"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis",
                       "Nothing was written to the repository. Repair the repository and deploy again, or accept the "
                       "data loss: the next deployment shows the loss and requires the cluster name (--confirm).")},
    {"backup-damaged", u"^howdah-error restore-bad-pages (.*)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "no intact backup leads to the target: %1"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis",
                       "To continue with those pages, repeat a restore with --allow-bad-pages. Repeat a deployment as "
                       "it is: it then shows the loss and requires the cluster name (--confirm).")},
    {"restore-fetch",
     u"^howdah-error restore-fetch (\\S+)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "WAL file %1 could not be read from the repository"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis",
                       "Check access to the repository (%3) and try again. If the WAL file is damaged, replace it, or "
                       "move it out of the repository to restore only the WAL that precedes it."),
     {TaskId::Check}},
    {"restore-database", u"^howdah-error restore-database (\".*?\") (.*)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "could not connect to database %1 in the restored data directory: %2"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis",
                       "If the database was being dropped at the recovery target, choose an earlier target. Otherwise "
                       "install the database's dependencies on this host.")},
    {"backup-damaged", u"^howdah-error restore-damaged (.*)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "every suitable backup is damaged: %1"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "Put the missing files back, for example from older versions in the "
                                            "bucket. If the cluster is running, take a full backup now.")},
    {"no-backup", u"^howdah-error restore-no-backup (.*)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "the repository has no suitable backup (%1)"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "Check the repository path, the credentials and the passphrase. As "
                                            "postgres on a member, pgbackrest info lists the backups.")},
    {"foreign-repository", u"^howdah-error repository-newer-backups (.*)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "the new repository path already has backups of %1"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis",
                       "They may be newer than those that would be restored. To restore them, remove "
                       "backup.start_from_path and backup.start_from_time. Otherwise choose an empty path.")},
    {"version-too-old", u"^howdah-error repository-time (.*)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "%1 cannot read a repository as of an earlier time"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "Install pgBackRest 2.54 or later; PGDG has it.")},
    {"version-too-old", u"'NextContinuationToken':0 in node 'ListVersionsResult'",
     QT_TRANSLATE_NOOP("howdah::Diagnosis",
                       "this pgBackRest cannot list more than 1000 object versions in one directory"),
     QT_TRANSLATE_NOOP(
         "howdah::Diagnosis",
         "Update pgBackRest, or remove the delete markers in the bucket and restore without a repository time.")},
    {"version-mismatch", u"^howdah-error clone-version (\\S+) (\\d+)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis",
                       "the backups of the source cluster are of PostgreSQL %1, but the clone runs PostgreSQL %2"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "Nothing was restored. Set postgres.version to %1 and deploy again. If the "
                                            "distribution lacks that version, also set packages.source to pgdg.")},

    // What the wait for a member has found out; the services complain of other things meanwhile.
    {"data-unreadable", u"^howdah-error data-unreadable (.+): (.+)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "the user postgres cannot read the data directory %1: %2"),
     QT_TRANSLATE_NOOP(
         "howdah::Diagnosis",
         "Do not move or remove the directory. Check its owner and permissions, and check dmesg for disk errors. If "
         "SELinux denies access, run: sudo chcon -R -t postgresql_db_t %1. Then deploy again.")},
    {"cluster-paused",
     u"^howdah-error reinit-paused",
     QT_TRANSLATE_NOOP(
         "howdah::Diagnosis",
         "the data directory is incomplete, and Patroni does not reinitialize a member in maintenance mode (paused)"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "Resume the cluster (%3), then try again."),
     {TaskId::Resume}},
    {"no-leader",
     u"^howdah-error reinit-no-leader",
     QT_TRANSLATE_NOOP("howdah::Diagnosis",
                       "the data directory is incomplete, and the cluster has no leader to reinitialize it from"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis",
                       "Recover the cluster first: %3 examines the data on every member and starts a leader."),
     {TaskId::Recover}},
    {"no-leader",
     u"^howdah-error rewind-no-leader",
     QT_TRANSLATE_NOOP("howdah::Diagnosis",
                       "the member has diverged from the cluster, and there is no leader to rewind from"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis",
                       "Recover the cluster first: %3 examines the data on every member and starts a leader."),
     {TaskId::Recover}},
    {"etcd-unreachable", u"^howdah-error bootstrap-lost-etcd",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "Patroni lost its connection to etcd while bootstrapping the cluster"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "Try again to finish the bootstrap.")},
    {"no-leader",
     u"^howdah-error no-leader-elected",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "PostgreSQL is running, but no member has become the leader"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "Check the Patroni log (%3). Likely causes are maintenance mode, member "
                                            "tags or a missing synchronous standby."),
     {TaskId::Logs}},
    {"disk-space", u"^howdah-error reinit-no-space (\\d+ MiB) (.+)",
     QT_TRANSLATE_NOOP(
         "howdah::Diagnosis",
         "not enough disk space to reinitialize the member: an interrupted base backup still occupies %1"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "Inspect %2 on this host and remove it, then try again.")},
    {"data-in-use", u"^howdah-error data-in-use (.+)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "the data directory is incomplete, and another process is using %1"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "A restore may be in progress. Patroni was stopped on this host and "
                                            "remains stopped. Wait for that process to finish, then try again.")},
    {"data-missing", u"^howdah-error etcd-earlier-cluster",
     QT_TRANSLATE_NOOP("howdah::Diagnosis",
                       "etcd contains an earlier cluster with this name, but no member has its data"),
     QT_TRANSLATE_NOOP(
         "howdah::Diagnosis",
         "If the data still exists, put it back (check for an unmounted disk or a moved directory). To start with an "
         "empty cluster instead, remove the old one from etcd: run pc remove with the cluster name on this host.")},
    {"foreign-repository", u"^howdah-error repository-earlier-cluster (\\S+)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "the repository belongs to an earlier cluster named %1"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis",
                       "To restore that cluster, set backup.start_from_backup in the project. To start with an empty "
                       "cluster, set a different backup.path; the old backups are kept.")},
    {"no-leader",
     u"^howdah-error replica-no-leader",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "the cluster has no leader to create the replica from"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis",
                       "Deploy again when the cluster has a leader. If no member becomes the leader, run %3."),
     {TaskId::Recover}},
    {"watchdog-unusable", u"^howdah-error watchdog-unusable (.*)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "the required watchdog cannot be used: %1"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "Give the host a watchdog that no other program uses, or set "
                                            "patroni.watchdog to automatic. Then deploy again.")},
    {"watchdog-unusable", u"watchdog could not be activated|watchdog activation failed",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "the project requires a watchdog, but this host has no working watchdog"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis",
                       "Add a watchdog device (/dev/watchdog) to the virtual machine, or set patroni.watchdog to "
                       "automatic. Containers have no watchdog. Then try again.")},
    {"data-incomplete",
     u"^howdah-error data-incomplete|could not open file \"global/pg_filenode\\.map\"",
     QT_TRANSLATE_NOOP("howdah::Diagnosis",
                       "the data directory is incomplete, probably after an interrupted initdb or base backup"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis",
                       "Try again: Howdah moves the incomplete directory aside and recreates it. If the error "
                       "persists, the cluster has had a leader before: inspect the directory before you move it aside "
                       "manually. A replica can be reinitialized (%3)."),
     {TaskId::Reinit}},

    // What recovery to a moment ends with.
    {"data-diverged",
     u"requested timeline \\d+ is not a child of this server's history",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "the data directory is on a timeline that has diverged from the cluster's"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "If the member is a replica, reinitialize it (%3). To return the cluster "
                                            "to that timeline, run %4 with --timeline."),
     {TaskId::Reinit},
     {TaskId::Restore}},
    {"data-layout", u"^howdah-error restore-tablespaces (.+)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "tablespace %1 is newer than the backup, and this host does not allow the "
                                            "mount namespace that keeps WAL replay away from it"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis",
                       "Take a backup and choose a later recovery target, or restore on a host that allows mounts.")},
    {"disk-space",
     u"^howdah-error restore-space (\\d+ MiB) (.+)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "the restore was stopped because less than %1 was free on %2"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "Free space or enlarge the disk, or restore in place (%3)."),
     {TaskId::Restore, "--in-place"}},
    {"disk-space",
     u"^howdah-error reinitialize-space (.+)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "there is not enough disk space to reinitialize the member next to %1"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "Enlarge the disk, or remove that copy (%3). Then run %4."),
     {TaskId::Copies, "--remove"},
     {TaskId::Recover}},
    {"path-conflict", u"^howdah-error restore-directory (.+)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis",
                       "the restored data needs the directory %1, which is in use or cannot be created"),
     QT_TRANSLATE_NOOP(
         "howdah::Diagnosis",
         "Create it as an empty directory that postgres owns and that is not a mount point, then try again.")},
    {"data-layout", u"^howdah-error data-part (.+) \\(([a-z-]+)\\)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "%1 cannot be renamed (%2)"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis",
                       "The data directory, pg_wal and each tablespace need their own directory, which postgres owns "
                       "and which is not a mount point. See Tablespaces and WAL in the restore manual.")},
    {"data-layout", u"^howdah-error shared-part (.+)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis",
                       "%1 points into the original data, so using the copy would change the original"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "Remove that link, then run the restore again.")},

    // sudo
    {"sudo-refused", u"sudo: (?:a password is required|a terminal is required|no tty present)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "sudo requires a password"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis",
                       "Enter the sudo password in Howdah, or add a NOPASSWD rule for the account in /etc/sudoers.d.")},
    {"sudo-refused", u"(\\S+) is not in the sudoers file",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "user %1 is not allowed to use sudo"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "Add %1 to the sudo group (or to /etc/sudoers.d), then try again.")},
    {"sudo-refused", u"user (\\S+) is not allowed to execute",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "sudo does not allow user %1 to run this command"),
     QT_TRANSLATE_NOOP(
         "howdah::Diagnosis",
         "Howdah must be able to run any command as root and as postgres. Extend the rule in /etc/sudoers.d.")},
    {"sudo-refused", u"sudo: (?:command )?not found|sudo: No such file",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "sudo is not installed"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "Install sudo on the host, or log in as root.")},
};

} // namespace

const std::vector<FailurePattern> &failurePatterns()
{
    static const std::vector<FailurePattern> all = [] {
        std::vector<FailurePattern> joined(std::begin(ofHost), std::end(ofHost));
        for (const std::span<const FailurePattern> part : {packagePatterns(), servicePatterns()})
            joined.insert(joined.end(), part.begin(), part.end());
        for (const std::span<const FailurePattern> part :
             {extractPatterns(), upgradePatterns(), migrationPatterns(), sitePatterns(), stallPatterns(),
              settingsPatterns(), switchoverPatterns()})
            joined.insert(joined.begin(), part.begin(), part.end());
        return joined;
    }();
    return all;
}

} // namespace howdah
