#include "core/project/file/yaml_parser.h"

#include "core/base/unicode.h"
#include "core/project/file/reader_text.h"
#include "core/project/file/yaml_slips.h"

#include <QByteArrayList>
#include <QHash>
#include <QRegularExpression>
#include <QSet>
#include <QStringDecoder>

#include <yaml-cpp/eventhandler.h>
#include <yaml-cpp/exceptions.h>
#include <yaml-cpp/parser.h>

#include <algorithm>
#include <optional>
#include <sstream>

namespace howdah {

namespace {

constexpr std::size_t deepest = 32;
constexpr int mostValues = 50000;
constexpr int mostForeignValues = 500000; // more than a file of the largest size can hold without aliases

struct Refusal {
    YAML::Mark mark;
    QString what;
    QString hint;
};

QString nestedKeyText()
{
    return ReaderText::tr("a key must be a string, not a list or a map");
}

qsizetype sizeOf(const YamlValue &value)
{
    qsizetype size = 1;
    for (const YamlValue &item : value.items)
        size += sizeOf(item);
    for (const YamlEntry &entry : value.entries)
        size += 1 + sizeOf(entry.value);
    return size;
}

/// "<<: *common" stands for the entries of another map, where this one has none of their own.
void merge(YamlValue &map)
{
    const auto key = std::find_if(map.entries.begin(), map.entries.end(),
                                  [](const YamlEntry &entry) { return entry.key == QLatin1String("<<"); });
    if (key == map.entries.end())
        return;
    const YamlValue merged = std::move(key->value);
    map.entries.erase(key);
    QSet<QString> known;
    for (const YamlEntry &entry : map.entries)
        known.insert(entry.key);
    for (const YamlValue &source : merged.kind == YamlValue::Kind::List ? merged.items : std::vector{merged}) {
        for (const YamlEntry &entry : source.entries) {
            if (known.contains(entry.key))
                continue;
            known.insert(entry.key);
            map.entries.push_back(entry);
        }
    }
}

class Builder : public YAML::EventHandler {
public:
    explicit Builder(bool isForeign) : isForeign_(isForeign) {}

    YamlValue root;

    void OnDocumentStart(const YAML::Mark & /*mark*/) override {}
    void OnDocumentEnd() override {}

    void OnNull(const YAML::Mark &mark, YAML::anchor_t anchor) override
    {
        refuseAnchor(mark, anchor);
        YamlValue value;
        value.position = positionOf(mark);
        remember(anchor, value);
        deliver(std::move(value), mark);
    }

    void OnAlias(const YAML::Mark &mark, YAML::anchor_t anchor) override
    {
        refuseAnchor(mark, anchor);
        const auto found = anchored_.constFind(anchor);
        if (found == anchored_.constEnd())
            throw Refusal{mark, ReaderText::tr("a YAML alias refers to the value that contains it"), {}};
        count(sizeOf(*found), mark); // before it is copied: a few lines can stand for millions of values
        deliver(*found, mark);
    }

    void OnScalar(const YAML::Mark &mark, const std::string &tag, YAML::anchor_t anchor,
                  const std::string &text) override
    {
        refuseAnchor(mark, anchor);
        YamlValue value = YamlValue::ofText(textOfUtf8(text));
        if (hasNoncharacter(value.text))
            throw Refusal{mark, ReaderText::tr("the value contains a Unicode noncharacter"),
                          ReaderText::tr("Check that this is a text file, and retype the value.")};
        value.tag = tagOf(tag);
        value.isPlain = tag == "?";
        value.position = positionOf(mark);
        remember(anchor, value);
        deliver(std::move(value), mark);
    }

    void OnSequenceStart(const YAML::Mark &mark, const std::string &tag, YAML::anchor_t anchor,
                         YAML::EmitterStyle::value /*style*/) override
    {
        open(YamlValue::ofList({}), mark, tag, anchor);
    }

    void OnSequenceEnd() override { close(); }

