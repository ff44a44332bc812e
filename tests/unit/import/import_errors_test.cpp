#include "core/import/import.h"

#include <gtest/gtest.h>

namespace howdah::test::import_errors_test {
namespace {

Error refusal(const QByteArray &hosts, const QByteArray &vars = "postgresql_cluster: {name: prod}\n")
{
    const Result<ImportedProject> imported = importTexts({{QStringLiteral("h"), hosts}, {QStringLiteral("v"), vars}});
    EXPECT_FALSE(imported.has_value()) << hosts.toStdString();
    return imported ? Error() : imported.error();
}

struct Refusal {
    const char *hosts;
    const char *vars;
    const char *what;
};

void expectRefusals(const std::vector<Refusal> &refusals)
{
    for (const Refusal &expected : refusals) {
        const Error error = refusal(expected.hosts, expected.vars);
        EXPECT_EQ(error.kind, ErrorKind::Usage);
        EXPECT_EQ(error.what.toStdString(), expected.what);
    }
}

constexpr auto sane = "[master]\npg1\n";
constexpr auto good = "postgresql_cluster: {name: prod}\n";

TEST(ImportErrors, OfAnInventoryNamePlaceAndCause)
{
    expectRefusals({
        {"", good, "h: no PostgreSQL host group was found"},
        {"[master]\n#pg1\n[replica]\n", good, "h: the PostgreSQL host groups are empty: [master], [replica]"},
        {"pg1 pg2\n", good, "h:1:5: \"pg2\" is not of the form variable=value"},
        {"[master]\npg1 ansible_user='a b\n", good, "h:2:21: unterminated quote (')"},
        {"[master]\npg[3:1]\n", good, "h:2:1: the range \"[3:1]\" is empty"},
        {"[master]\npg[1:99999999]\n", good, "h:2:1: the range \"[1:99999999]\" expands to more than 50000 hosts"},
        {"[master]\npg[1:999]-[1:999]\n", good, "h:2:1: \"pg[1:999]-[1:999]\" expands to more than 50000 hosts"},
        {"[master]\npg[1:c]\n", good, "h:2:1: invalid range \"[1:c]\""},
        {"[master]\npg[1:501]\n", good, "h: too many hosts for one cluster: 501"},
        {"[master:hosts:x]\n", good, "h:1:1: invalid section header \"[master:hosts:x]\""},
        {"[master\npg1\n", good, "h:1:1: invalid section header \"[master\""},
        {"[master:kids]\n", good, "h:1:1: unknown section type \":kids\""},
        {"[all:children]\nmaster\n", good, "h:2:1: [all:children] refers to group \"master\", which does not exist"},
        {"[a:children]\nb\n[b:children]\na\n", good, "h:2:1: the group \"b\" contains itself"},
        {"[a:children]\na\n", good, "h:2:1: the group \"a\" contains itself"},
        {"[master]\npg1 ansible_port=ssh\n", good, "h:2:5: \"ansible_port\" must be a port number; found \"ssh\""},
        {"[master]\npg1 ansible_host={{ip}}\n", good, "h:2:5: \"ansible_host\" is a Jinja expression"},
        {"[master]\nansible_user=centos\n", good, "h:2:1: expected a host name, found \"ansible_user=centos\""},
        {"[all:vars]\nansible_user\n", good, "h:2:1: \"ansible_user\" is not of the form variable=value"},
        {"$ANSIBLE_VAULT;1.1;AES256\n6162\n", good, "h:1:1: the file is encrypted with ansible-vault"},
        {"[master]\n\xFF\n", good, "h:2:1: the line is not valid UTF-8"},
        {"[master]\npg\uFFFE\n", good, "h:2:1: the line contains a Unicode noncharacter"},
        {"[master]\npg1\n", sane, "v: only one inventory can be imported at a time, and h is also an inventory"},
    });
}

TEST(ImportErrors, OfVariablesNamePlaceAndCause)
{
    expectRefusals({
        {sane, "$ANSIBLE_VAULT;1.1;AES256\n6162\n", "v:1:1: the file is encrypted with ansible-vault"},
        {sane, "use_external_dcs:\xC2\xA0no\n", "v:1:18: a non-breaking space is used here instead of a regular space"},
        {sane, "", "v: the file is not a YAML map of variables"},
        {sane, "- a\n", "v:1:1: the file is not a YAML map of variables"},
        {sane, "use_external_dcs: False\n", "v: the variable postgresql_cluster is missing"},
        {sane, "postgresql_cluster: prod\n", "v:1:21: postgresql_cluster must be a map or a list"},
        {sane, "postgresql_cluster: [prod]\n", "v:1:22: the items of postgresql_cluster must be maps"},
        {sane, "postgresql_cluster: {primary_port: 1}\n", "v:1:21: postgresql_cluster has no name"},
        {sane, "postgresql_cluster:\n  - {name: a}\n  - {name: b}\n",
         "v:3:6: postgresql_cluster defines more than one cluster"},
        {sane, "postgresql_cluster: {name: \"{{ env }}\"}\n",
         "v:1:28: \"postgresql_cluster.name\" is a Jinja expression"},
        {sane, "postgresql_cluster: {name: a, primary_port: 70000}\n",
         "v:1:45: \"postgresql_cluster.primary_port\" must be a port number; found \"70000\""},
        {sane, "use_external_dcs: perhaps\npostgresql_cluster: {name: a}\n",
         "v:1:19: \"use_external_dcs\" must be true or false; found \"perhaps\""},
        {sane, "add_disk: 1\ndisk_list: /dev/xvdb\npostgresql_cluster: {name: a}\n",
         "v:2:12: \"disk_list\" must be a list"},
        {sane, "add_disk: 1\ndisk_list: [{device_raw: xvdb}]\npostgresql_cluster: {name: a}\n",
         "v:2:13: a disk has no mount_point"},
    });
}

TEST(ImportErrors, OfFilesThatAreNoneOfThese)
{
    expectRefusals({
        {"", "# nothing\n", "h: the file is empty or contains only comments"},
        {"howdah: 1\ncluster: shop\n", good, "h: the file is already a Howdah project file"},
        {"apiVersion: apps/v1\nkind: StatefulSet\n", good, "h: Kubernetes manifests cannot be imported"},
        {"plugin: aws_ec2\nregions: [eu-central-1]\n", good,
         "h: dynamic inventories (inventory plugins) cannot be imported"},
        {"postgresql_cluster: {name: shop}\n", good, "no hosts were found in h, v"},
        {"```\n[master]\npg1\n```\n", good, "h:1:1: the line is a Markdown code fence (```)"},
    });
}

TEST(ImportErrors, UnquotedJinjaGetsTheHint)
{
    const Error error = refusal(sane, "postgresql_cluster:\n  name: {{ env }}\n");
    EXPECT_TRUE(error.what.startsWith(QLatin1String("v:2:"))) << error.what.toStdString();
    EXPECT_TRUE(error.hint.contains(QLatin1String("Quote Jinja expressions"))) << error.hint.toStdString();
}

} // namespace
} // namespace howdah::test::import_errors_test
