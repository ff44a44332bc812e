"""What a case does to hosts, project and network, with the way back of each act."""

import json
import os
import subprocess
import threading
import zlib

from bench import HOSTS, ROOT, Lost, lab, on

SLOW_NETWORK = "127.0.97"
IPV6_NETWORK = "fd00:97:"


class Scene:
    """Everything done through it is undone by restore(), last first."""

    def __init__(self, cluster):
        self.cluster = cluster
        self.environment = dict(os.environ)
        self.undoing = []
        self.was_cut = threading.Event()  # for a cut that comes while the command runs
        self.lab_status = json.loads(lab("status", "-o", "json"))

    def on(self, host, command, back=None):
        if back is not None:
            self.undoing.append(lambda: on(host, back, check=False))
        return on(host, command)

    def edit(self, change):
        """change(project) on the project as values."""
        document = json.loads(self.cluster.project.read_text())
        change(document)
        self.cluster.project.write_text(json.dumps(document, indent=2))

    def secret(self, name, value):
        known = json.loads(self.cluster.secrets.read_text())
        known[name] = value
        self.cluster.secrets.write_text(json.dumps(known))

    def device(self, host):
        return next(each["device"] for each in self.lab_status["hosts"] if each["name"] == host)

    def address(self, host):
        return next(each["address"] for each in self.lab_status["hosts"] if each["name"] == host)

    def file(self, host, path, text, mode="644"):
        """A file that was not there, or stood aside meanwhile."""
        aside = f"{path}.aside-by-test"
        self.undoing.append(lambda: on(host, f"rm -f {path}; [ ! -e {aside} ] || mv {aside} {path}", check=False))
        on(host, f"[ ! -e {path} ] || mv {path} {aside}; mkdir -p $(dirname {path}); cat >{path} <<'TEXT'\n{text}\nTEXT\nchmod {mode} {path}")

    def cut(self, host, *peers):
        self.undoing.append(lambda: lab("heal", "--all"))
        lab("cut", host, *peers)

    def background(self, host, name, command):
        """As a unit of the host, until the case is over."""
        self.undoing.append(lambda: on(host, f"systemctl stop {name}; systemctl reset-failed {name}", check=False))
        on(host, f"systemd-run --quiet --unit={name} sh -c '{command}'")

    def on_machine(self, command, back=None):
        """As root on the machine that carries the lab."""
        sudo = [] if os.geteuid() == 0 else ["sudo", "-n"]
        if back is not None:
            self.undoing.append(lambda: subprocess.run([*sudo, "sh", "-c", back], capture_output=True, timeout=60))
        done = subprocess.run([*sudo, "sh", "-c", command], capture_output=True, text=True, timeout=60)
        if done.returncode != 0:
            raise Lost(f"{command}: {done.stderr.strip()}")
        return done.stdout

    def relay(self, milliseconds, *words):
        """relay.py until the case is over; a port below 1024 is not asked for."""
        process = subprocess.Popen([ROOT / "tests/lab/faults/relay.py", str(milliseconds), *map(str, words)],
                                   stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)

        def end():
            process.stdin.close()
            try:
                process.wait(5)
            except subprocess.TimeoutExpired:
                process.kill()
                process.wait(5)
            process.stdout.close()

        self.undoing.append(end)
        if process.stdout.readline() != "ready\n":
            raise Lost(f"the relay does not listen at {words}")

    def know(self, address, other):
        """The host at `address` is also at `other`, as known_hosts writes it."""
        text = self.cluster.known_hosts.read_text()
        more = [f"{other} {line.split(' ', 1)[1]}" for line in text.splitlines() if address in line.split(" ")[0].split(",")]
        self.cluster.known_hosts.write_text(text + "\n".join(more) + "\n")

    def deploy(self, name):
        """What a case needs before it begins. The hosts are to be reset afterwards: Case.changes."""
        deploy = self.cluster.deploy(name)
        if deploy.wait() != 0:
            raise Lost(f"the deploy before it failed: {deploy.text()[-600:]}")

    def key(self, name, passphrase=""):
        path = self.cluster.folder / name
        for old in (path, path.with_suffix(".pub")):
            old.unlink(missing_ok=True)
        subprocess.run(["ssh-keygen", "-q", "-t", "ed25519", "-N", passphrase, "-f", path], check=True, stdin=subprocess.DEVNULL, timeout=30)
        return path

    def restore(self):
        while self.undoing:
            self.undoing.pop()()


def slow_link(scene):
    """SSH to every host over 200 ms there and back, with every fiftieth packet lost each way. The kernel may have no netem: the delay is the
    relay's, the loss the filter's, on loopback addresses of their own. The hosts reach each other as before."""
    words = []
    for name in HOSTS:
        address = scene.address(name)
        near = f"{SLOW_NETWORK}.{address.rsplit('.', 1)[1]}"
        words += [near, 2222, address, 22]
        scene.know(address, f"[{near}]:2222")
    scene.relay(100, *words)
    lossy = "numgen random mod 100 < 2 counter drop"
    scene.on_machine(f"nft 'table inet howdah_slow_link {{ chain input {{ type filter hook input priority 0; policy accept; "
                     f"iif lo ip daddr {SLOW_NETWORK}.0/24 tcp dport 2222 {lossy}; iif lo ip saddr {SLOW_NETWORK}.0/24 tcp sport 2222 {lossy}; }}; }}'",
                     "nft delete table inet howdah_slow_link")

    def far(project):
        for host in project["hosts"]:
            host["cluster_address"] = host["address"]
            host["address"] = f"{SLOW_NETWORK}.{host['address'].rsplit('.', 1)[1]}"
            host["ssh"] = {"port": 2222}

    scene.edit(far)