    void OnMapStart(const YAML::Mark &mark, const std::string &tag, YAML::anchor_t anchor,
                    YAML::EmitterStyle::value style) override
    {
        const bool isItem = !frames_.empty() && frames_.back().value.kind == YamlValue::Kind::List;
        open(YamlValue::ofMap({}), mark, tag, anchor);
        frames_.back().followsDash = isItem && style == YAML::EmitterStyle::Block;
    }

    void OnMapEnd() override { close(); }

private:
    struct Frame {
        YamlValue value;
        YAML::Mark mark;
        std::optional<YamlEntry> entry; // a key that waits for its value
        QSet<QString> keys;
        YAML::anchor_t anchor = 0;
        bool followsDash = false;
    };

    const bool isForeign_;
    std::vector<Frame> frames_;
    QHash<YAML::anchor_t, YamlValue> anchored_;
    qsizetype count_ = 0;

    static YamlPosition positionOf(const YAML::Mark &mark) { return {mark.line + 1, mark.column + 1}; }

    // Plain scalars carry "?", quoted ones "!".
    static QString tagOf(const std::string &tag)
    {
        return tag == "?" || tag == "!" ? QString() : QString::fromStdString(tag);
    }

    void refuseAnchor(const YAML::Mark &mark, YAML::anchor_t anchor) const
    {
        if (anchor != 0 && !isForeign_)
            throw Refusal{mark, ReaderText::tr("anchors and aliases (&name, *name) are not supported"),
                          ReaderText::tr("Replace each alias with the value it refers to, and remove the anchor.")};
    }

    void remember(YAML::anchor_t anchor, const YamlValue &value)
    {
        if (anchor != 0)
            anchored_.insert(anchor, value);
    }

    void count(qsizetype values, const YAML::Mark &mark)
    {
        const int most = isForeign_ ? mostForeignValues : mostValues;
        count_ += values;
        if (count_ > most)
            throw Refusal{mark, ReaderText::tr("the file contains more than %1 values").arg(most), {}};
    }

    void open(YamlValue value, const YAML::Mark &mark, const std::string &tag, YAML::anchor_t anchor)
    {
        refuseAnchor(mark, anchor);
        if (!frames_.empty() && frames_.back().value.kind == YamlValue::Kind::Map && !frames_.back().entry)
            throw Refusal{mark, nestedKeyText(), {}};
        if (frames_.size() >= deepest)
            throw Refusal{mark, ReaderText::tr("values are nested more than %1 levels deep").arg(deepest), {}};
        value.tag = tagOf(tag);
        value.position = positionOf(mark);
        frames_.push_back({std::move(value), mark, std::nullopt, {}, anchor});
    }

    void close()
    {
        Frame done = std::move(frames_.back());
        frames_.pop_back();
        if (isForeign_)
            merge(done.value);
        remember(done.anchor, done.value);
        deliver(std::move(done.value), done.mark);
    }

    void deliver(YamlValue value, const YAML::Mark &mark)
    {
        count(1, mark);
        if (frames_.empty()) {
            root = std::move(value);
            return;
        }
        Frame &parent = frames_.back();
        if (parent.value.kind == YamlValue::Kind::List) {
            parent.value.items.push_back(std::move(value));
        } else if (parent.entry) {
            // yaml-cpp places an empty value where the next token begins, lines further down.
            if (value.kind == YamlValue::Kind::Null)
                value.position = parent.entry->position;
            parent.entry->value = std::move(value);
            parent.value.entries.push_back(std::move(*parent.entry));
            parent.entry.reset();
        } else {
            takeKey(parent, value, mark);
        }
    }

