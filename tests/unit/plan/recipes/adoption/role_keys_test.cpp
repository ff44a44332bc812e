#include "core/adopt/adoption_parts.h"

#include <gtest/gtest.h>

namespace howdah::test::role_keys_test {
namespace {

TEST(AdoptionNotes, NameTheKeysForOneRoleOfEveryMember)
{
    std::vector<FoundHost> hosts(2);
    hosts[1].server = parseFoundServer("patroni-role-key pg_hba_replica\n").value_or(FoundServer());
    Adoption adoption;
    addAdoptionNotes(hosts.front(), hosts, adoption);
    EXPECT_EQ(adoption.notes.filter("pg_hba_replica").size(), 1);
}

} // namespace
} // namespace howdah::test::role_keys_test
