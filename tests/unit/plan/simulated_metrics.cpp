#include "tests/unit/plan/simulated_metrics.h"

#include <gtest/gtest.h>

namespace howdah::test {

bool simulateMetrics(HostFacts &host, const Command &command)
{
    const QStringList argv = command.argv();
    const QStringList args = argv.mid(argv.indexOf("howdah") + 1);
    const QString shown = command.display();
    if (argv.first() == QLatin1String("/usr/sbin/nft")) {
        EXPECT_TRUE(host.installed.contains("nftables"));
        EXPECT_EQ(host.file(argv.last()).kind, FileKind::File);
    } else if (shown.startsWith(QLatin1String("haproxy -vv"))) {
        EXPECT_TRUE(host.installed.contains("haproxy"));
    } else if (shown.startsWith(QLatin1String("wait for port "))) {
        if (!host.isListening(args.first().toInt()))
            host.listeners.push_back({"*", args.first().toInt(), "prometheus-node"});
    } else if (shown.endsWith(QLatin1String("/-/ready"))) {
        EXPECT_EQ(host.unit(args.first()).active, "active");
    } else if (shown.startsWith(QLatin1String("useradd "))) {
        host.users.insert(args.first(), "/");
    } else if (shown.startsWith(QLatin1String("systemctl disable --now "))) {
        for (const QString &unit : args)
            host.units.remove(unit);
    } else if (shown.contains(QLatin1String("remove: /"))) {
        for (const QString &path : args.mid(1))
            host.files.removeIf([&](const auto &file) { return (file.key() + u'/').startsWith(path + u'/'); });
    } else {
        return false;
    }
    return true;
}

Project scrapedProject()
{
    Project project = plainProject();
    project.monitoring.scrapers = {"10.7.0.5", "fd00:7::9/64"};
    return project;
}

} // namespace howdah::test
