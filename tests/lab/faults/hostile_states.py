"""How hosts, network and repository are brought into a hostile state, and what is looked at afterwards."""

import re
import signal
import subprocess
import threading
import time

from bench import MEMBERS, Lost, await_that, lab, on
from scene import write_to_device

def project(change):
    return lambda scene: scene.edit(change)


def ssh(**settings):
    return project(lambda p: p["ssh"].update(settings))


def s3(**settings):
    return project(lambda p: p["backup"]["s3"].update(settings))


def host(index, **settings):
    return project(lambda p: p["hosts"][index].update(settings))


def shell(command, back, on_host="pg1"):
    return lambda scene: scene.on(on_host, command, back)


def sudoers(text):
    return lambda scene: scene.file("pg1", "/etc/sudoers.d/zz-test", text, "440")


def other_key(scene):
    scene.edit(lambda p: p["ssh"].update(key=str(scene.key("other-key"))))


def sealed_key(scene):
    """The right key, with a passphrase, and nobody to type it."""
    key = scene.key("sealed-key", "open sesame")
    public = key.with_suffix(".pub").read_text().strip()
    for name in ("pg1", "pg2", "pg3", "lb1"):
        scene.on(name, f"echo '{public}' >>~admin/.ssh/authorized_keys", "sed -i '$d' ~admin/.ssh/authorized_keys")
    scene.edit(lambda p: p["ssh"].update(key=str(key)))


def known_hosts(change):
    def set_up(scene):
        scene.cluster.known_hosts.write_text(change(scene.cluster.known_hosts.read_text()))

    return set_up


def device(command):
    """`command` with %s for pg1's disk, which is wiped afterwards."""

    def set_up(scene):
        path = scene.device("pg1")
        scene.on("pg1", command % {"disk": path}, f"umount /srv/precious 2>/dev/null; wipefs -a -q -f {path}")

    return set_up


def cluster_to_wipe(scene):
    """On pg1's disk lies a cluster, and the project permits to wipe it."""
    device("mkfs.ext4 -q %(disk)s && mkdir -p /srv/precious && mount %(disk)s /srv/precious && install -d -o postgres /srv/precious/pg && "
           "runuser -u postgres -- sh -c 'cd /tmp; /usr/lib/postgresql/*/bin/initdb -D /srv/precious/pg >/dev/null'; umount /srv/precious")(scene)
    refused = scene.cluster.run("deploy", "--yes")
    permission = re.search(r"allow_wipe:\s+\[\{host:\s+(\S+),\s+device:\s+([^}]+)\}", refused.stdout + refused.stderr)
    if not permission:
        raise Lost(f"no way to permit it is told: {refused.stderr[-500:]}")
    scene.edit(lambda p: p["disks"].update(allow_wipe=[{"host": permission[1], "device": permission[2]}]))


def signature(make):
    return lambda scene: write_to_device(scene, "pg1", make())


def still(kind):
    """The disk is what it was; asked of blkid, which no mount is needed for."""

    def look(scene):
        found = on("pg1", f"blkid -p {scene.device('pg1')}", check=False)
        if kind not in found:
            raise Lost(f"the disk is no {kind} any more: {found}")

    return look


def listener(port):
    server = f'import socket,time; s=socket.socket(); s.setsockopt(1,2,1); s.bind((\\"0.0.0.0\\",{port})); s.listen(); time.sleep(900)'
    return lambda scene: (scene.background("pg1", f"listener{port}", f'exec python3 -c "{server}"'),
                          scene.on("pg1", f"for i in $(seq 50); do ss -Hltn 'sport = :{port}' | grep -q . && exit 0; sleep 0.1; done; exit 1"))


def foreign_server(scene):
    """One that writes nothing by itself: what changed on the host is compared."""
    binaries = "/usr/lib/postgresql/*/bin"
    idle = "-k /tmp -c wal_level=minimal -c max_wal_senders=0 -c autovacuum=off -c checkpoint_timeout=1d"
    scene.on("pg1", f"runuser -u postgres -- sh -c 'cd /tmp; {binaries}/initdb -D /var/lib/postgresql/theirs >/dev/null; {binaries}/pg_ctl -w -D /var/lib/postgresql/theirs -o \"{idle}\" -l /tmp/theirs.log start >/dev/null'",
             f"runuser -u postgres -- sh -c '{binaries}/pg_ctl -m immediate -D /var/lib/postgresql/theirs stop'; rm -rf /var/lib/postgresql/theirs /tmp/theirs.log")


