#include "core/workflow/restore/recover/etcd_commands.h"

#include "core/plan/etcd_member_commands.h"
#include "tests/unit/workflow/restore/found.h"

#include <gtest/gtest.h>

namespace howdah::test::etcd_commands_test {
namespace {

const QString stamp = QStringLiteral("20261123-101500");

TEST(EtcdCommands, RemoveNoData)
{
    const Found found;
    const Host &host = found.project.hosts.front();
    for (const Command &command :
         {startEtcd(found.project), stopEtcd(found.project), keepEtcdData(found.project, stamp),
          forceEtcd(found.project), addEtcdLearner(found.project, host), joinEtcd(found.project, stamp),
          promoteEtcdLearner(found.project, host), removeEtcdMembers(found.project, {"https://pg1:2380"}),
          putOldEtcdMemberAside(found.project, "/var/lib/etcd/demo.etcd"),
          joinRunningEtcd(found.project, "pg1=https://pg1:2380")}) {
        const QString text = command.argv().join(' ');
        EXPECT_FALSE(text.contains("rm -r")) << text.toStdString();
        // Its own two files below /run are all that it takes away.
        EXPECT_FALSE(text.contains("rm -f") && !text.contains("rm -f \"$folder/zz-howdah-once.conf\" \"$once\""));
    }
}

TEST(EtcdCommands, SpeakTlsWhereTheClusterDoes)
{
    Found found;
    found.project.security.tls = true;
    EXPECT_TRUE(forceEtcd(found.project).argv().contains("https://127.0.0.1:2379"));
    EXPECT_TRUE(forceEtcd(found.project).argv().contains("/etc/howdah/demo/etcd.key"));
    found.project.security.tls = false;
    EXPECT_TRUE(forceEtcd(found.project).argv().contains("http://127.0.0.1:2379"));
}

} // namespace
} // namespace howdah::test::etcd_commands_test
