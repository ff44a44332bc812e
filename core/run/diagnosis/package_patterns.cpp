#include "core/run/diagnosis/diagnosis_patterns.h"

#include <QCoreApplication>

namespace howdah {

namespace {

// What apt, dpkg and dnf say, and the scripts of an update and of a take-over.
constexpr FailurePattern ofPackages[] = {
    {"adoption-blocked", u"^howdah-error adoption-blocked (.*) => (.*)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "the server cannot be adopted: %1"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "The server is still running unchanged. To fix this: %2.")},
    {"dependency-missing", u"^howdah-error libraries-missing (.*)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "the host is missing dependencies that the leader uses: %1"),
     QT_TRANSLATE_NOOP(
         "howdah::Diagnosis",
         "Install the packages in the versions that the leader has, and deploy again. If only newer "
         "versions are available, remove this host from the project, run howdahctl update, and add it again.")},
    {"dependency-missing", u"^howdah-error files-missing (.*)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "the host is missing dependencies that the leader uses: %1"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis",
                       "Copy the files from the leader (dictionaries are in tsearch_data), generate the locales, and "
                       "create the directories with the owner postgres. Then deploy again.")},
    {"disk-missing", u"^howdah-error disk-missing (.*)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis",
                       "the leader has the tablespace directory %1 on a disk that this host lacks"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "Mount a disk at the same mount point as on the leader, or create the "
                                            "directory with the owner postgres. Then deploy again.")},
    {"sshd-broken", u"^howdah-error sshd-broken (.*)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "new SSH logins to this host fail after the package installation: %1"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis",
                       "From an open session or the host's console, install an openssh-server that matches the "
                       "installed OpenSSL. Check it with sshd -t, then try again.")},
    {"update-blocked", u"^howdah-error update-blocked (.*)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "the update cannot continue: %1"),
     QT_TRANSLATE_NOOP(
         "howdah::Diagnosis",
         "No further host was changed. Check howdahctl status, fix the problem, then run the update again.")},
    {"package-manager-locked", u"Could not get lock (\\S+?)\\.? +It is held by process (\\d+ \\([^)]*\\))",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "another package manager holds the lock (process %2)"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis",
                       "Wait for that process to finish (often unattended-upgrades or apt-daily), then try again.")},
    {"package-manager-locked", u"frontend lock was locked by another process with pid (\\d+)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "another package manager holds the lock (process %1)"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis",
                       "Wait for that process to finish (often unattended-upgrades or apt-daily), then try again.")},
    {"package-manager-locked", u"Could not get lock (\\S+)|Unable to acquire the dpkg frontend lock",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "another package manager holds the lock"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis",
                       "Wait for that process to finish (often unattended-upgrades or apt-daily), then try again.")},
    {"package-install-failed", u"dpkg was interrupted, you must manually run",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "an earlier dpkg run was interrupted"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "Run dpkg --configure -a on the host, then try again.")},
    {"clock-skew", u"Release file for \\S+ is not valid yet",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "the host's clock is behind"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "Set the host's clock (timedatectl, chrony), then try again.")},
    {"name-unresolved", u"Temporary failure resolving '([^']+)'|Could not resolve (?:host:? )?'?([^' ]+)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "the host cannot resolve the name %1%2"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "Check DNS on the host: /etc/resolv.conf, getent hosts %1%2.")},
    {"package-repository", u"Could not connect to (\\S+) .*(?:Connection refused|\\(111)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "the package repository %1 refused the connection"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "Check the mirror or the proxy in the host's apt settings.")},
    {"package-repository",
     u"Could not connect to (\\S+)|Unable to connect to (\\S+:http\\S*)|Cannot initiate the connection to (\\S+)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "the package repository is unreachable"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis",
                       "Check the route, firewall and proxy between the host and its package repository.")},
    {"package-repository", u"Failed to fetch (\\S+)\\s+404|(\\S+)\\s+404 +Not Found",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "a requested file is no longer in the package repository"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "Refresh the package lists (apt-get update). If the error persists, "
                                            "correct the mirror or the release in sources.list.")},
    {"package-repository", u"Failed to fetch (\\S+)\\s+([45]\\d\\d\\s+[^\\[]+)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "the package repository or its proxy returned %2"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis",
                       "Check the mirror or the proxy in the host's apt settings, and what it returns for %1.")},
    {"package-repository", u"Hash Sum mismatch",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "a package list or file from the mirror is corrupt"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis",
                       "A caching proxy is a common cause. Clear its cache or use another mirror, then try again.")},
    {"package-signature", u"NO_PUBKEY (\\S+)|The repository '([^']+)' is not signed|EXPKEYSIG (\\S+)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "the signing key of a package repository is missing or expired"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "Install the repository's current signing key on the host.")},
    {"package-signature", u"Conflicting values set for option Signed-By regarding source (\\S+) (\\S+): (.*)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis",
                       "two apt source entries on the host specify different signing keys for %1 %2"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "Remove one entry from /etc/apt/sources.list.d, or give both the same "
                                            "Signed-By. Until then, apt cannot install packages.")},
    {"package-repository", u"Release file for (\\S+) is expired",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "the package repository's Release file has expired"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "Use a mirror that is kept up to date, or check the host's clock.")},
    {"package-missing", u"Unable to locate package (\\S+)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "package %1 was not found in the host's repositories"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis",
                       "Check the host's package repositories and the versions in the project, then try again.")},
    {"package-missing", u"Version '([^']+)' for '([^']+)' was not found",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "version %1 of %2 was not found in the host's repositories"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "Choose an available version (see apt-cache policy %2).")},
    {"package-missing", u"Package '?([^' ]+)'? has no installation candidate",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "package %1 has no installation candidate in the host's repositories"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis",
                       "Check the host's package repositories and the versions in the project, then try again.")},
    {"package-missing", u"filtered out by modular filtering for argument: (\\S+)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "a dnf module on the host hides package %1"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "Run dnf module disable postgresql on the host, then try again.")},
    {"package-dependencies", u"nothing provides (.+) needed by (\\S+)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "%2 requires %1, which none of the host's repositories provides"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis",
                       "EPEL or CRB is often missing (dnf repolist --all). Enable it, then try again.")},
    {"package-signature",
     u"repomd\\.xml GPG signature verification error|GPG check FAILED|Public key for (\\S+) is not installed",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "a package repository is signed with a key that the host does not have"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "Import the repository's current key (gpgkey= in /etc/yum.repos.d). If the "
                                            "key is already current, the repository is broken: try again in an hour.")},
    {"package-repository", u"This system is not registered",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "the host has no subscription, so it cannot install packages"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "Run subscription-manager register on the host, then try again.")},
    {"package-repository", u"Status code: 404 for (\\S+)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "a package repository returned 404 Not Found for %1"),
     QT_TRANSLATE_NOOP(
         "howdah::Diagnosis",
         "The repository has moved or has no packages for this release. Correct its URL in /etc/yum.repos.d.")},
    {"package-repository", u"Failed to download metadata for repo '([^']+)'|Cannot download repomd.xml",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "could not download the metadata of package repository %1"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis",
                       "Check the host's route and proxy (proxy= in /etc/dnf/dnf.conf), or disable that repository.")},
    {"package-missing", u"(?:No match for argument|Unable to find a match): (\\S+)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "package %1 was not found in the host's repositories"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis",
                       "Check the host's package repositories and the versions in the project, then try again.")},
    {"package-dependencies", u"^\\s*(\\S+) : (?:Pre)?Depends: (.+?)(?: but|$)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "%1 depends on %2, which cannot be installed"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis",
                       "Check for held or third-party packages: apt-mark showhold, apt-cache policy.")},
    {"package-dependencies", u"have unmet dependencies|held broken packages",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "packages have unmet dependencies"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis",
                       "Check for held or third-party packages: apt-mark showhold, apt-cache policy.")},
    {"package-install-failed", u"dpkg: error processing package (\\S+)",
     QT_TRANSLATE_NOOP("howdah::Diagnosis", "dpkg could not configure package %1"),
     QT_TRANSLATE_NOOP("howdah::Diagnosis",
                       "See the preceding output for the cause, then run dpkg --configure -a on the host.")},
};

} // namespace

std::span<const FailurePattern> packagePatterns()
{
    return ofPackages;
}

} // namespace howdah