def foreign_data(scene):
    """No disk of its own, and a cluster at the very place."""
    scene.edit(lambda p: (p.pop("disks"), p["postgres"].pop("data_parent"), [h.pop("devices", None) for h in p["hosts"]]))
    scene.on("pg1", "runuser -u postgres -- sh -c 'cd /tmp; /usr/lib/postgresql/*/bin/initdb -D /var/lib/postgresql/data_demo >/dev/null'", "rm -rf /var/lib/postgresql/data_demo")


def no_disks(scene):
    scene.edit(lambda p: (p.pop("disks"), p["postgres"].pop("data_parent"), [h.pop("devices", None) for h in p["hosts"]]))


def little_room(scene):
    no_disks(scene)
    scene.on("pg1", "mount -t tmpfs -o size=8m tmpfs /var/lib/postgresql", "umount /var/lib/postgresql")


def read_only_data(scene):
    no_disks(scene)
    scene.on("pg1", "mount -t tmpfs -o size=900m,ro tmpfs /var/lib/postgresql", "umount /var/lib/postgresql")


def package_gone(scene):
    """haproxy must be installed, so apt is needed."""
    scene.on("lb1", "dpkg --purge haproxy >/dev/null 2>&1; ! dpkg -s haproxy >/dev/null 2>&1")
    scene.undoing.append(lambda: lab("reset", "lb1"))


def apt_locked(seconds):
    """As a host that upgrades itself after its first boot: dpkg's lock, and the one of apt's lists."""
    take = "; ".join(f'{name}=open(\\"{path}\\",\\"w\\"); fcntl.lockf({name},fcntl.LOCK_EX)'
                     for name, path in (("a", "/var/lib/dpkg/lock-frontend"), ("b", "/var/lib/apt/lists/lock")))

    def set_up(scene):
        package_gone(scene)
        scene.background("lb1", "unattended-upgrades-test", f'exec python3 -c "import fcntl,time; {take}; time.sleep({seconds})"')

    return set_up


def power_cut_while_installing(scene):
    package_gone(scene)
    deploy = scene.cluster.deploy("interrupted")
    if not deploy.await_event("step-started", "lb1/packages"):
        raise Lost(f"the deploy installs nothing: {deploy.text()[-500:]}")
    await_that("apt is at work", lambda: on("lb1", "test -e /usr/sbin/policy-rc.d && echo yes", check=False).strip() == "yes")
    lab("kill", "lb1")
    deploy.signal(signal.SIGKILL)
    deploy.wait()
    lab("start", "lb1")
    # What held services back during the installation holds no more.
    on("lb1", "[ ! -e /usr/sbin/policy-rc.d ] || sh /usr/sbin/policy-rc.d haproxy start")


def installed(scene):
    on("lb1", "dpkg -s haproxy | grep -q 'install ok installed' && [ ! -e /usr/sbin/policy-rc.d ]")


def half_configured(scene):
    package_gone(scene)
    scene.on("lb1", "sed -i '/^Package: etcd-client$/,/^$/s/^Status: .*/Status: install ok half-configured/' /var/lib/dpkg/status; dpkg --audit | grep -q .")


def no_mirror(scene):
    package_gone(scene)
    scene.file("lb1", "/etc/apt/apt.conf.d/zz-test", 'Acquire::http::Proxy "http://127.0.0.1:9";')


def nameless_mirror(scene):
    package_gone(scene)
    scene.file("lb1", "/etc/apt/apt.conf.d/zz-test", 'Acquire::http::Proxy "http://cache.howdah.test:3142";')


def fast_clock(scene):
    """The machines share one clock, so `date` tells another."""
    scene.file("pg1", "/usr/local/sbin/date", '#!/bin/sh\nfor a; do case $a in -d*|--date*) exec /bin/date "$@";; esac; done\nexec /bin/date -d "+10 minutes" "$@"', "755")


