#pragma once

#include "core/plan/context.h"
#include "core/plan/recipes/unread_settings.h"

namespace howdah {

/// After the reload of a running Patroni: until new passwords, addresses and LDAP options are in effect.
void awaitPatroniReload(const PlanContext &context, StepBuilder &step);

/// Behind the reload of a Patroni that runs and gets a new certificate, or may have got one in a run that was cut: until its port shows it.
void awaitShownCertificate(const PlanContext &context, const Host &host, const UnreadSettings &settings,
                           StepBuilder &step);

} // namespace howdah
