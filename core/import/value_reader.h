#pragma once

#include "core/import/ansible/host_variables.h"
#include "core/import/import_faults.h"

#include <QMap>

namespace howdah::importing {

/// A value that has been read, and is still reported as not imported (key_ledger.h) until it is marked.
struct ForeignText {
    QString text;
    std::vector<std::shared_ptr<bool>> marks{}; ///< its own, and those of the variables that it refers to

    void mark() const;
    /// Marks the value and returns it.
    [[nodiscard]] QString take() const;
    /// Marking this value marks `other` too.
    void add(const ForeignText &other) { marks.insert(marks.end(), other.marks.begin(), other.marks.end()); }
};
using ForeignOptions = QMap<QString, ForeignText>;

/// The words that Patroni's parse_bool() and Ansible's bool filter agree on, in any case: true, yes, on, 1 and their opposites.
[[nodiscard]] std::optional<bool> booleanOf(const QString &word);

/// Reads the values of somebody else's file by name: the variables of a host, or the entries of a map. References to variables are replaced.
/// What is absent or empty is nullopt, what is of another form a fault. A successful read marks the value as imported; use peek() or
/// withoutMarking() for a value that may not reach the project.
class ValueReader {
public:
    struct Found {
        const YamlValue *value = nullptr;
        QString file;
    };

    ValueReader(const VariableView &variables, ImportFaults &faults);
    ValueReader(const YamlValue &map, const QString &file, const QString &path, ImportFaults &faults,
                const VariableView *variables = nullptr);

    [[nodiscard]] ValueReader withoutMarking() const;
    void mark(const QString &name) const;

    /// `called`: by which name a note speaks of it, where "postgresql_parameters.value" says nothing.
    [[nodiscard]] std::optional<ForeignText> peek(const QString &name, const QString &called = {}) const;
    [[nodiscard]] std::vector<ForeignText> peekAll(const QString &name) const; ///< as texts()
    [[nodiscard]] ForeignOptions options() const; ///< of a map: its entries, with names in lower case

    /// For a setting that Howdah has no key for: marks it if its value is what Howdah uses anyway, and returns whether it is.
    bool accept(const QString &name, const QStringList &values) const;
    bool acceptFlag(const QString &name, bool value) const;

    [[nodiscard]] std::optional<QString> text(const QString &name) const;
    [[nodiscard]] std::optional<bool> flag(const QString &name) const;
    [[nodiscard]] std::optional<qint64> number(const QString &name) const;
    void port(const QString &name, int &into) const; ///< stays as it is where there is none
    void number(const QString &name, int &into) const;

    /// A list of texts, or one text.
    [[nodiscard]] QStringList texts(const QString &name) const;
    [[nodiscard]] std::optional<ValueReader> map(const QString &name) const;
    /// The maps of a list.
    [[nodiscard]] std::vector<ValueReader> maps(const QString &name) const;
    /// The same of a list that may also hold texts.
    [[nodiscard]] std::vector<ValueReader> mapsAmong(const QString &name) const;

    /// The text with its references replaced; nullopt if that is not possible.
    [[nodiscard]] std::optional<QString> resolved(const YamlValue &value,
                                                  std::vector<const YamlValue *> *used = nullptr) const;

    [[nodiscard]] Found find(const QString &name) const;
    [[nodiscard]] const std::vector<YamlEntry> &entries() const { return map_->entries; } ///< of a map
    [[nodiscard]] const QString &file() const { return file_; }                           ///< of a map
    [[nodiscard]] YamlPosition position() const { return map_ == nullptr ? YamlPosition() : map_->position; }

    void refuse(const Found &found, const QString &what, const QString &hint = {}) const;

private:
    const VariableView *variables_; ///< for references; without a map also what is read
    const YamlValue *map_ = nullptr;
    QString file_;
    QString path_;
    ImportFaults *faults_;
    bool marks_ = true;

    [[nodiscard]] std::optional<ForeignText> plain(const Found &found, const QString &called) const;
    [[nodiscard]] ValueReader below(const YamlValue &map, const QString &file, const QString &name) const;
    void markIfEmpty(const Found &found) const;
};

} // namespace howdah::importing
