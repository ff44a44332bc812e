#pragma once

#include "core/project/file/project_reading.h"
#include "core/project/file/reader_text.h"
#include "core/project/file/yaml_value.h"

#include <QMap>
#include <QSet>
#include <QStringList>

#include <functional>
#include <optional>
#include <utility>

namespace howdah {

/// Collects what is not taken as it stands while a document is read.
class ReadFaults {
public:
    /// `keys`: the path of every key outside lists, such as "backup.s3.region".
    ReadFaults(QString fileName, QStringList keys) : fileName_(std::move(fileName)), keys_(std::move(keys)) {}

    /// The path at which an unknown key would be valid, if only its indentation is wrong; "" = none, or several.
    [[nodiscard]] QString properPlaceOf(const QString &path) const;

    void add(Severity severity, const char *rule, const QString &field, YamlPosition position, const QString &what,
             const QString &hint);
    /// In the order of the file.
    [[nodiscard]] std::vector<ReadFault> take();

private:
    QString fileName_;
    QStringList keys_;
    std::vector<std::pair<YamlPosition, ReadFault>> found_;
};

/// Reads one map of a document key by key. A key that is absent leaves its target as it is; a key that nobody asked
/// for is an error (see finish). `path` names the map in messages: "backup.s3", "" for the whole file.
class MapReader {
public:
    MapReader(const YamlValue &value, QString path, ReadFaults &faults);

    void text(const QString &key, QString &into);
    void boolean(const QString &key, bool &into);
    void integer(const QString &key, int &into);
    void integer(const QString &key, qint64 &into);
    /// An integer, or the word "unmanaged" for none.
    void integer(const QString &key, std::optional<int> &into);
    void texts(const QString &key, QStringList &into);
    void textMap(const QString &key, QMap<QString, QString> &into);

    /// True if the key has this value. It then counts as read.
    bool accept(const QString &key, const QString &word);
    void choice(const QString &key, const QStringList &words, const std::function<void(const QString &)> &set);

    void map(const QString &key, const std::function<void(MapReader &)> &read);
    /// A list of maps: `read` is called for each.
    void maps(const QString &key, const std::function<void(MapReader &)> &read);

    /// Complains of keys that nobody asked for. To be called last; map() and maps() do it for their maps.
    void finish();

    void complain(const QString &key, const QString &what, const QString &hint = {});

private:
    /// Whether "" is a valid value, which the hint for a missing value then offers.
    enum class EmptyText { Invalid, Valid };

    const YamlValue *take(const QString &key);
    [[nodiscard]] const YamlValue *takeScalar(const QString &key, const QString &expected,
                                              EmptyText empty = EmptyText::Invalid);
    [[nodiscard]] QString pathOf(const QString &key) const;
    void wrongValue(const QString &where, YamlPosition position, const QString &what, const QString &hint = {});
    void wrongType(const QString &where, const YamlValue &value, const QString &expected,
                   EmptyText empty = EmptyText::Invalid);
    [[nodiscard]] bool isText(const QString &where, const YamlValue &value, const QString &expected,
                              EmptyText empty = EmptyText::Invalid);
    void unknownChoice(const QString &key, const YamlValue &value, const QStringList &known);

    const YamlValue &value_;
    QString path_;
    ReadFaults &faults_;
    QStringList known_;
};

} // namespace howdah
