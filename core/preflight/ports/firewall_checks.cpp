#include "core/preflight/fact_checks.h"

#include "core/plan/firewall_rules.h"
#include "core/preflight/preflight_text.h"
#include "core/resource/firewall_access.h"

namespace howdah {

namespace {

/// How long the hint may be: a person types it, and the manual has the rest.
constexpr qsizetype mostCommands = 12;

QString typed(const FirewallFact &firewall, const QString &cluster, const std::vector<FirewallRule> &rules)
{
    QStringList commands = openingCommands(firewall, cluster, rules);
    const qsizetype all = commands.size();
    if (all > mostCommands)
        commands = commands.mid(0, mostCommands) << PreflightText::tr("… (%1 in total)").arg(all);
    const QString keep = firewall.kind == FirewallKind::Nftables
                             ? PreflightText::tr("; also add these rules to the file that is loaded at boot")
                         : firewall.kind == FirewallKind::Iptables ? QStringLiteral("; netfilter-persistent save")
                                                                   : QString();
    return commands.join(QStringLiteral("; ")) + keep;
}

QString why(const FirewallFact &firewall, FirewallSetting setting)
{
    if (setting == FirewallSetting::Leave)
        return PreflightText::tr("security.firewall is set to leave");
    return firewall.kind == FirewallKind::Iptables
               ? PreflightText::tr("its rules are managed by iptables, which Howdah does not modify")
               : PreflightText::tr("neither nftables.service nor another known service loads its rules at boot");
}

/// What Howdah leaves alone, it cannot judge: another rule may let them in. Those among the hosts are tried, clients are not.
void checkClosed(const Project &project, const HostFacts &facts, const FirewallFact &firewall,
                 const std::vector<FirewallRule> &needed, PreflightItems &items)
{
    const std::vector<FirewallRule> missing = withoutRule(firewall, needed);
    if (missing.empty()) {
        items.ok(facts.host, "firewall", PreflightText::tr("%1 allows all required connections").arg(name(firewall)));
        return;
    }
    const bool isManaged = project.security.firewall == FirewallSetting::Open && canBeOpened(firewall, facts);
    if (isManaged)
        items.ok(facts.host, "firewall",
                 PreflightText::tr("firewall %1 is active; the deployment will allow %2")
                     .arg(name(firewall), describe(missing)));
    else
        items.warning(facts.host, "firewall",
                      PreflightText::tr("firewall %1 is active and will not be changed, because %2; it has no rule for "
                                        "this cluster that allows %3")
                          .arg(name(firewall), why(firewall, project.security.firewall), describe(missing)),
                      PreflightText::tr("unless other rules allow these connections, run: %1")
                          .arg(typed(firewall, project.cluster, missing)));
}

} // namespace

void fact_check::firewalls(const PreflightInput &input, PreflightItems &items)
{
    for (const Host &host : input.project.hosts) {
        const auto facts = input.facts.constFind(host.name);
        if (facts == input.facts.constEnd())
            continue;
        const std::vector<FirewallRule> needed = neededAccess(input.project, host, input.facts);
        for (const FirewallFact &firewall : facts->firewalls) {
            if (firewall.closed)
                checkClosed(input.project, *facts, firewall, needed, items);
        }
    }
}

} // namespace howdah
