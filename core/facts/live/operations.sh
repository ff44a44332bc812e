# shellcheck shell=sh
# shellcheck disable=SC2154 # the variables come from the head of the fact script
# The part of the fact script that reports Howdah's own runs.

# The records of the locks that a live run holds; see take_run_lock.sh. The member check uses the same age for a lease.
live_runs() {
    [ -n "$lock_directory" ] || return
    for holder in "$lock_directory/run.holder" "$lock_directory"/lock.cluster_*/run.holder; do
        [ -r "$holder" ] || continue
        { read -r _ && read -r keeper && read -r program <"/proc/$keeper/comm"; } <"$holder" || continue
        lock=${holder%/*}
        if [ "$program" = tail ] && [ -n "$(find "${lock%/lock.*}.lease.${lock##*/}" -mmin -15)" ]; then
            frame run
            cat "$holder"
        fi
    done
} 2>/dev/null

# The deployment record is too large for a poll. Its keys are sorted, so these are three fields of its last revision.
unfinished_runs() {
    [ -n "$state_directory" ] || return
    if [ "$only_patroni" = 0 ] && [ -f "$state_directory/record.json" ]; then
        frame last-deployment
        grep -oE '"finished":(true|false)|"when":"[^"]*","who":"([^"\\]|\\.)*"' "$state_directory/record.json" | tail -n 2
        frame deployed-names
        grep -oE -- '- name: (\\")?[A-Za-z0-9_.-]+' "$state_directory/record.json"
    fi
    if [ -f "$state_directory/upgrade.json" ]; then
        frame upgrade-state
        head -c 8192 "$state_directory/upgrade.json"
    fi
} 2>/dev/null
