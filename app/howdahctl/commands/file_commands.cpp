#include "app/howdahctl/command_line.h"
#include "app/howdahctl/exit_code.h"
#include "app/howdahctl/output/json_result.h"
#include "app/howdahctl/session.h"
#include "app/howdahctl/terminal/console.h"

#include "core/import/import.h"
#include "core/project/availability/failover_preset.h"
#include "core/project/file/project_file.h"
#include "core/secrets/file_secret_store.h"

#include <QFile>
#include <QFileInfo>
#include <QJsonArray>

namespace howdah::ctl {

namespace {

/// What was taken, what was not and why, and what is still wrong with it.
void tellImported(const ImportedProject &imported, const QString &secretsFile)
{
    tell(QStringLiteral("detected format: %1").arg(imported.origin));
    for (const Host &host : imported.project.hosts) {
        QStringList roles;
        for (const Role role : host.roles)
            roles << name(role);
        tell(QStringLiteral("host: %1 (%2): %3").arg(host.name, host.address, roles.join(QStringLiteral(", "))));
    }
    for (const QString &note : imported.notes)
        tell(QStringLiteral("note: %1").arg(note));
    if (secretsFile.isEmpty() && !imported.secrets.isEmpty())
        tell(QStringLiteral("note: %1").arg(leftOutSecrets(imported)));
    else if (!secretsFile.isEmpty())
        tell(imported.secrets.isEmpty()
                 ? QStringLiteral("%1 was not created: the imported files contain no password that Howdah uses")
                       .arg(secretsFile)
                 : QStringLiteral("%1 contains %2; pass it to every command with --secrets %1")
                       .arg(secretsFile, imported.secrets.keys().join(QStringLiteral(", "))));
    for (const Finding &finding : validate(imported.project))
        tell(describe(finding));
}

/// A comment that begins with a key is an example, and stands where it is valid without the "# ".
QByteArray withExamples(QByteArray text)
{
    const auto before = [&text](const QByteArray &line, const QByteArray &comment) {
        text.replace('\n' + line, '\n' + comment + line);
    };
    const auto after = [&text](const QByteArray &line, const QByteArray &comment) {
        text.replace(line, line + comment);
    };
    before("ssh:\n",
           "# The user needs sudo on every host. Without a key, Howdah uses ~/.ssh/config and the SSH agent.\n");
    after("  user: admin\n", "  # key: ~/.ssh/id_ed25519\n");
    before("hosts:\n",
           "# Three etcd members tolerate the loss of one. A member's devices are needed only with \"disks\" below.\n");
    after("    roles: [postgres, etcd]\n", "    # devices: {/data1: /dev/disk/by-id/nvme-EXAMPLE}\n");
    before("postgres:\n", "# To store the data on a disk of its own, set this key, each member's devices, and "
                          "postgres.data_parent before\n"
                          "# the first deployment. Howdah formats the disks.\n"
                          "# disks: {mode: format, filesystem: xfs, mount_points: [/data1]}\n\n");
    after("\npostgres:\n", "  # data_parent: /data1\n");
    before("  client_networks:",
           "  # The networks of your applications, and of your computer if you run psql there.\n");
    text +=
        "\n# Choose where backups are stored: s3, azure, sftp, posix (a directory that all members share) or none.\n"
        "# Howdah asks for the access keys, and stores them outside this file.\n"
        "backup:\n"
        "  # type: s3\n"
        "  # s3: {bucket: prod-backups, endpoint: s3.eu-central-1.amazonaws.com, region: eu-central-1}\n"
        "\n# Choose how you are notified of problems: by a Prometheus that Howdah deploys, by your own (scrapers), or\n"
        "# not at all (alerting: none).\n"
        "monitoring:\n"
        "  # prometheus: true\n"
        "  # email: {to: [dba@example.net], from: alerts@example.net, server: smtp.example.net}\n";
    return "# A Howdah project. \"howdahctl manual project-file\" describes every key.\n" + text;
}

} // namespace

Result<> requireAbsent(const QString &fileName)
{
    if (fileName.isEmpty() || !QFileInfo::exists(fileName))
        return {};
    return fail(ErrorKind::Usage, QStringLiteral("%1 already exists and will not be overwritten").arg(fileName),
                QStringLiteral("choose another name, or move the existing file"));
}

int runImport(const CommonOptions &common, const ImportOptions &options)
{
    for (const QString &file : {options.output, options.secretsFile}) {
        if (Result<> absent = requireAbsent(file); !absent)
            return report(absent.error());
    }
    const Result<ImportedProject> imported = importFiles(options.files, options.cluster);
    if (!imported)
        return report(imported.error());
    const Project &project = imported->project;
    const bool keepsSecrets = !options.secretsFile.isEmpty() && !imported->secrets.isEmpty();
    if (keepsSecrets) {
        if (Result<> stored = FileSecretStore(options.secretsFile).store(project.id, imported->secrets); !stored)
            return report(stored.error());
    }
    if (Result<> saved = saveProject(project, options.output); !saved) {
        if (keepsSecrets)
            QFile::remove(options.secretsFile); // they are of no use without it, and in the way of the next try
        return report(saved.error());
    }
    tellImported(*imported, options.secretsFile);
    addJsonField(QStringLiteral("notes"), QJsonArray::fromStringList(imported->notes));
    printDetail(common, QStringLiteral("%1: cluster %3 with %2 hosts")
                            .arg(options.output, QString::number(project.hosts.size()), project.cluster));
    return Success;
}

int runNew(const QString &output, const QString &preset)
{
    if (Result<> absent = requireAbsent(output); !absent)
        return report(absent.error());
    // An example that shows the shape; the addresses are those of documentation.
    Project project = newProject();
    applyPreset(failoverPresetNamed(preset), project.patroni);
    project.cluster = QStringLiteral("prod");
    project.ssh.user = QStringLiteral("admin");
    for (int number = 1; number <= 3; ++number) {
        Host host;
        host.name = QStringLiteral("pg%1").arg(number);
        host.address = QStringLiteral("192.0.2.%1").arg(10 + number);
        host.roles = {Role::Postgres, Role::Etcd};
        project.hosts.push_back(host);
    }
    Host balancer;
    balancer.name = QStringLiteral("lb1");
    balancer.address = QStringLiteral("192.0.2.20");
    balancer.roles = {Role::Haproxy};
    project.hosts.push_back(balancer);
    project.postgres.clientNetworks << QStringLiteral("192.0.2.0/24");
    project.postgres.databases.push_back({QStringLiteral("app"), QStringLiteral("app"), {}});
    if (Result<> saved = saveProjectText(withExamples(formatProject(project)), output); !saved)
        return report(saved.error());
    print(QStringLiteral("Created %1. Enter your hosts, and choose backups and alerting. Then run: howdahctl check %1")
              .arg(output));
    return Success;
}

} // namespace howdah::ctl
