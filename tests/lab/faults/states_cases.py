"""The table of states: how each comes about, and what must be said of it. What loses rows has scenarios of its own, which count them."""

import dataclasses
import re
from collections.abc import Callable

import states_scenes as state
from states_scenes import Running

HEALTHY, UNHEALTHY, USAGE, REFUSED, PENDING = 0, 1, 2, 4, 6


@dataclasses.dataclass
class Told:
    """An answer of howdahctl; {leader}, {replica}, {other} and {cluster} stand for names."""

    command: str
    code: int
    says: tuple = ()  # regular expressions
    never: tuple = ()


@dataclasses.dataclass
class State:
    name: str
    set_up: Callable[[Running], None]
    told: tuple
    limit: int = 60  # seconds until it must be told
    lasting: bool = False  # it does not go away by itself

    @property
    def slug(self):
        return re.sub(r"[^a-z0-9]+", "-", self.name.lower()).strip("-")


def status(code, *says, never=()):
    return Told("status", code, says, never)


def plan(*says, code=PENDING):
    return Told("plan --check", code, says)


CASES = [
    # --- servers that nobody can use ------------------------------------------------------------------------------------------
    State("the leader's postmaster hangs", state.on_host("leader", state.postmaster("STOP"), state.postmaster("CONT")),
          (status(UNHEALTHY, "{leader} is not accepting new connections"),)),
    State("every connection is taken", state.crowd, (status(UNHEALTHY, "{leader} is not accepting new connections: [0-9]+ of 60 "),)),
    State("no replica serves", state.every(state.on_host("replica", "systemctl stop patroni_demo", "systemctl start patroni_demo"),
                                           state.on_host("other", "systemctl stop patroni_demo", "systemctl start patroni_demo")),
          (status(UNHEALTHY, "read-only clients cannot connect"), Told("recover", PENDING, ("[Ss]tart .*{replica}",)))),
    State("Patroni hangs on a replica", state.on_host("replica", "systemctl kill --kill-whom=main -s STOP patroni_demo", "systemctl kill --kill-whom=main -s CONT patroni_demo"),
          (status(UNHEALTHY, "Patroni on {replica} is running but not responding"),)),
    State("Patroni hangs on the leader", state.on_host("leader", "systemctl kill --kill-whom=main -s STOP patroni_demo", "systemctl kill --kill-whom=main -s CONT patroni_demo"),
          (status(UNHEALTHY, "Split-brain: {leader} is accepting writes"),), limit=90),
    State("a replica's replay is paused", state.sql("replica", "select pg_wal_replay_pause()", "select pg_wal_replay_resume()"),
          (status(HEALTHY, "WAL replay is paused on {replica}", "pg_wal_replay_resume"),)),
    State("Debian's server will have the port at the next boot", state.debians_server(5432), (status(HEALTHY, "At the next boot of pg1, PostgreSQL 17/main will occupy port 5432"), plan("17/main"))),
    State("another program has the port", state.port_taken, (status(UNHEALTHY, "{replica} cannot start: port 5432 is in use by"), Told("recover", HEALTHY, ("its port is in use by python3",)))),
    State("the data directory belongs to root", state.starts_again_with(f"chown root:root {state.DATA}", f"chown postgres:postgres {state.DATA}"),
          (status(UNHEALTHY, "{replica}", "[Pp]ermission|wrong ownership"),)),
    State("the data directory is open to everybody", state.starts_again_with(f"chmod 777 {state.DATA}", f"chmod 700 {state.DATA}"),
          (status(UNHEALTHY, "{replica}", "permission"),)),
    State("a page of a table is damaged", state.damaged_page, (status(UNHEALTHY, "{leader}: [0-9]+ corrupt pages? detected in database postgres"),)),
    # --- settings ---------------------------------------------------------------------------------------------------------------
    State("ALTER SYSTEM on one member", state.system_setting("leader", "work_mem", "1GB"), (status(HEALTHY, "Settings on {leader} differ from the cluster configuration: work_mem"), plan("Reset work_mem"))),
    State("ALTER SYSTEM turns archiving into nothing", state.system_setting("leader", "archive_command", "/bin/true"), (status(UNHEALTHY, "{leader}.*archive_command"), plan("Reset archive_command"))),
    State("ALTER SYSTEM makes the leader read-only", state.system_setting("leader", "default_transaction_read_only", "on"), (status(UNHEALTHY, "{leader}.*default_transaction_read_only", "ALTER SYSTEM RESET"), plan("default_transaction_read_only is set to on on this member only", code=HEALTHY))),
    State("ALTER SYSTEM makes every commit wait", state.system_setting("leader", "synchronous_standby_names", "nobody"), (status(UNHEALTHY, "{leader}.*synchronous_standby_names", "ALTER SYSTEM RESET"), plan("synchronous_standby_names is set to nobody on this member only", code=HEALTHY))),
    State("a setting that nobody knows in postgresql.auto.conf", state.on_host("replica", f"echo 'shared_bufers = 1' >>{state.DATA}/postgresql.auto.conf; {state.postmaster('HUP')}", f"sed -i /shared_bufers/d {state.DATA}/postgresql.auto.conf; {state.postmaster('HUP')}"),
          (status(UNHEALTHY, "{replica}: PostgreSQL rejected line", "shared_bufers"),)),
    State("a broken line in pg_hba.conf", state.on_host("replica", f"echo 'hostssl all all 10.0.0.0/99 scram' >>{state.DATA}/pg_hba.conf; {state.postmaster('HUP')}", f"sed -i '/0.0\\/99/d' {state.DATA}/pg_hba.conf; {state.postmaster('HUP')}"),
          (status(UNHEALTHY, "{replica}: PostgreSQL rejected line", "pg_hba.conf"),)),
    State("max_connections lowered with patronictl", state.edited_config("-p max_connections=50", "-p max_connections=60"), (status(HEALTHY, "has a pending restart|after a restart"), plan("max_connections"))),
    State("settings with values that PostgreSQL cannot read", state.parameters(shared_buffers="25%", work_mem="64mb", random_page_cost="1,1"), (Told("check", USAGE, ("shared_buffers", "64MB", "random_page_cost")),)),
    State("a misspelt and a removed setting", state.parameters(shared_bufers="8GB", checkpoint_segments="64"), (Told("check", HEALTHY, ("no parameter shared_bufers|shared_bufers is not a PostgreSQL parameter", "no parameter checkpoint_segments|checkpoint_segments is not a PostgreSQL parameter")),)),
    State("another library to preload", state.parameters(shared_preload_libraries="auto_explain"), (plan("Load auto_explain", "interrupts: PostgreSQL"),)),
    # --- passwords ----------------------------------------------------------------------------------------------------------------
    State("the superuser's password is another in the secrets", state.secret("postgres/superuser", "anotherpassword"), (plan("password.{{1,60}}postgres"),)),
    State("the replication password is another in the secrets", state.secret("postgres/replication", "anotherpassword"), (plan("password.{{1,60}}replicator"),)),
    State("the rewind password is another in the secrets", state.secret("postgres/rewind", "anotherpassword"), (plan("password.{{1,60}}rewinder"),)),
    State("an owner's password is another in the secrets", state.secret("database-owner/app", "anotherpassword"), (plan("password.{{1,60}}app"),)),
    State("ALTER ROLE changed the superuser's password", state.password_changed("postgres"), (plan("password.{{1,60}}postgres"),)),
    State("ALTER ROLE changed the replication password", state.password_changed("replicator"), (plan("password.{{1,60}}replicator"),)),
    State("a password that Patroni cannot set", state.secret("postgres/superuser", "geheimerschlüssel"), (Told("check", UNHEALTHY, ("postgres/superuser",)),)),
    # --- what other people did --------------------------------------------------------------------------------------------------------
    State("a tag set in Patroni's file", state.on_host("replica", "sed -i 's/nofailover: false/nofailover: true/' /etc/patroni_demo.yml; systemctl reload patroni_demo", "sed -i 's/nofailover: true/nofailover: false/' /etc/patroni_demo.yml; systemctl reload patroni_demo"),
          (plan("removes the tag nofailover \\(true\\) from {replica}"),)),
    State("an access rule added with patronictl", state.own_rule, (plan("removes a rule from pg_hba.conf: hostssl app reports"),)),
    State("Patroni does not start with its host", state.on_host("replica", "systemctl disable -q patroni_demo", "systemctl enable -q patroni_demo"), (status(HEALTHY, "{replica}.{{1,80}}is not enabled at boot"), plan("patroni_demo"))),
    State("etcd does not start with its host", state.on_host("replica", "systemctl disable -q etcd", "systemctl enable -q etcd"), (status(HEALTHY, "{replica}.{{1,80}}is not enabled at boot"), plan("etcd"))),
    State("the timer of the backups is off", state.members("systemctl disable -q --now pgbackrest_demo_full.timer", "systemctl enable -q --now pgbackrest_demo_full.timer"), (status(HEALTHY, "[Bb]ackups?.{{1,80}}timer"), plan("timer"))),
    State("HAProxy's file edited by hand", state.on_host("lb1", "cp -a /etc/haproxy/haproxy.cfg /run/; echo 'userlist mine' >>/etc/haproxy/haproxy.cfg", "cat /run/haproxy.cfg >/etc/haproxy/haproxy.cfg"), (plan("haproxy.cfg"),)),
    State("HAProxy is off", state.on_host("lb1", "systemctl stop haproxy", "systemctl start haproxy"), (status(UNHEALTHY, "lb1: HAProxy is not listening on port 5000", "log on lb1, then start HAProxy"),)),
    State("automatic failover is paused", state.edited_config("-s pause=true", "-s pause=false"), (status(HEALTHY, "Automatic failover is paused; if {leader} fails, no replica will be promoted"),)),
    State("paused, and the leader without power", state.every(state.edited_config("-s pause=true", "-s pause=false"), state.power_cut("leader")),
          (status(UNHEALTHY, "The cluster has no leader", "failover is paused", "Resume"), Told("recover", REFUSED, ("paused",)))),
    State("a voter taken out with etcdctl", state.on_host("replica", "export ETCDCTL_API=3 ETCDCTL_ENDPOINTS=https://127.0.0.1:2379 ETCDCTL_CACERT=/etc/howdah/demo/ca.pem ETCDCTL_CERT=/etc/howdah/demo/etcd.pem ETCDCTL_KEY=/etc/howdah/demo/etcd.key; id=$(etcdctl member list | grep \"name\\|$(hostname)\" | grep \" $(hostname),\" | cut -d, -f1); etcdctl member remove $id 2>&1 | grep -E 'removed from cluster|server stopped'"),
          (status(UNHEALTHY, "etcd is unavailable on {replica}"), Told("deploy --yes", HEALTHY), plan(code=HEALTHY))),
    State("HAProxy does not start with its host", state.on_host("lb1", "systemctl disable -q haproxy", "systemctl enable -q haproxy"),
          (status(HEALTHY, "lb1: haproxy.service is not enabled at boot"), plan("haproxy"))),
    State("Patroni's file no longer reads as YAML", state.on_host("replica", "cp -p /etc/patroni_demo.yml /run/; echo ' - [oops' >>/etc/patroni_demo.yml", "cat /run/patroni_demo.yml >/etc/patroni_demo.yml"),
          (status(HEALTHY), plan("Change /etc/patroni_demo.yml"))),
    State("a key that everybody may read", state.on_host("replica", "chmod 644 /etc/howdah/demo/postgres.key", "chmod 600 /etc/howdah/demo/postgres.key"), (plan("Change /etc/howdah/demo/postgres.key"),)),
    State("PostgreSQL stopped without Patroni", state.on_host("replica", f"runuser -u postgres -- /usr/lib/postgresql/17/bin/pg_ctl -D {state.DATA} -m fast stop >/dev/null"), (status(HEALTHY),)),
    State("switched over with patronictl", state.on_host("leader", "cd / && runuser -u postgres -- patronictl -c /etc/patroni_demo.yml switchover demo --force >/dev/null"), (status(HEALTHY, "({replica}|{other}) [0-9.]+ leader"), plan(code=HEALTHY))),
    State("the backups were stopped with pgbackrest", state.every(state.on_host("leader", "runuser -u postgres -- pgbackrest --stanza=demo stop", "runuser -u postgres -- pgbackrest --stanza=demo start"),
                                                               state.sql("leader", "create table stopped(); select pg_switch_wal(); drop table stopped")),
          (status(UNHEALTHY, "{leader} could not archive", "stop file"),)),
    State("the login was taken away", state.on_host("replica", "mv /home/admin/.ssh/authorized_keys /home/admin/.ssh/kept", "mv /home/admin/.ssh/kept /home/admin/.ssh/authorized_keys"), (status(UNHEALTHY, "{replica} is unreachable", "(key|login|log in)"),)),
    State("no room in /tmp", state.on_host("replica", "mount -t tmpfs -o size=16k tmpfs /tmp && dd if=/dev/zero of=/tmp/full bs=16k count=1 2>/dev/null", "umount -l /tmp"), (status(HEALTHY), plan(code=HEALTHY))),
    # --- etcd -------------------------------------------------------------------------------------------------------------------------
    State("one voter is off", state.on_host("replica", "systemctl stop etcd", "systemctl start etcd"), (status(UNHEALTHY, "one more failure loses quorum", "etcd is unavailable on {replica}"),)),
    State("two voters are off", state.every(state.on_host("replica", "systemctl stop etcd", "systemctl start etcd"), state.on_host("other", "systemctl stop etcd", "systemctl start etcd")),
          (status(UNHEALTHY, "1 of 3 members running, 2 required", "Start etcd on ({replica}, {other}|{other}, {replica}),"), Told("recover", PENDING, ("[Ss]tart etcd",)))),
    State("etcd's data belong to root", state.on_host("replica", "systemctl stop etcd; chown -R root:root /var/lib/etcd; systemctl start etcd; :", "systemctl stop etcd; chown -R etcd:etcd /var/lib/etcd; systemctl start etcd"),
          (status(UNHEALTHY, "etcd is unavailable on {replica}", "[Pp]ermission"),)),
    State("etcd is full", state.full_etcd, (status(UNHEALTHY, "etcd is out of space", never=("quorum lost", "Start etcd")), Told("deploy --yes", REFUSED, ("etcd is out of space",)),
                                           Told("recover --yes --confirm {cluster}", HEALTHY)), limit=90),
    State("etcd's disk is full", state.small_etcd_disk, (status(UNHEALTHY, "{replica}: /var/lib/etcd is .* full"),)),
    State("etcd's certificate has ended", state.old_certificate, (status(UNHEALTHY, "{replica}: certificate .* has expired"), plan("Change /etc/howdah/demo/etcd.pem"))),
    State("a voter off, and the leader without power", state.every(state.on_host("replica", "systemctl stop etcd", "systemctl start etcd"), state.power_cut("leader")),
          (status(UNHEALTHY, "1 of 3 members running, 2 required"), Told("recover", PENDING, ("[Ss]tart etcd on {replica}",)))),
    # --- disks and backups -----------------------------------------------------------------------------------------------------------------
    State("the data disk is nearly full", state.full_data_disk(98), (status(UNHEALTHY, "{replica}: /data1 is 9. % full"),)),
    State("a file system without room for files", state.many_files, (status(UNHEALTHY, "lb1: /var/log has only 0 free inodes"),)),
    State("the repository is cut off", lambda scene: (scene.cut("s3"), scene.sql(scene.leader, "create table waits(); select pg_switch_wal(); drop table waits; select pg_switch_wal()")),
          (status(HEALTHY, "could not read the repository", never=("none found", "no backup has been taken yet")), status(UNHEALTHY, "could not archive", "; [0-9]+ WAL files are waiting to be archived")), limit=240),
    State("no name service for the repository", state.nameless_repository, (status(HEALTHY, "could not read the repository"),)),
    # --- clocks and the network --------------------------------------------------------------------------------------------------------------
    State("a clock is ten minutes ahead", state.clock_ahead(600), (status(UNHEALTHY, "The clock on {replica} is (59|60)[0-9][.][0-9]+ s ahead"),)),
    State("a clock is ten minutes behind", state.clock_ahead(-600), (status(UNHEALTHY, "The clock on {replica} is (59|60)[0-9][.][0-9]+ s behind"),)),
    State("a host is cut off", state.cut("replica"), (status(UNHEALTHY, "{replica} is unreachable"),)),
    State("a replica does not reach the leader", state.cut("replica", "leader"), (status(UNHEALTHY, "{replica}"),), limit=90),
    State("the balancer does not reach the leader", state.cut("lb1", "leader"), (status(UNHEALTHY, "lb1: port 5000 has no available backend, although {leader} is the leader"),)),
    State("every host lost its power and has it again", lambda scene: (state.power_cut("leader", "replica", "other", "lb1")(scene), scene.undoing.pop()()), (status(HEALTHY),), limit=120),
]
