#include "core/preflight/package_probe.h"

#include "core/plan/recipes/packages/package_sources.h"
#include "core/preflight/preflight_text.h"
#include "core/tools/host_script.h"

#include <QRegularExpression>

#include <algorithm>
#include <mutex>
#include <thread>

namespace howdah {

namespace {

using namespace std::chrono_literals;

/// From its word "Error" on, without what repeats itself.
QString complaintIn(const QString &said)
{
    QStringList lines = said.split(QLatin1Char('\n'), Qt::SkipEmptyParts);
    const auto first = std::find_if(lines.begin(), lines.end(), [](const QString &line) {
        return line.startsWith(QLatin1String("Error")) || line.startsWith(QLatin1String("No match"));
    });
    lines.erase(lines.begin(), first);
    static const QRegularExpression bullet(QStringLiteral("^\\s*(?:- )?"));
    for (QString &line : lines)
        line = line.remove(bullet).trimmed();
    lines.removeDuplicates();
    lines.erase(std::remove_if(lines.begin(), lines.end(),
                               [](const QString &line) {
                                   return line == QLatin1String("Error:")
                                          || line.startsWith(QLatin1String("(try to add"));
                               }),
                lines.end());
    return lines.mid(0, 6).join(QStringLiteral("; ")).replace(QStringLiteral(":; "), QStringLiteral(": "));
}

struct Question {
    const Host &host;
    QStringList missing;
    QByteArray sources;
    bool needsLibraries = false;
    QString pgdgRelease{}; ///< "9.6"; empty if the source is another one, or the system has no minor release
};

std::optional<Question> questionFor(const Project &project, const PlanInputs &inputs, const Host &host,
                                    const HostFacts &facts)
{
    const Result<Platform> platform = platformFor(project, facts.os);
    const Result<QStringList> wanted = wantedPackages(project, host, facts);
    if (!platform || !wanted || facts.packageManager != QLatin1String("dnf") || !project.packages.folder.isEmpty())
        return std::nullopt;
    Question question{host, {}, {}, false};
    for (const QString &package : *wanted) {
        if (!facts.installed.contains(package))
            question.missing << package;
    }
    if (question.missing.isEmpty())
        return std::nullopt;
    for (const ManagedFile &file : packageSources(project, inputs, *platform, facts)) {
        if (file.path.endsWith(QLatin1String(".repo")))
            question.sources += file.content.reveal();
    }
    const QStringList &extensions = project.postgres.extensions;
    question.needsLibraries =
        host.has(Role::Postgres) && std::any_of(extensions.begin(), extensions.end(), [&](const QString &extension) {
            return platform->needDeveloperLibraries.contains(extension);
        });
    if (platform->source == PackageSource::Pgdg && facts.os.versionId.contains(u'.'))
        question.pgdgRelease = facts.os.versionId;
    return question;
}

void ask(const Question &question, Transport &transport, const std::stop_token &stop, PreflightItems &items)
{
    const QString &host = question.host.name;
    const QStringList words = QStringList{question.needsLibraries ? QStringLiteral("yes") : QString(),
                                          QStringLiteral("install"), QStringLiteral("--")}
                              + question.missing;
    const Result<CommandOutput> output = transport.run(
        Command::script(hostScript("dnf_dry_run.sh"), words)
            .withInput(question.sources)
            .within(240s)
            .shownAs(QStringLiteral("dnf --assumeno install %1").arg(question.missing.join(QLatin1Char(' ')))),
        stop);
    if (!output)
        return items.notChecked(host, "packages", output.error().what);
    const QString said = QString::fromUtf8(output->out);
    if (said.contains(QLatin1String("Operation aborted")) || said.contains(QLatin1String("Nothing to do")))
        return items.ok(host, "packages",
                        PreflightText::tr("all packages are available (%1 to install)").arg(question.missing.size()));
    if (said.contains(QLatin1String("howdah-error dnf-killed")) || said.contains(QLatin1String("MemoryError")))
        return items.problem(host, "packages",
                             PreflightText::tr("dnf was killed, probably because it ran out of memory"),
                             PreflightText::tr("provide at least 2 GiB, or add swap space"));
    const bool lacksDependency = said.contains(QLatin1String("nothing provides")) && !question.pgdgRelease.isEmpty();
    items.problem(host, "packages", PreflightText::tr("dnf cannot install the packages: %1").arg(complaintIn(said)),
                  lacksDependency
                      ? PreflightText::tr("PGDG builds for the newest minor release. Update the host, or define PGDG's "
                                          "repositories in /etc/yum.repos.d with rhel-%1 in their addresses")
                            .arg(question.pgdgRelease)
                      : PreflightText::tr("fix the host's package sources (/etc/yum.repos.d), or configure another one "
                                          "with packages.source: custom"));
}

} // namespace

std::vector<PreflightItem> probePackages(const Project &project, const ClusterFacts &facts, const PlanInputs &inputs,
                                         const HostTransports &transports, std::stop_token stop)
{
    std::mutex mutex;
    PreflightItems all;
    {
        std::vector<std::jthread> threads;
        for (const Host &host : project.hosts) {
            const auto found = facts.constFind(host.name);
            const std::shared_ptr<Transport> transport = transports.value(host.name);
            if (found == facts.constEnd() || !transport)
                continue;
            std::optional<Question> question = questionFor(project, inputs, host, *found);
            if (!question)
                continue;
            threads.emplace_back([&, transport, question = std::move(*question)] {
                PreflightItems items;
                ask(question, *transport, stop, items);
                const std::scoped_lock lock(mutex);
                all.add(items.take());
            });
        }
    }
    return all.take();
}

} // namespace howdah
