#pragma once

#include <QString>

namespace howdah {

/// The service that tests a member's server and disks (core/plan/member_check), and its files.
struct MemberCheckNames {
    QString cluster;

    /// pgBackRest requires its own name in archive_command.
    static constexpr QLatin1String walProgram{"/usr/local/lib/howdah/pgbackrest-wal"};
    static constexpr QLatin1String program{"/usr/local/lib/howdah/member-check"};
    static constexpr QLatin1String siteProgram{"/usr/local/lib/howdah/site-control"};
    static constexpr QLatin1String finalWalProgram{"/usr/local/lib/howdah/keep-final-wal"};
    static constexpr QLatin1String backupProgram{"/usr/local/lib/howdah/run-backup"};
    static constexpr QLatin1String catchUpProgram{"/usr/local/lib/howdah/catch-up"};
    /// The code of all of them.
    static constexpr QLatin1String moduleFile{"/usr/local/lib/howdah/member-programs.py"};
    /// Where release 0.9.0 has it.
    static constexpr QLatin1String formerModuleDirectory{"/usr/local/lib/howdah/member"};

    [[nodiscard]] QString unit() const { return QStringLiteral("member_check_%1.service").arg(cluster); }
    [[nodiscard]] QString stateDirectory() const { return QStringLiteral("/run/member_check_") + cluster; }
    [[nodiscard]] QString stateFile() const { return stateDirectory() + QStringLiteral("/state.json"); }
    [[nodiscard]] QString lossesFile() const { return stateDirectory() + QStringLiteral("/losses.json"); }
    [[nodiscard]] QString acknowledgmentRequest(const QString &loss) const
    {
        return stateDirectory() + QStringLiteral("/acknowledge-") + loss;
    }
    [[nodiscard]] QString settingsFile() const { return QStringLiteral("/etc/member_check_%1.conf").arg(cluster); }
};

} // namespace howdah
