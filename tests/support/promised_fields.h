#pragma once

#include <QJsonValue>
#include <QStringList>
#include <QTemporaryDir>

#include <vector>

namespace howdah::test {

/// Holds what is written today against a file of tests/cases/promises/fields. A line there promises a field with its types:
///
///     members[].lag_bytes    number | null
///
/// The samples together must show exactly these types: a `null` that never comes any more surprises a script, too. "absent" is a field
/// that is not always there. The file must name every field of the samples, except those inside the objects of `elsewhere`.
void expectPromised(const QString &file, const std::vector<QJsonValue> &samples, const QStringList &elsewhere = {});

/// words.txt must list exactly these values for the field.
void expectWords(const QString &field, const QStringList &now);

/// The same for an enumeration whose words name() gives: from its first value on, far beyond its last.
template <typename Enum> void expectWords(const QString &field)
{
    QStringList now;
    for (int value = 0; value < 250; ++value)
        now << name(static_cast<Enum>(value));
    expectWords(field, now);
}

/// Lines of a file below tests/cases/promises, without comments and empty ones. None is a failure.
[[nodiscard]] QStringList promisedLines(const QString &file);

/// A private copy of tests/cases/promises/stored/RELEASE. It is XDG_DATA_HOME while this object exists.
class StoredFiles {
public:
    static constexpr auto projectId = "3e5f0f5a-0a4c-4bb0-9a53-5b1c3a4d6e70";

    explicit StoredFiles(const QString &release);
    ~StoredFiles();

    [[nodiscard]] QString path(const QString &name) const { return copy_.filePath(name); }

private:
    QTemporaryDir copy_;
    QByteArray previous_ = qgetenv("XDG_DATA_HOME");
};

} // namespace howdah::test
