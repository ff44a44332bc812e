#pragma once

#include "ui/document/field_bindings.h"
#include "ui/document/workspace.h"
#include "ui/widgets/forms/form.h"

namespace howdah::ui {

void addLdapFields(Form *form, Workspace &workspace, FieldBindings &bindings);

} // namespace howdah::ui
