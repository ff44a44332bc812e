#pragma once

#include "core/base/redactor.h"
#include "core/project/project.h"
#include "core/remote/transport.h"

namespace howdah {

/// What somebody needs who helps with a cluster and cannot log in to it. It holds no secret.
struct SupportBundle {
    QMap<QString, QString> files; ///< text by path
    QStringList missing;          ///< what could not be read, and why
};

struct SupportBundleOptions {
    QString knownHostsFile{};
    Redactor redactor{};
    bool withStatements = false; ///< keep the text of statements in the logs
};

/// Reads what the hosts that respond have, and this computer's newest run logs. Changes nothing.
[[nodiscard]] SupportBundle collectSupportBundle(const Project &project, const TransportFactory &connect,
                                                 const SupportBundleOptions &options, const std::stop_token &stop);

/// Writes a .tar.gz file that only this user can read. Its file contents.txt lists the others, and what is missing.
[[nodiscard]] Result<> saveSupportBundle(const SupportBundle &bundle, const QString &fileName);

/// "prod-support-20300501-095900.tar.gz"
[[nodiscard]] QString supportBundleName(const QString &cluster);

} // namespace howdah
