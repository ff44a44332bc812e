#include "core/secrets/generate.h"

#include <QRandomGenerator>

#include <string_view>

namespace howdah {

namespace {

constexpr std::string_view passwordAlphabet = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789";
constexpr int passwordLength = 32;

} // namespace

Secret generatePassword()
{
    QByteArray value(passwordLength, '\0');
    for (char &character : value)
        character =
            passwordAlphabet[QRandomGenerator::system()->bounded(static_cast<quint32>(passwordAlphabet.size()))];
    return Secret(std::move(value));
}

bool looksGenerated(const Secret &secret)
{
    const QByteArray &value = secret.reveal();
    return value.size() == passwordLength
           && value.toStdString().find_first_not_of(passwordAlphabet) == std::string::npos;
}

} // namespace howdah
