#include "core/base/moment.h"

#include <gtest/gtest.h>

#include <QTimeZone>

#include <ctime>

namespace howdah::test::moment_test {
namespace {

const QDateTime now(QDate(2026, 5, 1), QTime(9, 0), QTimeZone(2 * 3600));

QString read(const QString &text)
{
    const std::optional<QDateTime> moment = readMoment(text, now);
    return moment ? moment->toString(QStringLiteral("yyyy-MM-dd HH:mm:ss.zzz")) : QStringLiteral("none");
}

TEST(Moment, IsReadAsPeopleAndPsqlWriteIt)
{
    const std::pair<const char *, const char *> cases[] = {
        {"2026-04-30 14:05:30", "2026-04-30 12:05:30.000"},
        {"2026-04-30 14:05", "2026-04-30 12:05:00.000"},
        {" 2026-04-30T14:05:30Z ", "2026-04-30 14:05:30.000"},
        {"2026-04-30 14:05:30.123456+00", "2026-04-30 14:05:30.123"},
        {"2026-04-30 14:05:30.5-05:30", "2026-04-30 19:35:30.500"},
        {"2026-04-30 14:05:30 UTC", "2026-04-30 14:05:30.000"},
        {"30.4.2026 14:05", "2026-04-30 12:05:00.000"},
        {"30.04.2026, 14:05:30", "2026-04-30 12:05:30.000"},
        {"2026-04-30", "2026-04-29 22:00:00.000"},
        {"08:59", "2026-05-01 06:59:00.000"},
        {"14:05:30", "2026-04-30 12:05:30.000"}, // yesterday: it is nine
        {"23:30 UTC", "2026-04-30 23:30:00.000"},
    };
    for (const auto &[text, moment] : cases)
        EXPECT_EQ(read(QLatin1String(text)), QLatin1String(moment)) << text;
}

TEST(Moment, WhatMayMeanAnotherOneIsNone)
{
    for (const char *text : {"", "UTC", "yesterday", "04/05/2026 14:05", "2026-02-30 14:05", "25:00", "14:05:61",
                             "2026-04-30 14:05 CST", "1405", "2026-04-30 14:05:30 and more"})
        EXPECT_EQ(read(QLatin1String(text)), QStringLiteral("none")) << text;
}

TEST(Moment, TheAbbreviationOfTheOwnZoneIsRead)
{
    const QDateTime here = now.toTimeZone(QTimeZone("Here", 2 * 3600, "Here", "CEST"));
    EXPECT_EQ(readMoment("2026-05-01 09:00:00 CEST", here), now);
    EXPECT_FALSE(readMoment("2026-05-01 09:00:00 CET", here));
}

TEST(Moment, WithoutANowADayIsNeeded)
{
    EXPECT_FALSE(readMoment(QStringLiteral("14:05"), {}));
}

TEST(Moment, ATimeAloneMeansTheNextOneWhereSomethingIsToCome)
{
    EXPECT_EQ(readMoment("08:59", now, WithoutDay::Next), QDateTime(QDate(2026, 5, 2), QTime(6, 59), QTimeZone::utc()));
    EXPECT_EQ(readMoment("14:05", now, WithoutDay::Next), QDateTime(QDate(2026, 5, 1), QTime(12, 5), QTimeZone::utc()));
}

/// The zone of the process, for one test.
class Zone {
public:
    explicit Zone(const char *name) : before_(qgetenv("TZ"))
    {
        qputenv("TZ", name);
        tzset();
    }
    Zone(const Zone &) = delete;
    Zone &operator=(const Zone &) = delete;
    ~Zone()
    {
        before_.isEmpty() ? qunsetenv("TZ") : qputenv("TZ", before_);
        tzset();
    }

private:
    QByteArray before_;
};

TEST(Moment, IsShownInTheTimeOfThisComputerWithUtcBesideIt)
{
    const QDateTime moment(QDate(2026, 4, 30), QTime(22, 5, 30), QTimeZone::utc());
    const QDateTime later = moment.addSecs(7200);
    {
        const Zone zone("CET-1CEST,M3.5.0,M10.5.0/3");
        EXPECT_EQ(momentText(moment), "2026-05-01 00:05:30 CEST (2026-04-30 22:05:30 UTC)");
        EXPECT_EQ(momentText(later), "2026-05-01 02:05:30 CEST (00:05:30 UTC)");
        EXPECT_EQ(clockText(moment, later), "00:05:30 CEST");
    }
    const Zone zone("UTC");
    EXPECT_EQ(momentText(moment), "2026-04-30 22:05:30 UTC");
    EXPECT_EQ(clockText(moment, later), "2026-04-30 22:05:30 UTC");
}

} // namespace
} // namespace howdah::test::moment_test
