# shellcheck shell=sh
# shellcheck disable=SC2317,SC2329 # with_LIST and job call functions by name
#
# The part of Howdah's fact script that finds in the systemd journal why a service is down; facts.sh, which includes it, says how both work.

# FILTER KIND UNITS…: for each unit of that kind, the line that FILTER selects from the last ten minutes of this boot.
# While PostgreSQL is down, Patroni logs a traceback for every health check, which can exceed 50 lines a second. The journal is read
# backwards so that the line limit and the timeout drop the oldest lines.
last_words() {
    filter=$1
    kind=$2
    shift 2
    for unit; do
        # shellcheck disable=SC2254 # a pattern
        case $unit in $kind) ;; *) continue ;; esac
        words=$(bounded 5 journalctl --no-pager -q -b -r -o cat -n 20000 --since=-10min -u "$unit" | reverse_lines | "$filter")
        [ -z "$words" ] || printf '%s\0%s\0' "$unit" "$words"
    done
}

# tac would need a temporary file, and the disk may be full.
reverse_lines() { awk '{ lines[NR] = $0 } END { for (i = NR; i > 0; i--) print lines[i] }'; }

etcd_failure() { grep -E '"level":"(fatal|panic|error)"| [CE] \| ' | tail -n 1; }

# The error that brought PostgreSQL down, unless it has started since. Every client session can log a FATAL, so one counts only when the
# end of the startup process or of the postmaster follows it. Of Patroni's own errors, those of the filesystem count; with the argument 1, all do.
# A replica that fails in WAL replay accepts connections for a moment after each start, so that error stands for two healthy Patroni cycles.
# Patroni also logs "no action" for a replica that is still starting; such a cycle is not healthy.
postgres_failure() {
    awk -v patroni="${1:-0}" '
        /Still starting up as a standby/ { starting = 1 }
        /no action\. I am/ && starting { starting = 0; next }
        /no action\. I am/ && ++calm >= 2 || /running pg_rewind from|replica has been created/ { replay = 0 }
        /database system is ready to accept|no action\. I am|running pg_rewind from|replica has been created/ {
            if (!replay) cause = ""
            fatal = disk = ""
            stopping = 0
        }
        /database system is ready to accept|no action\. I am/ { up = 1 }
        /no action\. I am|^Stopping / { python = "" }
        /received [a-z]* shutdown request/ { stopping = 1 }
        /starting PostgreSQL [0-9]/ { up = stopping = 0 }
        /(FATAL|PANIC):  / {
            if (/terminating |the database system is |no pg_hba|authentication failed|replication terminated|connection slots|too many clients/) next
            fatal = $0
            if (/PANIC:  /) cause = $0
            if (match($0, /\[[0-9]+\]/)) of[substr($0, RSTART + 1, RLENGTH - 2)] = $0
            next
        }
        /startup process \(PID [0-9]+\) exited|\(PID [0-9]+\) was terminated by signal/ && !stopping {
            match($0, /PID [0-9]+/)
            pid = substr($0, RSTART + 4, RLENGTH - 4)
            if (pid in of) cause = of[pid]
            else if (/startup process/ && fatal != "") cause = fatal
            else cause = $0
            if (/startup process/ && up) replay = 1
            up = calm = 0
            fatal = ""
        }
        /database system is shut down$|postmaster is not running/ {
            if (fatal != "" && !stopping) cause = fatal
            fatal = ""
            stopping = 0
        }
        /(Error|Exception|CRITICAL): / && !/PostgresConnectionException|:  / { python = $0 }
        /Error: \[Errno (5|13|28|30)\]/ { disk = $0 }
        END { print (cause != "" ? cause : patroni && python != "" ? python : disk) }'
}

patroni_failure() { postgres_failure 1; }

# DATA-DIRECTORIES…: prints a line if pg_rewind is running there, or the crash recovery that precedes it.
rewinding() {
    grep -lsxE 'pg_rewind|postgres' /proc/[0-9]*/comm | while read -r process; do
        words=$(tr '\0' ' ' <"${process%comm}cmdline")
        for dir; do
            case $words in *pg_rewind*" $dir "* | *--single*" $dir "*) echo yes ;; esac
        done
    done
}

# DATA-DIRECTORIES…: is the server ready, and was it started more than a minute ago? The last line of postmaster.pid is its state.
server_is_stable() {
    for dir; do
        if [ ! -f "$dir/postmaster.pid" ] || [ -n "$(find "$dir/postmaster.opts" -mmin -1)" ]; then continue; fi
        while read -r line; do
            [ "$line" != ready ] || return 0
        done <"$dir/postmaster.pid"
    done
    return 1
} 2>/dev/null
