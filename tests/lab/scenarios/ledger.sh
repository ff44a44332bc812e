# shellcheck shell=bash
# shellcheck disable=SC2154 # set by common.sh
# A continuous writer on the host app1 (ledger_writer.py), and checks of its rows. Source it after common.sh.

give_writer_password() { password_of database-owner/app | as_root app1 sh -c 'umask 077; sed "s/^/*:*:*:app:/" >/root/.pgpass'; }

# ADDRESS PORT [TABLE-CLAUSE]: set $ledger_sessions for a faster writer with so many sessions.
start_ledger() {
    as_root app1 sh -c 'systemctl stop ledger 2>/dev/null; : >/root/ledger.log; cat >/root/ledger_writer.py' <"$root/tests/lab/scenarios/ledger_writer.py"
    superuser "$(leader)" app "create table if not exists ledger (n bigint primary key) ${3:-}; alter table ledger owner to app"
    : >"$work/ledger.discarded"
    : >"$work/ledger.optional"
    give_writer_password
    as_root app1 systemd-run -q --collect --unit ledger -p StandardOutput=append:/root/ledger.log python3 /root/ledger_writer.py "$1" "$2" "${EPOCHSECONDS}000" "${ledger_sessions:-0}"
    await 60 "the writer writes" has_written_since "$EPOCHREALTIME"
}

# AWK-CONDITION: prints the acknowledged rows that meet it. It can use n, sent, acknowledged, server, version and timeline.
ledger_rows() {
    as_root app1 cat /root/ledger.log | awk "NF == 6 { n = \$1; sent = \$2; acknowledged = \$3; server = \$4; version = \$5; timeline = \"T\" \$6; if ($1) print }"
}
has_written_since() { [[ -n $(ledger_rows "sent > $1") ]]; }
# AWK-CONDITION: these rows must be gone from now on.
expect_discarded() { ledger_rows "$1" >>"$work/ledger.discarded"; }
# AWK-CONDITION: these rows may be gone.
allow_lost() { ledger_rows "$1" >>"$work/ledger.optional"; }

# MEMBER…
members_have_ledger() {
    local member
    for member; do
        superuser "$member" app 'select n from ledger' | awk -v member="$member" '
            list == "present" { present[$1] }
            list == "optional" { excused[$1] }
            list == "discarded" { excused[$1]; kept += $1 in present }
            list == "acknowledged" && !($1 in excused) { expected++; lost += !($1 in present) }
            END { printf "%s lacks %d of %d rows, and has %d discarded rows\n", member, lost, expected, kept; exit lost || kept || !expected }
        ' list=present - list=optional "$work/ledger.optional" list=discarded "$work/ledger.discarded" list=acknowledged "$work/ledger.acknowledged" || return
    done
}

# MEMBER…
check_ledger() {
    await 90 "the writer writes" has_written_since "$EPOCHREALTIME"
    ledger_rows 1 >"$work/ledger.acknowledged"
    await 60 "every member has the right rows: $(wc -l <"$work/ledger.acknowledged") acknowledged, $(wc -l <"$work/ledger.discarded") discarded" \
        members_have_ledger "$@"
}

# PYTHON: a condition on the last timeline in `history --losses`
last_loss_is() { ctl history --losses -o json | tee "$work/losses.json" | json "(lambda loss: $1)(j[-1]) or sys.exit(str(j[-1])[:500])"; }
