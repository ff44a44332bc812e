# shellcheck shell=sh
# Waits until this member is the leader, or streams with a lag below 16 MiB.
#
# One that is told to stay behind has done its part when it receives.
. core/workflow/update/member_session.sh
until leads; do
    case $(in_database postgres "SELECT pg_wal_lsn_diff(latest_end_lsn, pg_last_wal_replay_lsn()) < 16 * 1024 * 1024
        OR current_setting('recovery_min_apply_delay') <> '0' FROM pg_stat_wal_receiver WHERE status = 'streaming'" 2>/dev/null) in
        t) exit 0 ;;
        f)
            lag=$(in_database postgres 'SELECT (latest_end_lsn - pg_last_wal_replay_lsn())::bigint FROM pg_stat_wal_receiver' 2>/dev/null) || lag=
            if [ "$lag" -lt "${least:-$((1 << 62))}" ] 2>/dev/null; then least=$lag began=$(now); fi
            bear 3000 "$member is not catching up with the leader" ;;
        *)
            # It is given time for as long as it gets on with WAL of the archive.
            at=$(in_database postgres 'SELECT pg_last_wal_replay_lsn()' 2>/dev/null) || at=${before:-}
            [ "$at" = "${before:-}" ] || began=$(now)
            before=$at
            bear 120 "$member is not streaming from the leader" ;;
    esac
done
