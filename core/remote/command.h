#pragma once

#include "core/base/secret.h"

#include <QByteArray>
#include <QStringList>

#include <chrono>
#include <optional>
#include <vector>

namespace howdah {

/// How a command is carried out on the host.
enum class CommandMode {
    Direct,   ///< on its own SSH channel; ends with the connection
    Detached, ///< in a systemd unit of its own: outlives the connection, its output is followed, attached to again when it already runs
    Reboot,   ///< restarts the host, and ends when a new boot id answers
    /// As Direct, but sent at most once. Neither its status nor a lost connection fails the step, and its stdout is not logged: the change's
    /// wait judges the output.
    Request
};

/// With this status the command of a CommandMode::Reboot says that no restart was needed: it counts as done.
inline constexpr int noRebootNeeded = 75;

/// For a wait whose work has a watch of its own.
inline constexpr std::chrono::hours noTimeLimit{24 * 365};

/// One command for one host, as a value: what the plan shows is what is run, to the character.
/// Arguments are quoted once, here. Secrets cannot get into the arguments (there is no conversion); they travel in the
/// input, which is sent on stdin and shown masked. Detached commands take no input.
class Command {
public:
    /// A program with its arguments. An empty list of arguments is fine, an empty program is not.
    [[nodiscard]] static Command program(QStringList argv);
    /// A POSIX shell script, run by `sh -eu -c SCRIPT howdah ARGS…` ($1… are ARGS). Must hold no secret.
    [[nodiscard]] static Command script(QString text, QStringList args = {});

    // Builders; each returns the changed copy.
    [[nodiscard]] Command as(
        QString user) const; ///< "root" (the default) or another account, by sudo; "" = the SSH user
    [[nodiscard]] Command withInput(QByteArray bytes) const;           ///< appends to stdin
    [[nodiscard]] Command withSecretInput(const Secret &secret) const; ///< appends to stdin; display() shows the mask
    [[nodiscard]] Command within(
        std::chrono::seconds limit) const; ///< after that the command is ended with ErrorKind::Timeout
    /// No time limit: the engine ends it when its processes have stopped reading, writing and computing.
    [[nodiscard]] Command whileAdvancing() const;
    [[nodiscard]] Command detached(QString unit) const; ///< CommandMode::Detached as `howdah-<unit>.service`
    [[nodiscard]] Command outlivingRun() const;         ///< a detached command that continues when its run is stopped
    [[nodiscard]] Command reboot() const;               ///< CommandMode::Reboot
    [[nodiscard]] Command request() const;              ///< CommandMode::Request
    [[nodiscard]] Command direct() const;               ///< CommandMode::Direct: for whoever carries another mode out
    [[nodiscard]] Command shownAs(
        QString text) const; ///< what people read instead of a long script (the script itself stays in argv())
    /// Passes this program and its arguments to a script, after `args`. It is still displayed as before, with its input.
    [[nodiscard]] Command startedBy(QString script, const QStringList &args) const;

    [[nodiscard]] const QString &user() const { return user_; }
    [[nodiscard]] CommandMode mode() const { return mode_; }
    [[nodiscard]] bool outlivesRun() const { return outlivesRun_; }
    [[nodiscard]] bool mustAdvance() const { return mustAdvance_; }
    [[nodiscard]] const QString &unit() const { return unit_; }
    [[nodiscard]] std::chrono::seconds limit() const { return limit_; }
    [[nodiscard]] const QString &label() const { return label_; }

    /// The words without sudo, quoted for a shell: `mkfs.xfs -m uuid=… /dev/sdb`, or `sh -eu -c '…' howdah …`.
    [[nodiscard]] QString shellWords() const;
    /// Program and arguments as a list (for a script: sh, -eu, -c, TEXT, howdah, ARGS…).
    [[nodiscard]] QStringList argv() const;
    /// What people read: the label, else the script itself or the quoted words with the input, masked where secret.
    [[nodiscard]] QString display() const;
    /// Everything that runs, whatever the label: the script with its arguments, or the quoted words. Secret input is masked.
    [[nodiscard]] QString fullText() const;
    /// The bytes for stdin, secrets included. For transports alone.
    [[nodiscard]] QByteArray input() const;
    [[nodiscard]] bool hasInput() const { return !input_.empty(); }

    bool operator==(const Command &) const = default;

private:
    struct Chunk {
        Secret bytes;
        bool secret = false;
        bool operator==(const Chunk &) const = default;
    };

    [[nodiscard]] QString shownInput() const;

    QStringList argv_;
    QString script_;
    bool isScript_ = false;
    QString user_ = QStringLiteral("root");
    std::vector<Chunk> input_;
    std::chrono::seconds limit_{60};
    CommandMode mode_ = CommandMode::Direct;
    bool outlivesRun_ = false;
    bool mustAdvance_ = false;
    QString unit_;
    QString label_;
    QString started_; ///< see startedBy()
};

/// What a command left behind. A status other than 0 is no error here: the caller knows what it means.
struct CommandOutput {
    int status = 0; ///< exit status; 128+n when a signal n ended it
    QByteArray out;
    QByteArray err;
    bool truncated =
        false; ///< more came than a transport keeps (SSH: 64 MiB of each stream); a sink has seen all of it
};

/// Quotes one word for a POSIX shell; plain words stay as they are.
[[nodiscard]] QString shellQuoted(const QString &word);

} // namespace howdah
