#pragma once

#include "ui/document/field_bindings.h"
#include "ui/document/workspace.h"
#include "ui/widgets/forms/form_page.h"

namespace howdah::ui {

/// The card with the pooler's checkbox and the virtual IP.
void addEndpointFields(Form *form, Workspace &workspace, FieldBindings &bindings);
/// Their advanced topics, which are listed only while the feature is on.
void addEndpointTopics(FormPage &page, FieldBindings &bindings);

/// Why the project's virtual IP cannot work on its load balancers, as far as they were checked.
[[nodiscard]] std::optional<FieldMessage> cloudMessage(const Workspace &workspace);

} // namespace howdah::ui