def packets_lost(scene):
    """That the link was a bad one."""
    told = scene.on_machine("nft list table inet howdah_slow_link")
    lost = [int(line.split("packets ")[1].split()[0]) for line in told.splitlines() if "packets " in line]
    if len(lost) != 2 or sum(lost) == 0:
        raise Lost(f"no packet was lost: {told}")


def ipv6_only(scene):
    """Hosts, object store and package cache have IPv6 addresses and no others; a reset gives the old ones back."""
    bridge, gateway = scene.lab_status["lab"]["bridge"], scene.lab_status["lab"]["gateway"]
    scene.undoing.append(lambda: lab("reset", "--all", limit=400))
    scene.on_machine(f"echo 0 >/proc/sys/net/ipv6/conf/{bridge}/disable_ipv6; ip -6 address add {IPV6_NETWORK}:1/64 dev {bridge} nodad",
                     f"ip -6 address del {IPV6_NETWORK}:1/64 dev {bridge}; echo 1 >/proc/sys/net/ipv6/conf/{bridge}/disable_ipv6")
    cache = scene.lab_status["cache"]["url"].rsplit(":", 1)[1]
    scene.relay(0, f"{IPV6_NETWORK}:1", cache, gateway, cache)
    prefix = gateway.rsplit(".", 1)[0]
    everyone = {name: scene.address(name) for name in HOSTS} | {"s3": scene.lab_status["s3"]["address"]}
    on("s3", "sed -i 's/bind :443/bind :::443/' /etc/haproxy/haproxy.cfg && systemctl restart haproxy")
    for name, address in everyone.items():
        own = f"{IPV6_NETWORK}:{address.rsplit('.', 1)[1]}"
        on(name, f"echo 0 >/proc/sys/net/ipv6/conf/host0/disable_ipv6; ip -6 address add {own}/64 dev host0 nodad && ip -4 address flush dev host0; "
                 f"sed -i 's/^{prefix}\\.\\([0-9]*\\) /{IPV6_NETWORK}:\\1 /' /etc/hosts; "
                 f"sed -i 's#//{gateway}:#//[{IPV6_NETWORK}:1]:#' /etc/apt/apt.conf.d/90lab-cache")
        scene.know(address, own)

    def six(project):
        for host in project["hosts"]:
            host["address"] = f"{IPV6_NETWORK}:{host['address'].rsplit('.', 1)[1]}"
        project["postgres"]["client_networks"] = [f"{IPV6_NETWORK}:/64"]

    scene.edit(six)


def lvm_label():
    """The first 1024 bytes of an LVM physical volume: what blkid and wipefs know one by."""

    def lvm_crc(data):
        table = [0x00000000, 0x1DB71064, 0x3B6E20C8, 0x26D930AC, 0x76DC4190, 0x6B6B51F4, 0x4DB26158, 0x5005713C,
                 0xEDB88320, 0xF00F9344, 0xD6D6A3E8, 0xCB61B38C, 0x9B64C2B0, 0x86D3D2D4, 0xA00AE278, 0xBDBDF21C]
        crc = 0xF597A6CF
        for byte in data:
            crc ^= byte
            crc = (crc >> 4) ^ table[crc & 0xF]
            crc = (crc >> 4) ^ table[crc & 0xF]
        return crc

    body = (32).to_bytes(4, "little") + b"LVM2 001" + b"A" * 32 + bytes(512 - 20 - 8 - 4 - 32)
    body = body[: 512 - 20]
    return bytes(512) + b"LABELONE" + (1).to_bytes(8, "little") + lvm_crc(body).to_bytes(4, "little") + body


def raid_superblock():
    """A version 1.2 md superblock at its place, 4 KiB into the device."""
    sb = bytearray(256 + 32)
    sb[0:4] = 0xA92B4EFC.to_bytes(4, "little")
    sb[4:8] = (1).to_bytes(4, "little")
    sb[16:32] = bytes(range(16))
    sb[32:38] = b"pg1:db"
    sb[72:76] = (1).to_bytes(4, "little")
    sb[92:96] = (2).to_bytes(4, "little")
    sb[144:152] = (8).to_bytes(8, "little")
    sb[220:224] = (0).to_bytes(4, "little")
    total = sum(int.from_bytes(sb[i : i + 4], "little") for i in range(0, 256, 4))
    sb[216:220] = ((total & 0xFFFFFFFF) + (total >> 32) & 0xFFFFFFFF).to_bytes(4, "little")
    return bytes(4096) + bytes(sb)


def write_to_device(scene, host, data):
    """Through the shell, as octal escapes; zeroes are left out by seeking."""
    device = scene.device(host)
    packed = zlib.compress(data).hex()
    scene.undoing.append(lambda: on(host, f"wipefs -a -q -f {device}; dd if=/dev/zero of={device} bs=4096 count=4 conv=notrunc 2>/dev/null", check=False))
    on(host, f"perl -MCompress::Zlib -e 'print uncompress(pack(\"H*\", \"{packed}\"))' | dd of={device} conv=notrunc 2>/dev/null; udevadm settle 2>/dev/null; blkid -p {device} || :")
