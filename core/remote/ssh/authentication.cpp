#include "core/remote/ssh/authentication.h"

#include "core/base/home_path.h"
#include "core/remote/remote_text.h"
#include "core/remote/ssh/agent_line.h"
#include "core/remote/ssh/user_certificates.h"

#include <QFile>

#include <algorithm>

namespace howdah::ssh {

namespace {

constexpr int attempts = 3;       // of a passphrase or a password, as ssh(1) does
constexpr int factors = 4;        // more partial successes than this is a server that leads us round in circles
constexpr int promptsAtMost = 10; // the same for keyboard-interactive

QString methodNames(int methods)
{
    QStringList names;
    const auto add = [&](unsigned int flag, const QString &name) {
        if ((static_cast<unsigned int>(methods) & flag) != 0)
            names << name;
    };
    add(SSH_AUTH_METHOD_PUBLICKEY, QStringLiteral("publickey"));
    add(SSH_AUTH_METHOD_INTERACTIVE, QStringLiteral("keyboard-interactive"));
    add(SSH_AUTH_METHOD_PASSWORD, QStringLiteral("password"));
    add(SSH_AUTH_METHOD_HOSTBASED, QStringLiteral("hostbased"));
    add(SSH_AUTH_METHOD_GSSAPI_MIC, QStringLiteral("gssapi"));
    return names.join(QStringLiteral(", "));
}

bool goesOn(int code)
{
    return code == SSH_AUTH_DENIED;
}

KeyHandle publicPart(const QString &path)
{
    ssh_key key = nullptr;
    if (ssh_pki_import_pubkey_file(QFile::encodeName(path + QStringLiteral(".pub")).constData(), &key) != SSH_OK)
        return nullptr;
    return KeyHandle(key);
}

} // namespace

Result<> Authentication::run()
{
    ssh_session session = session_.raw();
    int code = drive([&] { return ssh_userauth_none(session, nullptr); });
    loadIdentities();
    int methods = 0;
    for (int factor = 0; factor < factors && (code == SSH_AUTH_DENIED || code == SSH_AUTH_PARTIAL); ++factor) {
        methods = ssh_userauth_list(session, nullptr);
        code = tryAll(methods);
        if (code == SSH_AUTH_DENIED)
            break;
        rejectedKeys_.clear(); // this factor was accepted
    }
    if (code == SSH_AUTH_SUCCESS)
        return {};
    const bool denied = code == SSH_AUTH_DENIED || code == SSH_AUTH_PARTIAL;
    Error error = (denied && !patience_.stopped() ? refused(methods) : broken(code)).value();
    if (error.kind != ErrorKind::Auth)
        return fail(error);
    if (std::optional<Error> certificate = invalidUserCertificate(config_, patience_.token())) {
        certificate->evidence = error.what;
        error = *certificate;
    }
    if (hasAsked_ && interaction_.canAsk())
        error.code = ErrorCode::loginRefused;
    return fail(error);
}

bool Authentication::leavesOtherMethods() const
{
    return (!hasAsked_ || !interaction_.canAsk()) && (hasOtherMethods_ || identities_.empty() || !session_.alive());
}

void Authentication::loadIdentities()
{
    for (const QString &path : config_.identityFiles) {
        if (KeyFile file = readKeyFile(path); file.key || file.isLocked)
            identities_.push_back(std::move(file));
        else if (QFile::exists(path))
            tried_ << RemoteText::tr("key %1 (unreadable)").arg(withTilde(path));
        else if (config_.identityFiles.size() == 1)
            tried_ << RemoteText::tr("key %1 (no such file)").arg(withTilde(path));
    }
}

int Authentication::tryAll(int methods)
{
    const auto offered = static_cast<unsigned int>(methods);
    if ((offered & SSH_AUTH_METHOD_GSSAPI_MIC) != 0
        && config_.settings.value(QStringLiteral("gssapiauthentication")) == u"yes")
        hasOtherMethods_ = true;
    int code = SSH_AUTH_DENIED;
    if ((offered & SSH_AUTH_METHOD_PUBLICKEY) != 0) {
        code = tryKeys(false);
        if (goesOn(code))
            code = tryAgent();
        if (goesOn(code))
            code = tryKeys(true);
    }
    if (goesOn(code) && interaction_.canAsk() && (offered & SSH_AUTH_METHOD_INTERACTIVE) != 0)
        code = tryQuestions();
    if (goesOn(code) && (offered & SSH_AUTH_METHOD_PASSWORD) != 0)
        code = tryPassword();
    return code;
}

int Authentication::tryKeys(bool locked)
{
    int code = SSH_AUTH_DENIED;
    for (Identity &identity : identities_) {
        if (identity.isLocked == locked && goesOn(code))
            code = locked ? tryLocked(identity) : tryUnlocked(identity);
    }
    return code;
}

int Authentication::tryAgent()
{
    const std::unique_ptr<AgentLine> agent = AgentLine::open(QFile::encodeName(config_.agentSocket), patience_.token());
    if (!agent || ssh_set_agent_socket(session_.raw(), agent->release()) != SSH_OK)
        return SSH_AUTH_DENIED;
    tried_ << RemoteText::tr("SSH agent keys");
    hasOtherMethods_ = true; // libssh cannot use all keys of an agent
    const int code = drive([&] {
        const auto before = std::chrono::steady_clock::now();
        const int tried = ssh_userauth_agent(session_.raw(), nullptr);
        addTime(before); // the agent may have asked a person
        return tried;
    });
    // An agent that does not answer is reported as an error although the session is fine.
    return code == SSH_AUTH_ERROR && session_.alive() ? static_cast<int>(SSH_AUTH_DENIED) : code;
}

int Authentication::tryUnlocked(Identity &identity)
{
    if (const int code = tryCertificate(identity); !goesOn(code))
        return code;
    tried_ << QStringLiteral("key %1").arg(withTilde(identity.path));
    return noteIfRejected(identity,
                          drive([&] { return ssh_userauth_publickey(session_.raw(), nullptr, identity.key.get()); }));
}

// A certificate beside the key, as ssh(1) finds it: the server may trust its authority and know no single key.
int Authentication::tryCertificate(Identity &identity)
{
    const QString path = identity.path + QStringLiteral("-cert.pub");
    ssh_key certificate = nullptr;
    if (ssh_pki_import_cert_file(QFile::encodeName(path).constData(), &certificate) != SSH_OK)
        return SSH_AUTH_DENIED;
    const KeyHandle certificateHandle(certificate);
    const KeyHandle key(ssh_key_dup(identity.key.get()));
    if (!key || ssh_pki_copy_cert_to_privkey(certificate, key.get()) != SSH_OK)
        return SSH_AUTH_DENIED;
    tried_ << QStringLiteral("certificate %1").arg(withTilde(path));
    return drive([&] { return ssh_userauth_publickey(session_.raw(), nullptr, key.get()); });
}

int Authentication::tryLocked(Identity &identity)
{
    // The server may know only the CA of the key's certificate.
    const bool hasCertificate = QFile::exists(identity.path + QStringLiteral("-cert.pub"));
    if (const KeyHandle offer = hasCertificate ? nullptr : publicPart(identity.path)) {
        const int code = drive([&] { return ssh_userauth_try_publickey(session_.raw(), nullptr, offer.get()); });
        if (code != SSH_AUTH_SUCCESS) {
            tried_ << QStringLiteral("key %1").arg(withTilde(identity.path));
            return noteIfRejected(identity, code);
        }
    }
    const QString question = RemoteText::tr("passphrase for %1").arg(withTilde(identity.path));
    for (int attempt = 0; attempt < attempts; ++attempt) {
        const auto passphrase = askOnce(question, question);
        if (!passphrase) {
            tried_ << RemoteText::tr("key %1 (no passphrase entered)").arg(withTilde(identity.path));
            return SSH_AUTH_DENIED;
        }
        ssh_key key = nullptr;
        if (ssh_pki_import_privkey_file(QFile::encodeName(identity.path).constData(), passphrase->reveal().constData(),
                                        nullptr, nullptr, &key)
            == SSH_OK) {
            identity.key.reset(key);
            return tryUnlocked(identity);
        }
        answers_.forget(question, *passphrase);
    }
    tried_ << RemoteText::tr("key %1 (wrong passphrase)").arg(withTilde(identity.path));
    return SSH_AUTH_DENIED;
}

int Authentication::tryQuestions()
{
    int code = SSH_AUTH_DENIED;
    tried_ << QStringLiteral("keyboard-interactive");
    for (int attempt = 0; attempt < attempts && code == SSH_AUTH_DENIED; ++attempt) {
        code = drive([&] { return ssh_userauth_kbdint(session_.raw(), nullptr, nullptr); });
        for (int round = 0; code == SSH_AUTH_INFO && round < promptsAtMost; ++round) {
            if (const int answered = answerQuestions(); answered != SSH_AUTH_SUCCESS)
                return answered;
            code = drive([&] { return ssh_userauth_kbdint(session_.raw(), nullptr, nullptr); });
        }
    }
    return code == SSH_AUTH_INFO ? static_cast<int>(SSH_AUTH_DENIED) : code;
}

int Authentication::answerQuestions()
{
    ssh_session session = session_.raw();
    const int prompts = ssh_userauth_kbdint_getnprompts(session);
    for (int i = 0; i < prompts; ++i) {
        char echo = 0;
        const auto index = static_cast<unsigned int>(i);
        const QString prompt = QString::fromUtf8(ssh_userauth_kbdint_getprompt(session, index, &echo)).trimmed();
        const std::optional<Secret> answer = ask(prompt);
        if (!answer) {
            tried_.last() += RemoteText::tr(" (no response entered)");
            return SSH_AUTH_DENIED;
        }
        ssh_userauth_kbdint_setanswer(session, index, answer->reveal().constData());
    }
    return SSH_AUTH_SUCCESS;
}

int Authentication::tryPassword()
{
    const Endpoint &endpoint = session_.endpoint();
    const QString question = RemoteText::tr("password for %1").arg(endpoint.user);
    const QString key = RemoteText::tr("password for %1").arg(endpoint.text());
    tried_ << QStringLiteral("password");
    for (int attempt = 0; attempt < attempts; ++attempt) {
        const auto password = askOnce(key, question);
        if (!password) {
            tried_.last() += RemoteText::tr(" (not entered)");
            return SSH_AUTH_DENIED;
        }
        const int code =
            drive([&] { return ssh_userauth_password(session_.raw(), nullptr, password->reveal().constData()); });
        if (code != SSH_AUTH_DENIED)
            return code;
        answers_.forget(key, *password);
    }
    return SSH_AUTH_DENIED;
}

void Authentication::addTime(std::chrono::steady_clock::time_point since)
{
    patience_.extend(std::chrono::duration_cast<std::chrono::milliseconds>(std::chrono::steady_clock::now() - since));
}

std::optional<Secret> Authentication::ask(const QString &what)
{
    if (patience_.stopped())
        return std::nullopt;
    hasAsked_ = true;
    const auto before = std::chrono::steady_clock::now();
    std::optional<Secret> answer =
        interaction_.askSecret({session_.endpoint().name, what, keyFailure()}, patience_.token());
    addTime(before);
    return answer;
}

std::optional<Secret> Authentication::askOnce(const QString &key, const QString &what)
{
    if (patience_.stopped())
        return std::nullopt;
    hasAsked_ = true;
    const auto before = std::chrono::steady_clock::now();
    std::optional<Secret> answer = answers_.get(key, patience_.token(), [&] {
        return interaction_.askSecret({session_.endpoint().name, what, keyFailure()}, patience_.token());
    });
    // Also for whoever waits for the answer to another host's question.
    addTime(before);
    return answer;
}

int Authentication::noteIfRejected(const Identity &identity, int code)
{
    if (code == SSH_AUTH_DENIED)
        rejectedKeys_ << withTilde(identity.path);
    return code;
}

QString Authentication::keyFailure() const
{
    const Endpoint &endpoint = session_.endpoint();
    if (!rejectedKeys_.isEmpty())
        return RemoteText::tr("%1 rejected the SSH key %2 for user %3.")
            .arg(endpoint.name, rejectedKeys_.join(QStringLiteral(", ")), endpoint.user);
    if (identities_.empty() && config_.identityFiles.size() == 1)
        return RemoteText::tr("The SSH key file %1 is missing or is not a readable private key.")
            .arg(withTilde(config_.identityFiles.first()));
    return {};
}

// A server does not say why it refuses a key. But one in FIPS mode has also turned down that key's curve for the exchange, which all others take.
bool Authentication::mayBeRefusedByFips() const
{
    const auto isEd25519 = [](const Identity &identity) {
        return ssh_key_type(identity.key ? identity.key.get() : publicPart(identity.path).get()) == SSH_KEYTYPE_ED25519;
    };
    return !QByteArray(ssh_get_kex_algo(session_.raw())).contains("25519")
           && std::any_of(identities_.begin(), identities_.end(), isEd25519);
}

tl::unexpected<Error> Authentication::refused(int methods) const
{
    const Endpoint &endpoint = session_.endpoint();
    const QString tried =
        tried_.isEmpty() ? RemoteText::tr("nothing (no key found)") : tried_.join(QStringLiteral(", "));
    QString what = RemoteText::tr("SSH authentication failed for user %2 on %1. Tried: %3. The server accepts: %4.")
                       .arg(endpoint.text(), endpoint.user, tried, methodNames(methods));
    if (const QString failure = keyFailure(); !failure.isEmpty())
        what.prepend(failure + QLatin1Char(' '));
    if (mayBeRefusedByFips())
        return fail(
            ErrorKind::Auth, what,
            RemoteText::tr(
                "The host appears to be in FIPS mode, which rejects Ed25519 keys. Create an ECDSA key (`ssh-keygen -t "
                "ecdsa`), add it to ~/.ssh/authorized_keys of %1 on the host, and set it in the project.")
                .arg(endpoint.user));
    return fail(
        ErrorKind::Auth, what,
        RemoteText::tr(
            "Check that %1 is the correct user and that your public key is in that user's ~/.ssh/authorized_keys "
            "(`ssh-copy-id -p %2 %1@%3`). Set the key in the project or in ~/.ssh/config, or load it with ssh-add.")
            .arg(endpoint.user)
            .arg(endpoint.port)
            .arg(endpoint.address));
}

tl::unexpected<Error> Authentication::broken(int code) const
{
    const Endpoint &endpoint = session_.endpoint();
    if (patience_.stopped())
        return stopped(endpoint);
    if (code == SSH_AUTH_AGAIN && session_.alive())
        return noAnswer(endpoint, patience_.limit());
    if (session_.lastError().contains(QLatin1String("Too many authentication failures")))
        return tooManyKeys(endpoint, tried_.join(QStringLiteral(", ")));
    return fail(ErrorKind::Auth,
                RemoteText::tr("%1 closed the connection while authenticating user %2. Tried: %3.")
                    .arg(endpoint.text(), endpoint.user, tried_.join(QStringLiteral(", "))),
                RemoteText::tr("PAM, or a host that is still booting, can cause this. Check `journalctl -u ssh` on the "
                               "host."),
                session_.lastError());
}

} // namespace howdah::ssh
