#pragma once

#include "core/remote/transport.h"
#include "ui/document/background.h"
#include "ui/document/files/recent_projects.h"

#include <QSet>
#include <QStringList>

#include <chrono>
#include <memory>
#include <vector>

namespace howdah::ui {

/// "Check all now": looks at the clusters of several projects, a few at a time and each for a bounded time, and notes what it saw in
/// RecentProjects. It asks nobody anything: `connect` has to refuse questions.
class ProjectChecker final : public QObject {
    Q_OBJECT

public:
    ProjectChecker(RecentProjects &recent, TransportFactory connect, QString knownHostsFile, QObject *parent = nullptr);

    /// Those that are being looked at already go on.
    void start(const QStringList &paths);
    /// Looks unasked and without checking(), at those of the first `keptFresh` running clusters that nobody has looked at just now. Never at
    /// a design, whose addresses may be anybody's, nor again where a login was refused: that gets a computer locked out.
    void refresh();
    static constexpr int keptFresh = 20;
    [[nodiscard]] bool isLooking() const { return !looks_.empty(); }
    /// What is not looked at yet is left out; the others end without a result.
    void stop();
    void setLimit(std::chrono::milliseconds limit) { limit_ = limit; }

Q_SIGNALS:
    void checking(const QString &path, bool checking); ///< for StartPage::setChecking()

private:
    struct Look {
        QString path;
        std::unique_ptr<Background> work;
        std::shared_ptr<bool> isStopped; ///< by a person, not by the clock: then nothing was found out
    };

    void enqueue(const QString &path);
    void next();
    void look(const QString &path);
    void ended(const QString &path);

    RecentProjects &recent_;
    TransportFactory connect_;
    QString knownHostsFile_;
    std::chrono::milliseconds limit_ = std::chrono::seconds(10);
    QStringList waiting_;
    QSet<QString> refused_;   ///< by one of their hosts, at the last look
    std::vector<Look> looks_; // last: their threads end first
};

} // namespace howdah::ui
