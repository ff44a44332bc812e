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
        const QString hint = RunText::tr("Enter a time such as 02:00 (its next occurrence) or 2026-05-01 02:00.");
        if (!moment)
            return fail(ErrorKind::Usage, RunText::tr("“%1” is not a valid time").arg(text), hint);
        if (*moment <= earlier)
            return fail(ErrorKind::Usage,
                        RunText::tr("%1 must be later than %2").arg(momentText(*moment), momentText(earlier)), hint);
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
            return fail(ErrorKind::Cancelled, RunText::tr("stopped before the update started; nothing was changed"));
    }
    constexpr qint64 grace = 15LL * 60;
    if (QDateTime::currentDateTimeUtc() >= (until.isValid() ? until : from.addSecs(grace)))
        return fail(refusal(
            "window-missed",
            RunText::tr("The update missed its scheduled start at %1; nothing was changed").arg(momentText(from)),
            RunText::tr(
                "This computer may have been suspended. Schedule the update again on a computer that stays awake.")));
    return {};
}

} // namespace howdah
