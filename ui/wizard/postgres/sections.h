#pragma once

#include "ui/document/field_bindings.h"
#include "ui/document/workspace.h"
#include "ui/widgets/forms/form_page.h"

namespace howdah::ui {

/// The fields of the PostgreSQL page, in groups; they live as long as the page.

void addVersionFields(Form *form, Workspace &workspace, FieldBindings &bindings);
void addDataDirectoryField(Form *form, Workspace &workspace, FieldBindings &bindings);
void addClientNetworksField(Form *form, Workspace &workspace, FieldBindings &bindings);
void addSynchronousModeField(Form *form, FieldBindings &bindings);
void addFailoverPresetField(Form *form, FormPage &page, FieldBindings &bindings);
void addExtensionFields(Form *form, FormPage &page, FieldBindings &bindings);

void addInitializationFields(Form *form, FieldBindings &bindings);
void addFailoverFields(Form *form, FieldBindings &bindings);
void addPackageFields(Form *form, ProjectDocument &document, FieldBindings &bindings);
void addSystemFields(Form *form, FieldBindings &bindings);

} // namespace howdah::ui
