#pragma once

class QWidget;

namespace howdah::ui {

class Workspace;

/// Disables the editor of a setting that a running cluster cannot change. It is enabled again while a comparison has a blocker, because
/// the remedy may be to correct this setting.
void fixOnceDeployed(QWidget &editor, Workspace &workspace);

} // namespace howdah::ui
