#pragma once

#include "core/plan/plan.h"

namespace howdah::test {

enum class NewFiles { Whole, LineCount };

/// A plan as text to be read: every step with what it needs, changes and runs.
[[nodiscard]] QString textOf(const Plan &plan, NewFiles newFiles = NewFiles::LineCount);

/// What a step of the plan changes, in one line; a step that is not there fails the test.
[[nodiscard]] QString summariesOf(const Plan &plan, const QString &id);

/// Compares with tests/golden/<name>; HOWDAH_UPDATE_GOLDENS=1 writes it anew.
void expectGolden(const QString &name, const QString &actual);

} // namespace howdah::test
