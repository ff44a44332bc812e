#pragma once

#include "core/project/project.h"

#include <algorithm>
#include <functional>
#include <variant>

namespace howdah {

struct Field;

/// The keys of one map, in the order in which they are read and written.
using Fields = std::vector<Field>;

/// A key of the project file, and the place of its value in one Project. Its default is what a new struct has there.
struct Field {
    struct Bounded {
        int *value;
        int minimum;
        int maximum;
    };
    struct Choice {
        QStringList words;
        std::function<QString()> get; ///< "" if the key has no default and is not set
        std::function<void(const QString &)> set;
        bool setsDefaults = false; ///< `set` changes the keys that follow
    };
    /// A list of maps.
    struct Items {
        std::function<std::vector<Fields>()> all;
        std::function<Fields()> append;
    };

    const char *key;
    /// An absent optional is written as "unmanaged".
    std::variant<QString *, bool *, int *, qint64 *, std::optional<int> *, QStringList *, QMap<QString, QString> *,
                 std::set<Role> *, Bounded, Choice, Fields, Items>
        value;
    bool isAlwaysWritten = false;
    bool acceptsAuto = false; ///< the word "auto" is read as if the key were omitted
};

template <typename Enum> Field::Choice oneOf(Enum &value, const std::vector<std::pair<const char *, Enum>> &words)
{
    QStringList known;
    std::vector<Enum> meanings;
    for (const auto &[word, meaning] : words) {
        known << QLatin1String(word);
        meanings.push_back(meaning);
    }
    return {known, [=, &value] { return known.value(std::ranges::find(meanings, value) - meanings.begin()); },
            [=, &value](const QString &word) { value = meanings.at(static_cast<std::size_t>(known.indexOf(word))); }};
}

/// The whole file. `format` is the value of its first key. The result refers to both arguments.
[[nodiscard]] Fields projectFields(Project &project, int &format);

} // namespace howdah
