#include "core/run/diagnosis/diagnosis_patterns.h"

#include <QCoreApplication>

namespace howdah {

namespace {

constexpr FailurePattern ofSites[] = {
    {"site-unreachable",
     u"^howdah-error site-unreachable (.*)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "no running primary of %1 answers on Patroni's port"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis",
                       "Deploy both sites with %3. Allow the ports of PostgreSQL and Patroni between their members."),
     {TaskId::DeployBothSites}},
    {"site-login",
     u"^howdah-error site-login (.*)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "could not open a replication connection to the primary site: %1"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis",
                       "Deploy both sites with %3. Behind a NAT, add the translated addresses to peer_site.networks."),
     {TaskId::DeployBothSites}},
    {"site-diverged",
     u"^howdah-error site-diverged (.*)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "%1 has been promoted, restored or upgraded, and does not admit this site"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "Rebuild this site with %3."),
     {TaskId::SiteRejoin}},
    {"version-mismatch", u"^howdah-error site-version (.*)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "the primary site runs %1, and this host has another version"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "Use the same OS release and package source at both sites.")},
    {"repository-not-found", u"^howdah-error site-repository (.*)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "could not read the archive of %1"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "Give the members of each site access to the other site's repositories. "
                                            "Mount a shared directory at the same path.")},
    {"site-both-primary",
     u"^howdah-error site-both-primary (.*)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "the primary site %1 is running, so both sites would accept writes"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "Use %3."),
     {TaskId::SiteSwitch}},
    {"site-role",
     u"^howdah-error site-not-withdrawable (.*)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis",
                       "%1 was not promoted without the other site, or the link to that site has returned"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "Check both sites with %3."),
     {TaskId::Status}},
    {"site-is-standby", u"^howdah-error site-is-standby (.*)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "%1 is the standby site"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "Use the project of the primary site.")},
    {"site-behind", u"^howdah-error site-behind (.*)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "%1 has not replayed the last WAL of the primary site within 60 s"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "Check its log, and the network between the sites.")},
    {"site-behind", u"^howdah-error site-not-following (.*)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "%1 has not begun to stream within 180 s"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "Check its log, and the network between the sites.")},
    {"plan-changed", u"^howdah-error site-leader-changed (.*)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "%1 is no longer the leader of its site"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "Correct the cause, then repeat the command.")},
    {"disk-space", u"^howdah-error site-space (.*)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "%1 has no space for a second copy of the data"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "Free disk space, or delete the old data with --overwrite.")},
    {"site-unconfirmed",
     u"^howdah-error site-unconfirmed",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "the site stays read-only, because it cannot confirm its role"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "Restore the connection to the other site, or use %3."),
     {TaskId::SiteRelease}},
    {"site-failed", u"^howdah-error site-failed (.*)", QT_TRANSLATE_NOOP("howdah::Diagnosis", "a step has failed (%1)"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "Correct the cause, then repeat the command.")},
};

} // namespace

std::span<const FailurePattern> sitePatterns()
{
    return ofSites;
}

} // namespace howdah
