#include "core/run/diagnosis/diagnosis_patterns.h"

#include <QCoreApplication>

namespace howdah {

namespace {

// Messages of other programs are matched as Debian 12 and 13 print them with LC_ALL=C.UTF-8. Howdah's own scripts print
// "howdah-error CODE [ARGUMENTS]" instead of a sentence. Every row has a case in tests/cases/diagnosis/.
constexpr FailurePattern ofHost[] = {
    // The host itself.
    {u"No space left on device|You don't have enough free space in (\\S+)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "the disk is full"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "Free space on the host (df -h shows where), then run again.")},
    {u"Read-only file system", QT_TRANSLATE_NOOP("howdah::Diagnosis", "a file system on the host is read-only"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis",
                       "Look at dmesg for disk errors; repair and remount the file system, then run again.")},
    {u"Out of memory: Killed process|Cannot allocate memory",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "the host ran out of memory"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "Give the host more memory or lower the memory settings, then run again.")},

    {u"Transaction for \\S+ is destructive \\(\\S+ has '\\w+' job queued",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "the host is going down: somebody reboots it or switches it off"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "Wait until it is up again, then run again.")},

    // Error codes of a backup.
    {u"^howdah-error repository-silent",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "the backup repository does not answer, so no backup was started"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis",
                       "Check the repository's server, and the network between it and the leader.")},
    {u"^howdah-error backup-not-leader",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "no backup was taken, because this member is no longer the leader"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "Start the backup again.")},

    // Error codes of verified_restore.py. They come before the messages of PostgreSQL and pgBackRest that accompany them.
    {u"^howdah-error restore-gap (\\S+) (\\S+)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "WAL segment %1 is missing from the repository, so the recovery target was "
                                            "not reached; the latest recoverable time is %2"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "Put the segment back, or restore to %2 and lose the later transactions. A "
                                            "target after a newer backup does not need the segment.")},
    {u"^howdah-error restore-short (\\S+)",
     QT_TRANSLATE_NOOP(
         "howdah::Diagnosis",
         "the archived WAL of this timeline ends before the recovery target; the latest recoverable time is %1"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "Check that archiving works (howdahctl status), or restore to %1.")},
    {u"^howdah-error restore-incomplete (.*)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "the restore is incomplete: recovery ends at %1"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis",
                       "Nothing was written to the repository. Repair it and deploy again, or accept the loss: the "
                       "next deploy shows it and requires the cluster name (--confirm).")},
    {u"^howdah-error restore-fetch (\\S+)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "WAL file %1 could not be read from the repository"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis",
                       "Check access to the repository (howdahctl check) and try again. If the file is damaged, "
                       "replace it, or move it out of the repository to restore up to it.")},
    {u"^howdah-error restore-database (\".*?\") (.*)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "database %1 does not open in the restored data: %2"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "If it was being dropped at the recovery target, choose an earlier target. "
                                            "Otherwise install what it needs on this host.")},
    {u"^howdah-error restore-damaged (.*)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "every suitable backup is damaged: %1"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "Put the missing files back, for example from older versions in the "
                                            "bucket. If the cluster is running, take a full backup now.")},
    {u"^howdah-error restore-no-backup (.*)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "the repository has no suitable backup (%1)"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "Check the repository path, the credentials and the passphrase. As "
                                            "postgres on a member, pgbackrest info lists the backups.")},

    // What the wait for a member has found out; the services complain of other things meanwhile.
    {u"^howdah-error data-unreadable (.+): (.+)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "the user postgres cannot read the data directory %1: %2"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis",
                       "Do not move or remove it. Check its owner and permissions, and dmesg for disk errors. If "
                       "SELinux denies the access, run: sudo chcon -R -t postgresql_db_t %1. Then deploy again.")},
    {u"^howdah-error reinit-paused",
     QT_TRANSLATE_NOOP("howdah::Diagnosis",
                       "the data directory is incomplete, and Patroni copies nothing while the cluster is paused"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "Resume it (howdahctl resume), then run again.")},
    {u"^howdah-error reinit-no-leader",
     QT_TRANSLATE_NOOP("howdah::Diagnosis",
                       "the data directory is incomplete, and nobody leads the cluster whose data could be copied"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis",
                       "Bring a leader back first: howdahctl recover reads what every member has left.")},
    {u"^howdah-error rewind-no-leader",
     QT_TRANSLATE_NOOP(
         "howdah::Diagnosis",
         "the data went another way than the cluster's, and nobody leads from whom they could be rewound"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis",
                       "Bring a leader back first: howdahctl recover reads what every member has left.")},
    {u"^howdah-error bootstrap-lost-etcd",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "Patroni was cut off from etcd while it made the cluster"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "Run again: the cluster is finished then.")},
    {u"^howdah-error no-leader-elected",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "PostgreSQL runs, but no member takes the lead"),
     QT_TRANSLATE_NOOP(
         "howdah::Diagnosis",
         "Patroni's log says why (howdahctl logs): a pause, tags, or a synchronous member that is missing.")},
    {u"^howdah-error reinit-no-space (\\d+ MiB) (.+)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "what an interrupted copy left (%1) leaves no room for another one"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "Look at %2 on this host and remove it, then run again.")},
    {u"^howdah-error data-in-use (.+)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "the data directory is incomplete, and a program uses %1"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "Is it being restored? Patroni was stopped on this host and stays so: wait "
                                            "for that program's end, then run again.")},
    {u"^howdah-error etcd-earlier-cluster",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "etcd remembers an earlier cluster of this name, whose data no member has"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis",
                       "Bring the data back if it can be had (is a disk not mounted, or was the directory moved "
                       "aside?). To begin with an empty cluster instead, make Patroni forget the old one: pc remove, "
                       "with the cluster's name, on this host.")},
    {u"^howdah-error repository-earlier-cluster (\\S+)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "the repository belongs to an earlier cluster %1"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis",
                       "To have its data back, set backup.start_from_backup in the project. To begin with an empty "
                       "cluster, set another backup.path: the old backups stay where they are.")},
    {u"^howdah-error replica-no-leader",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "nobody leads the cluster, so there is no data to copy"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "Deploy again when a member leads. Where none comes to lead: howdahctl "
                                            "recover reads what every member has left.")},
    {u"^howdah-error watchdog-unusable (.*)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "the required watchdog cannot be used: %1"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "Give the host a watchdog that no other program uses, or set "
                                            "patroni.watchdog to automatic. Then deploy again.")},
    {u"watchdog could not be activated|watchdog activation failed",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "the project wants a watchdog, and this host has none that works"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "A virtual machine can be given one (/dev/watchdog); in a container there "
                                            "is none. Otherwise set patroni.watchdog to automatic, and run again.")},
    {u"^howdah-error data-incomplete|could not open file \"global/pg_filenode\\.map\"",
     QT_TRANSLATE_NOOP("howdah::Diagnosis",
                       "the data directory is incomplete, as after an initdb or a copy that was interrupted"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis",
                       "Run again: what an interruption left is then moved aside and made anew. If this comes again, "
                       "the cluster had a leader once: look at the directory before you move it aside yourself; a "
                       "replica can be copied anew (howdahctl reinit).")},

    // What recovery to a moment ends with.
    {u"requested timeline \\d+ is not a child of this server's history",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "the data are on a timeline that the cluster has left behind"),
     QT_TRANSLATE_NOOP(
         "howdah::Diagnosis",
         "A replica: copy it anew (howdahctl reinit). To return there: howdahctl restore with --timeline.")},
    {u"^howdah-error restore-tablespaces",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "the cluster has tablespaces, which cannot be restored beside it"),
     QT_TRANSLATE_NOOP(
         "howdah::Diagnosis",
         "Restore it by hand: pgbackrest restore with --tablespace-map, while Patroni is stopped on all members.")},

    // sudo
    {u"sudo: (?:a password is required|a terminal is required|no tty present)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "sudo wants a password"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis",
                       "Give the sudo password in Howdah, or allow the account NOPASSWD in /etc/sudoers.d.")},
    {u"(\\S+) is not in the sudoers file", QT_TRANSLATE_NOOP("howdah::Diagnosis", "the account %1 may not use sudo"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "Add %1 to the group sudo (or to /etc/sudoers.d), then run again.")},
    {u"user (\\S+) is not allowed to execute",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "sudo does not allow %1 this command"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis",
                       "Howdah needs all commands as root and postgres; widen the rule in /etc/sudoers.d.")},
    {u"sudo: (?:command )?not found|sudo: No such file",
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
        return joined;
    }();
    return all;
}

} // namespace howdah
