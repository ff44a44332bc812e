#include "core/tls/external_issuer.h"

#include "core/tls/certificate.h"
#include "core/tls/openssl_objects.h"
#include "core/tls/tls_text.h"

#include <openssl/pkcs7.h>
#include <openssl/rsa.h>

#include <algorithm>

namespace howdah {

using namespace openssl;

namespace {

void freeExtensions(STACK_OF(X509_EXTENSION) * list)
{
    sk_X509_EXTENSION_pop_free(list, X509_EXTENSION_free);
}

QList<QByteArray> pemsOf(const STACK_OF(X509) * list)
{
    QList<QByteArray> certificates;
    for (int i = 0; i < sk_X509_num(list); ++i)
        certificates << pemOf(sk_X509_value(list, i));
    return certificates;
}

/// PEM text as OpenSSL reads it. PowerShell writes UTF-16, and joined files can mix encodings or lack a newline. DER is unchanged.
QByteArray withPlainPem(const QByteArray &content)
{
    QByteArray text = content;
    text.replace('\0', "");
    if (!text.contains("-----BEGIN "))
        return content;
    return text.replace('\xff', "")
        .replace('\xfe', "")
        .replace("\xef\xbb\xbf", "")
        .replace("-----BEGIN ", "\n-----BEGIN ");
}

} // namespace

Result<Secret> makeRequestKey()
{
    const Key key(EVP_RSA_gen(3072));
    if (!key)
        return fail(ErrorKind::Io, TlsText::tr("could not generate a private key"));
    return pemOf(key.get());
}

Result<QByteArray> makeSigningRequest(const Secret &key, const QStringList &names)
{
    const Key signer = keyIn(key);
    const std::unique_ptr<X509_REQ, Freer<X509_REQ_free>> request(X509_REQ_new());
    const std::unique_ptr<STACK_OF(X509_EXTENSION), Freer<freeExtensions>> extensions(sk_X509_EXTENSION_new_null());
    const auto add = [&](int nid, const QByteArray &value) {
        X509_EXTENSION *extension = X509V3_EXT_conf_nid(nullptr, nullptr, nid, value.constData());
        return extension != nullptr && sk_X509_EXTENSION_push(extensions.get(), extension) > 0;
    };
    const auto hostName =
        std::ranges::find_if(names, [](const QString &name) { return !parseIpAddress(name) && name.size() <= 64; });
    const QByteArray subject = (hostName == names.end() ? names.value(0) : *hostName).left(64).toLatin1();
    const Bio bio(BIO_new(BIO_s_mem()));
    const bool made =
        signer && request && extensions
        && X509_NAME_add_entry_by_NID(X509_REQ_get_subject_name(request.get()), NID_commonName, MBSTRING_ASC,
                                      reinterpret_cast<const unsigned char *>(subject.constData()), -1, -1, 0)
               == 1
        && add(NID_subject_alt_name, namesText(names))
        && add(NID_key_usage, "critical,digitalSignature,keyEncipherment") && add(NID_ext_key_usage, "serverAuth")
        && X509_REQ_add_extensions(request.get(), extensions.get()) == 1
        && X509_REQ_set_pubkey(request.get(), signer.get()) == 1
        && X509_REQ_sign(request.get(), signer.get(), EVP_sha256()) > 0
        && PEM_write_bio_X509_REQ(bio.get(), request.get()) == 1;
    ERR_clear_error();
    if (!made)
        return fail(ErrorKind::Usage,
                    TlsText::tr("could not create a signing request for %1").arg(names.join(QStringLiteral(", "))),
                    TlsText::tr("check the addresses of the hosts and security.names"));
    return written(bio.get());
}

QList<QByteArray> certificatesInAnyForm(const QByteArray &file)
{
    const QByteArray content = withPlainPem(file);
    QList<QByteArray> found = certificatesIn(content);
    std::unique_ptr<PKCS7, Freer<PKCS7_free>> bundle(
        PEM_read_bio_PKCS7(reading(content).get(), nullptr, noPassphrase, nullptr));
    if (!bundle)
        bundle.reset(d2i_PKCS7_bio(reading(content).get(), nullptr));
    if (bundle && PKCS7_type_is_signed(bundle.get()) && bundle->d.sign != nullptr)
        found += pemsOf(bundle->d.sign->cert);
    if (const Certificate single{d2i_X509_bio(reading(content).get(), nullptr)})
        found << pemOf(single.get());
    ERR_clear_error();
    return found;
}

Result<QList<QByteArray>> verifiedChain(const QByteArray &certificate, const QList<QByteArray> &issuers,
                                        const QDateTime &now)
{
    const Certificate leaf = certificateIn(certificate);
    const Store store(X509_STORE_new());
    // OpenSSL takes the first valid certificate of an issuer. It must be the renewed one.
    QList<QByteArray> latestFirst = issuers;
    std::ranges::stable_sort(latestFirst, std::greater(), [](const QByteArray &pem) {
        return readCertificate(pem).value_or(CertificateInfo()).until.toSecsSinceEpoch();
    });
    for (const QByteArray &pem : std::as_const(latestFirst)) {
        if (const Certificate issuer = certificateIn(pem); issuer && X509_check_ca(issuer.get()) != 0)
            X509_STORE_add_cert(store.get(), issuer.get());
    }
    const StoreContext context(X509_STORE_CTX_new());
    bool isValid = leaf && X509_STORE_CTX_init(context.get(), store.get(), leaf.get(), nullptr) == 1;
    if (isValid) {
        X509_STORE_CTX_set_time(context.get(), 0, now.toSecsSinceEpoch());
        X509_STORE_CTX_set_purpose(context.get(), X509_PURPOSE_SSL_SERVER);
        X509_VERIFY_PARAM_set_auth_level(X509_STORE_CTX_get0_param(context.get()),
                                         2); // as Debian and Red Hat: no SHA-1
        isValid = X509_verify_cert(context.get()) == 1;
    }
    ERR_clear_error();
    if (!isValid)
        return fail(ErrorKind::Usage,
                    QString::fromLatin1(X509_verify_cert_error_string(X509_STORE_CTX_get_error(context.get()))));
    return pemsOf(X509_STORE_CTX_get0_chain(context.get()));
}

bool coversName(const QByteArray &certificate, const QString &name)
{
    const Certificate parsed = certificateIn(certificate);
    const QByteArray text = name.toLatin1();
    constexpr unsigned int flags = X509_CHECK_FLAG_NEVER_CHECK_SUBJECT | X509_CHECK_FLAG_NO_PARTIAL_WILDCARDS;
    return parsed
           && (parseIpAddress(name) ? X509_check_ip_asc(parsed.get(), text.constData(), 0)
                                    : X509_check_host(parsed.get(), text.constData(), 0, flags, nullptr))
                  == 1;
}

} // namespace howdah
