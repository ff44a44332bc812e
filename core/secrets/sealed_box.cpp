#include "core/secrets/sealed_box.h"

#include "core/secrets/secrets_text.h"

#include <QJsonDocument>
#include <QJsonObject>

#include <array>
#include <sodium.h>

namespace howdah {

namespace {

constexpr int version = 2; ///< 1 did not say whose secrets they are
constexpr auto mark = "howdah-sealed";
// A file may come from anywhere: it must not make this computer work for an hour or take all of its memory.
constexpr quint64 mostPasses = 64;
constexpr quint64 mostMemory = quint64{2} * 1024 * 1024 * 1024;
constexpr auto keyContext = "howdah01";
enum KeyPurpose : quint64 { SealPurpose = 1, ProofPurpose = 2 };

const unsigned char *bytes(const QByteArray &array)
{
    return reinterpret_cast<const unsigned char *>(array.constData());
}

unsigned char *bytes(QByteArray &array)
{
    return reinterpret_cast<unsigned char *>(array.data());
}

bool isReady()
{
    static const bool ready = sodium_init() >= 0;
    return ready;
}

QByteArray random(qsizetype size)
{
    QByteArray made(size, '\0');
    randombytes_buf(made.data(), static_cast<size_t>(size));
    return made;
}

Secret derived(const SealKey &key, KeyPurpose purpose)
{
    QByteArray made(crypto_aead_xchacha20poly1305_ietf_KEYBYTES, '\0');
    crypto_kdf_derive_from_key(bytes(made), static_cast<size_t>(made.size()), purpose, keyContext,
                               bytes(key.key.reveal()));
    return Secret(std::move(made));
}

Result<SealKey> keyOf(const Secret &passphrase, SealCost cost, const QByteArray &salt)
{
    QByteArray made(crypto_kdf_KEYBYTES, '\0');
    if (!isReady()
        || crypto_pwhash(bytes(made), static_cast<quint64>(made.size()), passphrase.reveal().constData(),
                         static_cast<quint64>(passphrase.reveal().size()), bytes(salt), cost.passes, cost.memory,
                         crypto_pwhash_ALG_ARGON2ID13)
               != 0)
        return fail(ErrorKind::Io,
                    SecretsText::tr(
                        "Could not derive the encryption key for the secrets: this briefly requires %1 MiB of memory.")
                        .arg(cost.memory / (quint64{1024} * 1024)),
                    SecretsText::tr("Close other programs and try again."));
    return SealKey{cost, salt, Secret(std::move(made))};
}

/// Everything but the secret itself; it is authenticated with it.
struct Head {
    int version = 0;
    SealCost cost;
    QByteArray salt;
    QByteArray nonce;
    QByteArray proof; ///< tells a wrong passphrase from a changed file
    QByteArray owner; ///< since version 2

