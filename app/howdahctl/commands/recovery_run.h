#pragma once

#include "app/howdahctl/session.h"

#include "core/recovery/recovery_picture.h"

namespace howdah::ctl {

/// Lays out what would be done, asks for an agreement, and does it. `found`: the hosts that the picture was made of; `task`: what is told to
/// another Howdah that wants them meanwhile. Returns the exit code: 6 where nobody agreed.
int carryOut(Session &session, const Survey &found, const RecoveryPicture &picture, const QString &confirm,
             const QString &task);

} // namespace howdah::ctl
