# shellcheck shell=bash
# shellcheck disable=SC2154 # the variables of common.sh
# Stand-in receivers for alerts (receivers.py). Source it after common.sh.

receivers_files=$work/receivers

# start_receivers HOST: SMTP with STARTTLS and AUTH on port 2587, and HTTPS on port 443, with a new CA and new credentials.
start_receivers() {
    receivers_host=$1
    local at
    at=$(address "$1")
    rm -rf "$receivers_files"
    mkdir -m 700 "$receivers_files"
    (
        cd "$receivers_files" || exit
        key=(-newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 30)
        openssl req -x509 "${key[@]}" -subj '/CN=Receivers CA' -keyout ca.key -out ca.pem &&
            openssl req -x509 "${key[@]}" -subj /CN=receivers -CA ca.pem -CAkey ca.key -keyout server.key -out server.crt \
                -addext basicConstraints=CA:FALSE -addext "subjectAltName=IP:$at,DNS:events.pagerduty.com" &&
            cat server.crt server.key >server.pem
    ) 2>"$work/receivers.log" || die "certificates of the receivers: $(cat "$work/receivers.log")"
    python3 - "$at" >"$receivers_files/secrets.json" <<'PY'
import json, secrets, sys
values = {f"monitoring/{kind}-url": f"https://{sys.argv[1]}/{kind}/MARK{secrets.token_hex(12)}" for kind in ("webhook", "slack", "heartbeat")}
values["monitoring/smtp-password"] = f"MARK{secrets.token_hex(12)} #\"'\\{{{{ä"
values["monitoring/pagerduty-key"] = f"MARK{secrets.token_hex(14)}"
print(json.dumps(values))
PY
    as_root "$1" sh -c 'python3 -c "import aiosmtpd" || { apt-get update -qq && apt-get install -y -qq --no-install-recommends python3-aiosmtpd; }' \
        >"$work/receivers.log" 2>&1 || die "installing aiosmtpd: $(tail "$work/receivers.log")"
    tar -c -C "$receivers_files" server.pem secrets.json -C "$root/tests/lab/scenarios" receivers.py | as_root "$1" sh -ec '
        systemctl stop receivers 2>/dev/null || true
        rm -rf /var/lib/receivers
        umask 077
        mkdir /var/lib/receivers
        tar -x --no-same-owner --no-same-permissions -C /var/lib/receivers
        systemd-run -q --collect --unit receivers -p UMask=077 python3 /var/lib/receivers/receivers.py /var/lib/receivers'
    await 90 "the receivers run on $1" as_root "$1" test -e /var/lib/receivers/ready
}

# enable_alerting HOST: enables Prometheus and all receivers in $project and $secrets. Each host of the project resolves PagerDuty's
# name to HOST.
enable_alerting() {
    receivers_host=$1
    local at host
    at=$(address "$1")
    edit "p.setdefault('monitoring', {}).update(prometheus=True, webhook=True, slack=True, pagerduty=True, heartbeat=True,
        ca_file='$receivers_files/ca.pem',
        email={'to': ['dba@example.net'], 'from': 'howdah@example.net', 'server': '$at', 'port': 2587, 'user': 'alerts'})"
    python3 -c 'import json,sys; s=json.load(open(sys.argv[1])) | json.load(open(sys.argv[2])); json.dump(s, open(sys.argv[1], "w"))' \
        "$secrets" "$receivers_files/secrets.json"
    for host in $(python3 -c 'import json,sys; print(*(host["name"] for host in json.load(open(sys.argv[1]))["hosts"]))' "$project"); do
        as_root "$host" sh -c "grep -q events.pagerduty.com /etc/hosts || echo '$at events.pagerduty.com' | tee /etc/hosts.local >>/etc/hosts"
    done
}

# received KIND: prints a JSON line for each message. KIND is email (time, to, subject, body), or webhook, slack, pagerduty or
# heartbeat (time, and the posted JSON as body).
received() { as_root "${receivers_host:?call start_receivers first}" sh -c "cat /var/lib/receivers/$1.jsonl 2>/dev/null || true"; }

prometheus() { as_root lb1 promtool query instant http://127.0.0.1:19090 "$1"; }
# etcd-slow measures the disk of this machine, which other tests may keep busy.
nothing_fires() { lacks . -- prometheus 'ALERTS{alertname!~"heartbeat|etcd-slow"}'; }

# notified STATUS ALERT [HOST]: both receivers have that notification from after $since. Prints the seconds that it took.
notified() {
    received webhook >"$work/webhook.jsonl"
    received email >"$work/email.jsonl"
    python3 - "$work" "$since" "$cluster" "$@" <<'PY'
import json, sys
work, since, cluster, status, name, host = (sys.argv[1:] + [""])[:6]
def messages(kind):
    return [message for message in map(json.loads, open(f"{work}/{kind}.jsonl")) if message["time"] > float(since)]
for hook in messages("webhook"):
    for alert in hook["body"]["alerts"]:
        labels = alert["labels"]
        if (alert["status"], labels["alertname"], labels["cluster"]) != (status, name, cluster) or labels.get("host", "") != host:
            continue
        parts = [cluster, host, name, alert["annotations"]["summary"]] + [alert["annotations"]["next_step"]] * (status == "firing")
        for mail in messages("email"):
            if ("RESOLVED" in mail["subject"]) == (status == "resolved") and all(part in mail["subject"] + mail["body"] for part in parts):
                print(f"{max(hook['time'], mail['time']) - float(since):.0f} s: {mail['subject']}")
                sys.exit()
sys.exit("only these: " + "\n".join(mail["subject"] for mail in messages("email")))
PY
}
expect() {
    await 420 "$2 is $1${3:+ on $3}" notified "$@"
    say "notified after $(cat "$work/awaited")"
}
now() { since=$(date +%s); }
