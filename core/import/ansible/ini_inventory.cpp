#include "core/import/ansible/inventory_parsers.h"

#include "core/base/unicode.h"
#include "core/import/ansible/inventory_words.h"
#include "core/import/import_text.h"
#include "core/project/file/yaml_parser.h"

#include <QRegularExpression>
#include <QStringDecoder>

#include <algorithm>

namespace howdah::importing {

namespace {

class IniParser {
public:
    IniParser(const QString &fileName, KeyLedger &keys) : fileName_(fileName), keys_(keys)
    {
        inventory_.file = fileName;
        group_ = inventory_.group(QStringLiteral("ungrouped"));
    }

    Result<Inventory> parse(const QByteArray &text)
    {
        int number = 0;
        for (const QByteArray &bytes : text.split('\n')) {
            line_ = ++number;
            const QByteArray trimmed = bytes.trimmed();
            if (trimmed.isEmpty() || trimmed.startsWith('#') || trimmed.startsWith(';'))
                continue;
            QStringDecoder decoder(QStringConverter::Utf8, QStringConverter::Flag::Stateless);
            const QString line = decoder(bytes);
            if (decoder.hasError())
                return failed(1, ImportText::tr("the line is not valid UTF-8"),
                              ImportText::tr("Save the file as UTF-8."));
            if (hasNoncharacter(line))
                return failed(1, ImportText::tr("the line contains a Unicode noncharacter"),
                              ImportText::tr("Check that this is a text file, and retype the line."));
            if (const Result<> taken = takeLine(line); !taken)
                return fail(taken.error());
        }
        if (const Result<> checked = checkChildren(); !checked)
            return fail(checked.error());
        return std::move(inventory_);
    }

private:
    enum class Section { Hosts, Children, Variables };
    struct ChildReference {
        int parent = 0;
        QString child;
        YamlPosition position;
    };

    QString fileName_;
    KeyLedger &keys_;
    Inventory inventory_;
    std::vector<ChildReference> references_;
    Section section_ = Section::Hosts;
    int group_ = 0;
    int line_ = 0;
    int named_ = 0;

    [[nodiscard]] tl::unexpected<Error> failed(qsizetype column, const QString &what, const QString &hint = {}) const
    {
        return fail(errorAt(fileName_, {line_, static_cast<int>(column)}, what, hint));
    }

    [[nodiscard]] const QString &nameOf(int group) const
    {
        return inventory_.groups[static_cast<std::size_t>(group)].name;
    }

    Result<> takeLine(const QString &line)
    {
        const QString trimmed = line.trimmed();
        static const QRegularExpression header(QStringLiteral(R"(\A\[([^\]:\s]+)(?::([a-z]+))?\]\s*([#;].*)?\z)"));
        const QRegularExpressionMatch match = header.match(trimmed);
        if (match.hasMatch())
            return openSection(match.captured(1), match.captured(2));
        const qsizetype column = line.indexOf(trimmed) + 1;
        static const QRegularExpression host(QStringLiteral(R"(\A\[[^\]]*\][^\s#;])"));
        if (trimmed.startsWith(QLatin1Char('[')) && !host.match(trimmed).hasMatch())
            return failed(column, ImportText::tr("invalid section header \"%1\"").arg(trimmed),
                          ImportText::tr("Valid section headers are [group], [group:children] and [group:vars]."));
        switch (section_) {
        case Section::Hosts: return takeHosts(line);
        case Section::Children: return takeChild(line, column);
        case Section::Variables: return takeVariable(line, column);
        }
        return {};
    }

    Result<> openSection(const QString &name, const QString &kind)
    {
        if (kind.isEmpty() || kind == QLatin1String("hosts"))
            section_ = Section::Hosts;
        else if (kind == QLatin1String("children"))
            section_ = Section::Children;
        else if (kind == QLatin1String("vars"))
            section_ = Section::Variables;
        else
            return failed(1, ImportText::tr("unknown section type \":%1\"").arg(kind),
                          ImportText::tr("Valid section headers are [group], [group:children] and [group:vars]."));
        group_ = inventory_.group(name, {line_, 1});
        return {};
    }

