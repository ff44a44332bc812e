#pragma once

#include "core/workflow/restore/recover/recovery_picture.h"

namespace howdah {

/// The steps that start etcd and the members. `order` has the members with the data of the cluster `identifier`, the newest first. Pure.
void addStartSteps(const RecoveryLook &look, const std::vector<const MemberFound *> &order, const QString &identifier,
                   RecoveryPicture &picture);

} // namespace howdah
