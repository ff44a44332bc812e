#pragma once

#include <QEvent>
#include <QString>

#include <vector>

class QPushButton;
class QWidget;

/// Messages of core name `howdahctl` commands. In the desktop app, each command that has a counterpart becomes its name and a button.

namespace howdah::ui {

struct Task {
    QString command;   ///< with the option that selects the task: "recover", "renew --authority"
    QString title;     ///< translated: "Recover"
    QString subject{}; ///< a host, a slot or a secret; "" = none
    bool operator==(const Task &) const = default;
};

/// In the order of the text, each once.
[[nodiscard]] std::vector<Task> tasksIn(const QString &text);
/// "Run howdahctl reinit PROJECT pg2." becomes "Run “Reinitialize” (pg2).".
[[nodiscard]] QString withTaskNames(const QString &text);

/// Is posted to the main window.
class TaskEvent final : public QEvent {
public:
    explicit TaskEvent(Task wanted) : QEvent(registeredType()), task(std::move(wanted)) {}
    [[nodiscard]] static Type registeredType();

    const Task task;
};

/// Closes the dialog that `from` is in, if any, and asks its main window to open the task.
void requestTask(QWidget &from, const Task &task);
/// Makes `button` request the task.
void offerTask(QPushButton &button, const Task &task);

} // namespace howdah::ui