    static void takeKey(Frame &parent, const YamlValue &value, const YAML::Mark &mark)
    {
        if (value.kind != YamlValue::Kind::Text)
            throw Refusal{mark, nestedKeyText(), {}};
        if (parent.keys.contains(value.text) && parent.followsDash)
            throw Refusal{mark, ReaderText::tr("the key \"%1\" appears twice in one list item").arg(value.text),
                          ReaderText::tr("If the next host or other item begins here, start it with a dash (\"- \"), "
                                         "aligned with the dash in line %1. Otherwise remove one of the two keys.")
                              .arg(parent.mark.line + 1)};
        if (parent.keys.contains(value.text))
            throw Refusal{mark, ReaderText::tr("duplicate key \"%1\"").arg(value.text),
                          ReaderText::tr("Merge the two into one, or remove one of them.")};
        parent.keys.insert(value.text);
        parent.entry = YamlEntry{value.text, value.position, {}};
    }
};

/// The text by lines. yaml-cpp counts bytes; people and editors count characters.
class Lines {
public:
    explicit Lines(const QByteArray &text) : lines_(text.split('\n')), columns_(static_cast<std::size_t>(lines_.size()))
    {}

    [[nodiscard]] const QByteArrayList &all() const { return lines_; }

    [[nodiscard]] YamlPosition position(const YAML::Mark &mark) { return correct({mark.line + 1, mark.column + 1}); }

    [[nodiscard]] YamlPosition correct(YamlPosition position)
    {
        if (position.line < 1 || position.line > lines_.size())
            return position;
        const std::vector<int> &columns = columnsOf(position.line - 1);
        const auto index = static_cast<std::size_t>(qMax(position.column - 1, 0));
        if (!columns.empty())
            position.column = columns[std::min(index, columns.size() - 1)];
        return position;
    }

private:
    QByteArrayList lines_;
    std::vector<std::vector<int>>
        columns_; // by byte; made once a line, because a line can hold every value of the file

