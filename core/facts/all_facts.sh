# shellcheck shell=sh
# The complete fact script. facts.sh comes last, because it runs main.
. core/facts/live/health.sh
. core/facts/host/reboot.sh
. core/facts/host/package_lists.sh
. core/facts/host/security_updates.sh
. core/facts/live/services.sh
. core/facts/live/migration.sh
. core/facts/postgres/other_servers.sh
. core/facts/host/disks.sh
. core/facts/host/firewalls.sh
. core/facts/host/network.sh
. core/facts/postgres/recovery.sh
. core/facts/member/member.sh
. core/facts/live/last_words.sh
. core/facts/live/poolers.sh
. core/facts/live/unit_faults.sh
. core/facts/facts.sh
