#include "core/import/value_reader.h"

#include "core/import/ansible/references.h"
#include "core/import/import_text.h"
#include "core/import/key_ledger.h"

#include <QRegularExpression>

namespace howdah::importing {

void ForeignText::mark() const
{
    for (const std::shared_ptr<bool> &one : marks) {
        if (one)
            *one = true;
    }
}

QString ForeignText::take() const
{
    mark();
    return text;
}

std::optional<bool> booleanOf(const QString &word)
{
    static const QStringList yes{QStringLiteral("true"), QStringLiteral("yes"), QStringLiteral("on"),
                                 QStringLiteral("1")};
    static const QStringList no{QStringLiteral("false"), QStringLiteral("no"), QStringLiteral("off"),
                                QStringLiteral("0")};
    const QString lower = word.toLower();
    return yes.contains(lower) || no.contains(lower) ? std::optional(yes.contains(lower)) : std::nullopt;
}

ValueReader::ValueReader(const VariableView &variables, ImportFaults &faults) : variables_(&variables), faults_(&faults)
{}

ValueReader::ValueReader(const YamlValue &map, const QString &file, const QString &path, ImportFaults &faults,
                         const VariableView *variables)
    : variables_(variables), map_(&map), file_(file), path_(path), faults_(&faults)
{}

ValueReader::Found ValueReader::find(const QString &name) const
{
    if (map_ != nullptr)
        return {map_->find(name), file_};
    const Variable *variable = variables_->find(name);
    return variable == nullptr ? Found() : Found{&variable->value, variable->file};
}

void ValueReader::refuse(const Found &found, const QString &what, const QString &hint) const
{
    faults_->add(found.file.isEmpty() ? file_ : found.file, found.value == nullptr ? position() : found.value->position,
                 what, hint);
}

ValueReader ValueReader::withoutMarking() const
{
    ValueReader copy = *this;
    copy.marks_ = false;
    return copy;
}

ValueReader ValueReader::below(const YamlValue &map, const QString &file, const QString &name) const
{
    ValueReader inner(map, file, path_ + name + QLatin1Char('.'), *faults_, variables_);
    inner.marks_ = marks_;
    return inner;
}

void ValueReader::mark(const QString &name) const
{
    (void)text(name);
}

// An empty value of a known key means its default.
void ValueReader::markIfEmpty(const Found &found) const
{
    const YamlValue *value = found.value;
    if (marks_ && value != nullptr && value->text.trimmed().isEmpty() && value->items.empty() && value->entries.empty())
        markImported(*value);
}

std::optional<QString> ValueReader::resolved(const YamlValue &value, std::vector<const YamlValue *> *used) const
{
    if (variables_ != nullptr)
        return withoutReferences(value.text, *variables_, used);
    return isTemplate(value.text) ? std::nullopt : std::optional(value.text);
}

std::optional<ForeignText> ValueReader::plain(const Found &found, const QString &called) const
{
    if (found.value == nullptr || found.value->kind == YamlValue::Kind::Null)
        return std::nullopt;
    if (found.value->kind != YamlValue::Kind::Text) {
        refuse(found, ImportText::tr("\"%1\" must be a single value").arg(called));
        return std::nullopt;
    }
    if (found.value->tag == QLatin1String("!vault")) {
        refuse(found, ImportText::tr("\"%1\" is encrypted with ansible-vault").arg(called));
        return std::nullopt;
    }
    std::vector<const YamlValue *> used{found.value};
    const std::optional<QString> text = resolved(*found.value, &used);
    if (!text)
        faults_->addExpression(found.file, found.value->position, called);
    if (!text || text->trimmed().isEmpty())
        return std::nullopt;
    ForeignText read{*text};
    for (const YamlValue *value : used)
        read.marks.push_back(marks_ ? value->wasRead : nullptr);
    return read;
}

std::optional<ForeignText> ValueReader::peek(const QString &name, const QString &called) const
{
    return plain(find(name), called.isEmpty() ? path_ + name : called);
}

std::optional<QString> ValueReader::text(const QString &name) const
{
    markIfEmpty(find(name));
    const std::optional<ForeignText> found = peek(name);
    return found ? std::optional(found->take()) : std::nullopt;
}

ForeignOptions ValueReader::options() const
{
    ForeignOptions options;
    for (const YamlEntry &entry : entries()) {
        if (const std::optional<ForeignText> value = plain({&entry.value, file_}, entry.key))
            options.insert(entry.key.toLower(), *value);
    }
    return options;
}

bool ValueReader::accept(const QString &name, const QStringList &values) const
{
    const YamlValue *value = find(name).value;
    const bool isSame = value != nullptr && values.contains(resolved(*value).value_or(QString()), Qt::CaseInsensitive);
    if (isSame)
        mark(name);
    return isSame;
}

bool ValueReader::acceptFlag(const QString &name, bool value) const
{
    const bool isSame = withoutMarking().flag(name) == value;
    if (isSame)
        mark(name);
    return isSame;
}

std::optional<bool> ValueReader::flag(const QString &name) const
{
    markIfEmpty(find(name));
    const std::optional<ForeignText> word = peek(name);
    const std::optional<bool> meant = word ? booleanOf(word->text) : std::nullopt;
    if (meant)
        word->mark();
    else if (word)
        refuse(find(name), ImportText::tr("\"%1\" must be true or false; found \"%2\"").arg(path_ + name, word->text));
    return meant;
}

std::optional<qint64> ValueReader::number(const QString &name) const
{
    static const QRegularExpression zeroFraction(QStringLiteral(R"(\.0*\z)"));
    markIfEmpty(find(name));
    const std::optional<ForeignText> word = peek(name);
    if (!word)
        return std::nullopt;
    bool ok = false;
    const qint64 number = QString(word->text).remove(zeroFraction).toLongLong(&ok, 10);
    if (ok) {
        word->mark();
        return number;
    }
    refuse(find(name), ImportText::tr("\"%1\" must be a number; found \"%2\"").arg(path_ + name, word->text));
    return std::nullopt;
}

void ValueReader::number(const QString &name, int &into) const
{
    const std::optional<qint64> found = withoutMarking().number(name);
    if (!found || *found < 0 || *found > std::numeric_limits<int>::max())
        return;
    into = static_cast<int>(*found);
    mark(name);
}

void ValueReader::port(const QString &name, int &into) const
{
    const std::optional<ForeignText> word = peek(name);
    if (!word)
        return;
    bool ok = false;
    const int number = word->text.toInt(&ok, 10);
    if (ok && number >= 1 && number <= 65535) {
        into = number;
        word->mark();
    } else {
        refuse(find(name), ImportText::tr("\"%1\" must be a port number; found \"%2\"").arg(path_ + name, word->text));
    }
}

std::vector<ForeignText> ValueReader::peekAll(const QString &name) const
{
    const Found found = find(name);
    markIfEmpty(found);
    if (found.value == nullptr || found.value->kind != YamlValue::Kind::List) {
        const std::optional<ForeignText> one = peek(name);
        return one ? std::vector{*one} : std::vector<ForeignText>();
    }
    std::vector<ForeignText> texts;
    for (const YamlValue &item : found.value->items) {
        if (item.kind == YamlValue::Kind::Map)
            continue; // mapsAmong() has these
        if (const std::optional<ForeignText> text = plain({&item, found.file}, path_ + name))
            texts.push_back(*text);
    }
    return texts;
}

QStringList ValueReader::texts(const QString &name) const
{
    QStringList texts;
    for (const ForeignText &text : peekAll(name))
        texts << text.take();
    return texts;
}

std::optional<ValueReader> ValueReader::map(const QString &name) const
{
    const Found found = find(name);
    markIfEmpty(found);
    if (found.value == nullptr || found.value->kind == YamlValue::Kind::Null)
        return std::nullopt;
    if (found.value->kind == YamlValue::Kind::Map)
        return below(*found.value, found.file, name);
    refuse(found, ImportText::tr("\"%1\" must be a map").arg(path_ + name));
    return std::nullopt;
}

std::vector<ValueReader> ValueReader::mapsAmong(const QString &name) const
{
    const Found found = find(name);
    if (found.value == nullptr)
        return {};
    std::vector<ValueReader> maps;
    for (const YamlValue &item : found.value->items) {
        if (item.kind == YamlValue::Kind::Map)
            maps.push_back(below(item, found.file, name));
    }
    return maps;
}

std::vector<ValueReader> ValueReader::maps(const QString &name) const
{
    const Found found = find(name);
    markIfEmpty(found);
    if (found.value == nullptr || found.value->kind == YamlValue::Kind::Null)
        return {};
    if (found.value->kind != YamlValue::Kind::List)
        refuse(found, ImportText::tr("\"%1\" must be a list").arg(path_ + name));
    for (const YamlValue &item : found.value->items) {
        if (item.kind != YamlValue::Kind::Map && item.kind != YamlValue::Kind::Null)
            refuse({&item, found.file}, ImportText::tr("the items of \"%1\" must be maps").arg(path_ + name));
    }
    return mapsAmong(name);
}

} // namespace howdah::importing