def chatty_profile(scene):
    for name in ("pg1", "lb1"):
        scene.on(name, "printf 'echo Welcome to the machine\\necho warning: profile >&2\\n' | tee -a ~admin/.bashrc ~admin/.profile ~admin/.bash_profile >/dev/null; sed -i '1i echo Welcome to the machine' ~admin/.bashrc",
                 "sed -i -e '/Welcome/d' -e '/warning: profile/d' ~admin/.bashrc ~admin/.profile; rm -f ~admin/.bash_profile")


def exotic_locale(scene):
    scene.environment.update(LANG="tr_TR.UTF-8", LC_ALL="tr_TR.UTF-8")
    for name in ("pg1", "pg2", "pg3", "lb1"):
        scene.file(name, "/etc/default/locale", "LANG=tr_TR.UTF-8\nLC_ALL=tr_TR.UTF-8")


def other_port(scene):
    scene.file("pg1", "/etc/ssh/sshd_config.d/port.conf", "Port 22\nPort 2222")
    scene.on("pg1", "systemctl reload ssh", "rm -f /etc/ssh/sshd_config.d/port.conf; systemctl reload ssh")
    scene.edit(lambda p: p["hosts"][0].update(ssh={"port": 2222}))
    address = scene.address("pg1")
    scene.know(address, f"[{address}]:2222")


def same_machine(scene):
    scene.edit(lambda p: p["hosts"][1].update(address=scene.address("pg1")))


def cloned_identity(scene):
    identity = on("pg1", "cat /etc/machine-id").strip()
    scene.on("pg2", f"cp /etc/machine-id /run/machine-id.aside; echo {identity} >/etc/machine-id", "cat /run/machine-id.aside >/etc/machine-id")


def dashed_names(scene):
    scene.edit(lambda p: [host.update(name=f"db-eu-west-1-{host['name']}") for host in p["hosts"]])


def not_the_authority(scene):
    path = scene.cluster.folder / "other-ca.crt"
    subprocess.run(["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1", "-nodes", "-subj", "/CN=other", "-days", "2",
                    "-keyout", "/dev/null", "-out", path], check=True, capture_output=True, timeout=30)
    scene.edit(lambda p: p["backup"]["s3"].update(ca_file=str(path)))


def expired_certificate(scene):
    swap = "sed -i 's#/opt/s3/%s.pem#/opt/s3/%s.pem#' /etc/haproxy/haproxy.cfg; systemctl restart haproxy"
    scene.on("s3", swap % ("s3", "s3-expired"), swap % ("s3-expired", "s3"))


def deployed_without_bucket(scene):
    scene.deploy("before")
    scene.cut("s3")


def cut_in_mid_backup(scene, seconds=None):
    """A cluster with half a gigabyte that hardly compresses; S3 goes when pgBackRest's processes have begun to copy that: for so
    many seconds, or for good."""
    scene.deploy("before")
    leader = scene.cluster.status()["leader"]
    on(leader, "head -c 380000000 /dev/urandom | base64 -w 1000 | runuser -u postgres -- psql -qX -d postgres -c 'create table heavy (noise text)' -c 'copy heavy from stdin'")
    if seconds is None:  # pgBackRest's own patience lasts half an hour
        scene.file(leader, "/run/systemd/system/pgbackrest_demo@.service.d/impatient.conf", "[Service]\nEnvironment=PGBACKREST_IO_TIMEOUT=5 PGBACKREST_JOB_RETRY=0")
        on(leader, "systemctl daemon-reload")

    read_much = """for pid in $(pgrep -u postgres -f 'pgbackrest.* backup:local'); do awk '/^rchar/ && $2 > 40000000' /proc/$pid/io; done"""

    over = threading.Event()

    def cut_once_it_copies():
        while not over.wait(0.1):
            if on(leader, read_much, check=False).strip():
                lab("cut", "s3")
                scene.was_cut.set()
                if seconds is not None:
                    time.sleep(seconds)
                    lab("heal", "--all")
                return

    scene.undoing.append(lambda: lab("heal", "--all"))
    cutting = threading.Thread(target=cut_once_it_copies)
    scene.undoing += [cutting.join, over.set]
    cutting.start()