    [[nodiscard]] QByteArray text() const
    {
        const QByteArray text = QByteArrayLiteral("howdah-sealed ") + QByteArray::number(version) + " argon2id "
                                + QByteArray::number(cost.passes) + ' ' + QByteArray::number(cost.memory) + ' '
                                + salt.toBase64() + ' ' + nonce.toBase64() + ' ' + proof.toBase64();
        return version < 2 ? text : text + ' ' + owner.toBase64();
    }
};

/// Finds damage before anybody is told that his passphrase is wrong. It keeps no secret and proves nothing to an attacker.
QByteArray checkSum(const QByteArray &head, const QByteArray &box)
{
    QByteArray sum(16, '\0');
    const QByteArray both = head + ' ' + box.toBase64();
    crypto_generichash(bytes(sum), static_cast<size_t>(sum.size()), bytes(both), static_cast<quint64>(both.size()),
                       nullptr, 0);
    return sum;
}

tl::unexpected<Error> damaged(const QString &where)
{
    return fail(ErrorKind::Io,
                SecretsText::tr("The encrypted secrets file %1 is corrupt or has been modified.").arg(where),
                SecretsText::tr("Restore the file from a backup. Howdah did not change it."));
}

QByteArray field(const QJsonObject &object, const char *name)
{
    const auto decoded =
        QByteArray::fromBase64Encoding(object.value(QLatin1String(name)).toString().toLatin1(),
                                       QByteArray::Base64Encoding | QByteArray::AbortOnBase64DecodingErrors);
    return decoded ? *decoded : QByteArray();
}

} // namespace

Result<SealKey> SealKey::make(const Secret &passphrase, SealCost cost)
{
    return isReady() ? keyOf(passphrase, cost, random(crypto_pwhash_SALTBYTES))
                     : fail(ErrorKind::Io, SecretsText::tr("Could not initialize the encryption library."));
}

Result<QByteArray> seal(const Secret &content, const SealKey &key, const QString &owner)
{
    if (!isReady())
        return fail(ErrorKind::Io, SecretsText::tr("Could not initialize the encryption library."));
    const Head head{version,
                    key.cost,
                    key.salt,
                    random(crypto_aead_xchacha20poly1305_ietf_NPUBBYTES),
                    derived(key, ProofPurpose).reveal(),
                    owner.toUtf8()};
    const QByteArray headText = head.text();
    QByteArray box(content.reveal().size() + crypto_aead_xchacha20poly1305_ietf_ABYTES, '\0');
    crypto_aead_xchacha20poly1305_ietf_encrypt(
        bytes(box), nullptr, bytes(content.reveal()), static_cast<quint64>(content.reveal().size()), bytes(headText),
        static_cast<quint64>(headText.size()), nullptr, bytes(head.nonce), bytes(derived(key, SealPurpose).reveal()));
    const auto base64 = [](const QByteArray &value) { return QString::fromLatin1(value.toBase64()); };
    return QJsonDocument(QJsonObject{{QLatin1String(mark), version},
                                     {QStringLiteral("passes"), static_cast<qint64>(head.cost.passes)},
                                     {QStringLiteral("memory"), static_cast<qint64>(head.cost.memory)},
                                     {QStringLiteral("salt"), base64(head.salt)},
                                     {QStringLiteral("nonce"), base64(head.nonce)},
                                     {QStringLiteral("proof"), base64(head.proof)},
                                     {QStringLiteral("owner"), owner},
                                     {QStringLiteral("box"), base64(box)},
                                     {QStringLiteral("sum"), base64(checkSum(headText, box))}})
        .toJson(QJsonDocument::Indented);
}

bool isSealed(const QByteArray &file)
{
    return QJsonDocument::fromJson(file).object().contains(QLatin1String(mark));
}

Result<Opened> openSealed(const QByteArray &file, const Secret &passphrase, const QString &where,
                          const std::optional<SealKey> &known)
{
    const QJsonObject object = QJsonDocument::fromJson(file).object();
    const int written = object.value(QLatin1String(mark)).toInt();
    if (written > version)
        return fail(
            ErrorKind::Io,
            SecretsText::tr("The encrypted secrets file %1 was written by a newer version of Howdah.").arg(where),
            SecretsText::tr("Update Howdah to open the file. Nothing was changed."));
    const Head head{written,
                    {static_cast<quint64>(object.value(QLatin1String("passes")).toInteger()),
                     static_cast<quint64>(object.value(QLatin1String("memory")).toInteger())},
                    field(object, "salt"),
                    field(object, "nonce"),
                    field(object, "proof"),
                    object.value(QLatin1String("owner")).toString().toUtf8()};
    const QByteArray box = field(object, "box");
    const QByteArray headText = head.text();
    if (!isReady() || written < 1 || head.salt.size() != crypto_pwhash_SALTBYTES
        || head.nonce.size() != crypto_aead_xchacha20poly1305_ietf_NPUBBYTES
        || box.size() < static_cast<qsizetype>(crypto_aead_xchacha20poly1305_ietf_ABYTES)
        || head.cost.passes > mostPasses || head.cost.memory > mostMemory
        || field(object, "sum") != checkSum(headText, box))
        return damaged(where);

    // Deriving a key maps so much memory that other threads of the process can stall.
    const bool isKnown = known && known->salt == head.salt && known->cost.passes == head.cost.passes
                         && known->cost.memory == head.cost.memory;
    Result<SealKey> key = isKnown ? Result<SealKey>(*known) : keyOf(passphrase, head.cost, head.salt);
    if (!key)
        return fail(key.error());
    const QByteArray proof = derived(*key, ProofPurpose).reveal();
    if (head.proof.size() != proof.size()
        || sodium_memcmp(proof.constData(), head.proof.constData(), static_cast<size_t>(proof.size())) != 0)
        return fail(ErrorKind::Auth, SecretsText::tr("Incorrect passphrase for the encrypted secrets file."),
                    SecretsText::tr("Try again, or continue without secrets."));
    QByteArray content(box.size() - crypto_aead_xchacha20poly1305_ietf_ABYTES, '\0');
    if (crypto_aead_xchacha20poly1305_ietf_decrypt(
            bytes(content), nullptr, nullptr, bytes(box), static_cast<quint64>(box.size()), bytes(headText),
            static_cast<quint64>(headText.size()), bytes(head.nonce), bytes(derived(*key, SealPurpose).reveal()))
        != 0)
        return damaged(where);
    return Opened{Secret(std::move(content)), std::move(*key), QString::fromUtf8(head.owner)};
}

} // namespace howdah