    const std::vector<int> &columnsOf(int line)
    {
        std::vector<int> &columns = columns_[static_cast<std::size_t>(line)];
        if (!columns.empty())
            return columns;
        int column = 0;
        for (const char byte : lines_[line]) {
            if ((static_cast<unsigned char>(byte) & 0xC0U) != 0x80U)
                ++column;
            columns.push_back(column);
        }
        columns.push_back(column + 1);
        return columns;
    }
};

void correctColumns(YamlValue &value, Lines &lines)
{
    value.position = lines.correct(value.position);
    for (YamlValue &item : value.items)
        correctColumns(item, lines);
    for (YamlEntry &entry : value.entries) {
        entry.position = lines.correct(entry.position);
        correctColumns(entry.value, lines);
    }
}

Error tabError(const QString &fileName, int line)
{
    return errorAt(fileName, {line, 1}, ReaderText::tr("the line is indented with a tab"),
                   ReaderText::tr("YAML allows only spaces for indentation. Replace the tab with spaces."));
}

/// What yaml-cpp would read past, or complain about in words that help nobody.
std::optional<Error> refuseBytes(Lines &lines, const QString &fileName)
{
    int number = 0;
    for (const QByteArray &line : lines.all()) {
        ++number;
        QStringDecoder decoder(QStringConverter::Utf8, QStringConverter::Flag::Stateless);
        const QString decoded = decoder(line);
        if (decoder.hasError())
            return errorAt(fileName, {number, 1}, ReaderText::tr("the line is not valid UTF-8"),
                           ReaderText::tr("Save the file as UTF-8 text."));
        if (line.startsWith('\t') && !line.trimmed().isEmpty())
            return tabError(fileName, number);
        for (qsizetype i = 0; i < line.size(); ++i) {
            const auto byte = static_cast<unsigned char>(line[i]);
            const bool lineEnd = byte == '\r' && i + 1 == line.size();
            if (byte < 0x20 && byte != '\t' && !lineEnd)
                return errorAt(
                    fileName, lines.correct({number, static_cast<int>(i) + 1}),
                    ReaderText::tr("the file contains a control character (0x%1)").arg(byte, 2, 16, QLatin1Char('0')),
                    ReaderText::tr("Check that this is a text file, and remove the character."));
        }
    }
    return std::nullopt;
}

Error slipError(const QString &fileName, const YamlSlip &slip)
{
    return errorAt(fileName, slip.position, slip.what, slip.hint);
}

/// The parser saw something begin that it does not know: a token, or the name of an anchor.
bool isAtToken(const YAML::Exception &exception)
{
    const std::string &text = exception.msg;
    // Since yaml-cpp 0.8 the anchor's name follows.
    return text == YAML::ErrorMsg::UNKNOWN_TOKEN || text.starts_with(YAML::ErrorMsg::UNKNOWN_ANCHOR)
           || text == YAML::ErrorMsg::ALIAS_NOT_FOUND || text == YAML::ErrorMsg::CHAR_IN_ALIAS;
}

Error notWellFormed(Lines &lines, const QString &fileName, const YAML::Exception &exception)
{
    static const QRegularExpression indentedByTab(QStringLiteral(R"(\A *\t)"));
    const QByteArray line = lines.all().value(exception.mark.line);
    if (indentedByTab.match(QString::fromUtf8(line)).hasMatch())
        return tabError(fileName, exception.mark.line + 1);
    if (exception.msg == YAML::ErrorMsg::DOC_IN_SCALAR || exception.msg == YAML::ErrorMsg::EOF_IN_SCALAR)
        return errorAt(fileName, lines.position(exception.mark), ReaderText::tr("unterminated quoted string"),
                       ReaderText::tr("Check the preceding lines for a missing closing quote."));
    if (const std::optional<YamlSlip> slip = slipAt(lines.all(), exception.mark.line, isAtToken(exception)))
        return slipError(fileName, *slip);
    return errorAt(fileName, lines.position(exception.mark),
                   ReaderText::tr("invalid YAML: %1").arg(QString::fromStdString(exception.msg)),
                   ReaderText::tr("Check indentation, colons and quotes here and in the lines above."));
}

Result<YamlValue> parse(const QByteArray &original, const QString &fileName, bool isForeign)
{
    if (original.size() > yamlSizeLimit)
        return fail(errorAt(fileName, {},
                            ReaderText::tr("the file exceeds the size limit of %1 bytes").arg(yamlSizeLimit),
                            ReaderText::tr("Check that this is the right file.")));
    const QByteArray text = original.startsWith("\xEF\xBB\xBF") ? original.mid(3) : original;
    Lines lines(text);
    if (std::optional<Error> refused = refuseBytes(lines, fileName))
        return fail(*refused);
    if (const std::optional<YamlSlip> slip = blankLookAlike(lines.all()))
        return fail(slipError(fileName, *slip));

    Builder builder(isForeign);
    try {
        // At the end of the input yaml-cpp takes an open quote for a closed one, at the end of a document it does not.
        std::istringstream stream((text + (text.endsWith('\n') ? "...\n" : "\n...\n")).toStdString());
        YAML::Parser parser(stream);
        parser.HandleNextDocument(builder);
        Builder second(isForeign);
        if (parser.HandleNextDocument(second) && second.root.kind != YamlValue::Kind::Null) {
            if (const std::optional<YamlSlip> slip = unmarkedDocument(lines.all(), second.root.position))
                return fail(slipError(fileName, *slip));
            return fail(errorAt(fileName, second.root.position, ReaderText::tr("a second YAML document begins here"),
                                ReaderText::tr("The file must contain a single document. Remove the \"---\" line.")));
        }
    } catch (const Refusal &refusal) {
        return fail(errorAt(fileName, lines.position(refusal.mark), refusal.what, refusal.hint));
    } catch (const YAML::Exception &exception) {
        return fail(notWellFormed(lines, fileName, exception));
    }
    correctColumns(builder.root, lines);
    return builder.root;
}

} // namespace

Error errorAt(const QString &fileName, YamlPosition position, const QString &what, const Advice &hint)
{
    const QString place =
        position.line > 0 ? QStringLiteral(":%1:%2").arg(position.line).arg(position.column) : QString();
    return Error{ErrorKind::Usage, fileName + place + QStringLiteral(": ") + what, hint, {}};
}

Result<YamlValue> parseYaml(const QByteArray &text, const QString &fileName)
{
    return parse(text, fileName, false);
}

Result<YamlValue> parseForeignYaml(const QByteArray &text, const QString &fileName)
{
    return parse(text, fileName, true);
}

} // namespace howdah
