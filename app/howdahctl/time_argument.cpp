#include "app/howdahctl/time_argument.h"

#include "app/howdahctl/terminal/console.h"
#include "core/base/moment.h"

namespace howdah::ctl {

std::optional<QDateTime> timeOf(const QString &text)
{
    if (text.isEmpty())
        return QDateTime();
    // With its day: one command asks for what is past, another for what is yet to come.
    const std::optional<QDateTime> time = readMoment(text, {});
    if (!time) {
        tell(QStringLiteral("howdahctl: invalid time \"%1\": expected ISO 8601 with a time zone, for example "
                            "2026-05-01T04:00:00+02:00")
                 .arg(text));
        return std::nullopt;
    }
    return time;
}

} // namespace howdah::ctl
