#pragma once

#include "ui/document/workspace.h"

class QComboBox;

namespace howdah::ui {

class Form;

/// Which host stores a repository, and on which disk.
class BackupHostFields final : public QObject {
    Q_OBJECT

public:
    /// `number`: of the repository.
    BackupHostFields(Workspace &workspace, Form *form, int number, QObject *parent);

    /// For the edit that changes the type: proposes a host, or takes the role from one that no longer needs it.
    void applyType(Project &project) const;
    /// Call it after every change of the project.
    void follow();

private:
    [[nodiscard]] ClusterFacts knownFacts() const;
    void releaseHost(Project &project, const QString &host) const;
    void chooseHost();
    void chooseDisk();
    void listDisks(const Host *host);

    Workspace &workspace_;
    Form *const form_;
    const int number_;
    QComboBox *const host_;
    QComboBox *const disk_;
};

} // namespace howdah::ui
