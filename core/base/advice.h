#pragma once

#include <QString>

#include <concepts>
#include <initializer_list>
#include <type_traits>
#include <utility>
#include <vector>

namespace howdah {

enum class TaskId : int; // core/base/task_table.h

/// A task that a text proposes.
struct NextTask {
    TaskId id{};
    QString subject; ///< a host, a slot or a secret; may be empty
    QString command; ///< the `howdahctl` command line, exactly as it appears in the text
    bool operator==(const NextTask &) const = default;
};

/// A text that says what to do next, with the tasks that it names. A terminal prints the text. The desktop app replaces each
/// command with the task's title, and offers a button. The operations of QString drop the tasks, so combine texts with advise().
class Advice : public QString {
public:
    Advice() = default;
    template <typename Text, typename = std::enable_if_t<
                                 std::convertible_to<Text, QString> && !std::same_as<std::decay_t<Text>, Advice>>>
    Advice(Text &&text) : QString(std::forward<Text>(text))
    {}

    std::vector<NextTask> tasks;
};

/// Replaces %1, %2, … in `format` with `parts` in one pass, and collects their tasks.
[[nodiscard]] Advice advise(const QString &format, std::initializer_list<Advice> parts);

} // namespace howdah
