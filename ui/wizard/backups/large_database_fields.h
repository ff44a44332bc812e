#pragma once

namespace howdah::ui {

class FieldBindings;
class FormPage;

/// Backups from a replica, and further options of pgBackRest.
void addLargeDatabaseFields(FormPage &page, FieldBindings &bindings);

} // namespace howdah::ui
