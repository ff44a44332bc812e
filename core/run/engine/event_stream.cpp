#include "core/run/engine/event_stream.h"

#include "core/base/redacted.h"

#include <QDateTime>

namespace howdah {

Error EventStream::redacted(const Error &error) const
{
    return howdah::redacted(error, redactor_);
}

void EventStream::hand(RunEvent event)
{
    if (!sink_)
        return;
    const std::lock_guard lock(mutex_);
    // Stamped under the lock, so that the times of the stream never run backwards because of us.
    event.time = QDateTime::currentMSecsSinceEpoch();
    sink_(event);
}

} // namespace howdah