def outlived_the_cut(scene):
    if not scene.was_cut.is_set():
        raise Lost("the backup had ended before S3 went")


def backs_up_again(scene):
    """The cluster serves without its repository; with it, the next backup is whole."""
    on(scene.cluster.status()["leader"], "runuser -u postgres -- psql -qX -d postgres -c 'create table meanwhile ()'")
    lab("heal", "--all")
    done = scene.cluster.run("backup", "--type", "full")
    if done.returncode != 0:
        raise Lost(f"with S3 back, the backup ends with {done.returncode}: {done.stderr[-400:]}")
    if scene.cluster.run("status", limit=90).returncode != 0:
        raise Lost("with S3 back, the cluster is not healthy")


def nameless(scene):
    for name in ("pg1", "pg2", "pg3"):
        scene.on(name, "sed -i.aside '/s3.howdah.test/d' /etc/hosts", "cat /etc/hosts.aside >/etc/hosts; rm /etc/hosts.aside")


def taken(scene):
    """Another run has pg1, over a connection that lives."""
    scene.on("pg1", "mkdir -p /run/howdah")
    scene.background("pg1", "other-run", 'exec 9>>/run/howdah/run.lock; flock 9; printf "%s\\n" f00 1 1 2026-11-23T05:17:06Z "deploys cluster demo" anna laptop nowhere 99 >/run/howdah/run.holder; sleep 900')
    scene.on("pg1", "for i in $(seq 50); do [ -s /run/howdah/run.holder ] && exit 0; sleep 0.1; done; exit 1", "rm -f /run/howdah/run.holder")


def old_etcd(scene):
    scene.on("pg2", "install -d -o etcd -g etcd -m 700 /var/lib/etcd/demo.etcd /var/lib/etcd/demo.etcd/member; touch /var/lib/etcd/demo.etcd/member/snap", "rm -rf /var/lib/etcd/demo.etcd")


def lost_data(*also, without=None, backup_path=None):
    """A cluster whose members have lost their data, while etcd remembers it; with the units `also` off, too, a file missing, and backups that
    begin anew elsewhere."""

    def set_up(scene):
        scene.deploy("before")
        for member in MEMBERS:
            on(member, "systemctl stop patroni_demo && mv /data1/data_demo /data1/data_demo.old")
        for unit in also:
            for member in MEMBERS:
                on(member, f"systemctl stop {unit}")
        if without:
            for member in MEMBERS:
                on(member, f"rm {without}")
        if backup_path:
            scene.edit(lambda project: project["backup"].update(path=backup_path))

    return set_up


def found_again(scene):
    """Nothing was made in the place of the data, nor were they touched; once they are back, a deploy ends well."""
    for member in MEMBERS:
        on(member, "[ ! -e /data1/data_demo/PG_VERSION ] && [ -s /data1/data_demo.old/global/pg_control ]")
        on(member, "systemctl stop patroni_demo; rmdir /data1/data_demo 2>/dev/null; mv /data1/data_demo.old /data1/data_demo")
    scene.deploy("after")
    if scene.cluster.run("status", limit=90).returncode != 0:
        raise Lost("with its data back, the cluster is not healthy")


def rewound_and_idle(scene):
    """The old leader holds what nobody else got, and comes back when nothing has been written since archive_timeout switched the WAL."""
    scene.deploy("before")
    old = scene.cluster.status()["leader"]
    lab("cut", old)
    on(old, "runuser -u postgres -- psql -qX -d postgres -c \"select pg_logical_emit_message(false, 'alone', '', flush => true)\"")
    lab("kill", old)
    await_that("another member leads", lambda: scene.cluster.status().get("leader") not in ("", None, old))
    new = scene.cluster.status()["leader"]
    ask = "runuser -u postgres -- psql -XAt -d postgres -c 'select pg_current_wal_insert_lsn()'"
    await_that("the WAL is switched", lambda: on(new, ask).strip().endswith("000028"))
    lab("heal", old)
    lab("start", old)
    # Patroni says the first only where it looked while PostgreSQL was starting, and the second when the member follows.
    started = "journalctl -b -u patroni_demo -o cat | grep -cE 'rejecting connections|a secondary, and following a leader'"
    await_that("the old leader starts", lambda: on(old, started, check=False).strip() not in ("", "0"))


