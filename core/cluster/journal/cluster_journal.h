#pragma once

#include "core/base/result.h"

#include <QDateTime>
#include <QJsonObject>

#include <optional>
#include <vector>

namespace howdah {

/// What a failover drill measured. A figure that could not be measured is absent, never zero.
struct DrillRecord {
    bool isCrash = false;
    QString endpoint{};               ///< the addresses that the writer connected to
    std::optional<qint64> downtime{}; ///< milliseconds
    std::optional<qint64> clientErrors{};
    std::optional<qint64> rowsWritten{}; ///< acknowledged commits
    std::optional<qint64> rowsLost{};    ///< acknowledged, but missing on the new leader
    bool operator==(const DrillRecord &) const = default;
};

/// What happened to a cluster as far as this computer asked for it or saw it: a file of JSON lines, one a cluster. For people; nothing is
/// decided by it. No secrets in here.
struct JournalEntry {
    enum class Kind {
        Asked,       ///< an operation, asked for by us
        Seen,        ///< a member changed its role or state
        Raised,      ///< something began to be worth telling
        Watched,     ///< between these times the cluster was watched
        Acknowledged ///< the user has seen the loss whose Incident::lossKey() is in `what`
    };
    Kind kind = Kind::Seen;
    QDateTime from;
    QDateTime to; ///< invalid = a moment
    QString host; ///< "" = the cluster
    QString what;
    QString outcome;        ///< "done", "refused: …"; "" where there is none
    QString who{};          ///< asked for it: "account@computer"; "" = not kept
    bool isRestore = false; ///< a backup was put to the test by it, whatever language `what` is in
    std::optional<DrillRecord> drill{};
    bool operator==(const JournalEntry &) const = default;
};

/// An operation that ends now, asked for by whoever runs this program.
[[nodiscard]] JournalEntry askedHere(const QDateTime &began, const QString &what, const QString &outcome);
/// "account@computer"
[[nodiscard]] QString whoIsHere();

[[nodiscard]] QJsonObject toJson(const JournalEntry &entry);
/// nullopt: a line of another form.
[[nodiscard]] std::optional<JournalEntry> journalEntry(const QJsonObject &object);

class ClusterJournal {
public:
    explicit ClusterJournal(QString file = {}) : file_(std::move(file)) {}

    /// The file of a project's cluster on this computer, shared by window and command line.
    [[nodiscard]] static ClusterJournal of(const QString &projectId);

    [[nodiscard]] const QString &file() const { return file_; }
    /// Adds a line; makes file and folder where they are missing. Error: Io.
    [[nodiscard]] Result<> append(const JournalEntry &entry) const;
    /// Those that ended after `since` and all acknowledgments, oldest first; lines that cannot be read are left out. No file is an empty journal.
    /// `lacks` is told why they may not be all, if that is so.
    [[nodiscard]] std::vector<JournalEntry> read(const QDateTime &since, QStringList *lacks = nullptr) const;

private:
    QString file_;
};

} // namespace howdah
