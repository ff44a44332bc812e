#pragma once

#include <QJsonArray>
#include <QStringList>

#include <vector>

namespace howdah {

/// One item of the comparison of a migrated or recovered database with its original (core/programs/howdah/compare).
struct Difference {
    QString id; ///< by which the DBA accepts it; "" = it is only listed
    QString kind;
    QString database;
    QStringList logins{};
    QStringList details{};
    int loginCount = 0; ///< the two lists may be shortened
    int count = 0;
    bool isAccepted = false;
    bool isEarlier = false; ///< a failed cutover has found it, and it may be gone

    [[nodiscard]] bool blocks() const { return !id.isEmpty() && !isAccepted && !isEarlier; }
};

[[nodiscard]] std::vector<Difference> differencesIn(const QJsonValue &list);
/// One sentence, with a few of the details.
[[nodiscard]] QString differenceText(const Difference &difference);
/// What to do about it in a migration; "" = nothing.
[[nodiscard]] QString differenceHint(const Difference &difference);
[[nodiscard]] QJsonArray differencesJson(const std::vector<Difference> &differences);

} // namespace howdah
