#pragma once

#include "ui/document/project_document.h"

#include <QWidget>

class QLineEdit;

namespace howdah::ui {

class Form;

/// The field with a button that selects a private key file.
[[nodiscard]] QWidget *withKeyBrowser(QLineEdit *line);
/// Empty for 0, which means the default port.
[[nodiscard]] QString sshPortText(int port);

/// The SSH settings that one host overrides, its cluster address, and whether it can be the leader. An empty field uses the setting
/// for all hosts. Edits apply at once.
class SshForm final : public QWidget {
    Q_OBJECT

public:
    SshForm(ProjectDocument &document, int row, QWidget *parent = nullptr);

    /// Hints name its fields before one was opened.
    static void labelFields();

private:
    QLineEdit *addLine(const QString &field, const QString &label, const std::function<QString(const Project &)> &value,
                       const std::function<void(Project &, const QString &)> &change);
    void follow();
    [[nodiscard]] const SshAccess &access(const Project &project) const;
    [[nodiscard]] SshAccess &access(Project &project) const;
    [[nodiscard]] QString placeholder(const QString &field) const;

    struct Line {
        QString field;
        QLineEdit *editor = nullptr;
        std::function<QString(const Project &)> value;
    };

    ProjectDocument &document_;
    int row_;
    Form *form_;
    std::vector<Line> lines_;
};

} // namespace howdah::ui
