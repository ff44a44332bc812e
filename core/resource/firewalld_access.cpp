#include "core/resource/firewall_access.h"

#include "core/facts/host/firewall_parser.h"
#include "core/render/text_template.h"
#include "core/resource/files.h"
#include "core/resource/resource_text.h"
#include "core/tools/host_script.h"

#include <algorithm>

namespace howdah {

namespace {

using namespace std::chrono_literals;

QByteArray policyText(const QString &cluster, const std::vector<FirewallRule> &rules)
{
    std::vector<QMap<QString, QString>> fields;
    for (const FirewallRule &rule : rules) {
        const bool isIpv6 = rule.source.contains(QLatin1Char(':'));
        for (const int port : rule.ports)
            fields.push_back({{QStringLiteral("family"), isIpv6 ? QStringLiteral("ipv6") : QStringLiteral("ipv4")},
                              {QStringLiteral("source"), rule.source},
                              {QStringLiteral("match"),
                               port == vrrpTraffic ? QStringLiteral(R"(protocol value="vrrp")")
                                                   : QStringLiteral(R"(port port="%1" protocol="tcp")").arg(port)}});
    }
    TemplateValues values;
    values.text = {{QStringLiteral("cluster"), cluster}};
    values.lists = {{QStringLiteral("rules"), fields}};
    return renderTemplate(QStringLiteral("firewalld_policy.xml"), values);
}

} // namespace

QString firewalldPolicyFile(const QString &cluster)
{
    return QStringLiteral("/etc/firewalld/policies/%1.xml").arg(firewalldPolicyName(firewallMark(cluster)));
}

Check FirewalldAccess::check(const HostFacts &facts) const
{
    const auto found = std::find_if(facts.firewalls.begin(), facts.firewalls.end(), [](const FirewallFact &firewall) {
        return firewall.kind == FirewallKind::Firewalld;
    });
    if (found == facts.firewalls.end())
        return Unchanged{QStringLiteral("firewalld is not active")};
    Check files = Files{{{firewalldPolicyFile(cluster), Secret(policyText(cluster, rules))}}}.check(facts);
    if (std::holds_alternative<Blocked>(files))
        return files;
    if (std::holds_alternative<Unchanged>(files) && found->own == rules)
        return Unchanged{QStringLiteral("firewalld rules are up to date")};
    if (found->passing)
        return Blocked{refusal(
            "firewall-unsaved",
            ResourceText::tr("firewalld on %1 has runtime-only rules, which would be lost in the reload that the new "
                             "policy requires")
                .arg(facts.host),
            ResourceText::tr(
                "keep the rules with firewall-cmd --runtime-to-permanent, or discard them with firewall-cmd --reload; "
                "or set security.firewall to \"leave\" and allow connections from %1")
                .arg(describe(rules)))};
    Change change;
    if (auto *written = std::get_if<Change>(&files))
        change = std::move(*written);
    change.onlyWritesFiles = false;
    change.summary = ResourceText::tr("firewalld: allow connections from %1").arg(describe(rules));
    const QString policy = firewalldPolicyName(firewallMark(cluster));
    change.commands.push_back(
        Command::script(hostScript("reload_firewalld.sh"), {policy})
            .within(180s)
            .shownAs(ResourceText::tr("firewall-cmd --reload\n(only if there are no runtime-only rules)")));
    return change;
}

} // namespace howdah
