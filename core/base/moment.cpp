#include "core/base/moment.h"

#include <QRegularExpression>
#include <QTimeZone>

namespace howdah {

namespace {

constexpr QLatin1String fullFormat("yyyy-MM-dd HH:mm:ss");
constexpr QLatin1String timeFormat("HH:mm:ss");

QString zoned(const QDateTime &time, QLatin1String format)
{
    const QString zone = time.offsetFromUtc() == 0 ? QStringLiteral("UTC") : time.timeZoneAbbreviation();
    return QStringLiteral("%1 %2").arg(time.toString(format), zone);
}

/// `fallback`: what counts where the text has none.
QTimeZone zoneIn(const QString &text, const QTimeZone &fallback)
{
    if (text.isEmpty())
        return fallback;
    const QString digits = QString(text).remove(QLatin1Char(':')).mid(1);
    if (!text.startsWith(QLatin1Char('+')) && !text.startsWith(QLatin1Char('-')))
        return QTimeZone::utc(); // Z, UTC, GMT
    const int seconds = digits.left(2).toInt() * 3600 + digits.mid(2).toInt() * 60;
    return QTimeZone(text.startsWith(QLatin1Char('-')) ? -seconds : seconds);
}

QDate dayIn(const QRegularExpressionMatch &match)
{
    if (!match.captured(QStringLiteral("year")).isEmpty())
        return {match.captured(QStringLiteral("year")).toInt(), match.captured(QStringLiteral("month")).toInt(),
                match.captured(QStringLiteral("day")).toInt()};
    return {match.captured(QStringLiteral("lastYear")).toInt(), match.captured(QStringLiteral("thenMonth")).toInt(),
            match.captured(QStringLiteral("firstDay")).toInt()};
}

} // namespace

QString momentText(const QDateTime &moment)
{
    const QDateTime local = moment.toLocalTime();
    const QDateTime utc = moment.toUTC();
    const QString own = zoned(local, fullFormat);
    if (local.offsetFromUtc() == 0)
        return own;
    return QStringLiteral("%1 (%2)").arg(own, zoned(utc, utc.date() == local.date() ? timeFormat : fullFormat));
}

QString clockText(const QDateTime &moment, const QDateTime &now)
{
    const QDateTime local = moment.toLocalTime();
    return zoned(local, local.date() == now.toLocalTime().date() ? timeFormat : fullFormat);
}

std::optional<QDateTime> readMoment(const QString &text, const QDateTime &now, WithoutDay without)
{
    // Dots have the day first everywhere. Slashes do not, so that they are no date.
    static const QRegularExpression form(
        QStringLiteral(
            R"(\A(?:(?:(?<year>\d{4})-(?<month>\d\d?)-(?<day>\d\d?)|(?<firstDay>\d\d?)\.(?<thenMonth>\d\d?)\.)"
            R"((?<lastYear>\d{4}))(?:T|,? *))?(?:(?<hour>\d\d?):(?<minute>\d\d)(?::(?<second>\d\d)(?:[.,](?<part>\d+))?)?)?)"
            R"( *(?:(?<zone>Z|UTC|GMT|[+-]\d\d(?::?\d\d)?)|(?<own>[A-Z]{3,5}))?\z)"),
        QRegularExpression::CaseInsensitiveOption);
    const QRegularExpressionMatch match = form.match(text.simplified());
    const bool hasDay =
        !match.captured(QStringLiteral("year")).isEmpty() || !match.captured(QStringLiteral("lastYear")).isEmpty();
    if (!match.hasMatch() || (!hasDay && match.captured(QStringLiteral("hour")).isEmpty()))
        return std::nullopt;
    const auto number = [&](const char *name) { return match.captured(QLatin1String(name)).toInt(); };
    const int milliseconds = match.captured(QStringLiteral("part")).leftJustified(3, QLatin1Char('0'), true).toInt();
    const QTime time(number("hour"), number("minute"), number("second"), milliseconds);
    const QTimeZone zone = zoneIn(match.captured(QStringLiteral("zone")), now.timeZone());
    const QDate day = hasDay ? dayIn(match) : now.isValid() ? now.toTimeZone(zone).date() : QDate();
    if (!time.isValid() || !day.isValid() || !zone.isValid())
        return std::nullopt;
    const QDateTime moment(day, time, zone);
    const bool isNext = without == WithoutDay::Next;
    const bool isMeant = hasDay || (isNext ? moment > now : moment <= now);
    const QDateTime meant = isMeant ? moment : moment.addDays(isNext ? 1 : -1);
    // Abbreviations mean several zones. That of this computer is what Howdah shows, and people copy.
    const QString own = match.captured(QStringLiteral("own"));
    if (!own.isEmpty() && own.compare(meant.timeZoneAbbreviation(), Qt::CaseInsensitive) != 0)
        return std::nullopt;
    return meant.toUTC();
}

} // namespace howdah
