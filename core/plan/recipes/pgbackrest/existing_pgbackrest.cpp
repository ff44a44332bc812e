#include "core/plan/recipes/pgbackrest/existing_pgbackrest.h"

#include "core/plan/plan_text.h"
#include "core/plan/recipes/adoption/take_over.h"
#include "core/resource/originals.h"

#include <QDir>
#include <QRegularExpression>

namespace howdah {

namespace {

constexpr QLatin1String ownConfig(ClusterPaths::pgbackrestConfig);
/// pgBackRest reads /etc/pgbackrest.conf only if this file does not exist.
constexpr QLatin1String preferredConfig("/etc/pgbackrest/pgbackrest.conf");
constexpr QLatin1String includedConfigs("/etc/pgbackrest/conf.d");

/// The stanzas of a file, each with its data directory, if it names one.
QMap<QString, QString> stanzasIn(const FileFact &file)
{
    static const QRegularExpression section(QStringLiteral(R"(^\[([^\]:]+))"));
    static const QRegularExpression path(QStringLiteral(R"(^(?:pg|db)1?-path\s*=\s*(.+))"));
    QMap<QString, QString> stanzas;
    QString name;
    for (const QByteArray &bytes : file.content ? file.content->reveal().split('\n') : QByteArrayList()) {
        const QString line = QString::fromUtf8(bytes).trimmed();
        if (const QRegularExpressionMatch head = section.match(line); head.hasMatch()) {
            name = head.captured(1).trimmed();
            stanzas.insert(name, stanzas.value(name));
        } else if (const QRegularExpressionMatch found = path.match(line); found.hasMatch() && !name.isEmpty()) {
            stanzas.insert(name, QDir::cleanPath(found.captured(1)));
        }
    }
    stanzas.remove(QStringLiteral("global"));
    return stanzas;
}

/// The stanzas that belong neither to the cluster nor to the server that it adopts.
QStringList foreignStanzas(const PlanContext &context, const Host &host)
{
    const QMap<QString, QString> stanzas = stanzasIn(context.factsOf(host).file(ownConfig));
    QStringList names;
    for (auto stanza = stanzas.begin(); stanza != stanzas.end(); ++stanza) {
        const bool isOfOldServer =
            !host.adopt.isEmpty() && (*stanza == host.adopt || *stanza == configuredOldData(context, host));
        if (stanza.key() != context.project.cluster && !isOfOldServer)
            names << stanza.key();
    }
    return names;
}

} // namespace

void askForExistingPgbackrest(FactRequest &request)
{
    request.directories << preferredConfig << includedConfigs;
}

void refuseExistingPgbackrest(const PlanContext &context, const Host &host, PlanBuilder &plan)
{
    const HostFacts &facts = context.factsOf(host);
    const auto refuse = [&](const QString &what, const QString &hint) {
        plan.refuse(refusal("foreign-repository", what, hint));
    };
    if (const QStringList names = foreignStanzas(context, host); !names.isEmpty())
        refuse(PlanText::tr("%1 on %2 contains stanzas of another server: %3")
                   .arg(ownConfig, host.name, names.join(QStringLiteral(", "))),
               PlanText::tr("use another host, or move the file aside if no server needs it; keep it, because it may "
                            "contain the only copy of the backup passphrase"));
    if (facts.file(ownConfig).kind == FileKind::Link)
        refuse(PlanText::tr("%1 on %2 is a symbolic link, so its stanzas cannot be checked").arg(ownConfig, host.name),
               PlanText::tr("replace the link with a copy of its target"));

    const FileFact &preferred = facts.file(preferredConfig);
    const bool leadsToOwn =
        preferred.kind == FileKind::Link
        && QDir::cleanPath(QDir(QStringLiteral("/etc/pgbackrest")).filePath(preferred.linkTarget)) == ownConfig;
    if (preferred.kind != FileKind::Absent && !leadsToOwn)
        refuse(PlanText::tr("pgBackRest on %1 would read %2 instead of Howdah's %3")
                   .arg(host.name, preferredConfig, ownConfig),
               PlanText::tr("run \"mv --backup=numbered %1 %2\" on that host: pgBackRest also reads %2, and Howdah "
                            "keeps the original when it replaces that file")
                   .arg(preferredConfig, ownConfig));

    // Files that were added to a running cluster extend Howdah's configuration on purpose.
    const FileFact &included = facts.file(includedConfigs);
    if (included.kind != FileKind::Absent && !included.empty
        && (!context.initialized || oldDataOf(context, host) != nullptr))
        refuse(PlanText::tr("pgBackRest on %1 would read the configuration files in %2 in addition to Howdah's %3")
                   .arg(host.name, includedConfigs, ownConfig),
               PlanText::tr("move the settings from those files into %1 (Howdah keeps the original of that file), and "
                            "rename the directory")
                   .arg(ownConfig));
}

std::vector<Note> replacedPgbackrestNotes(const PlanContext &context, const Host &host)
{
    const FileFact &file = context.factsOf(host).file(ownConfig);
    static const QRegularExpression passphrase(QStringLiteral(R"(^\s*repo\d*-cipher-pass\s*=)"),
                                               QRegularExpression::MultilineOption);
    if (context.project.backup.type == RepositoryType::None || !file.content || originals::hasHeader(file)
        || (stanzasIn(file).isEmpty() && !QString::fromUtf8(file.content->reveal()).contains(passphrase)))
        return {};
    return {{PlanText::tr("replaces %1 on %2 and keeps the original as %3")
                 .arg(ownConfig, host.name, QString(originals::directory) + ownConfig),
             PlanText::tr("the existing backups need that file and any passphrase in it: copy it to a safe place")}};
}

} // namespace howdah
