#include "core/import/ansible/inventory_parsers.h"

#include "core/import/ansible/inventory_words.h"
#include "core/import/import_text.h"
#include "core/project/file/yaml_parser.h"

namespace howdah::importing {

namespace {

class YamlInventoryReader {
public:
    explicit YamlInventoryReader(const QString &fileName) { inventory_.file = fileName; }

    Result<Inventory> read(const YamlValue &document)
    {
        for (const YamlEntry &entry : document.entries) {
            if (const Result<int> group = takeGroup(entry); !group)
                return fail(group.error());
        }
        if (const std::vector<int> rings = inventory_.arrange(); !rings.empty()) {
            const InventoryGroup &group = inventory_.groups[static_cast<std::size_t>(rings.front())];
            return failed(group.position, ImportText::tr("the group \"%1\" contains itself").arg(group.name));
        }
        return std::move(inventory_);
    }

private:
    Inventory inventory_;
    int named_ = 0;

    [[nodiscard]] tl::unexpected<Error> failed(YamlPosition position, const QString &what,
                                               const QString &hint = {}) const
    {
        return fail(errorAt(inventory_.file, position, what, hint));
    }

    /// A host, group or section without content has nothing that could be left out.
    static void markBareName(const YamlValue &value)
    {
        if (value.text.isEmpty() && value.entries.empty() && value.items.empty())
            markImported(value);
    }

    /// The entries of "hosts", "children" or "vars", which may also be a single name. What is of another form Ansible skips, too.
    [[nodiscard]] static std::vector<YamlEntry> section(const YamlValue &group, const QString &name)
    {
        const YamlValue *value = group.find(name);
        if (value == nullptr)
            return {};
        if (value->kind == YamlValue::Kind::Text && name != QLatin1String("vars")) {
            markImported(*value);
            return {{value->text, value->position, {}}};
        }
        markBareName(*value);
        return value->entries;
    }

    Result<int> takeGroup(const YamlEntry &entry)
    {
        const int group = inventory_.group(entry.key, entry.position);
        markBareName(entry.value);
        for (const YamlEntry &variable : section(entry.value, QStringLiteral("vars")))
            inventory_.groups[static_cast<std::size_t>(group)].variables.insert(variable.key,
                                                                                {variable.value, inventory_.file});
        for (const YamlEntry &host : section(entry.value, QStringLiteral("hosts"))) {
            if (const Result<> taken = takeHosts(group, host); !taken)
                return fail(taken.error());
        }
        for (const YamlEntry &below : section(entry.value, QStringLiteral("children"))) {
            const Result<int> child = takeGroup(below);
            if (!child)
                return child;
            inventory_.addChild(group, *child);
        }
        return group;
    }

    Result<> takeHosts(int group, const YamlEntry &entry)
    {
        const Result<HostPattern> pattern = expandHostPattern(entry.key);
        if (!pattern)
            return failed(entry.position, pattern.error().what, pattern.error().hint);
        named_ += static_cast<int>(pattern->names.size());
        if (named_ > mostInventoryHosts)
            return failed(entry.position,
                          ImportText::tr("the inventory has more than %1 hosts").arg(mostInventoryHosts),
                          ImportText::tr("Import a copy that contains only this cluster's groups."));
        markBareName(entry.value);
        Variables variables;
        if (!pattern->port.isEmpty())
            variables.insert(QStringLiteral("ansible_port"),
                             {inventoryVariable(pattern->port, entry.position), inventory_.file});
        for (const YamlEntry &variable : entry.value.entries)
            variables.insert(variable.key, {variable.value, inventory_.file});
        for (const QString &name : pattern->names) {
            const int number = inventory_.host(name, entry.position);
            inventory_.addHost(group, number);
            inventory_.hosts[static_cast<std::size_t>(number)].variables.insert(variables);
        }
        return {};
    }
};

} // namespace

Result<Inventory> parseYamlInventory(const YamlValue &document, const QString &fileName)
{
    return YamlInventoryReader(fileName).read(document);
}

} // namespace howdah::importing
