#pragma once

#include "core/plan/plan.h"

namespace howdah::test {

/// A plan as its golden stores it. Scripts are named, without their text or size. A step that resembles one with its name, in `base` or
/// earlier in the plan, is written as its differences from that step.
[[nodiscard]] QString goldenTextOf(const Plan &plan, const Plan &base = {});

/// Compares goldenTextOf() with tests/golden/plan/NAME.txt. The golden `baseName` must store `base`.
void expectGoldenPlan(const QString &name, const Plan &plan, const QString &baseName = {}, const Plan &base = {});

} // namespace howdah::test
