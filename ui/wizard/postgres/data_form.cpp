#include "core/plan/context.h"
#include "core/platform/platform.h"
#include "ui/widgets/text.h"
#include "ui/wizard/postgres/postgres_page.h"
#include "ui/wizard/postgres/sections.h"

#include <QCompleter>
#include <QStringListModel>
#include <QVBoxLayout>

namespace howdah::ui {

namespace {

/// The home of postgres, where a host has said of which family it is.
QString knownHome(const Project &project, const HostKnowledge &knowledge)
{
    for (const Host *host : project.withRole(Role::Postgres)) {
        if (const HostFacts *facts = knowledge.facts(host->name)) {
            if (const Result<Platform> platform = platformFor(project, facts->os))
                return platform->postgresHome;
        }
    }
    return {};
}

QString resultingDirectory(const Project &project, const HostKnowledge &knowledge)
{
    if (project.cluster.isEmpty())
        return PostgresPage::tr("The full path depends on the cluster name.");
    const ClusterPaths paths(project.cluster);
    const QString home = knownHome(project, knowledge);
    if (!project.postgres.dataParent.isEmpty())
        return PostgresPage::tr("Full path: %1").arg(paths.dataDirectory(project.postgres.dataParent));
    if (!home.isEmpty())
        return PostgresPage::tr("Full path: %1").arg(paths.dataDirectory(home));
    return PostgresPage::tr("Full path: data_%1 in the home directory of the postgres user").arg(project.cluster);
}

QWidget *parentEditor(Workspace &workspace, FieldBindings &bindings, const QString &field)
{
    auto *box = new QWidget;
    auto *layout = new QVBoxLayout(box);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(4);
    auto *edit = new QLineEdit;
    edit->setPlaceholderText(PostgresPage::tr("Parent directory (default: home of postgres)"));
    edit->setAccessibleName(PostgresPage::tr("Data directory"));
    auto *mountPoints = new QStringListModel(edit);
    edit->setCompleter(new QCompleter(mountPoints, edit));
    QLabel *result = mutedLabel();
    result->setWordWrap(true);
    result->setObjectName(QStringLiteral("dataDirectory"));
    layout->addWidget(edit);
    layout->addWidget(result);
    box->setFocusProxy(edit);

    bindings.bind(
        edit, field, PostgresPage::tr("Change the data directory"),
        [](auto &project) -> auto & { return project.postgres.dataParent; });
    bindings.follow([mountPoints](const Project &project) {
        if (mountPoints->stringList() != project.disks.mountPoints)
            mountPoints->setStringList(project.disks.mountPoints);
    });
    const auto show = [result, &workspace] {
        result->setText(resultingDirectory(workspace.document.project(), workspace.knowledge));
    };
    bindings.follow([show](const Project &) { show(); });
    QObject::connect(&workspace.knowledge, &HostKnowledge::changed, result, show);
    return box;
}

} // namespace

void addDataDirectoryField(Form *form, Workspace &workspace, FieldBindings &bindings)
{
    const auto parent = QStringLiteral("postgres.data_parent");
    form->addField(parent, PostgresPage::tr("&Data directory"), parentEditor(workspace, bindings, parent));
}

} // namespace howdah::ui
