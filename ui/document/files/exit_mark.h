#pragma once

#include <QLockFile>
#include <QStringList>

#include <vector>

namespace howdah::ui {

/// A window whose program has crashed or was killed.
struct AbnormalExit {
    QString cluster;
    QStringList runs;
};

/// A file that exists as long as a window does, so that the next start can tell that it did not close.
class ExitMark {
public:
    explicit ExitMark(const QString &folder);
    ExitMark(const ExitMark &) = delete;
    ExitMark &operator=(const ExitMark &) = delete;
    ~ExitMark();

    /// What a crash would now interrupt. If the file cannot be written, the next start says nothing.
    void note(const QString &cluster, const QStringList &runs);
    /// Removes the marks that no running program holds, and returns them.
    [[nodiscard]] static std::vector<AbnormalExit> takeLeft(const QString &folder);

private:
    QString path_;
    QLockFile lock_;
};

} // namespace howdah::ui
