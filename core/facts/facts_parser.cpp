#include "core/base/redactor.h"
#include "core/facts/facts_text.h"
#include "core/facts/gather.h"
#include "core/facts/host/device_parser.h"
#include "core/facts/host/file_parser.h"
#include "core/facts/host/firewall_parser.h"
#include "core/facts/host/host_parser.h"
#include "core/facts/host/listener_parser.h"
#include "core/facts/host/mount_parser.h"
#include "core/facts/host/network_parser.h"
#include "core/facts/host/package_parser.h"
#include "core/facts/host/unit_parser.h"
#include "core/facts/live/health_parser.h"
#include "core/facts/live/link_parser.h"
#include "core/facts/live/live_parser.h"
#include "core/facts/live/pooler_parser.h"
#include "core/facts/live/service_parser.h"
#include "core/facts/member/requirements.h"
#include "core/facts/postgres/data_parts_parser.h"
#include "core/facts/postgres/other_servers_parser.h"
#include "core/facts/postgres/postgres_parser.h"
#include "core/facts/postgres/recovery_parser.h"
#include "core/facts/sections.h"

namespace howdah {

namespace {

Result<> addHost(const Sections &sections, HostFacts &facts)
{
    if (const Result<> host = parseHost(sections.body("host"), facts); !host)
        return host;
    parseOsRelease(sections.body("os-release"), facts.os);
    // A virtual IP address moves, so nothing may depend on which host has it.
    const QByteArray ownAddresses = withoutVirtualIps(sections.body("addresses"));
    facts.addresses = parseAddresses(ownAddresses);
    facts.firstOfSubnet = parseFirstOfSubnet(ownAddresses);
    facts.subnets = parseSubnets(ownAddresses);
    facts.network = parseNetwork(sections);
    facts.users = parseUsers(sections.body("users"));
    for (const QByteArray &locale : lines(sections.body("locales")))
        facts.locales << text(locale);
    if (sections.body("time-synchronized").trimmed() == "yes")
        facts.timeSynchronized = true;

    // The script reads the clock at its start and at its end: the middle is what the middle of the round trip compares with.
    const qint64 start = facts.clock;
    facts.load = parseHostLoad(sections.body("load"), start);
    if (const Result<> clock = parseHost(sections.body("clock"), facts); !clock)
        return clock;
    facts.clock = start + (facts.clock - start) / 2;
    return {};
}

void addPackages(const Sections &sections, HostFacts &facts)
{
    facts.installed = parseInstalled(sections.body("packages"));
    facts.held = parseHeld(sections.body("packages"));
    facts.candidates = parseAptCandidates(sections.body("candidates-apt"));
    facts.candidates.insert(parseDnfUpdates(sections.body("candidates-dnf")));
    facts.hasAllPackageLists = sections.body("package-lists").trimmed() == "yes";
    facts.upgradable = sections.body("upgrades").trimmed().toInt();
    facts.securityUpdates = text(sections.body("security-updates")).simplified().split(u' ', Qt::SkipEmptyParts);
    for (const QByteArray &file : lines(sections.body("carried"))) {
        const qsizetype tab = file.indexOf('\t');
        facts.carried.insert(text(file.mid(tab + 1)), file.left(tab).toLongLong());
    }
    for (const QByteArray &file : entries(sections.body("untouched")))
        facts.untouched << text(file);
}

Result<> addUnits(const Sections &sections, HostFacts &facts)
{
    const Result<QMap<QString, UnitFact>> known = parseUnits(sections.body("units"));
    if (!known)
        return fail(known.error());
    facts.timeService = activeTimeService(*known);
    const bool wasAsked = sections.find("units").has_value();
    if (wasAsked && known->isEmpty())
        return fail(ErrorKind::Parse, FactsText::tr("could not list the services with systemctl"),
                    FactsText::tr("Check whether the host is overloaded or systemd is not responding, then try again."),
                    text(sections.body("units-errors")).trimmed());
    for (const QByteArray &entry : entries(sections.body("unit-names"))) {
        const QString name = text(entry);
        // systemctl takes "patroni" for "patroni.service".
        auto unit = known->constFind(name);
        if (unit == known->constEnd())
            unit = known->constFind(name + QStringLiteral(".service"));
        // It answers for units that do not exist, too: silence is a failure of its own, and must not look like absence.
        if (unit == known->constEnd() && wasAsked)
            return brokenSection("units", QStringLiteral("systemctl returned no output for %1").arg(name));
        facts.units.insert(name, unit == known->constEnd() ? UnitFact() : *unit);
    }
    return {};
}

Result<> addDisks(const Sections &sections, HostFacts &facts)
{
    DeviceSections parts;
    parts.lsblk = sections.body("lsblk");
    parts.nodes = entries(sections.body("nodes"));
    for (const QByteArray &body : sections.all("probed"))
        parts.probed += entries(body);
    parts.signatures = sections.all("signatures");
    parts.readErrors = sections.body("read-errors");
    parts.links = entries(sections.body("links"));
    Result<std::vector<BlockDevice>> devices = parseDevices(parts);
    if (!devices)
        return fail(devices.error());
    Result<std::vector<Mount>> mounts = parseMounts(sections.body("mounts"));
    if (!mounts)
        return fail(mounts.error());
    addInodes(sections.body("inodes"), *mounts);
    addExtents(sections.body("extents"), *mounts);
    addBootMounts(sections.body("boot-mounts"), *mounts);
    addMountPoints(*mounts, *devices);
    facts.devices = std::move(*devices);
    facts.mounts = std::move(*mounts);
    return {};
}

Result<> addFiles(const Sections &sections, HostFacts &facts)
{
    for (const QByteArray name : {"files", "directories"}) {
        const Result<> parsed =
            parseFiles(name, entries(sections.body(name + "-asked")), sections.body(name),
                       sections.body(name + "-content"), sections.body(name + "-errors"), facts.files);
        if (!parsed)
            return parsed;
    }
    return {};
}

Result<> addServices(const Sections &sections, HostFacts &facts)
{
    facts.listeners = parseSs(sections.body("listeners"));
    for (Listener &listener : parseProcNetTcp(sections.body("listeners-proc")))
        facts.listeners.push_back(std::move(listener));
    addReplacedCode(sections.body("replaced-code"), facts.listeners);
    addPortHolders(sections.body("port-holders"), facts.listeners);
    Result<std::vector<PackagedCluster>> packaged = parsePackagedClusters(sections.body("packaged-clusters"));
    if (!packaged)
        return fail(packaged.error());
    facts.packagedClusters = std::move(*packaged);

    for (const char *firewall : {"firewall-ufw", "firewall-firewalld", "firewall-nft"}) {
        if (const std::optional<QString> message = noAnswerIn(sections.body(firewall)))
            return fail(
                ErrorKind::Parse, FactsText::tr("could not read the firewall rules"),
                FactsText::tr(
                    "Check whether the host is overloaded or its firewall service is not responding, then try again."),
                *message);
    }
    const QByteArrayList mark = entries(sections.body("firewall-mark"));
    if (!mark.isEmpty())
        facts.firewalls = parseFirewalls({text(mark.first()), sections.body("firewall-ufw"),
                                          sections.body("firewall-firewalld"), sections.body("firewall-nft")});

    facts.patroni = parseHttpObject(sections.body("patroni"), {200});
    facts.patroniCluster = parseHttpObject(sections.body("patroni-cluster"), {200});
    facts.patroniConfig = parseHttpObject(sections.body("patroni-config"), {200});
    facts.patroniFailure = text(sections.body("patroni-failure")).trimmed().section(QLatin1Char('\n'), -1);
    // A member that is not healthy says so with 503.
    facts.etcdHealth = parseHttpObject(sections.body("etcd-health"), {200, 503});
    facts.etcdMembers = parseEtcdMembers(sections.body("etcd-members"));
    facts.backupInfo = parseBackupInfo(sections.body("pgbackrest"));
    if (!facts.backupInfo)
        facts.backupFault =
            Redactor().redact(text(sections.body("pgbackrest")).trimmed().section(QLatin1Char('\n'), -1));
    facts.secondBackupInfo = parseBackupInfo(sections.body("pgbackrest-second"));
    if (!facts.secondBackupInfo)
        facts.secondBackupFault =
            Redactor().redact(text(sections.body("pgbackrest-second")).trimmed().section(QLatin1Char('\n'), -1));
    facts.health = parseHealth(sections);
    facts.patroniHistory = parseHistory(sections.body("patroni-history"));
    facts.etcd = parseEtcdStatus(sections.body("etcd-status"));
    facts.live = parseLivePostgres(sections.body("postgres-live"));
    if (facts.live)
        facts.live->failures = parseFailedStatements(sections.body("failed-statements"));
    facts.settings = parseSettings(sections.body("settings"));
    facts.member = parseMemberFacts(sections.body("member"));
    facts.loginFault = parseLoginFault(sections.body("postgres-live"));
    facts.proxies = parseProxies(sections.body("proxies"));
    facts.isProxySilent = noAnswerIn(sections.body("proxies")).has_value();
    facts.links = parseLinks(sections.body("links-to-hosts"));
    facts.poolers = parsePoolers(sections.body("poolers"));
    for (const QByteArray &server : lines(sections.body("closed-servers")))
        facts.closedServers << text(server);
    for (const char *service : {"last-words-etcd", "last-words-patroni"})
        facts.lastWords.insert(parseLastWords(sections.body(service)));
    for (const QByteArray &line : lines(sections.body("unit-faults"))) {
        if (const qsizetype blank = line.indexOf(' '); blank > 0)
            facts.unitFaults.insert(text(line.left(blank)), Redactor().redact(text(line.mid(blank + 1))));
    }
    facts.isRewinding = !lines(sections.body("rewinding")).isEmpty();

    Result<QMap<QString, ControlData>> control = parseControlData(sections.body("control"));
    if (!control)
        return fail(control.error());
    facts.control = std::move(*control);
    for (const QByteArray &directory : entries(sections.body("old-copies")))
        facts.oldCopies << text(directory);
    parseDataParts(sections.body("data-parts"), facts);
    facts.directorySizes = parseDirectorySizes(sections.body("directory-sizes"));
    Result<QMap<QString, WalFact>> wal = parseWal(sections.body("wal"));
    if (!wal)
        return fail(wal.error());
    facts.wal = std::move(*wal);
    for (const QByteArray &directory : entries(sections.body("recovering")))
        facts.recovering << text(directory);
    facts.etcdStore = parseEtcdStore(sections.body("etcd-store"));
    facts.patroniKeys = parsePatroniKeys(sections.body("etcd-keys"));
    facts.postgres = parsePostgres(sections.body("postgres"));
    return {};
}

} // namespace

Result<HostFacts> parseFacts(const QString &host, const QByteArray &output)
{
    const auto ofHost = [&host](Error error) {
        error.what = QStringLiteral("%1: %2").arg(host, error.what);
        return fail(std::move(error));
    };
    const Result<Sections> sections = Sections::split(output);
    if (!sections)
        return ofHost(sections.error());

    HostFacts facts;
    facts.host = host;
    addPackages(*sections, facts);
    facts.operations = parseOperations(*sections);
    for (const auto add : {addHost, addUnits, addDisks, addFiles, addServices}) {
        if (const Result<> added = add(*sections, facts); !added)
            return ofHost(added.error());
    }
    return facts;
}

} // namespace howdah
