#pragma once

namespace howdah::ui {

class FieldBindings;
class FormPage;

/// Adds the keys of backup.test to the advanced settings of the Backups page.
void addRestoreTestFields(FormPage &page, FieldBindings &bindings);

} // namespace howdah::ui
