#pragma once

#include <QString>

#include <optional>

namespace howdah {

/// A fact that was found, is known to be absent, or could not be read. It has no conversion to bool and no default value, because either
/// would turn "unread" into "absent".
template <typename T> class Observed {
public:
    Observed() = default; ///< absent
    Observed(T value)
        : value_(std::move(value)) {} // NOLINT(google-explicit-constructor): a value is a fact that was found

    [[nodiscard]] static Observed unread(const QString &reason = {})
    {
        Observed fact;
        fact.fault_ = reason;
        return fact;
    }

    /// Null if it is absent or unread. To decide whether something must be created, use lacks().
    [[nodiscard]] const T *found() const { return value_ ? &*value_ : nullptr; }
    [[nodiscard]] T *found() { return value_ ? &*value_ : nullptr; }
    [[nodiscard]] bool isAbsent() const { return !value_ && !fault_; }
    /// Why it could not be read.
    [[nodiscard]] const std::optional<QString> &fault() const { return fault_; }

    /// Whether it is known not to have something. False if it is unread.
    template <typename Test> [[nodiscard]] bool lacks(const Test &has) const
    {
        return value_ ? !has(*value_) : !fault_;
    }

private:
    std::optional<T> value_;
    std::optional<QString> fault_;
};

} // namespace howdah
