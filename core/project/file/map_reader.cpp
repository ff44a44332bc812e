#include "core/project/file/map_reader.h"

#include "core/project/file/yaml_parser.h"
#include "core/project/near_words.h"

#include <algorithm>

namespace howdah {

namespace {

QString found(const YamlValue &value)
{
    switch (value.kind) {
    case YamlValue::Kind::Null: return ReaderText::tr("nothing");
    case YamlValue::Kind::Text:
        return QStringLiteral("\"%1\"").arg(value.text.size() > 40 ? value.text.left(40) + QStringLiteral("…")
                                                                   : value.text);
    case YamlValue::Kind::List: return ReaderText::tr("a list");
    case YamlValue::Kind::Map: return ReaderText::tr("a map");
    }
    return {};
}

QString secretText(const QString &where)
{
    return ReaderText::tr("\"%1\" is a secret and must not be stored in the project file").arg(where);
}

QString secretHint()
{
    return ReaderText::tr("Remove the line. Secrets are stored in the keychain or in the file specified with "
                          "--secrets. If others have seen this file, change the secret.");
}

} // namespace

QString ReadFaults::properPlaceOf(const QString &path) const
{
    const QString parent = path.section(u'.', 0, -2);
    const QString key = path.section(u'.', -1);
    QStringList found;
    for (const QString &known : keys_) {
        const QString knownParent = known.section(u'.', 0, -2);
        const bool isOneLevelAway =
            knownParent.section(u'.', 0, -2) == parent || parent.section(u'.', 0, -2) == knownParent;
        if (isOneLevelAway && known.section(u'.', -1) == key)
            found << known;
    }
    return found.size() == 1 ? found.first() : QString();
}

void ReadFaults::add(Severity severity, const char *rule, const QString &field, YamlPosition position,
                     const QString &what, const QString &hint)
{
    const QString inLine = ReaderText::tr("line %1: %2").arg(QString::number(position.line), what);
    found_.emplace_back(position, ReadFault{Finding{severity, QLatin1String(rule), field, inLine, hint},
                                            errorAt(fileName_, position, what, hint)});
}

std::vector<ReadFault> ReadFaults::take()
{
    std::stable_sort(found_.begin(), found_.end(), [](const auto &a, const auto &b) { return a.first < b.first; });
    std::vector<ReadFault> faults;
    for (auto &[position, fault] : found_)
        faults.push_back(std::move(fault));
    found_.clear();
    return faults;
}

MapReader::MapReader(const YamlValue &value, QString path, ReadFaults &faults)
    : value_(value), path_(std::move(path)), faults_(faults)
{}

void MapReader::text(const QString &key, QString &into)
{
    if (const YamlValue *value = takeScalar(key, ReaderText::tr("a string"), EmptyText::Valid))
        into = value->text;
}

void MapReader::boolean(const QString &key, bool &into)
{
    const QString expected = ReaderText::tr("true or false");
    const YamlValue *value = takeScalar(key, expected);
    if (value == nullptr)
        return;
    if (const QString word = booleanWord(value->text); !word.isEmpty())
        into = word == u"true";
    else
        wrongType(pathOf(key), *value, expected);
}

void MapReader::integer(const QString &key, int &into)
{
    qint64 wide = into;
    integer(key, wide);
    if (wide < std::numeric_limits<int>::min() || wide > std::numeric_limits<int>::max())
        complain(key, ReaderText::tr("\"%1\" is out of range: %2").arg(pathOf(key)).arg(wide));
    else
        into = static_cast<int>(wide);
}

void MapReader::integer(const QString &key, qint64 &into)
{
    const QString expected = ReaderText::tr("an integer");
    const YamlValue *value = takeScalar(key, expected);
    if (value == nullptr)
        return;
    bool ok = false;
    const qint64 number = value->text.toLongLong(&ok, 10);
    if (ok)
        into = number;
    else
        wrongType(pathOf(key), *value, expected);
}

void MapReader::integer(const QString &key, std::optional<int> &into)
{
    const QString expected = ReaderText::tr("an integer or unmanaged");
    const YamlValue *value = takeScalar(key, expected);
    if (value == nullptr)
        return;
    bool ok = false;
    const int number = value->text.toInt(&ok, 10);
    if (ok)
        into = number;
    else if (value->text == QLatin1String("unmanaged"))
        into.reset();
    else
        wrongType(pathOf(key), *value, expected);
}

void MapReader::texts(const QString &key, QStringList &into)
{
    const YamlValue *value = take(key);
    if (value == nullptr || value->kind == YamlValue::Kind::Null)
        return;
    if (value->kind != YamlValue::Kind::List) {
        wrongType(pathOf(key), *value, ReaderText::tr("a list"));
        return;
    }
    into.clear();
    for (const YamlValue &item : value->items) {
        if (isText(QStringLiteral("%1[%2]").arg(pathOf(key)).arg(into.size()), item, ReaderText::tr("a string"),
                   EmptyText::Valid))
            into.append(item.text);
    }
}

void MapReader::textMap(const QString &key, QMap<QString, QString> &into)
{
    const YamlValue *value = take(key);
    if (value == nullptr || value->kind == YamlValue::Kind::Null)
        return;
    if (value->kind != YamlValue::Kind::Map) {
        wrongType(pathOf(key), *value, ReaderText::tr("a map"));
        return;
    }
    into.clear();
    for (const YamlEntry &entry : value->entries) {
        if (isText(pathOf(key) + QLatin1Char('.') + entry.key, entry.value, ReaderText::tr("a string"),
                   EmptyText::Valid))
            into.insert(entry.key, entry.value.text);
    }
}

void MapReader::map(const QString &key, const std::function<void(MapReader &)> &read)
{
    const YamlValue *value = take(key);
    if (value == nullptr || value->kind == YamlValue::Kind::Null)
        return;
    if (value->kind != YamlValue::Kind::Map) {
        wrongType(pathOf(key), *value, ReaderText::tr("a map"));
        return;
    }
    MapReader inner(*value, pathOf(key), faults_);
    read(inner);
    inner.finish();
}

void MapReader::maps(const QString &key, const std::function<void(MapReader &)> &read)
{
    const YamlValue *value = take(key);
    if (value == nullptr || value->kind == YamlValue::Kind::Null)
        return;
    if (value->kind != YamlValue::Kind::List) {
        wrongType(pathOf(key), *value, ReaderText::tr("a list of maps"));
        return;
    }
    int index = 0;
    for (const YamlValue &item : value->items) {
        const QString where = QStringLiteral("%1[%2]").arg(pathOf(key)).arg(index++);
        if (item.kind != YamlValue::Kind::Map) {
            wrongType(where, item, ReaderText::tr("a map"));
            continue;
        }
        MapReader inner(item, where, faults_);
        read(inner);
        inner.finish();
    }
}

bool MapReader::accept(const QString &key, const QString &word)
{
    const YamlValue *value = value_.find(key);
    return value != nullptr && value->text == word && take(key) != nullptr;
}

void MapReader::choice(const QString &key, const QStringList &words, const std::function<void(const QString &)> &set)
{
    const YamlValue *value = takeScalar(key, ReaderText::tr("one of %1").arg(words.join(QStringLiteral(", "))));
    if (value != nullptr && words.contains(value->text))
        set(value->text);
    else if (value != nullptr && words.contains(booleanWord(value->text)))
        set(booleanWord(value->text));
    else if (value != nullptr)
        unknownChoice(key, *value, words);
}

void MapReader::finish()
{
    for (const YamlEntry &entry : value_.entries) {
        if (known_.contains(entry.key))
            continue;
        const QString where = pathOf(entry.key);
        if (soundsSecret(entry.key)) {
            faults_.add(Severity::Problem, unknownKeyRule, where, entry.position, secretText(where), secretHint());
            continue;
        }
        QString hint = ReaderText::tr("Valid keys here: %1.").arg(known_.join(QStringLiteral(", ")));
        if (const QString near = nearestWord(entry.key, known_); !near.isEmpty())
            hint = ReaderText::tr("Did you mean \"%1\"?").arg(near);
        else if (const QString place = faults_.properPlaceOf(where); !place.isEmpty())
            hint = ReaderText::tr("Did you mean \"%1\"? Check the indentation of the line.").arg(place);
        faults_.add(Severity::Problem, unknownKeyRule, where, entry.position,
                    ReaderText::tr("unknown key \"%1\"").arg(where), hint);
    }
}

void MapReader::complain(const QString &key, const QString &what, const QString &hint)
{
    const YamlValue *value = value_.find(key);
    wrongValue(pathOf(key), value == nullptr ? value_.position : value->position, what, hint);
}

const YamlValue *MapReader::take(const QString &key)
{
    known_.append(key);
    const YamlValue *value = value_.find(key);
    if (value != nullptr && !value->tag.isEmpty() && value->kind != YamlValue::Kind::Text) {
        wrongValue(pathOf(key), value->position,
                   ReaderText::tr("\"%1\" has the YAML tag %2").arg(pathOf(key), value->tag),
                   ReaderText::tr("YAML tags are not supported; remove the tag."));
        return nullptr;
    }
    return value;
}

// An empty value is not "": whether it means "none" or "as usual" is for the writer of the file to say.
const YamlValue *MapReader::takeScalar(const QString &key, const QString &expected, EmptyText empty)
{
    const YamlValue *value = take(key);
    return value != nullptr && isText(pathOf(key), *value, expected, empty) ? value : nullptr;
}

QString MapReader::pathOf(const QString &key) const
{
    return path_.isEmpty() ? key : path_ + QLatin1Char('.') + key;
}

void MapReader::wrongValue(const QString &where, YamlPosition position, const QString &what, const QString &hint)
{
    faults_.add(Severity::Problem, wrongValueRule, where, position, what, hint);
}

void MapReader::wrongType(const QString &where, const YamlValue &value, const QString &expected, EmptyText empty)
{
    QString hint;
    if (value.kind == YamlValue::Kind::Null)
        hint = empty == EmptyText::Valid
                   ? ReaderText::tr("Remove the line to use the default, or write \"\" for an empty value.")
                   : ReaderText::tr("Specify a value, or remove the line to use the default.");
    wrongValue(where, value.position, ReaderText::tr("\"%1\" must be %2; found %3").arg(where, expected, found(value)),
               hint);
}

bool MapReader::isText(const QString &where, const YamlValue &value, const QString &expected, EmptyText empty)
{
    if (value.kind != YamlValue::Kind::Text) {
        wrongType(where, value, expected, empty);
        return false;
    }
    if (!value.tag.isEmpty()) {
        wrongValue(where, value.position, ReaderText::tr("\"%1\" has the YAML tag %2").arg(where, value.tag),
                   ReaderText::tr("YAML tags are not supported; remove the tag."));
        return false;
    }
    if (value.text.contains(QLatin1String("PRIVATE KEY-----"))) {
        wrongValue(where, value.position, secretText(where),
                   ReaderText::tr("Specify the path of the private key file instead."));
        return false;
    }
    if (value.isPlain && !value.text.isEmpty() && QStringLiteral("“”„‘’‚«»‹›").contains(value.text.front()))
        faults_.add(Severity::Warning, "typographic-quotes", where, value.position,
                    ReaderText::tr("\"%1\" begins with a typographic quote (%2), which is read as part of the value")
                        .arg(where, value.text.left(1)),
                    ReaderText::tr("Replace the quotes with straight ones (\"), or remove them."));
    return true;
}

void MapReader::unknownChoice(const QString &key, const YamlValue &value, const QStringList &known)
{
    const QString near = nearestWord(value.text, known);
    wrongValue(pathOf(key), value.position,
               ReaderText::tr("\"%1\" must be one of %2; found %3")
                   .arg(pathOf(key), known.join(QStringLiteral(", ")), found(value)),
               near.isEmpty() ? QString() : ReaderText::tr("Did you mean \"%1\"?").arg(near));
}

} // namespace howdah
