#include "app/howdah/windows.h"

#include "ui/theme/appearance.h"
#include "ui/window/main_window.h"
#include "ui/wizard/hosts/host_edits.h"

namespace howdah {

namespace {

constexpr std::pair<const char *, ui::Step> steps[] = {
    {"hosts", ui::Step::Hosts},     {"disks", ui::Step::Disks},     {"postgresql", ui::Step::Postgres},
    {"backups", ui::Step::Backups}, {"network", ui::Step::Network}, {"alerting", ui::Step::Alerting},
    {"review", ui::Step::Review},   {"deploy", ui::Step::Deploy},   {"users", ui::Step::Databases},
};

} // namespace

QStringList Windows::stepNames()
{
    QStringList names;
    for (const auto &[name, which] : steps)
        names << QLatin1String(name);
    return names;
}

ui::MainWindow *Windows::show(const QString &path, const QString &step)
{
    auto *window = new ui::MainWindow(access_, recent_);
    window->setAttribute(Qt::WA_DeleteOnClose);
    connect(window, &ui::MainWindow::windowWanted, this, [this](const QString &other) { show(other); });
    connect(window, &ui::MainWindow::newProjectWanted, this, [this](bool import) {
        ui::MainWindow *other = show({});
        import ? other->importProject() : other->begin(ui::suggestedProject());
    });
    connect(window, &ui::MainWindow::siteWanted, this, [this](const QString &file, const QString &secretsFile) {
        ui::Access access = access_;
        access.secretsFile = secretsFile;
        (secretsFile.isEmpty() ? this : new Windows(access, this))->show(file);
    });
    connect(window, &ui::MainWindow::preferencesChanged, this, [] { ui::applyTheme(ui::Preferences::stored().theme); });
    connect(window, &ui::MainWindow::labReady, this,
            [this, window](const QString &project, const QString &secrets, const QString &knownHosts) {
                ui::Access access;
                access.secretsFile = secrets;
                access.knownHostsFile = knownHosts;
                Windows *lab = new Windows(access, this);
                lab->show(project);
                window->close();
            });
    window->show();
    if (path.isEmpty())
        return window;
    window->openProject(path);
    for (const auto &[name, which] : steps) {
        if (step == QLatin1String(name))
            window->goTo(which);
    }
    return window;
}

} // namespace howdah
