#include "core/remote/ssh/refused_logins.h"

#include "core/base/task_table.h"
#include "core/remote/remote_text.h"

#include <algorithm>

namespace howdah::ssh {

namespace {

QString loginKey(const HostAddress &address)
{
    return QStringList{address.address, QString::number(address.port), address.user, address.keyFile, address.jumpHost}
        .join(u'\n');
}

} // namespace

bool needsPerson(const Error &error)
{
    return error.code == ErrorCode::loginRefused || error.kind == ErrorKind::HostKey;
}

void RefusedLogins::note(const HostAddress &address, const Error &error, bool wasAsked)
{
    if (error.kind != ErrorKind::Auth && error.kind != ErrorKind::HostKey)
        return;
    constexpr std::chrono::seconds longest = std::chrono::minutes(5);
    const std::scoped_lock lock(mutex_);
    Refusal &refusal = refusals_[loginKey(address)];
    refusal.error = error;
    refusal.pause = refusal.reset.hasExpired() ? std::chrono::seconds(2) : std::min(2 * refusal.pause, longest);
    refusal.until = wasAsked ? QDeadlineTimer(QDeadlineTimer::Forever) : QDeadlineTimer(refusal.pause);
    refusal.reset = QDeadlineTimer(2 * longest);
}

void RefusedLogins::forget(const HostAddress &address)
{
    const std::scoped_lock lock(mutex_);
    refusals_.remove(loginKey(address));
}

std::optional<Error> RefusedLogins::pending(const HostAddress &address, bool skipsPause) const
{
    const std::scoped_lock lock(mutex_);
    Refusal refusal = refusals_.value(loginKey(address));
    if (refusal.until.hasExpired() || (skipsPause && !refusal.until.isForever()))
        return std::nullopt;
    if (!skipsPause)
        refusal.error.hint = joinAdvice(
            {refusal.error.hint,
             advise(RemoteText::tr(
                        "To keep the account from being locked, automatic attempts are suspended. To try now, run %1."),
                    {taskCommand(TaskId::Ping, "PROJECT")})});
    return refusal.error;
}

} // namespace howdah::ssh
