#include "ui/document/secrets/secret_vault.h"

#include "core/plan/rotation.h"
#include "core/project/tls_names.h"
#include "ui/widgets/secret_clipboard.h"

#include <utility>

namespace howdah::ui {

namespace {

/// Exists only while a password or the CA is being rotated.
bool isTemporarySecret(const QString &name)
{
    return isReplacedValue(name) || name == QLatin1String(secret_name::nextAuthorityKey);
}

/// The store may have been written to since it was read, by howdahctl or another window: what it has and nobody entered here stays. What it
/// lacks is filled up from memory, should it have been emptied. What a rotation has removed stays removed.
Result<Secrets> storeBeside(SecretStore &store, const QString &projectId, const Secrets &entered, const Secrets &known,
                            const SecretVault::Transform &transform)
{
    Result<Secrets> all = store.load(projectId);
    if (!all)
        return all;
    const bool wasEmptied = all->isEmpty();
    for (auto it = known.cbegin(); it != known.cend(); ++it) {
        if (all->value(it.key()).isEmpty() && (wasEmptied || !isTemporarySecret(it.key())))
            all->insert(it.key(), it.value());
    }
    all->insert(entered);
    if (transform)
        all = transform(*all);
    if (!all)
        return all;
    if (const Result<> done = store.store(projectId, *all); !done)
        return fail(done.error());
    return all;
}

} // namespace

SecretVault::SecretVault(QObject *parent) : QObject(parent) {}

void SecretVault::setStore(std::shared_ptr<SecretStore> store)
{
    store_ = std::move(store);
    loaded_ = false;
    goneWithout_ = false;
    opened_ = false;
    setStatus(Status::Closed);
}

QString SecretVault::storeName() const
{
    return store_ ? store_->name() : QString();
}

void SecretVault::open(const QString &projectId)
{
    if (projectId != projectId_) {
        forget();
        Q_EMIT changed();
    }
    projectId_ = projectId;
    opened_ = true;
    load();
}

void SecretVault::begin(const QString &projectId)
{
    forget();
    projectId_ = projectId;
    opened_ = true;
    loaded_ = true;
    setStatus(Status::Open);
    Q_EMIT changed();
}

void SecretVault::forget()
{
    passphrase_ = {};
    offered_ = {};
    secrets_.clear();
    entered_.clear();
    transform_ = {};
    dirty_ = false;
    loaded_ = false;
    goneWithout_ = false;
}

void SecretVault::close()
{
    forget();
    opened_ = false;
    setStatus(Status::Closed);
    Q_EMIT changed();
}

void SecretVault::set(const QString &name, const Secret &secret)
{
    set(Secrets{{name, secret}});
}

void SecretVault::set(const Secrets &several)
{
    secrets_.insert(several);
    entered_.insert(several);
    dirty_ = true;
    Q_EMIT changed();
    write();
}

void SecretVault::complete(const Secrets &generated)
{
    secrets_.insert(generated);
    dirty_ = true;
    Q_EMIT changed();
    write();
}

void SecretVault::rewrite(Transform transform)
{
    transform_ = std::move(transform);
    dirty_ = true;
    write();
}

void SecretVault::take(const Secrets &stored)
{
    loaded_ = true;
    if (!stored.isEmpty())
        secrets_.removeIf(
            [&](const auto &secret) { return isTemporarySecret(secret.key()) && !stored.contains(secret.key()); });
    for (auto it = stored.cbegin(); it != stored.cend(); ++it) {
        if (!it->isEmpty() && !entered_.contains(it.key()))
            secrets_.insert(it.key(), it.value());
    }
}

void SecretVault::copy(const QString &name) const
{
    copy(secrets_.value(name));
}

void SecretVault::copy(const Secret &secret)
{
    copySecret(QString::fromUtf8(secret.reveal()));
}

bool SecretVault::agreesWith(const Secrets &used) const
{
    for (auto it = used.cbegin(); it != used.cend(); ++it) {
        if (has(it.key()) && secrets_.value(it.key()) != it.value())
            return false;
    }
    return true;
}

void SecretVault::unlock(const Secret &passphrase)
{
    if (!store_ || work_.isRunning())
        return;
    passphrase_ = passphrase;
    store_->setPassphrase(passphrase);
    retry();
}

void SecretVault::goOnWithout()
{
    goneWithout_ = true;
    Q_EMIT statusChanged();
}

void SecretVault::retry()
{
    goneWithout_ = false;
    if (!loaded_)
        load();
    else
        write();
}

void SecretVault::load()
{
    if (!store_ || projectId_.isEmpty() || work_.isRunning())
        return;
    setStatus(Status::Busy);
    work_.start([store = store_, id = projectId_](const std::stop_token &) { return store->load(id); },
                [this, store = store_, id = projectId_](Result<Secrets> found) {
                    if (!opened_)
                        return;
                    if (id != projectId_ || store != store_) {
                        load();
                        return;
                    }
                    const bool known = loaded_ && !dirty_;
                    if (!found && !known) {
                        setStatus(Status::Refused, found.error());
                        return;
                    }
                    if (found)
                        take(*found);
                    if (dirty_)
                        write();
                    else
                        setStatus(Status::Open);
                    Q_EMIT changed();
                });
}

void SecretVault::write()
{
    // Never before it was read: writing replaces everything, and would lose what is in the store alone.
    if (!store_ || !loaded_ || work_.isRunning())
        return;
    setStatus(Status::Busy);
    dirty_ = false;
    const Secrets entered = std::exchange(entered_, {});
    const Transform transform = std::exchange(transform_, {});
    work_.start([store = store_, id = projectId_, entered, transform, known = secrets_](
                    const std::stop_token &) { return storeBeside(*store, id, entered, known, transform); },
                [this, store = store_, id = projectId_, entered, transform](const Result<Secrets> &stored) {
                    if (!opened_)
                        return;
                    if (id != projectId_ || store != store_) {
                        load();
                        return;
                    }
                    if (!stored) {
                        Secrets all = entered;
                        all.insert(entered_); // set meanwhile, so newer
                        entered_ = all;
                        if (!transform_)
                            transform_ = transform;
                        dirty_ = true;
                        setStatus(Status::Refused, stored.error());
                        return;
                    }
                    const Secrets before = secrets_;
                    if (transform)
                        secrets_ = entered_;
                    take(*stored);
                    setStatus(Status::Open);
                    if (secrets_ != before)
                        Q_EMIT changed();
                    if (dirty_)
                        write();
                    else
                        Q_EMIT this->stored();
                });
}

void SecretVault::setStatus(Status status, const Error &error)
{
    if (status == Status::Refused && needs() != StoreNeed::Nothing && !offered_.isEmpty()) {
        unlock(std::exchange(offered_, {}));
        return;
    }
    status_ = status;
    error_ = error;
    Q_EMIT statusChanged();
}

} // namespace howdah::ui
