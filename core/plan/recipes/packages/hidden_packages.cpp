#include "core/plan/recipes/packages/hidden_packages.h"

#include "core/plan/plan_text.h"
#include "core/resource/act.h"

#include <algorithm>

namespace howdah {

namespace {

using namespace std::chrono_literals;

const QString moduleFile = QStringLiteral("/etc/dnf/modules.d/postgresql.module");

/// A module that is on hides whatever bears or provides the names of its packages, PGDG's server among them.
bool hidesServer(const Platform &platform, const HostFacts &facts)
{
    const FileFact &file = facts.file(moduleFile);
    const QByteArray state = file.content ? file.content->reveal() : QByteArray();
    if (state.contains("state=disabled"))
        return false;
    return platform.modules == Modules::On || (platform.modules == Modules::Off && state.contains("state=enabled"));
}

// subscription-manager writes its own file anew, so that only it can switch there.
constexpr auto developerLibrariesScript = R"sh(name=$(developer_repository)
if [ -z "$name" ]; then
    echo "no repository of this host has the libraries for developers (CRB, PowerTools)" >&2
    exit 1
fi
case $name in
codeready-*-rhui-rpms) ;;
codeready-*) exec subscription-manager repos --enable "$name" ;;
esac
dnf -q config-manager --help >/dev/null 2>&1 || dnf -y install dnf-plugins-core
dnf config-manager --set-enabled "$name"
)sh";

} // namespace

QString developerRepositoryFunction()
{
    return QStringLiteral(R"sh(developer_repository() {
    dnf -q repolist --all | cut -d ' ' -f 1 |
        grep -Ex 'crb|powertools|ol[0-9]+_codeready_builder|codeready-builder-for-rhel-[0-9]+(-[a-z0-9_]+)?(-rhui)?-rpms' |
        grep -vE -- '-(debug|source|eus|beta)(-rhui)?-rpms$' | head -n 1
}
)sh");
}

void showHiddenPackages(const PlanContext &context, const Host &host, StepBuilder &step)
{
    if (!host.has(Role::Postgres))
        return;
    const Platform &platform = context.platformOf(host);
    step.add(Act{PlanText::tr("Switch off the module postgresql, which hides the packages of other sources"),
                 [&](const HostFacts &facts) { return !hidesServer(platform, facts); },
                 {Command::program({QStringLiteral("dnf"), QStringLiteral("-y"), QStringLiteral("module"),
                                    QStringLiteral("disable"), QStringLiteral("postgresql")})
                      .within(300s)},
                 {},
                 {}});
    const QStringList &extensions = context.project.postgres.extensions;
    const auto lacks = [&](const QString &extension) {
        return platform.needDeveloperLibraries.contains(extension)
               && !context.factsOf(host).installed.contains(platform.packageOfExtension(extension));
    };
    step.add(Act{PlanText::tr("Switch on the repository with libraries for developers, which extensions need"),
                 [&](const HostFacts &) { return std::none_of(extensions.begin(), extensions.end(), lacks); },
                 {Command::script(developerRepositoryFunction() + QString::fromLatin1(developerLibrariesScript))
                      .within(300s)
                      .shownAs(PlanText::tr("dnf config-manager --set-enabled crb (or as it is called here)"))},
                 {},
                 {}});
}

} // namespace howdah
