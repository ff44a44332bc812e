#include "core/project/secret_parameters.h"

#include <QCoreApplication>
#include <QRegularExpression>

namespace howdah {

namespace {

struct SecretParameterText {
    Q_DECLARE_TR_FUNCTIONS(howdah::SecretParameters)
};

bool matchesPattern(const QString &text, const QRegularExpression &pattern)
{
    return text.toLower().contains(pattern);
}

/// Of PostgreSQL's own parameters, only ssl_passphrase_command qualifies; the name of any other has a dot.
bool hasSecretName(const QString &name)
{
    static const QRegularExpression secret(
        QStringLiteral(R"(^ssl_passphrase_command$|\..*(passw|passphrase|secret|token|salt|pepper|hmac|credential|key))"
                       R"(|\.(.*[._])?(pass|pwd|pw|psk|pin|auth)([._]|$))"));
    static const QRegularExpression harmless(QStringLiteral(
        R"([._](file|path|dir|directory|script|type|method|algorithm|mode|provider|length|timeout|column|header|name)$)"));
    return matchesPattern(name, secret) && !matchesPattern(name, harmless);
}

bool hasSecretValue(const QString &value)
{
    static const QRegularExpression secret(QStringLiteral(
        R"((passw(or)?d|pwd|secret|token|(api|access|secret)[_-]?key|\bsig)["']?\s*[=:]\s*[^\s%])" // a keyword
        R"(|://[^/\s:@]*:(?!\d+/)[^\s@]+@|\s(-u|--user)[\s=]*["']?[^\s:]+:\S)"                     // a login
        R"(|\b(bearer|basic)\s+\S{8}|private key-----|\beyj[\w-]{8,}\.[\w-]+\.)"));                // a token
    return matchesPattern(value, secret);
}

} // namespace

bool looksSecret(const QString &name, const QString &value)
{
    static const QRegularExpression trivial(QStringLiteral(R"(^(|on|off|true|false|yes|no|-?\d{1,3} ?[a-z]{0,3})$)"));
    return (hasSecretName(name) && !matchesPattern(value, trivial)) || hasSecretValue(value);
}

QStringList removeSecretParameters(Project &project)
{
    QStringList names = project.postgres.parameters.keys();
    names.removeIf([&](const QString &name) { return !looksSecret(name, project.postgres.parameters.value(name)); });
    for (const QString &name : std::as_const(names))
        project.postgres.parameters.remove(name);
    return names;
}

QString howToSetSecretParameter()
{
    return SecretParameterText::tr("Set an application's parameter with ALTER DATABASE … SET, and any other with ALTER "
                                   "SYSTEM on every member.");
}

QString secretParametersNote(const QStringList &names)
{
    return SecretParameterText::tr("These parameters may contain secrets, so they are not copied to the project: %1.")
               .arg(names.join(QStringLiteral(", ")))
           + u' ' + howToSetSecretParameter();
}

} // namespace howdah
