#include "core/platform/platform.h"
#include "core/project/parameter_table.h"
#include "ui/widgets/forms/file_field.h"
#include "ui/wizard/postgres/additional_repositories.h"
#include "ui/wizard/postgres/postgres_page.h"
#include "ui/wizard/postgres/sections.h"

namespace howdah::ui {

namespace {

bool sameNames(const QString &typed, const QString &value)
{
    return namesOf(typed) == namesOf(value);
}

/// The version that the hosts would install if the project names none.
QString automaticVersionText(const Workspace &workspace)
{
    const Project &project = workspace.document.project();
    Project automatic;
    automatic.postgres.pgdgVersion = project.postgres.pgdgVersion;
    automatic.packages = project.packages;
    QStringList versions;
    for (const Host *host : project.withRole(Role::Postgres)) {
        if (const HostFacts *facts = workspace.knowledge.facts(host->name)) {
            if (const Result<Platform> platform = platformFor(automatic, facts->os))
                versions << QString::number(platform->postgresVersion);
        }
    }
    versions.removeDuplicates();
    if (versions.isEmpty())
        return PostgresPage::tr("Automatic");
    return versions.size() == 1
               ? PostgresPage::tr("%1 (automatic)").arg(versions.first())
               : PostgresPage::tr("Automatic (hosts differ: %1)").arg(versions.join(QStringLiteral(", ")));
}

/// Also one that a file names and nobody would choose.
void fillVersions(QComboBox *combo, const Workspace &workspace)
{
    const int chosen = workspace.document.project().postgres.version;
    combo->clear();
    combo->addItem(automaticVersionText(workspace), 0);
    for (int version = newestKnownPostgres(); version >= oldestPostgres; --version)
        combo->addItem(QString::number(version), version);
    if (combo->findData(chosen) < 0)
        combo->addItem(QString::number(chosen), chosen);
    combo->setCurrentIndex(combo->findData(chosen));
}

void addRepositoryFields(Form *form, FieldBindings &bindings)
{
    QPlainTextEdit *definition = smallText(5);
    const auto definitionField = QStringLiteral("packages.repository.definition");
    form->addField(definitionField, PostgresPage::tr("Definition"), definition,
                   PostgresPage::tr("Contents of the .sources (deb822) or .repo file to install on the hosts."));
    bindings.bind(
        definition, definitionField, PostgresPage::tr("Change the repository definition"),
        [](auto &project) -> auto & { return project.packages.repository.definition; });

    auto *key = new FileField(PostgresPage::tr("Signing key"),
                              PostgresPage::tr("Keys (*.asc *.gpg *.pgp *.key);;All files (*)"));
    const auto keyField = QStringLiteral("packages.repository.key_file");
    form->addField(keyField, PostgresPage::tr("Signing key"), key,
                   PostgresPage::tr("A local file. Not needed if the hosts already trust the repository."));
    bindings.bind(
        key->edit(), keyField, PostgresPage::tr("Choose the signing key"),
        [](auto &project) -> auto & { return project.packages.repository.keyFile; });

    QPlainTextEdit *names = smallText(3);
    const auto namesField = QStringLiteral("packages.repository.names");
    names->setPlaceholderText(QStringLiteral("postgresql = vendor-postgresql-17"));
    form->addField(
        namesField, PostgresPage::tr("Package names"), names,
        PostgresPage::tr("If the vendor’s package names differ, enter one “component = packages” per line."));
    bindings.bindText(
        names, namesField, PostgresPage::tr("Change the package names"),
        [](const Project &project) { return namesText(project.packages.repository.packageNames); },
        [](Project &project, const QString &text) { project.packages.repository.packageNames = namesOf(text); },
        &sameNames);

    auto *programs = new QLineEdit;
    const auto programsField = QStringLiteral("packages.repository.bin_dir");
    form->addField(programsField, PostgresPage::tr("Bin directory"), programs,
                   PostgresPage::tr("Location of the postgres executable (default: same as the distribution)."));
    bindings.bind(
        programs, programsField, PostgresPage::tr("Change the bin directory"),
        [](auto &project) -> auto & { return project.packages.repository.binDir; });

    auto *user = new QLineEdit;
    const auto userField = QStringLiteral("packages.repository.user");
    form->addField(userField, PostgresPage::tr("User"), user,
                   PostgresPage::tr("Only if the repository requires a login. Howdah prompts for the password."));
    bindings.bind(
        user, userField, PostgresPage::tr("Change the repository user"),
        [](auto &project) -> auto & { return project.packages.repository.user; });

    bindings.follow([form](const Project &project) {
        const PackageSettings &packages = project.packages;
        // A repository that is described and not used is warned about; then it must be seen to be removed.
        const bool visible = packages.source == PackageSource::Custom || !(packages.repository == CustomRepository());
        for (const char *field : {"definition", "key_file", "names", "bin_dir", "user"})
            form->setFieldVisible(QStringLiteral("packages.repository.") + QLatin1String(field), visible);
    });
}

} // namespace

void addVersionFields(Form *form, Workspace &workspace, FieldBindings &bindings)
{
    const auto versionField = QStringLiteral("postgres.version");
    auto *version = new QComboBox;
    version->setMaximumWidth(320);
    form->addField(versionField, PostgresPage::tr("PostgreSQL version"), version);
    bindings.follow(version, [version, &workspace](const Project &) { fillVersions(version, workspace); });
    QObject::connect(&workspace.knowledge, &HostKnowledge::changed, version,
                     [version, &workspace] { version->setItemText(0, automaticVersionText(workspace)); });
    QObject::connect(version, &QComboBox::activated, &bindings, [version, versionField, &bindings] {
        const int chosen = version->currentData().toInt();
        bindings.edit(version, PostgresPage::tr("Choose the version"), versionField,
                      [chosen](Project &project) { project.postgres.version = chosen; });
    });

    auto *source = new QComboBox;
    source->addItem(PostgresPage::tr("Distribution packages"), static_cast<int>(PackageSource::Distribution));
    source->addItem(PostgresPage::tr("PostgreSQL repository (PGDG)"), static_cast<int>(PackageSource::Pgdg));
    source->addItem(PostgresPage::tr("Custom repository"), static_cast<int>(PackageSource::Custom));
    source->setMaximumWidth(320);
    form->addField(QStringLiteral("packages.source"), PostgresPage::tr("&Package source"), source);
    bindings.bind(
        source, QStringLiteral("packages.source"), PostgresPage::tr("Choose the package source"),
        [](auto &project) -> auto & { return project.packages.source; });
    addRepositoryFields(form, bindings);
}

void addPackageFields(Form *form, ProjectDocument &document, FieldBindings &bindings)
{
    form->addField(
        QStringLiteral("packages.additional"), PostgresPage::tr("More repositories"),
        new AdditionalRepositoriesField(document),
        PostgresPage::tr("For extensions that the package source lacks, such as TimescaleDB’s Community Edition."));
    auto *proxy = new QLineEdit;
    proxy->setPlaceholderText(QStringLiteral("http://proxy.example.net:3128"));
    form->addField(QStringLiteral("packages.proxy"), PostgresPage::tr("Proxy"), proxy,
                   PostgresPage::tr("Used only for the package repositories that Howdah adds."));
    bindings.bind(
        proxy, QStringLiteral("packages.proxy"), PostgresPage::tr("Change the package proxy"),
        [](auto &project) -> auto & { return project.packages.proxy; });
    auto *folder = new QLineEdit;
    folder->setPlaceholderText(QStringLiteral("~/packages"));
    form->addField(
        QStringLiteral("packages.folder"), PostgresPage::tr("Air-gapped hosts"), folder,
        PostgresPage::tr(
            "For hosts without repository access: a local folder with all packages and their dependencies."));
    bindings.bind(
        folder, QStringLiteral("packages.folder"), PostgresPage::tr("Change the package folder"),
        [](auto &project) -> auto & { return project.packages.folder; });

    auto *extra = new QLineEdit;
    extra->setPlaceholderText(QStringLiteral("htop, sysstat"));
    form->addField(QStringLiteral("packages.extra"), PostgresPage::tr("Extra packages"), extra,
                   PostgresPage::tr("Packages to install on every host."));
    bindings.bindWords(
        extra, QStringLiteral("packages.extra"), PostgresPage::tr("Change the extra packages"),
        [](auto &project) -> auto & { return project.packages.extra; });
}

} // namespace howdah::ui
