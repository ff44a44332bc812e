#pragma once

#include "core/protection/protection.h"

#include <QObject>

namespace howdah::ui {

class Workspace;

/// The Protection of the window's project: from Monitor's status if there is one, and otherwise from the project.
class ProtectionWatch final : public QObject {
    Q_OBJECT

public:
    explicit ProtectionWatch(const Workspace &workspace);

    [[nodiscard]] const Protection &current() const { return current_; }
    /// It follows the project and Monitor by itself. Call this when the local evidence may have changed.
    void refresh();

Q_SIGNALS:
    void changed();

private:
    const Workspace &workspace_;
    Protection current_;
};

} // namespace howdah::ui
