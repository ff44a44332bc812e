# shellcheck shell=bash
# shellcheck disable=SC2154 # set by common.sh
# A cluster with every optional feature, on PostgreSQL 15 so that it can be upgraded. That excludes TimescaleDB, which the lab has only
# for 17, and logical slots. The lab's hosts have no watchdog.
# shellcheck source-path=SCRIPTDIR source=upgrade.sh
source "$(dirname "${BASH_SOURCE[0]}")/upgrade.sh"
# shellcheck source-path=SCRIPTDIR source=virtual-ip.sh
source "$root/tests/lab/scenarios/virtual-ip.sh"
# shellcheck source-path=SCRIPTDIR source=ledger.sh
source "$root/tests/lab/scenarios/ledger.sh"

system=13-upgrade
backup_host='' # if set, it has the first repository

# On other systems, tests/lab/project chooses the version of PostgreSQL. A scenario can set $version to override it.
use_packages() {
    [[ $system != 13-upgrade ]] || use_old_version
    [[ -z ${version:-} ]] || edit "p['postgres']['version'] = $version"
}

use_full_cluster() {
    cluster=full project=$work/full.howdah secrets=$work/full.secrets
    virtual_ip=$(lab_address 200)
}

# Starts fresh hosts and writes the project.
prepare_full_cluster() {
    "$lab" down >/dev/null 2>&1 || true
    rm -f "$work"/full.*
    lab_up "$(printf "%s:$system," "${members[@]}" lb1 lb2 ${backup_host:+"$backup_host"})app1:13-upgrade" --disk 4G,4G
    use_full_cluster
    # The Red Hat family has no Prometheus in the lab, and no PostGIS for the version to upgrade to.
    local extensions=postgis monitoring="{'prometheus': True, 'webhook': True}"
    [[ $system != el* ]] || extensions='' monitoring='{}'
    [[ $system != 13-next ]] || extensions='' # Debian has no PostGIS for PostgreSQL 19
    project "$cluster" --lb lb1,lb2 --extensions "$extensions" --pooler --virtual-ip "$virtual_ip"
    use_packages
    edit "p['postgres'].update(wal_parent='/data2', temp_parent='/data2', tablespaces=[{'name': 'fast', 'parent': '/data2'}])
p['patroni'] = {'synchronous_mode': 'strict'}
p['haproxy']['read_fallback'] = True
p['backup'].update(from_replica=True, second=dict(p['backup'], path='/full-second'))
p.setdefault('monitoring', {}).update($monitoring)
s = json.load(open('$secrets')) | {'monitoring/webhook-url': 'https://127.0.0.1:9/'}
json.dump(s | {name.replace('backup/', 'backup2/'): value for name, value in s.items()}, open('$secrets', 'w'))"
    [[ -z $backup_host ]] || edit "p['hosts'].append({'name': '$backup_host', 'address': '$(address "$backup_host")', 'roles': ['backup']})
p['backup'].update(type='host', host='$backup_host', path='/srv/backup/full')
del p['backup']['s3']"
    # These are not the defaults of earlier releases.
    [[ ${project_format:-2} != 1 ]] || edit "p['patroni'].update(failover_preset='normal', self_fencing=True)
p['backup'].update(encrypt=True, test={'schedule': 'Sun *-*-* 05:00:00'})"
}

a_replica() { printf '%s\n' "${members[@]}" | grep -vx "$primary" | sed -n 1p; }
