#pragma once

#include "core/base/error.h"
#include "core/project/file/yaml_value.h"

#include <QStringList>

#include <optional>

namespace howdah::importing {

/// What is wrong with somebody else's files. Where people wrote a file for Howdah's own kind of cluster, the first fault ends the import; of a
/// larger program's files, what cannot be read is left out and told.
class ImportFaults {
public:
    enum class Answer { Stop, LeaveOut };
    explicit ImportFaults(Answer answer) : answer_(answer) {}

    void add(const QString &file, YamlPosition position, const QString &what, const QString &hint = {});
    /// A value that Ansible would have worked out.
    void addExpression(const QString &file, YamlPosition position, const QString &name);

    [[nodiscard]] const std::optional<Error> &error() const { return error_; }
    [[nodiscard]] QStringList notes() const;

private:
    Answer answer_;
    std::optional<Error> error_;
    QStringList notes_;
    QStringList expressions_;
};

/// "a, b, c and 12 more": for errors and titles. A note lists everything that was left out.
[[nodiscard]] QString fewOf(const QStringList &names, qsizetype most = 12);

} // namespace howdah::importing
