#pragma once

#include "core/secrets/secret_store.h"
#include "ui/document/background.h"

#include <functional>
#include <memory>

namespace howdah::ui {

/// The project's secrets while the window is open. Reading and writing the store happens in the background: a keychain may ask a person.
class SecretVault final : public QObject {
    Q_OBJECT

public:
    enum class Status {
        Closed,  ///< nothing was read yet
        Busy,    ///< the store is being read or written
        Open,    ///< everything in memory is in the store
        Refused, ///< the store could not be read or written: error() says why; nothing in memory is lost
    };

    explicit SecretVault(QObject *parent = nullptr);

    /// Where the secrets are kept; closes the vault.
    void setStore(std::shared_ptr<SecretStore> store);
    [[nodiscard]] QString storeName() const;
    /// For a workflow that saves secrets itself. Call open() after it has run.
    [[nodiscard]] std::shared_ptr<SecretStore> store() const { return store_; }

    /// Reads the project's secrets, again if they are known: a failure changes nothing then. What was set in memory meanwhile wins.
    void open(const QString &projectId);
    /// For a project that was just made, and has none: the store is left alone until there is one to keep, as a keychain may ask a person.
    void begin(const QString &projectId);
    /// Forgets what is in memory.
    void close();

    [[nodiscard]] Status status() const { return status_; }
    /// Until then, a secret that is not in memory may still be in the store.
    [[nodiscard]] bool isRead() const { return loaded_; }
    [[nodiscard]] const Error &error() const { return error_; }
    [[nodiscard]] const Secrets &secrets() const { return secrets_; }
    [[nodiscard]] bool has(const QString &name) const { return !secrets_.value(name).isEmpty(); }
    /// To the clipboard, which forgets it soon.
    void copy(const QString &name) const;
    static void copy(const Secret &secret); ///< likewise what was made of one
    /// None of them is another one by now.
    [[nodiscard]] bool agreesWith(const Secrets &used) const;

    /// In memory at once; stored in the background.
    void set(const QString &name, const Secret &secret);
    void set(const Secrets &several);
    /// As set(), for what was generated: where the store has others by now, another program made them, and they are the cluster's.
    void complete(const Secrets &generated);
    /// Computes the store's whole content from its present one, in the background. The result also replaces what is in memory.
    using Transform = std::function<Result<Secrets>(const Secrets &)>;
    void rewrite(Transform transform);
    /// Tries the last failed reading or writing again.
    void retry();

    /// What the store lacks; matters while status() is Refused.
    [[nodiscard]] StoreNeed needs() const { return store_ ? store_->needs() : StoreNeed::Nothing; }
    /// Answers needs() and tries again.
    void unlock(const Secret &passphrase);
    /// The one that has unlocked the store; empty if there is none.
    [[nodiscard]] Secret passphrase() const { return loaded_ ? passphrase_ : Secret(); }
    /// Is tried once before a person is asked for this project's passphrase, also for a new file. Call it after open().
    void offerPassphrase(const Secret &passphrase) { offered_ = passphrase; }
    /// The person does not want to be asked (now): what is in memory is used, nothing is stored. Ends with the next unlock() or retry().
    void goOnWithout();
    [[nodiscard]] bool isGoneWithout() const { return goneWithout_; }

Q_SIGNALS:
    void changed(); ///< the secrets
    void statusChanged();
    void stored(); ///< everything in memory is in the store

private:
    void load();
    void write();
    void forget();
    void take(const Secrets &stored);
    void setStatus(Status status, const Error &error = {});

    std::shared_ptr<SecretStore> store_;
    QString projectId_;
    Secret passphrase_;
    Secret offered_;
    Secrets secrets_;
    Secrets entered_;     ///< by a person, and not stored yet
    Transform transform_; ///< not applied yet
    bool dirty_ = false;  ///< the store may lack something
    bool loaded_ = false;
    bool goneWithout_ = false;
    bool opened_ = false; ///< what a worker brings after closing is dropped
    Status status_ = Status::Closed;
    Error error_;
    Background work_; // last: its thread ends first
};

} // namespace howdah::ui