def went_another_way(scene):
    """A replica was promoted where nobody saw it, as one is that is stopped in the middle of its promotion. The others went on, and all are off."""
    scene.deploy("before")
    leader = scene.cluster.status()["leader"]
    alone, other = [member for member in MEMBERS if member != leader]
    for member in (alone, other, leader):
        on(member, "systemctl stop patroni_demo")
    on(alone, """set -e
        cd /
        server() { runuser -u postgres -- /usr/lib/postgresql/*/bin/pg_ctl -D /data1/data_demo -w "$@" >/dev/null; }
        server start -l /tmp/alone.log -o "--config-file=/data1/data_demo/postgresql.conf --listen_addresses=''"
        server promote
        runuser -u postgres -- psql -qX -d postgres -c 'create table alone ()'
        server stop -m fast""")
    for member in (leader, other):
        on(member, "systemctl start patroni_demo")
    await_that("the others have a leader", lambda: scene.cluster.status().get("leader") in (leader, other))
    for member in (other, leader):
        on(member, "systemctl stop patroni_demo")


def serves_again(scene):
    if scene.cluster.run("status", limit=90).returncode != 0:
        raise Lost("after the deploy the cluster is not healthy")


def full_disk(scene):
    """haproxy is to be installed on lb1, where /var is a full file system. A tmpfs stands for it: the hosts' own is as large as the machine's."""
    package_gone(scene)
    on("lb1", "mkdir /run/var && mount -t tmpfs -o size=600m tmpfs /run/var && cp -a /var/. /run/var && mount --bind /run/var /var; "
              "dd if=/dev/zero of=/var/full bs=64k 2>/dev/null; df --output=avail /var | grep -qx ' *0'")


def room_again(scene):
    on("lb1", "rm /var/full")
    scene.deploy("after")
    on("lb1", "systemctl is-active haproxy")


def busy_mount_point(scene):
    scene.on("pg1", "mkdir -p /data1; mount -t tmpfs -o size=64m tmpfs /data1; echo theirs >/data1/theirs", "umount /data1; rmdir /data1")


# --- what a power cut leaves of a data directory: Patroni takes it for a cluster and never gets anywhere ------------------------------

DATA = "/data1/data_demo"


SUPERUSER = "import yaml; print(yaml.safe_load(open('/etc/patroni_demo.yml'))['postgresql']['authentication']['superuser']['password'])"


def half_initdb(damage, password=True):
    """The first member's power went away in initdb; etcd and everything else is in place."""

    def set_up(scene):
        scene.edit(lambda p: p.update(backup={"type": "none"}))
        scene.deploy("before")
        for name in reversed(MEMBERS):  # the leader last: a successor that is stopped while it is promoted leaves its key
            on(name, f"systemctl stop patroni_demo; mv {DATA} /data1/away")
        on("pg1", "printf 'demo\\nYes I am aware\\n' | timeout 30 patronictl -c /etc/patroni_demo.yml remove demo >/dev/null")
        on("pg1", f'umask 077; python3 -c "{SUPERUSER}" >/run/superuser; chown postgres /run/superuser')
        option = "--pwfile=/run/superuser" if password else ""
        on("pg1", f"runuser -u postgres -- sh -c 'cd /tmp; /usr/lib/postgresql/*/bin/initdb -D {DATA} {option} >/dev/null'; rm /run/superuser")
        on("pg1", f"cd {DATA} && {damage} && systemctl start patroni_demo")

    return set_up


def half_copy(scene):
    scene.deploy("before")
    on("pg2", f"systemctl stop patroni_demo; rm {DATA}/global/pg_control; systemctl start patroni_demo")


def made_anew(host):
    def look(scene):
        names = on(host, "ls /data1").split()
        if not any(name.startswith("data_demo.interrupted-") for name in names):
            raise Lost(f"what was left on {host} was not put aside: {names}")
        status = scene.cluster.run("status", limit=90)
        if status.returncode != 0:
            raise Lost(f"the cluster is not healthy: {status.stdout[-500:]}")

    return look
