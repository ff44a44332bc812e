#pragma once

#include "core/base/error.h"
#include "core/facts/facts.h"
#include "core/project/project.h"

#include <QObject>

#include <optional>

class QComboBox;
class QFormLayout;

namespace howdah::ui {

/// The rows of a form in which a blank disk of the new host is selected for each mount point. Disks that hold data are not offered:
/// erasing one requires the confirmation on the Disks page.
class NewHostDisks final : public QObject {
    Q_OBJECT

public:
    /// The rows are appended to `form`, and enabled by offer().
    NewHostDisks(const QStringList &mountPoints, QFormLayout &form, QObject *parent);

    /// Hides the rows for a host that needs no disks, and forgets what was offered.
    void reset(bool needed);
    /// `facts` includes the new host's. Returns an error if the host has too few blank disks.
    [[nodiscard]] std::optional<Error> offer(const Project &project, const Host &host, const ClusterFacts &facts);
    /// By mount point. Lacks the mount points that have no disk yet.
    [[nodiscard]] QMap<QString, QString> devices() const;

Q_SIGNALS:
    void changed();

private:
    void deselectDuplicates(const QComboBox *kept);

    QFormLayout &form_;
    QMap<QString, QComboBox *> boxes_;
};

} // namespace howdah::ui
