#pragma once

#include <QStringList>

class QMimeData;

namespace howdah::ui {

class SecretVault;

/// The one project file that was dropped; "" = something else.
[[nodiscard]] QString droppedProject(const QMimeData *data);
/// Where secrets are kept, in words; `store` is the store's name.
[[nodiscard]] QString secretsLine(const QString &store);
/// The line below that: how it stands with them.
[[nodiscard]] QString secretsNote(const SecretVault &vault);
/// What goes on, by the titles of operations; "" = nothing.
[[nodiscard]] QString workLine(const QStringList &titles);

} // namespace howdah::ui
