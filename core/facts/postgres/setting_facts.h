#pragma once

#include "core/base/postgres_value.h"

#include <QMap>

#include <vector>

namespace howdah {

/// A parameter as the server itself has it.
struct SettingFact {
    QString value; ///< in the unit of its form
    ParameterForm form;
    QString source;                ///< pg_settings' word: "default", "configuration file", "command line", "override"
    QString file;                  ///< that has the last word on it at the next start; "" = none names it
    std::optional<QString> next{}; ///< what that will be, while it waits for a restart; as the file has it
    QString description{};
};

/// A line of postgresql.conf or pg_hba.conf that the server does not take.
struct FileFault {
    QString file;
    int line = 0;
    QString error;
};

/// What a running server goes by, whatever any file or store says.
struct ServerSettings {
    QMap<QString, SettingFact> inForce; ///< by name, in lower case
    std::vector<FileFault> faults;
};

} // namespace howdah
