#include "core/plan/recipes/os/locale.h"

#include "core/plan/plan_text.h"
#include "core/tools/host_script.h"

#include <QVersionNumber>

#include <algorithm>

namespace howdah {

namespace {

using namespace std::chrono_literals;

/// `locale -a` writes "de_DE.utf8" for what is called de_DE.UTF-8 elsewhere.
QString plain(const QString &locale)
{
    return locale.toLower().remove(QLatin1Char('-'));
}

} // namespace

bool sortsEverywhereAlike(const QString &locale)
{
    static const QStringList byNumber{QStringLiteral("c"), QStringLiteral("posix"), QStringLiteral("c.utf8")};
    return byNumber.contains(plain(locale));
}

bool maySortDifferently(const QString &locale, const QString &libc, const QString &other)
{
    if (libc.isEmpty() || other.isEmpty() || libc == other)
        return false;
    // C.UTF-8 sorts strictly by code point since glibc 2.35, and in the 2.34 of Enterprise Linux 9.
    const auto isOld = [](const QString &name) {
        return QVersionNumber::fromString(name.section(u' ', -1)) < QVersionNumber(2, 34);
    };
    return !sortsEverywhereAlike(locale) || (plain(locale) == u"c.utf8" && (isOld(libc) || isOld(other)));
}

// Those that sort by number are in the C library itself.
bool hasLocale(const HostFacts &facts, const QString &locale)
{
    return facts.locales.isEmpty() || sortsEverywhereAlike(locale)
           || std::any_of(facts.locales.begin(), facts.locales.end(),
                          [&](const QString &found) { return plain(found) == plain(locale); });
}

Act generatedLocale(const QString &locale)
{
    return Act{PlanText::tr("Generate the locale %1").arg(locale),
               [locale](const HostFacts &facts) { return hasLocale(facts, locale); },
               {Command::script(hostScript("generate_locale.sh"), {locale})
                    .within(300s)
                    .shownAs(PlanText::tr("add %1 to /etc/locale.gen\nlocale-gen --keep-existing").arg(locale))},
               {},
               {}};
}

} // namespace howdah
