#include "core/import/file_form.h"

#include "core/base/task_table.h"
#include "core/import/ansible/references.h"
#include "core/import/import_text.h"
#include "core/import/patroni/member_list.h"
#include "core/import/yaml_numbers.h"
#include "core/project/file/yaml_parser.h"

#include <QRegularExpression>

#include <algorithm>

namespace howdah::importing {

namespace {

/// The first line that says something; comments of both forms are passed over.
QString firstLine(const QByteArray &text)
{
    qsizetype at = text.startsWith("\xEF\xBB\xBF") ? 3 : 0;
    while (at < text.size()) {
        const qsizetype end = text.indexOf('\n', at);
        const QByteArray line = text.mid(at, (end < 0 ? text.size() : end) - at).trimmed();
        if (!line.isEmpty() && !line.startsWith('#') && !line.startsWith(';') && line != "---"
            && !line.startsWith("%YAML"))
            return QString::fromUtf8(line);
        if (end < 0)
            break;
        at = end + 1;
    }
    return {};
}

bool isMemberTable(const QString &line)
{
    return line.startsWith(QLatin1String("+ Cluster:")) || line.startsWith(QLatin1String("+ Citus cluster:"))
           || line.startsWith(QLatin1String("+--")) || line.startsWith(QLatin1String("| "))
           || line.contains(QLatin1String("Member\tHost"));
}

bool isYaml(const QString &line)
{
    // A key with its colon, a list, or JSON. "[master]" and "[2001:db8::1]:22" belong to an inventory.
    static const QRegularExpression form(QStringLiteral(
        R"(\A(?:-(?:\s|\z)|\{|\[\s*(?:\{|\z|")|```|(?:"[^"]*"|'[^']*'|[^\s:=\[\]"']+)\s*:(?:[\s\x{a0}]|\z)))"));
    return form.match(line).hasMatch();
}

bool hasMap(const YamlValue &document, const char *key)
{
    const YamlValue *value = document.find(QLatin1String(key));
    return value != nullptr && value->kind == YamlValue::Kind::Map;
}

/// Groups and nothing else, each with hosts, children or variables.
bool isInventory(const YamlValue &document)
{
    static const QStringList sections{QStringLiteral("hosts"), QStringLiteral("children"), QStringLiteral("vars")};
    if (hasMap(document, "all"))
        return true;
    bool hasHosts = false;
    for (const YamlEntry &group : document.entries) {
        if (group.value.kind == YamlValue::Kind::Null)
            continue;
        if (group.value.kind != YamlValue::Kind::Map)
            return false;
        for (const YamlEntry &section : group.value.entries) {
            if (!sections.contains(section.key))
                return false;
            hasHosts = hasHosts || section.key != sections.back();
        }
    }
    return hasHosts;
}

FileForm formOf(const YamlValue &document)
{
    if (document.kind == YamlValue::Kind::List)
        return membersOfList(document).empty() ? FileForm::VariableFile : FileForm::MemberList;
    const bool runsPostgres = hasMap(document, "postgresql");
    if (runsPostgres && (document.find(QStringLiteral("scope")) != nullptr || hasMap(document, "restapi")))
        return FileForm::Patroni;
    if (hasMap(document, "bootstrap") && document.find(QStringLiteral("scope")) != nullptr)
        return FileForm::Patroni;
    const bool hasTtl = document.find(QStringLiteral("ttl")) != nullptr;
    const bool hasLoopWait = document.find(QStringLiteral("loop_wait")) != nullptr;
    if (runsPostgres ? hasTtl || hasLoopWait : hasTtl && hasLoopWait)
        return FileForm::PatroniSettings;
    return isInventory(document) ? FileForm::YamlInventory : FileForm::VariableFile;
}

/// Files that look as if they could be imported.
std::optional<Error> refusalOf(const YamlValue &document, const QString &name)
{
    const auto has = [&](const char *key) { return document.find(QLatin1String(key)) != nullptr; };
    if (has("howdah"))
        return errorAt(name, {}, ImportText::tr("the file is already a Howdah project file"),
                       advise(ImportText::tr("No import is needed. Run %1."), {taskCommand(TaskId::Check, name)}));
    if (has("apiVersion") && has("kind"))
        return errorAt(name, {}, ImportText::tr("Kubernetes manifests cannot be imported"),
                       ImportText::tr("Import a patroni.yml, or the output of `patronictl show-config` and `patronictl "
                                      "list` from the running cluster."));
    if (has("plugin"))
        return errorAt(
            name, {}, ImportText::tr("dynamic inventories (inventory plugins) cannot be imported"),
            ImportText::tr("Export a static inventory first: ansible-inventory -i %1 --list --yaml > inventory.yml.")
                .arg(name));
    return std::nullopt;
}

} // namespace

Result<RecognizedFile> recognize(ForeignFile file)
{
    if (isVault(file))
        return fail(errorAt(file.name, {1, 1}, ImportText::tr("the file is encrypted with ansible-vault"),
                            ImportText::tr("Import a decrypted copy: ansible-vault view %1 > copy.").arg(file.name)));
    const QString line = firstLine(file.text);
    if (line.isEmpty() || isMemberTable(line))
        return RecognizedFile{std::move(file), line.isEmpty() ? FileForm::Empty : FileForm::MemberTable, {}};
    if (!isYaml(line)) {
        static const QRegularExpression repository(QStringLiteral(R"(^\s*repo1?-[a-z0-9-]+\s*=)"),
                                                   QRegularExpression::MultilineOption);
        const bool isPgbackrest = QString::fromUtf8(file.text).contains(repository);
        return RecognizedFile{std::move(file), isPgbackrest ? FileForm::Pgbackrest : FileForm::IniInventory, {}};
    }
    Result<YamlValue> document = parseForeignYaml(file.text, file.name);
    // Without quotes YAML takes {{ x }} for a map inside a map, and says so in words that help nobody.
    if (!document && file.text.contains("{{")) {
        Error error = document.error();
        error.hint = ImportText::tr("Quote Jinja expressions: \"{{ … }}\".");
        return fail(error);
    }
    if (!document)
        return fail(document.error());
    if (const std::optional<Error> refused = refusalOf(*document, file.name))
        return fail(*refused);
    resolveYamlNumbers(*document);
    const FileForm form = formOf(*document);
    return RecognizedFile{std::move(file), form, std::move(*document)};
}

} // namespace howdah::importing
