#include "core/import/ansible/host_variables.h"

#include "core/import/yaml_numbers.h"
#include "core/project/file/yaml_parser.h"

#include <QFileInfo>
#include <QRegularExpression>

#include <algorithm>
#include <tuple>

namespace howdah::importing {

namespace {

const auto everyHost = QStringLiteral("all");
const auto groupFolder = QStringLiteral("group_vars");
const auto hostFolder = QStringLiteral("host_vars");
const auto playFolder = QStringLiteral("vars");
const auto defaultsFolder = QStringLiteral("defaults");

/// Whose variables a file holds, by the folder that it lies in: "group_vars/db.yml", "group_vars/db/access.yml". Anything else is for all.
QString placeOf(const QString &fileName)
{
    static const QRegularExpression ending(QStringLiteral(R"(\.(ya?ml|json)\z)"));
    const QStringList parts = fileName.split(QLatin1Char('/'));
    for (qsizetype i = parts.size() - 2; i >= 0; --i) {
        if (parts[i] == groupFolder || parts[i] == hostFolder) {
            const bool isFile = i + 2 == parts.size();
            return parts[i] + QLatin1Char('/') + (isFile ? QString(parts[i + 1]).remove(ending) : parts[i + 1]);
        }
    }
    const QString folder = parts.value(parts.size() - 2);
    return folder == playFolder || folder == defaultsFolder ? folder : groupFolder + QLatin1Char('/') + everyHost;
}

void insert(Variables &into, const YamlValue &document, const QString &file)
{
    for (const YamlEntry &entry : document.entries)
        into.insert(entry.key, {entry.value, file});
}

int priorityOf(const InventoryGroup &group)
{
    const YamlValue priority = group.variables.value(QStringLiteral("ansible_group_priority")).value;
    if (priority.kind != YamlValue::Kind::Text)
        return 1;
    markImported(priority);
    return priority.text.toInt();
}

} // namespace

const Variable *VariableView::find(const QString &name) const
{
    for (const std::shared_ptr<const Variables> &layer : layers_) {
        if (const auto found = layer->constFind(name); found != layer->constEnd())
            return &*found;
    }
    return nullptr;
}

HostVariables::HostVariables(const Inventory &inventory, const std::vector<VariableFile> &given, VariableFolder beside,
                             KeyLedger &keys)
    : inventory_(inventory), beside_(std::move(beside)), keys_(keys)
{
    for (const VariableFile &file : given) {
        insert(given_[placeOf(file.name)], file.document, file.name);
        documents_.insert(QFileInfo(file.name).absoluteFilePath(), file.document);
    }
}

Result<HostVariables::Layer> HostVariables::layerOf(const QString &folder, const QString &name)
{
    const QString key = folder + QLatin1Char('/') + name;
    if (const auto found = loaded_.constFind(key); found != loaded_.constEnd())
        return *found;
    Variables variables;
    const Result<std::vector<ForeignFile>> files =
        beside_ ? beside_(inventory_.file, folder, name) : std::vector<ForeignFile>();
    if (!files)
        return fail(files.error());
    for (const ForeignFile &file : *files) {
        if (isVault(file)) {
            vaults_ << file.name;
            continue;
        }
        const QString path = QFileInfo(file.name).absoluteFilePath();
        if (!documents_.contains(path)) {
            Result<YamlValue> document = parseForeignYaml(file.text, file.name);
            if (!document)
                return fail(document.error());
            resolveYamlNumbers(*document);
            keys_.track(file.name, *document);
            documents_.insert(path, *document);
        }
        insert(variables, documents_[path], file.name);
        filesRead_ << file.name;
    }
    variables.insert(given_.value(key));
    const Layer layer = std::make_shared<const Variables>(std::move(variables));
    loaded_.insert(key, layer);
    return layer;
}

Result<VariableView> HostVariables::ofAll()
{
    const Result<Layer> forAll = layerOf(groupFolder, everyHost);
    if (!forAll)
        return fail(forAll.error());
    VariableView view;
    view.add(std::make_shared<const Variables>(given_.value(playFolder)));
    view.add(*forAll);
    view.add(std::make_shared<const Variables>(inventory_.groups[allGroup].variables));
    view.add(std::make_shared<const Variables>(given_.value(defaultsFolder)));
    return view;
}

Result<VariableView> HostVariables::of(int host)
{
    // Of two groups the deeper one wins, then the one with the higher priority, then the last by name.
    std::vector<int> groups = inventory_.groupsOf(host);
    const auto rank = [this](int number) {
        const InventoryGroup &group = inventory_.groups[static_cast<std::size_t>(number)];
        return std::tuple(group.depth, priorityOf(group), group.name);
    };
    std::sort(groups.begin(), groups.end(), [&](int a, int b) { return rank(a) > rank(b); });
    const auto inFile = [](const Variables &variables) { return std::make_shared<const Variables>(variables); };

    VariableView view;
    view.add(inFile(given_.value(playFolder)));
    const InventoryHost &named = inventory_.hosts[static_cast<std::size_t>(host)];
    const Result<Layer> own = layerOf(hostFolder, named.name);
    if (!own)
        return fail(own.error());
    view.add(*own);
    view.add(inFile(named.variables));
    // What lies in group_vars, also for all, goes before what the inventory itself says of any group.
    for (const int group : groups) {
        const Result<Layer> beside = layerOf(groupFolder, inventory_.groups[static_cast<std::size_t>(group)].name);
        if (!beside)
            return fail(beside.error());
        view.add(*beside);
    }
    const Result<Layer> forAll = layerOf(groupFolder, everyHost);
    if (!forAll)
        return fail(forAll.error());
    view.add(*forAll);
    for (const int group : groups)
        view.add(inFile(inventory_.groups[static_cast<std::size_t>(group)].variables));
    view.add(inFile(inventory_.groups[allGroup].variables));
    view.add(inFile(given_.value(defaultsFolder)));
    return view;
}

} // namespace howdah::importing
