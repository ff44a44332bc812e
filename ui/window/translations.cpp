#include "ui/window/translations.h"

#include <QCoreApplication>
#include <QLibraryInfo>
#include <QLocale>
#include <QTranslator>

namespace howdah::ui {

namespace {

/// The standard buttons, because Qt's own translations are a separate package.
[[maybe_unused]] constexpr const char *standardButtons[] = {
    QT_TRANSLATE_NOOP("QPlatformTheme", "Cancel"), QT_TRANSLATE_NOOP("QPlatformTheme", "Close"),
    QT_TRANSLATE_NOOP("QPlatformTheme", "Discard"), QT_TRANSLATE_NOOP("QPlatformTheme", "Open"),
    QT_TRANSLATE_NOOP("QPlatformTheme", "Save")};

} // namespace

void installTranslations(QCoreApplication &application, const QLocale &locale)
{
    if (locale.language() != QLocale().language()) // else the desktop's, which knows the country, too
        QLocale::setDefault(locale);
    auto *own = new QTranslator(&application);
    if (own->load(locale, QStringLiteral("howdah"), QStringLiteral("_"), QStringLiteral(":/i18n"))
        || own->load(QStringLiteral(":/i18n/howdah_en.qm")))
        QCoreApplication::installTranslator(own);
    auto *qt = new QTranslator(&application);
    if (qt->load(locale, QStringLiteral("qtbase"), QStringLiteral("_"),
                 QLibraryInfo::path(QLibraryInfo::TranslationsPath)))
        QCoreApplication::installTranslator(qt);
}

} // namespace howdah::ui
