#include "core/import/import.h"

#include "core/import/ansible/inventory_import.h"
#include "core/import/ansible/inventory_parsers.h"
#include "core/import/file_form.h"
#include "core/import/import_text.h"
#include "core/import/patroni/patroni_import.h"
#include "core/import/project_values.h"
#include "core/import/repository_options.h"
#include "core/import/topology.h"
#include "core/project/calendar.h"
#include "core/project/file/yaml_parser.h"

#include <algorithm>

namespace howdah {

namespace importing {

namespace {

/// The files by what they are.
struct Given {
    std::vector<RecognizedFile> inventories;
    std::vector<VariableFile> variables;
    PatroniSource patroni;
    std::vector<YamlValue> repositories; ///< pgbackrest.conf
    QStringList names;
};

void addMembers(std::vector<ListedMember> members, const QString &file, PatroniSource &source, KeyLedger &keys)
{
    for (ListedMember &member : members) {
        member.file = file;
        if (!member.tags.entries.empty())
            keys.track(file, member.tags, member.name + QLatin1String(".Tags"));
        source.members.push_back(std::move(member));
    }
}

Result<Given> byForm(const std::vector<ForeignFile> &files, KeyLedger &keys)
{
    Given given;
    std::vector<RecognizedFile> empty;
    for (const ForeignFile &file : files) {
        Result<RecognizedFile> known = recognize(file);
        if (!known)
            return fail(known.error());
        given.names << file.name;
        if (known->form == FileForm::Pgbackrest)
            known->document = parseRepositoryFile(file.text);
        if (known->form != FileForm::MemberList) // but for the tags, it holds state and no settings
            keys.track(file.name, known->document);
        const VariableFile document{file.name, known->document};
        switch (known->form) {
        case FileForm::Empty: empty.push_back(std::move(*known)); break;
        case FileForm::IniInventory:
        case FileForm::YamlInventory: given.inventories.push_back(std::move(*known)); break;
        case FileForm::VariableFile: given.variables.push_back(document); break;
        case FileForm::Patroni: given.patroni.configurations.push_back(document); break;
        case FileForm::PatroniSettings: given.patroni.dynamicSettings.push_back(document); break;
        case FileForm::MemberTable: addMembers(membersOfTable(file.text), file.name, given.patroni, keys); break;
        case FileForm::MemberList: addMembers(membersOfList(known->document), file.name, given.patroni, keys); break;
        case FileForm::Pgbackrest: given.repositories.push_back(known->document); break;
        }
    }
    if (!empty.empty() && empty.size() == files.size())
        return fail(errorAt(files.front().name, {}, ImportText::tr("the file is empty or contains only comments"),
                            ImportText::tr("Specify an Ansible inventory, a pigsty.yml or a patroni.yml.")));
    // An empty file is whatever is missing.
    for (RecognizedFile &file : empty) {
        if (given.inventories.empty())
            given.inventories.push_back(std::move(file));
        else
            given.variables.push_back({file.file.name, {}});
    }
    for (const VariableFile &file : given.variables) {
        if (file.document.kind != YamlValue::Kind::Map)
            return fail(errorAt(file.name, file.document.position,
                                ImportText::tr("the file is not a YAML map of variables"),
                                ImportText::tr("Import the playbook's group_vars/all/vars.yml.")));
    }
    return given;
}

Result<QString> fromInventory(const Given &given, const QString &cluster, const VariableFolder &beside,
                              Gathered &gathered)
{
    if (given.inventories.size() > 1)
        return fail(errorAt(given.inventories[1].file.name, {},
                            ImportText::tr("only one inventory can be imported at a time, and %1 is also an inventory")
                                .arg(given.inventories[0].file.name),
                            ImportText::tr("Import each inventory separately.")));
    const RecognizedFile &file = given.inventories.front();
    const Result<Inventory> inventory = file.form == FileForm::YamlInventory
                                            ? parseYamlInventory(file.document, file.file.name)
                                            : parseIniInventory(file.file, gathered.keys);
    if (!inventory)
        return fail(inventory.error());
    HostVariables variables(*inventory, given.variables, beside, gathered.keys);
    const InventorySource source{*inventory, variables, cluster};
    QStringList variableFiles;
    for (const VariableFile &one : given.variables)
        variableFiles << one.name;
    const Result<QString> what =
        isPigsty(*inventory) ? importPigsty(source, gathered) : importAnsible(source, variableFiles, gathered);
    if (!what)
        return what;
    if (!given.patroni.members.empty())
        gathered.notes << ImportText::tr("The member list %1 was not imported; the hosts come from the inventory.")
                              .arg(given.patroni.members.front().file);
    QStringList names = given.names + variables.filesRead();
    names.removeDuplicates();
    return *what + QLatin1String(": ") + fewOf(names);
}

Result<QString> fromFiles(const Given &given, const QString &cluster, const VariableFolder &beside, Gathered &gathered)
{
    if (!given.inventories.empty())
        return fromInventory(given, cluster, beside, gathered);
    if (!given.patroni.configurations.empty() || !given.patroni.members.empty()) {
        PatroniSource source = given.patroni;
        source.cluster = cluster;
        const Result<QString> what = importPatroni(source, gathered);
        return what ? Result<QString>(*what + QLatin1String(": ") + fewOf(given.names)) : what;
    }
    return fail(ErrorKind::Usage,
                ImportText::tr("no hosts were found in %1").arg(given.names.join(QStringLiteral(", "))),
                ImportText::tr("Also specify a file that lists the hosts: hosts.cfg, pigsty.yml or a patroni.yml."));
}

/// When the schedule is known.
void keepAsManyBackups(Gathered &gathered)
{
    BackupSettings &backup = gathered.project.backup;
    if (gathered.fullBackups <= 0)
        return;
    backup.retainDays = std::min(gathered.fullBackups, 1000) * mostDaysBetween(backup.fullSchedule);
    gathered.notes
        << ImportText::tr(
               "Retention by number of full backups (%1) was converted to the equivalent backup.retain_days: %2.")
               .arg(gathered.fullBackups)
               .arg(backup.retainDays);
}

} // namespace

} // namespace importing

Result<ImportedProject> importTexts(const std::vector<importing::ForeignFile> &files, const QString &cluster,
                                    const importing::VariableFolder &beside)
{
    using namespace importing;
    Gathered gathered{newProject(), {}, {}, {}};
    const Result<Given> given = byForm(files, gathered.keys);
    if (!given)
        return fail(given.error());
    for (const YamlValue &repository : given->repositories)
        takeRepositoryFile(repository, gathered);
    const Result<QString> origin = fromFiles(*given, cluster, beside, gathered);
    if (!origin)
        return fail(origin.error());
    if (const Result<> checked = checkOneMemberPerHost(gathered.project); !checked)
        return fail(checked.error());
    keepAsManyBackups(gathered);
    addBackupHost(gathered);
    forgetOwnAddresses(gathered.project);
    leaveOutRefused(gathered);
    gathered.notes << gathered.keys.notes();
    gathered.notes.removeDuplicates();
    return ImportedProject{gathered.project, *origin, gathered.notes, gathered.secrets.all()};
}

Result<ImportedProject> importFiles(const QStringList &files, const QString &cluster)
{
    using namespace importing;
    std::vector<ForeignFile> read;
    for (const QString &path : files) {
        Result<ForeignFile> file = readForeignFile(path);
        if (!file)
            return fail(file.error());
        read.push_back(std::move(*file));
    }
    return importTexts(read, cluster, variablesBeside);
}

QString leftOutSecrets(const ImportedProject &imported)
{
    if (imported.secrets.isEmpty())
        return {};
    return ImportText::tr(
               "Passwords and keys are never stored in a project, so these were not imported: %1. To keep them, run "
               "`howdahctl import … --secrets FILE`. Otherwise Howdah generates new ones and prompts for the S3 keys.")
        .arg(imported.secrets.keys().join(QStringLiteral(", ")));
}

} // namespace howdah