    Result<> takeHosts(const QString &line)
    {
        const Result<std::vector<InventoryWord>> words = splitInventoryLine(line);
        if (!words)
            return failed(line.size(), words.error().what);
        if (words->empty())
            return {};
        const InventoryWord &pattern = words->front();
        if (pattern.text.contains(QLatin1Char('=')) || pattern.text.endsWith(QLatin1Char(':')))
            return failed(pattern.column, ImportText::tr("expected a host name, found \"%1\"").arg(pattern.text),
                          ImportText::tr("Start each line with a host name. Put group variables in [%1:vars].")
                              .arg(nameOf(group_)));
        Variables variables;
        for (std::size_t i = 1; i < words->size(); ++i) {
            const InventoryWord &word = (*words)[i];
            const qsizetype equals = word.text.indexOf(QLatin1Char('='));
            if (equals <= 0)
                return failed(word.column, ImportText::tr("\"%1\" is not of the form variable=value").arg(word.text),
                              ImportText::tr("Quote values that contain spaces."));
            variables.insert(word.text.left(equals),
                             variable(word.text.left(equals), word.text.mid(equals + 1), word.column));
        }
        return addHosts(pattern, std::move(variables));
    }

    [[nodiscard]] Variable variable(const QString &name, const QString &text, int column) const
    {
        Variable read{inventoryVariable(text, {line_, column}), fileName_};
        moveToLine(read.value, line_);
        keys_.track(fileName_, read.value, name);
        return read;
    }

    Result<> addHosts(const InventoryWord &word, Variables variables)
    {
        const Result<HostPattern> pattern = expandHostPattern(word.text);
        if (!pattern)
            return failed(word.column, pattern.error().what, pattern.error().hint);
        const auto port = QStringLiteral("ansible_port");
        if (!pattern->port.isEmpty() && !variables.contains(port))
            variables.insert(port, variable(port, pattern->port, word.column));
        named_ += static_cast<int>(pattern->names.size());
        if (named_ > mostInventoryHosts)
            return failed(word.column, ImportText::tr("the inventory has more than %1 hosts").arg(mostInventoryHosts),
                          ImportText::tr("Import a copy that contains only this cluster's groups."));
        for (const QString &name : pattern->names) {
            const int number = inventory_.host(name, {line_, word.column});
            inventory_.addHost(group_, number);
            Variables &own = inventory_.hosts[static_cast<std::size_t>(number)].variables;
            if (own.isEmpty())
                own = variables;
            else
                own.insert(variables);
        }
        return {};
    }

    Result<> takeChild(const QString &line, qsizetype column)
    {
        const Result<std::vector<InventoryWord>> words = splitInventoryLine(line);
        if (!words || words->size() != 1)
            return failed(column, ImportText::tr("[%1:children] must list one group per line").arg(nameOf(group_)));
        references_.push_back({group_, words->front().text, {line_, static_cast<int>(column)}});
        return {};
    }

    Result<> takeVariable(const QString &line, qsizetype column)
    {
        const qsizetype equals = line.indexOf(QLatin1Char('='));
        const QString key = line.left(equals).trimmed();
        if (equals < 0 || key.isEmpty())
            return failed(column, ImportText::tr("\"%1\" is not of the form variable=value").arg(line.trimmed()));
        inventory_.groups[static_cast<std::size_t>(group_)].variables.insert(
            key, variable(key, inventoryValue(line.mid(equals + 1)), static_cast<int>(column)));
        return {};
    }

    /// Groups may be named before they are there.
    Result<> checkChildren()
    {
        for (const ChildReference &reference : references_) {
            const int child = inventory_.findGroup(reference.child);
            if (child < 0)
                return fail(errorAt(fileName_, reference.position,
                                    ImportText::tr("[%1:children] refers to group \"%2\", which does not exist")
                                        .arg(nameOf(reference.parent), reference.child)));
            inventory_.addChild(reference.parent, child);
        }
        const std::vector<int> rings = inventory_.arrange();
        const auto isInRing = [&](int group) { return std::binary_search(rings.begin(), rings.end(), group); };
        for (const ChildReference &reference : references_) {
            if (isInRing(reference.parent) && isInRing(inventory_.findGroup(reference.child)))
                return fail(errorAt(fileName_, reference.position,
                                    ImportText::tr("the group \"%1\" contains itself").arg(reference.child)));
        }
        return {};
    }
};

} // namespace

Result<Inventory> parseIniInventory(const ForeignFile &file, KeyLedger &keys)
{
    return IniParser(file.name, keys).parse(file.text.startsWith("\xEF\xBB\xBF") ? file.text.mid(3) : file.text);
}

} // namespace howdah::importing
