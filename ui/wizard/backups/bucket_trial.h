#pragma once

#include "core/preflight/preflight_item.h"
#include "ui/document/workspace.h"

#include <QPointer>
#include <QTimer>
#include <QWidget>

namespace howdah::ui {

/// What came of asking the bucket from one host.
struct TrialResult {
    QString host;
    std::vector<PreflightItem> items;
    std::optional<Error> error; ///< the host or a local file could not be had: the bucket was not asked
    BackupSettings settings;    ///< that were tried
    QDateTime when;             ///< UTC
};

/// Tests each repository that has a server from a PostgreSQL host, in the background.
/// A result is discarded when an input changes. After a failure, the test is then repeated as soon as the new input is complete and the
/// window is idle, but not in read-only mode or for another provider.
class BucketTrial final : public QObject {
    Q_OBJECT

public:
    explicit BucketTrial(Workspace &workspace, QObject *parent = nullptr);

    /// From which host it would be; "" = the project has no PostgreSQL host.
    [[nodiscard]] QString host() const;
    void start();
    void stop();
    [[nodiscard]] bool isRunning() const { return work_.isRunning(); }
    /// Running, and a question about the host waits for its answer on the Hosts page.
    [[nodiscard]] bool waitsForYou() const;
    [[nodiscard]] const std::optional<TrialResult> &result() const { return result_; }
    /// The last test failed and its inputs have changed since.
    [[nodiscard]] bool willRepeat() const { return willRepeat_; }

Q_SIGNALS:
    void changed();

private:
    struct Inputs {
        QString projectId;
        QString host;
        std::vector<RepositorySettings> repositories;
        Secrets keys;
        bool operator==(const Inputs &) const = default;
    };
    [[nodiscard]] Inputs currentInputs() const;
    [[nodiscard]] bool hasCompleteInputs() const;
    void followInputs();
    void followTyping();
    void repeat();

    Workspace &workspace_;
    Inputs tested_; ///< of the running or the last test
    std::optional<TrialResult> result_;
    bool willRepeat_ = false;
    QPointer<QWidget> typedInto_; ///< the field whose entry is not finished
    QObject *entryFilter_ = nullptr;
    QTimer repeatTimer_;
    Background work_; // last: its thread ends first
};

} // namespace howdah::ui
