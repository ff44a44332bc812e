"""The table of hostile states: how each is set up, what is run, and what must be said. In the order of the way to a cluster."""

import dataclasses
import re
from collections.abc import Callable

import hostile_states as state
from bench import DEPLOY_LIMIT
from scene import Scene, ipv6_only, lvm_label, packets_lost, raid_superblock, slow_link

DEPLOY = ("deploy", "--yes")
CHECK = ("check",)
PING = ("ping",)
DONE, FAILED, USAGE, UNREACHED, REFUSED = 0, 1, 2, 3, 4


@dataclasses.dataclass
class Case:
    name: str
    set_up: Callable[[Scene], None]
    command: tuple = CHECK
    code: int = FAILED
    says: tuple = ()  # regular expressions: the cause first, then what to do
    changes: bool = False  # the hosts may be other than before: it deploys
    pristine: bool = False  # needs hosts that nobody has touched
    afterwards: Callable[[Scene], None] | None = None
    cluster: str = "demo"
    limit: int = DEPLOY_LIMIT  # seconds

    @property
    def slug(self):
        return "hostile-" + re.sub(r"[^a-z0-9]+", "-", self.name.lower()).strip("-")


CASES = [
    # --- the way there -----------------------------------------------------------------------------------------------------
    Case("wrong key", state.other_key, PING, UNREACHED, ("SSH authentication failed for user admin", "authorized_keys")),
    Case("key with a passphrase, nobody to type it", state.sealed_key, PING, UNREACHED, ("passphrase",)),
    Case("no such account", state.ssh(user="nobody-here"), PING, UNREACHED, ("nobody-here", "Hint")),
    Case("SSH's port refuses", state.ssh(port=2222), PING, UNREACHED, ("2222", "Hint")),
    Case("host key unknown", state.known_hosts(lambda text: ""), PING, UNREACHED, ("SHA256:", "Hint|known_hosts")),
    Case("host key changed", state.known_hosts(lambda text: re.sub(r" ssh-ed25519 .*", " ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIJbMJr5bU0g2WbmZPn1jVJjpSiYw3VnFmwLXwVvQ2rdB", text)), PING, UNREACHED, ("host key of .* does not match", "ssh-keygen")),
    Case("host gives no answer", lambda scene: scene.cut("pg1"), PING, UNREACHED, ("did not respond within", "firewall")),
    Case("jump host refuses", state.ssh(jump_host="admin@10.97.0.14:2222"), PING, UNREACHED, ("2222|jump",)),
    Case("no sudo at all", state.shell("mkdir -p /run/aside; mv /etc/sudoers.d/* /run/aside/", "mv /run/aside/* /etc/sudoers.d/"), PING, UNREACHED, ("sudo", "Hint")),
    Case("sudo wants a password, nobody to type it", state.sudoers("admin ALL=(ALL) PASSWD: ALL"), PING, UNREACHED, ("password",)),
    Case("sudo wants a terminal", state.sudoers("Defaults requiretty"), PING, UNREACHED, ("tty|terminal", "requiretty")),
    Case("a wrong command of sudo", state.sudoers("admin ALL=(ALL) !ALL"), PING, UNREACHED, ("sudo",)),
    # --- the hosts ---------------------------------------------------------------------------------------------------------
    Case("unsupported system", lambda scene: scene.file("pg1", "/etc/os-release", 'ID=plan9\nVERSION_ID=4\nPRETTY_NAME="Plan 9"'), DEPLOY, REFUSED, ("Plan 9",)),
    Case("two hosts are one machine", state.same_machine, CHECK, USAGE, ("address|same machine",)),
    Case("cloned machine-id", state.cloned_identity, CHECK, DONE, ("machine-id", "systemd-machine-id-setup")),
    Case("clock ten minutes ahead", state.fast_clock, CHECK, FAILED, ("clock is", "correct the clock")),
    Case("no room for the data", state.little_room, CHECK, FAILED, ("only|MiB", "free up space|larger")),
    Case("data directory read-only", state.read_only_data, CHECK, FAILED, ("read-only", "remount|mount -o")),
    Case("/etc read-only", state.shell("mount --bind /etc /etc && mount -o remount,bind,ro /etc", "umount /etc"), CHECK, FAILED, ("read-only",)),
    Case("hosts cannot reach each other", lambda scene: scene.cut("pg1", "pg2"), CHECK, FAILED, ("pg2", "allow|firewall|open")),
    Case("port 5432 is taken", state.listener(5432), CHECK, FAILED, ("5432", "ss -ltnp|stop")),
    Case("port 2379 is taken", state.listener(2379), CHECK, FAILED, ("2379", "ss -ltnp|stop")),
    Case("a foreign PostgreSQL runs", state.foreign_server, DEPLOY, REFUSED, ("5432", "stop and disable that server|different port")),
    Case("foreign data at the very place", state.foreign_data, DEPLOY, REFUSED, ("already contains a PostgreSQL", "system identifier [0-9]+", "move the directory aside")),
    Case("etcd data of another cluster", state.old_etcd, DEPLOY, REFUSED, ("contains etcd data that Howdah did not create", "mv .*aside|move it aside")),
    Case("data lost, etcd remembers the cluster", state.lost_data(), DEPLOY, REFUSED, ("no member has a data directory for cluster demo, but the cluster is still registered in etcd", "system identifier [0-9]+", "put it back", "pc remove demo"), changes=True, afterwards=state.found_again),
    Case("data lost, etcd off, backups there", state.lost_data("etcd"), DEPLOY, REFUSED, ("no member has a data directory for cluster demo, but the repository contains backups of the cluster", "backup.start_from_backup", "backup.path"), changes=True, afterwards=state.found_again),
    Case("data lost, etcd off, backups unseen", state.lost_data("etcd", without="/etc/pgbackrest.conf"), DEPLOY, FAILED, ("the repository belongs to an earlier cluster named demo", "backup.start_from_backup", "different backup.path"), changes=True, afterwards=state.found_again),
    Case("data lost, etcd off and remembers the cluster", state.lost_data("etcd", without="/etc/pgbackrest.conf", backup_path="/anew"), DEPLOY, FAILED, ("etcd contains an earlier cluster", "put it back", "pc remove"), changes=True, afterwards=state.found_again),
    # --- disks -------------------------------------------------------------------------------------------------------------
    Case("disk with a file system", state.device("mkfs.ext4 -q -L precious %(disk)s"), DEPLOY, REFUSED, ("precious|ext4", "wipefs|another|wipe"), afterwards=state.still("precious")),
    Case("disk with a swap area", state.device("mkswap -L hibernate %(disk)s"), DEPLOY, REFUSED, ("swap",), afterwards=state.still("swap")),
    Case("disk that LVM has", state.signature(lvm_label), DEPLOY, REFUSED, ("LVM",), afterwards=state.still("LVM2_member")),
    Case("disk of a RAID", state.signature(raid_superblock), DEPLOY, REFUSED, ("raid",), afterwards=state.still("linux_raid_member")),
    Case("disk with a partition table", state.device("printf '\\125\\252' | dd of=%(disk)s bs=1 seek=510 conv=notrunc 2>/dev/null; printf '\\000\\040\\041\\000\\203\\376\\377\\377\\000\\010\\000\\000\\000\\000\\020\\000' | dd of=%(disk)s bs=1 seek=446 conv=notrunc 2>/dev/null"), DEPLOY, REFUSED, ("partition|dos",), afterwards=state.still("dos")),
    Case("a cluster on a disk that may be wiped", state.cluster_to_wipe, DEPLOY, USAGE, ("PostgreSQL [0-9]+ data in /pg, system identifier [0-9]+, last checkpoint", "databases: .*postgres", "--confirm"), afterwards=state.still("ext4")),
    Case("disk mounted elsewhere", state.device("mkfs.ext4 -q %(disk)s && mkdir -p /srv/precious && mount %(disk)s /srv/precious"), DEPLOY, REFUSED, ("/srv/precious|mounted",), afterwards=state.still("ext4")),
    Case("something else at the mount point", state.busy_mount_point, DEPLOY, REFUSED, ("/data1",)),
    Case("no such disk", state.host(0, devices={"/data1": "/dev/nvme9n9"}), DEPLOY, REFUSED, ("nvme9n9",)),
    # --- packages ----------------------------------------------------------------------------------------------------------
    Case("disk full: /var, seen by check", state.full_disk, CHECK, FAILED, ("only .* free on /var", "free up space")),
    Case("disk full: /var, met by a deploy", state.full_disk, DEPLOY, FAILED, ("disk is full", "free disk space"), changes=True, afterwards=state.room_again),
    Case("no way to the mirror", state.no_mirror, DEPLOY, FAILED, ("refused the connection", "mirror or the proxy"), changes=True),
    Case("DNS broken: the mirror's name", state.nameless_mirror, DEPLOY, FAILED, ("cannot resolve the name cache.howdah.test", "check DNS"), changes=True),
    Case("power cut in the middle of an installation", state.power_cut_while_installing, DEPLOY, DONE, changes=True, afterwards=state.installed),
    Case("dpkg half-configured", state.half_configured, DEPLOY, DONE, changes=True),
    Case("apt's lock is held", state.apt_locked(900), CHECK, DONE, ("in use by", "waits")),
    Case("apt's lock is held, and given up later", state.apt_locked(45), DEPLOY, DONE, changes=True),
    # --- the repository ----------------------------------------------------------------------------------------------------
    Case("S3: wrong secret", lambda scene: scene.secret("backup/s3-key-secret", "w" * 40), CHECK, FAILED, ("secret key", "correct the secret backup/s3-key-secret")),
    Case("S3: unknown key", lambda scene: scene.secret("backup/s3-key", "NOBODYSACCESSKEY0000"), CHECK, FAILED, ("access key",)),
    Case("S3: no such bucket", state.s3(bucket="not-there"), CHECK, FAILED, ("bucket not-there does not exist", "create the bucket|correct")),
    Case("S3: wrong region", state.s3(region="us-west-2"), CHECK, FAILED, ("bucket howdah is in region eu-central-1, not us-west-2", "set backup.s3.region to eu-central-1")),
    Case("S3: expired certificate", state.expired_certificate, CHECK, FAILED, ("certificate of s3.howdah.test:443 has expired", "renew the server's certificate")),
    Case("S3: certificate of a stranger", state.not_the_authority, CHECK, FAILED, ("certificate", "not issued by the CA")),
    Case("S3: name not known", state.nameless, CHECK, FAILED, ("pg[123] could not resolve the host name", "DNS|endpoint")),
    Case("S3: wrong port", state.s3(port=444), CHECK, FAILED, ("refused the connection|444",)),
    Case("S3: no answer", lambda scene: scene.cut("s3"), CHECK, FAILED, ("connection from .* timed out|is not responding on", "allow TCP")),
    Case("S3: gone before a backup", state.deployed_without_bucket, ("backup", "--type", "full"), FAILED, ("Check access to bucket howdah", "to bucket howdah at s3.howdah.test:443 failed: .*is not responding, so no backup was started"), changes=True, afterwards=state.backs_up_again),
    Case("S3: gone in the middle of a backup", state.cut_in_mid_backup, ("backup", "--type", "full"), FAILED, ("full backup of demo to bucket howdah at s3.howdah.test:443 failed", "Hint"), changes=True, afterwards=state.backs_up_again),
    Case("S3: away for 45 s in the middle of a backup", lambda scene: state.cut_in_mid_backup(scene, 45), ("backup", "--type", "full"), DONE, changes=True, afterwards=state.outlived_the_cut),
    # --- what a power cut leaves ---------------------------------------------------------------------------------------------
    Case("initdb cut short before the password", state.half_initdb("rm -r base/5", password=False), DEPLOY, DONE, changes=True, afterwards=state.made_anew("pg1")),
    Case("initdb cut short in its middle", state.half_initdb("rm global/pg_filenode.map"), DEPLOY, DONE, changes=True, afterwards=state.made_anew("pg1")),
    Case("initdb cut short at its end", state.half_initdb("rm -r base/5"), DEPLOY, DONE, changes=True, afterwards=state.made_anew("pg1")),
    Case("initdb cut short at its beginning", state.half_initdb("rm global/pg_control"), DEPLOY, DONE, changes=True, afterwards=state.made_anew("pg1")),
    Case("copy of the leader cut short", state.half_copy, DEPLOY, DONE, changes=True, afterwards=state.made_anew("pg2")),
    Case("a rewound member, and nothing is written", state.rewound_and_idle, DEPLOY, DONE, changes=True, afterwards=state.serves_again),
    Case("a member that went another way", state.went_another_way, DEPLOY, DONE, changes=True, afterwards=state.serves_again),
    # --- two at once -------------------------------------------------------------------------------------------------------
    Case("another run has the host", state.taken, DEPLOY, REFUSED, ("pg1 has been locked by another run since 2026-11-23T05:17:06Z: anna@laptop deploys cluster demo", "sudo kill")),
    # --- lived with --------------------------------------------------------------------------------------------------------
    Case("a profile that prints", state.chatty_profile, DEPLOY, DONE, changes=True),
    Case("a Turkish locale", state.exotic_locale, CHECK, DONE),
    Case("SSH on another port", state.other_port, CHECK, DONE),
    Case("a slow and lossy link, check", slow_link, CHECK, DONE, afterwards=packets_lost),
    Case("a slow and lossy link, deploy", slow_link, DEPLOY, DONE, changes=True, afterwards=packets_lost),
    Case("IPv6 alone, check", ipv6_only, CHECK, DONE),
    Case("IPv6 alone, deploy", ipv6_only, DEPLOY, DONE, changes=True),
    Case("through a jump host", state.ssh(jump_host="admin@10.97.0.14"), PING, DONE),
    Case("host names with dashes", state.dashed_names, DEPLOY, DONE, changes=True),
]
