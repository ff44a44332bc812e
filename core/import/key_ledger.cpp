#include "core/import/key_ledger.h"

#include "core/import/import_text.h"
#include "core/project/near_words.h"

#include <QHash>
#include <QRegularExpression>

#include <algorithm>

namespace howdah::importing {

namespace {

constexpr qsizetype keysPerNote = 8;
constexpr qsizetype longestPath = 200;

bool isLeaf(const YamlValue &value)
{
    return value.items.empty() && value.entries.empty();
}

bool isMarked(const YamlValue &value)
{
    return value.wasRead && *value.wasRead;
}

void addMarks(YamlValue &value)
{
    if (isLeaf(value))
        value.wasRead = std::make_shared<bool>(false);
    for (YamlValue &item : value.items)
        addMarks(item);
    for (YamlEntry &entry : value.entries)
        addMarks(entry.value);
}

/// Without a space after the colon, "password:text" is a single key.
QString printableKey(const QString &key)
{
    static const QRegularExpression separator(QStringLiteral("[:=\\s]"));
    const qsizetype end = key.indexOf(separator);
    return end > 0 && soundsSecret(key.left(end)) ? key.left(end) : key;
}

/// An item of a list is identified by its name if it has one, otherwise by its number.
QString itemLabel(const YamlValue &item, std::size_t index)
{
    for (const char *key : {"option", "name", "slot", "ext", "schema"}) {
        const YamlValue *name = item.find(QLatin1String(key));
        if (name != nullptr && !name->text.isEmpty() && name->tag.isEmpty())
            return name->text;
    }
    return QString::number(index + 1);
}

void collectUnmarked(const YamlValue &value, QString path, int line, QStringList &keys)
{
    if (path.size() > longestPath)
        path = QStringLiteral("…") + path.right(longestPath);
    if (isLeaf(value) && !isMarked(value) && !path.isEmpty())
        keys << ImportText::tr("%1 (line %2)").arg(path, QString::number(line));
    for (std::size_t i = 0; i < value.items.size(); ++i) {
        const YamlValue &item = value.items[i];
        collectUnmarked(item, QStringLiteral("%1[%2]").arg(path, itemLabel(item, i)), item.position.line, keys);
    }
    const QString prefix = path.isEmpty() ? path : path + QLatin1Char('.');
    for (const YamlEntry &entry : value.entries)
        collectUnmarked(entry.value, prefix + printableKey(entry.key), entry.position.line, keys);
}

} // namespace

void KeyLedger::track(const QString &file, YamlValue &value, const QString &path)
{
    addMarks(value);
    tracked_.push_back({file, printableKey(path), value});
}

QStringList KeyLedger::notes() const
{
    QStringList files;
    QHash<QString, QStringList> keys;
    for (const Tracked &tracked : tracked_) {
        if (!keys.contains(tracked.file))
            files << tracked.file;
        collectUnmarked(tracked.value, tracked.path, tracked.value.position.line, keys[tracked.file]);
    }
    QStringList notes;
    for (const QString &file : files) {
        QStringList &unmarked = keys[file];
        unmarked.removeDuplicates();
        for (qsizetype at = 0; at < unmarked.size(); at += keysPerNote)
            notes << ImportText::tr("Not imported from %1: %2.")
                         .arg(file, unmarked.mid(at, keysPerNote).join(QStringLiteral(", ")));
    }
    return notes;
}

void markImported(const YamlValue &value)
{
    if (value.wasRead)
        *value.wasRead = true;
    for (const YamlValue &item : value.items)
        markImported(item);
    for (const YamlEntry &entry : value.entries)
        markImported(entry.value);
}

void markRepeated(const YamlValue &original, const YamlValue &copy)
{
    if (isLeaf(copy) && isMarked(original) && original.kind == copy.kind && original.text == copy.text)
        markImported(copy);
    for (std::size_t i = 0; i < std::min(original.items.size(), copy.items.size()); ++i)
        markRepeated(original.items[i], copy.items[i]);
    QHash<QString, const YamlValue *> originals;
    for (const YamlEntry &entry : original.entries)
        originals.insert(entry.key, &entry.value);
    for (const YamlEntry &entry : copy.entries) {
        if (const YamlValue *same = originals.value(entry.key))
            markRepeated(*same, entry.value);
    }
}

void moveToLine(YamlValue &value, int line)
{
    value.position.line = line;
    for (YamlValue &item : value.items)
        moveToLine(item, line);
    for (YamlEntry &entry : value.entries) {
        entry.position.line = line;
        moveToLine(entry.value, line);
    }
}

} // namespace howdah::importing
