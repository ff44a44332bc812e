#include "core/workflow/maintenance_window.h"

#include "core/base/moment.h"
#include "core/base/pause.h"
#include "core/run/run_text.h"

#include <QTimeZone>

namespace howdah {

Result<MaintenanceWindow> MaintenanceWindow::read(const QString &from, const QString &until, const QDateTime &now)
{
    const auto nextAfter = [](const QString &text, const QDateTime &earlier) -> Result<QDateTime> {
        if (text.trimmed().isEmpty())
            return QDateTime();
        const std::optional<QDateTime> moment = readMoment(text, earlier, WithoutDay::Next);
        const QString hint = RunText::tr("Write 02:00 for the next night, or 2026-05-01 02:00.");
        if (!moment)
            return fail(ErrorKind::Usage, RunText::tr("“%1” is no time").arg(text), hint);
        if (*moment <= earlier)
            return fail(ErrorKind::Usage,
                        RunText::tr("%1 is not after %2").arg(momentText(*moment), momentText(earlier)), hint);
        return *moment;
    };
    const Result<QDateTime> begin = nextAfter(from, now);
    if (!begin)
        return fail(begin.error());
    const Result<QDateTime> end = nextAfter(until, begin->isValid() ? begin->toTimeZone(now.timeZone()) : now);
    if (!end)
        return fail(end.error());
    return MaintenanceWindow{*begin, *end};
}

Result<> MaintenanceWindow::await(const std::stop_token &stop) const
{
    if (!from.isValid())
        return {};
    // By the wall's clock, which alone goes on while a computer sleeps.
    while (QDateTime::currentDateTimeUtc() < from) {
        if (!pauseFor(std::chrono::seconds(1), stop))
            return fail(ErrorKind::Cancelled, RunText::tr("stopped before the update began; nothing was changed"));
    }
    constexpr qint64 grace = 15LL * 60;
    if (QDateTime::currentDateTimeUtc() >= (until.isValid() ? until : from.addSecs(grace)))
        return fail(ErrorKind::Blocked,
                    RunText::tr("The update was to begin at %1, and that is too long ago; nothing was changed")
                        .arg(momentText(from)),
                    RunText::tr("Has this computer slept? Choose another time, on one that stays awake."));
    return {};
}

} // namespace howdah
