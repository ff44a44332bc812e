# shellcheck shell=sh
# MOUNT-POINT: sets the SELinux label for PostgreSQL.
#
# A new filesystem has no SELinux label, and a confined PostgreSQL may not read it. A label that somebody chose is kept. The rule for semanage
# makes the label survive a relabeling. A policy without this type does not confine PostgreSQL, so a failure is no error.
case $(stat -c %C -- "$1") in *:unlabeled_t* | *:default_t*) ;; *) exit 0 ;; esac
! command -v semanage >/dev/null || semanage fcontext -a -t postgresql_db_t "$1(/.*)?" || :
chcon -R -t postgresql_db_t -- "$1" || :
