#pragma once

namespace howdah::ui {

class FormPage;
class Workspace;

/// Adds a card with a closed fold that shows backup.source and opens CloneDialog. It is not an advanced topic, because a project without
/// backups hides those.
void addCloneFold(FormPage &page, Workspace &workspace);

} // namespace howdah::ui
