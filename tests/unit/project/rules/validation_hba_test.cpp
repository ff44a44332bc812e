// Lines of postgres.hba: PostgreSQL does not start again with one that it does not take.

#include "core/project/hba_line.h"

#include "tests/unit/project/rules/validation_change.h"

namespace howdah::test::validation_hba_test {

namespace {

/// The findings of a project with this one line.
std::vector<Finding> findingsOf(const char *line)
{
    Project project = completeProject();
    project.postgres.hba = {q(line)};
    return validate(project);
}

TEST(HbaRules, TakeWhatPostgresTakes)
{
    for (const char *line :
         {"hostssl app reports 10.1.0.0/16 scram-sha-256", "host all all samenet md5", "local app app scram-sha-256",
          "hostssl replication cdc fd00:1::/32 scram-sha-256", "host all all 10.1.0.0 255.255.0.0 reject",
          "hostssl app,reports +staff,\"Old Role\" 10.1.0.0/16 cert map=staff",
          "host all, app all all gss include_realm=0",
          "hostssl app all 10.1.0.0/16 ldap ldapserver=ldap.example.net ldapprefix=\"cn=\" ldapsuffix=\", dc=example\"",
          "hostssl app all 10.1.0.0/16 ldap ldapurl=ldaps://ldap.example.net/dc=example?uid",
          "hostssl app all 10.1.0.0/16 scram-sha-256 clientcert=verify-full # the night jobs"})
        EXPECT_TRUE(findingsOf(line).empty()) << line << ": " << findingsOf(line).front().text.toStdString();
}

TEST(HbaRules, RefuseWhatWouldKeepPostgresFromStarting)
{
    for (const char *line : {"",
                             "#",
                             "hostssl",
                             "hostssl app reports 10.1.0.0/16",
                             "hots app reports 10.1.0.0/16 md5",
                             "hostssl app reports 10.1.0.0/33 md5",
                             "hostssl app reports 10.1.0.7 md5",
                             "hostssl app reports scram-sha-256",
                             "hostssl app reports 10.1.0.0/16 scram",
                             "include /etc/other all md5",
                             "host app all 10.1.0.0/16 peer",
                             "host app all 10.1.0.0/16 cert",
                             "local all all gss",
                             "hostssl app all 10.1.0.0/16 ldap",
                             "hostssl app all 10.1.0.0/16 ldap ldapprefix=cn= ldapbasedn=dc=example",
                             "host all all 10.1.0.0/16 md5 map=staff",
                             "host all all 10.1.0.0/16 md5 clientcert=verify-ca",
                             "hostssl all all 10.1.0.0/16 md5 clientcert=1",
                             "host all \"all 10.1.0.0/16 md5",
                             "host all all 10.1.0.0/16 md5\nhost all all all trust",
                             "hostssl app all 10.1.0.0/16 ldap ldapbasedn=dc=example ldapbindpasswd=geheim",
                             "hostssl app all 10.1.0.0/16 radius radiusservers=radius.example.net"}) {
        const std::vector<Finding> found = findingsOf(line);
        ASSERT_EQ(found.size(), 1U) << line;
        EXPECT_EQ(found.front().severity, Severity::Problem) << line;
        EXPECT_EQ(found.front().rule, "hba") << line;
        EXPECT_EQ(found.front().field, "postgres.hba[0]") << line;
        EXPECT_FALSE(found.front().hint.isEmpty()) << line;
        EXPECT_FALSE(found.front().text.contains("geheim"));
    }
}

TEST(HbaRules, WarnOfWhatIsRarelyMeant)
{
    EXPECT_EQ(findingsOf("host app all 10.1.0.0/16 trust").at(0).rule, "hba-trust");
    EXPECT_EQ(findingsOf("host app all 0.0.0.0/0 scram-sha-256").at(0).rule, "hba-everywhere");
    EXPECT_EQ(findingsOf("hostssl app all app1.example.net scram-sha-256").at(0).rule, "hba-name");
}

INSTANTIATE_TEST_SUITE_P(Tags, Validation,
                         testing::ValuesIn(std::vector<Change>{
                             {"NeverLeads", [](P &p) { p.hosts[2].tags.noFailover = true; }, "", ""},
                             {"Priority", [](P &p) { p.hosts[2].tags.failoverPriority = 0; }, "member-tags",
                              "hosts[2].tags.failover_priority"},
                             {"NoMember", [](P &p) { p.hosts[3].tags.noSync = true; }, "member-tags", "hosts[3].tags",
                              warning},
                             {"NobodyMayLead",
                              [](P &p) {
                                  for (Host &host : p.hosts)
                                      host.tags.noFailover = host.has(Role::Postgres);
                              },
                              "no-leader", "hosts"},
                         }),
                         nameOf);

} // namespace
} // namespace howdah::test::validation_hba_test
