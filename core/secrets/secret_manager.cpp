#include "core/secrets/secret_manager.h"

#include "core/base/task_table.h"
#include "core/base/whole_file.h"
#include "core/secrets/chosen_secret_store.h"
#include "core/secrets/command_secret_store.h"
#include "core/secrets/private_file.h"
#include "core/secrets/secrets_text.h"

#include <QDir>
#include <QStandardPaths>
#include <QUuid>

namespace howdah {

namespace {

/// An empty file.
QString managerMark(const QString &projectId)
{
    return QStringLiteral("%1/%2.in-manager").arg(sealedSecretsFolder(), projectId);
}

Result<> markAsManaged(const QString &projectId)
{
    QDir().mkpath(sealedSecretsFolder());
    return QFileInfo::exists(managerMark(projectId)) ? Result<>() : writePrivateFile(managerMark(projectId), {});
}

} // namespace

QString secretsCommandFile()
{
    return QStandardPaths::writableLocation(QStandardPaths::GenericConfigLocation)
           + QStringLiteral("/howdah/secrets-command");
}

Result<QString> secretsCommand()
{
    QFile file(secretsCommandFile());
    if (!file.exists())
        return QString();
    if (!file.open(QIODevice::ReadOnly) || (file.permissions() & (QFile::WriteGroup | QFile::WriteOther)) != 0)
        return fail(ErrorKind::Io,
                    SecretsText::tr("%1 cannot be read, or other users can change it.").arg(file.fileName()),
                    SecretsText::tr("Check the command in it, then run `chmod 600 %1`.").arg(file.fileName()));
    return readWholeFile(file).map([](const QByteArray &text) { return QString::fromUtf8(text).trimmed(); });
}

Result<> setSecretsCommand(const QString &command)
{
    if (!command.trimmed().isEmpty()) {
        const Result<Secrets> unknown =
            CommandSecretStore(command.trimmed()).load(QUuid::createUuid().toString(QUuid::WithoutBraces));
        if (!unknown)
            return fail(unknown.error());
        if (!unknown->isEmpty())
            return fail(ErrorKind::Io,
                        SecretsText::tr("The command returned secrets for a project that does not exist."),
                        SecretsText::tr("It must keep one entry for each project ID, which is its last argument."));
    }
    QDir().mkpath(QFileInfo(secretsCommandFile()).path());
    return writePrivateFile(secretsCommandFile(), command.trimmed().toUtf8() + '\n');
}

Result<> copyToSecretManager(const QString &projectId, const Secrets &secrets)
{
    const Result<QString> command = secretsCommand();
    if (!command)
        return fail(command.error());
    if (command->isEmpty() || secrets.isEmpty())
        return fail(ErrorKind::Usage, command->isEmpty() ? SecretsText::tr("No secrets command is set.")
                                                         : SecretsText::tr("The project has no secrets to copy."));
    CommandSecretStore manager(*command);
    const Result<Secrets> present = manager.load(projectId);
    if (!present)
        return fail(present.error());
    if (!present->isEmpty() && *present != secrets)
        return fail(refusal(
            "secrets-conflict", SecretsText::tr("The secret manager already has other secrets for this project."),
            SecretsText::tr("They may be newer, so nothing was changed. Howdah uses them from now on.")));
    const Result<> stored = manager.store(projectId, secrets);
    return stored ? markAsManaged(projectId) : stored;
}

ManagerOrLocalStore::ManagerOrLocalStore(std::shared_ptr<SecretStore> local, HasLocal hasLocal)
    : local_(std::move(local)), hasLocal_(hasLocal ? std::move(hasLocal) : hasLocalSecrets), current_(local_)
{}

std::shared_ptr<SecretStore> ManagerOrLocalStore::current() const
{
    const std::scoped_lock lock(mutex_);
    return current_;
}

void ManagerOrLocalStore::setCurrent(std::shared_ptr<SecretStore> store)
{
    const std::scoped_lock lock(mutex_);
    current_ = std::move(store);
}

Result<std::optional<Secrets>> ManagerOrLocalStore::choose(const QString &projectId)
{
    const Result<QString> command = secretsCommand();
    if (!command)
        return fail(command.error());
    const auto manager = std::make_shared<CommandSecretStore>(*command);
    const Result<Secrets> secrets = command->isEmpty() ? Secrets() : manager->load(projectId);
    if (!secrets) {
        setCurrent(manager);
        return fail(secrets.error());
    }
    if (secrets->isEmpty() && QFileInfo::exists(managerMark(projectId)))
        return fail(
            {ErrorKind::Io,
             command->isEmpty()
                 ? SecretsText::tr("This project's secrets are in a secret manager, but no secrets command is set.")
                 : SecretsText::tr("This project's secrets were in the secret manager, but `%1` finds none now.")
                       .arg(*command),
             advise(SecretsText::tr("Check the command and the account that it uses. If the secrets are lost, remove "
                                    "%1 and read them from the hosts with %2."),
                    {managerMark(projectId), taskCommand(TaskId::Pull, "PROJECT --with-secrets")}),
             {}});
    const bool isLocal = secrets->isEmpty() && (command->isEmpty() || hasLocal_(projectId));
    setCurrent(isLocal ? local_ : manager);
    return isLocal ? std::nullopt : std::optional(*secrets);
}

Result<Secrets> ManagerOrLocalStore::load(const QString &projectId)
{
    const Result<std::optional<Secrets>> managed = choose(projectId);
    if (!managed)
        return fail(managed.error());
    const std::optional<Secrets> &secrets = *managed;
    if (!secrets)
        return local_->load(projectId);
    if (!secrets->isEmpty())
        static_cast<void>(markAsManaged(projectId)); // store() tries again
    return *secrets;
}

Result<> ManagerOrLocalStore::store(const QString &projectId, const Secrets &secrets)
{
    const Result<std::optional<Secrets>> managed = choose(projectId);
    if (!managed)
        return fail(managed.error());
    const Result<> stored = current()->store(projectId, secrets);
    return stored && *managed && !secrets.isEmpty() ? markAsManaged(projectId) : stored;
}

} // namespace howdah
