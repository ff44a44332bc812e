#include "core/run/diagnosis/diagnosis_patterns.h"

#include <QCoreApplication>

namespace howdah {

namespace {

// What apt, dpkg and dnf say, and the scripts of an update and of a take-over.
constexpr FailurePattern ofPackages[] = {
    {u"^howdah-error adoption-blocked (.*) => (.*)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "the server cannot be taken over: %1"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "It runs as before. The way out: %2.")},
    {u"^howdah-error libraries-missing (.*)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "the host lacks what the leader uses: %1"),
     QT_TRANSLATE_NOOP(
         "howdah::Diagnosis",
         "Install the packages in the versions that the leader has, and deploy again. If only newer "
         "versions are available, remove this host from the project, run howdahctl update, and add it again.")},
    {u"^howdah-error files-missing (.*)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "the host lacks what the leader uses: %1"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis",
                       "Copy the files from the leader (dictionaries are in tsearch_data), generate the locales, and "
                       "create the directories with the owner postgres. Then deploy again.")},
    {u"^howdah-error sshd-broken (.*)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "new SSH logins to this host fail after the package installation: %1"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis",
                       "From an open session or the host's console, install an openssh-server that matches the "
                       "installed OpenSSL. Check it with sshd -t, then run again.")},
    {u"^howdah-error update-blocked (.*)", QT_TRANSLATE_NOOP("howdah::Diagnosis", "the update cannot go on: %1"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis",
                       "No further host was touched. howdahctl status says more; when that is settled, update again.")},
    {u"Could not get lock (\\S+?)\\.? +It is held by process (\\d+ \\([^)]*\\))",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "another package manager holds the lock (process %2)"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis",
                       "Wait for it to end (often unattended-upgrades or apt-daily), then run again.")},
    {u"frontend lock was locked by another process with pid (\\d+)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "another package manager holds the lock (process %1)"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis",
                       "Wait for it to end (often unattended-upgrades or apt-daily), then run again.")},
    {u"Could not get lock (\\S+)|Unable to acquire the dpkg frontend lock",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "another package manager holds the lock"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis",
                       "Wait for it to end (often unattended-upgrades or apt-daily), then run again.")},
    {u"dpkg was interrupted, you must manually run",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "an earlier dpkg was interrupted"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "On the host: dpkg --configure -a. Then run again.")},
    {u"Release file for \\S+ is not valid yet", QT_TRANSLATE_NOOP("howdah::Diagnosis", "the host's clock is behind"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "Set the host's clock (timedatectl, chrony), then run again.")},
    {u"Temporary failure resolving '([^']+)'|Could not resolve (?:host:? )?'?([^' ]+)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "the host cannot resolve the name %1%2"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "Check DNS on the host: /etc/resolv.conf, getent hosts %1%2.")},
    {u"Could not connect to (\\S+) .*(?:Connection refused|\\(111)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "the package source %1 refuses connections"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "Check the mirror or the proxy in the host's apt settings.")},
    {u"Could not connect to (\\S+)|Unable to connect to (\\S+:http\\S*)|Cannot initiate the connection to (\\S+)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "the package source cannot be reached"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "Check the host's route, firewall and proxy to its package source.")},
    {u"Failed to fetch (\\S+)\\s+404|(\\S+)\\s+404 +Not Found",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "the package source no longer has a file that is asked for"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "Refresh the package lists (apt-get update); if it stays, the mirror or "
                                            "the release in sources.list is wrong.")},
    {u"Failed to fetch (\\S+)\\s+([45]\\d\\d\\s+[^\\[]+)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "the package source, or the proxy before it, answers %2"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis",
                       "Check the mirror or the proxy in the host's apt settings: what does it say of %1?")},
    {u"Hash Sum mismatch",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "a package list or file came damaged from the mirror"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "Often a caching proxy: clear it or use another mirror, then run again.")},
    {u"NO_PUBKEY (\\S+)|The repository '([^']+)' is not signed|EXPKEYSIG (\\S+)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "the key of a package source is missing or expired"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "Install the source's current signing key on the host.")},
    {u"Conflicting values set for option Signed-By regarding source (\\S+) (\\S+): (.*)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "two entries of the host's package sources name different keys for %1 %2"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "Remove one of them from /etc/apt/sources.list.d, or give both the same "
                                            "Signed-By: until then apt installs nothing.")},
    {u"Release file for (\\S+) is expired", QT_TRANSLATE_NOOP("howdah::Diagnosis", "the package source is out of date"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "Use a mirror that is kept up to date, or check the host's clock.")},
    {u"Unable to locate package (\\S+)", QT_TRANSLATE_NOOP("howdah::Diagnosis", "no package source of the host has %1"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis",
                       "Check the host's package sources and the project's versions, then run again.")},
    {u"Version '([^']+)' for '([^']+)' was not found",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "version %1 of %2 is in no package source"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "Choose a version that the sources have: apt-cache policy %2.")},
    {u"Package '?([^' ]+)'? has no installation candidate",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "%1 is in no package source of the host"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis",
                       "Check the host's package sources and the project's versions, then run again.")},
    {u"filtered out by modular filtering for argument: (\\S+)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "a module of the host hides %1"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "On the host: dnf module disable postgresql. Then run again.")},
    {u"nothing provides (.+) needed by (\\S+)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "%2 needs %1, which no repository of the host has"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis",
                       "Often EPEL or CRB is missing (dnf repolist --all): switch it on, then run again.")},
    {u"repomd\\.xml GPG signature verification error|GPG check FAILED|Public key for (\\S+) is not installed",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "what a repository offers is signed with another key than the host has"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis",
                       "Fetch the repository's current key (gpgkey= in /etc/yum.repos.d). If it is "
                       "the right one, the repository is broken: try again in an hour.")},
    {u"This system is not registered",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "the host has no subscription, and so no packages"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "On the host: subscription-manager register. Then run again.")},
    {u"Status code: 404 for (\\S+)", QT_TRANSLATE_NOOP("howdah::Diagnosis", "a repository has nothing at %1"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis",
                       "It has moved, or has no packages for this release: correct its address in /etc/yum.repos.d.")},
    {u"Failed to download metadata for repo '([^']+)'|Cannot download repomd.xml",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "the lists of the repository %1 cannot be fetched"),
     QT_TRANSLATE_NOOP(
         "howdah::Diagnosis",
         "Check the host's route and its proxy (proxy= in /etc/dnf/dnf.conf), or switch that repository off.")},
    {u"(?:No match for argument|Unable to find a match): (\\S+)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "no package source of the host has %1"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis",
                       "Check the host's package sources and the project's versions, then run again.")},
    {u"^\\s*(\\S+) : (?:Pre)?Depends: (.+?)(?: but|$)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "%1 needs %2, which cannot be installed"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "Look for held or foreign packages: apt-mark showhold, apt-cache policy.")},
    {u"have unmet dependencies|held broken packages",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "packages have unmet dependencies"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "Look for held or foreign packages: apt-mark showhold, apt-cache policy.")},
    {u"dpkg: error processing package (\\S+)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "the package %1 could not be set up"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "The lines above it name the cause; on the host: dpkg --configure -a.")},
};

} // namespace

std::span<const FailurePattern> packagePatterns()
{
    return ofPackages;
}

} // namespace howdah
