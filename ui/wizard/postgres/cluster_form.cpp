#include "ui/wizard/postgres/postgres_page.h"
#include "ui/wizard/postgres/sections.h"

namespace howdah::ui {

namespace {

/// Hosts that can be bootstrapped first, and what the project says even where it is none of them.
void fillLeaders(QComboBox *combo, const Project &project)
{
    const std::vector<const Host *> members = project.withRole(Role::Postgres);
    const QString &chosen = project.postgres.firstLeader;
    combo->clear();
    combo->addItem(members.empty() ? PostgresPage::tr("The first PostgreSQL host")
                                   : PostgresPage::tr("The first PostgreSQL host (%1)").arg(members.front()->name),
                   QString());
    for (const Host *host : members)
        combo->addItem(host->name, host->name);
    if (combo->findData(chosen) < 0)
        combo->addItem(PostgresPage::tr("%1 (not a PostgreSQL host)").arg(chosen), chosen);
    combo->setCurrentIndex(combo->findData(chosen));
}

} // namespace

void addInitializationFields(Form *form, FieldBindings &bindings)
{
    auto *leader = new QComboBox;
    leader->setMaximumWidth(440);
    leader->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    leader->setMinimumContentsLength(24);
    form->addField(QStringLiteral("postgres.first_leader"), PostgresPage::tr("First &leader"), leader,
                   PostgresPage::tr("This host initializes the cluster. Patroni elects later leaders."));
    bindings.follow(leader, [leader](const Project &project) { fillLeaders(leader, project); });
    QObject::connect(leader, &QComboBox::activated, &bindings, [leader, &bindings] {
        const QString chosen = leader->currentData().toString();
        bindings.edit(leader, PostgresPage::tr("Choose the first leader"), QStringLiteral("postgres.first_leader"),
                      [&](Project &project) { project.postgres.firstLeader = chosen; });
    });

    auto *checksums = new QCheckBox(PostgresPage::tr("Detect corrupted pages"));
    form->addField(QStringLiteral("postgres.data_checksums"), PostgresPage::tr("Checksums"), checksums);
    bindings.bind(
        checksums, QStringLiteral("postgres.data_checksums"), PostgresPage::tr("Change data checksums"),
        [](auto &project) -> auto & { return project.postgres.dataChecksums; });

    auto *locale = new QLineEdit;
    locale->setMaximumWidth(220);
    form->addField(QStringLiteral("postgres.locale"), PostgresPage::tr("L&ocale"), locale,
                   PostgresPage::tr(
                       "Collation and character classes. C.UTF-8 exists on every host and is stable across updates."));
    bindings.bind(
        locale, QStringLiteral("postgres.locale"), PostgresPage::tr("Change the locale"),
        [](auto &project) -> auto & { return project.postgres.locale; });
}

void addSystemFields(Form *form, FieldBindings &bindings)
{
    auto *upgrade = new QCheckBox(PostgresPage::tr("Install all system updates first"));
    form->addField(QStringLiteral("os.upgrade"), PostgresPage::tr("&Updates"), upgrade);
    bindings.bind(
        upgrade, QStringLiteral("os.upgrade"), PostgresPage::tr("Change system updates"),
        [](auto &project) -> auto & { return project.os.upgrade; });

    auto *reboot = new QCheckBox(PostgresPage::tr("Reboot a host if its updates require it"));
    form->addField(QStringLiteral("os.allow_reboot"), PostgresPage::tr("Reboot"), reboot,
                   PostgresPage::tr("Hosts reboot one at a time, only during deployment."));
    bindings.bind(
        reboot, QStringLiteral("os.allow_reboot"), PostgresPage::tr("Change the reboot setting"),
        [](auto &project) -> auto & { return project.os.allowReboot; });
    bindings.follow([reboot](const Project &project) { reboot->setEnabled(project.os.upgrade); });

    auto *time = new QCheckBox(PostgresPage::tr("Set up time synchronization if missing"));
    form->addField(QStringLiteral("os.time_sync"), PostgresPage::tr("Clock"), time,
                   PostgresPage::tr("Clock skew causes etcd leases and S3 requests to fail."));
    bindings.bind(
        time, QStringLiteral("os.time_sync"), PostgresPage::tr("Change time synchronization"),
        [](auto &project) -> auto & { return project.os.timeSync; });

    auto *hugePages = new QCheckBox(PostgresPage::tr("Use huge pages for shared memory"));
    form->addField(QStringLiteral("postgres.huge_pages"), PostgresPage::tr("Memory"), hugePages,
                   PostgresPage::tr("Saves memory with large buffers and many connections."));
    bindings.bind(
        hugePages, QStringLiteral("postgres.huge_pages"), PostgresPage::tr("Change huge pages"),
        [](auto &project) -> auto & { return project.postgres.hugePages; });
}

} // namespace howdah::ui
