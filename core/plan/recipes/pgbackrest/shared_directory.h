#pragma once

#include "core/plan/context.h"
#include "core/plan/plan_builder.h"
#include "core/project/repositories.h"

namespace howdah {

/// Verifies that the members share each repository of type posix that one of them does not use yet, and then creates its directory.
/// <writer>/marker, <member>/see-marker and <writer>/shared-directory; those of the second repository end with "-repo2".
void planSharedDirectories(const PlanContext &context, PlanBuilder &plan);

/// The steps that must finish before this member is configured with a directory that is new to it. Without a member, those that must finish
/// before a stanza is created.
[[nodiscard]] QStringList sharedDirectorySteps(const PlanContext &context, const Host *member = nullptr);

/// Corrects the owner and mode of a posix repository. Only a single member creates it here: on others, a mount may be missing.
void addRepositoryDirectory(const PlanContext &context, const Host &host, const Repository &repository,
                            StepBuilder &step);

} // namespace howdah
