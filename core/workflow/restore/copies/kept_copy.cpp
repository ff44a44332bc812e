#include "core/workflow/restore/copies/kept_copy.h"

#include "core/base/amount.h"
#include "core/base/task_table.h"
#include "core/tools/host_script.h"
#include "core/workflow/workflow_text.h"

#include <QCryptographicHash>
#include <QJsonArray>
#include <QRegularExpression>

#include <array>

namespace howdah {

namespace {

// In the order of the enumerations.
constexpr std::array<const char *, 6> copyKindNames{"restored",         "before-restore", "before-copy",
                                                    "before-give-back", "before-upgrade", "before-rollback"};
constexpr std::array<const char *, 4> copyStateNames{"closed", "open", "in-use", "incomplete"};

template <typename Enum, std::size_t Size>
std::optional<Enum> enumNamed(const std::array<const char *, Size> &names, const QString &name)
{
    for (std::size_t i = 0; i < names.size(); ++i) {
        if (name == QLatin1String(names.at(i)))
            return static_cast<Enum>(i);
    }
    return std::nullopt;
}

/// Adds the state, the size and the time that list_copies.sh reports.
Result<std::vector<KeptCopy>> inspectCopies(std::vector<KeptCopy> copies, Transport &transport,
                                            const std::stop_token &stop)
{
    QStringList arguments;
    for (const KeptCopy &copy : copies)
        arguments << copy.path() << copy.unit();
    const Result<CommandOutput> output = transport.run(Command::script(hostScript("list_copies.sh"), arguments)
                                                           .within(std::chrono::minutes(10))
                                                           .shownAs(WorkflowText::tr("inspect the kept copies")),
                                                       stop);
    if (!output)
        return fail(output.error());
    const QStringList lines = QString::fromUtf8(output->out).split(QLatin1Char('\n'));
    qsizetype line = 0;
    for (KeptCopy &copy : copies) {
        const QStringList words = lines.value(line++).split(QLatin1Char(' '));
        const std::optional<KeptCopy::State> state = enumNamed<KeptCopy::State>(copyStateNames, words.first());
        if (!state)
            return fail(ErrorKind::RemoteExit, WorkflowText::tr("could not inspect %1").arg(copy.location()), {},
                        QString::fromUtf8(output->err).trimmed());
        copy.state = *state;
        copy.bytes = static_cast<qint64>(words.value(1).left(15).toULongLong()) * 1024;
        if (words.size() > 3)
            copy.exclusiveBytes = std::max<qint64>(copy.bytes - words.value(3).left(15).toLongLong() * 1024, 0);
        if (!copy.created.isValid() && words.value(2).toUInt() > 0)
            copy.created = QDateTime::fromSecsSinceEpoch(words.value(2).toUInt(), Qt::UTC);
    }
    return copies;
}

QJsonObject keptCopyJson(const Project &project, const KeptCopy &copy)
{
    return {{QStringLiteral("host"), copy.host},
            {QStringLiteral("path"), copy.path()},
            {QStringLiteral("kind"), QLatin1String(copyKindNames.at(static_cast<std::size_t>(copy.kind)))},
            {QStringLiteral("state"), QLatin1String(copyStateNames.at(static_cast<std::size_t>(copy.state)))},
            {QStringLiteral("created"),
             copy.created.isValid() ? QJsonValue(copy.created.toString(Qt::ISODate)) : QJsonValue()},
            {QStringLiteral("bytes"), copy.bytes},
            {QStringLiteral("exclusive_bytes"), copy.exclusiveBytes ? QJsonValue(*copy.exclusiveBytes) : QJsonValue()},
            {QStringLiteral("connect"),
             copy.state == KeptCopy::State::Open ? QJsonValue(psqlCommandFor(project, copy)) : QJsonValue()}};
}

} // namespace

QString KeptCopy::unit() const
{
    // The path of a socket is limited to 107 bytes. A unit named howdah-* would count as an unfinished change.
    return QStringLiteral("kept-copy-")
           + QString::fromLatin1(QCryptographicHash::hash(path().toUtf8(), QCryptographicHash::Sha256).toHex().left(8));
}

QString KeptCopy::kindText() const
{
    switch (kind) {
    case Kind::Restored: return WorkflowText::tr("restored from a backup");
    case Kind::BeforeRestore: return WorkflowText::tr("before a restore");
    case Kind::BeforeReinitialization: return WorkflowText::tr("before a reinitialization");
    case Kind::BeforeGiveBack: return WorkflowText::tr("before a give-back");
    case Kind::BeforeUpgrade: return WorkflowText::tr("before a major upgrade");
    case Kind::BeforeRollback: return WorkflowText::tr("before the rollback of an upgrade");
    }
    return {};
}

QString KeptCopy::sizeText() const
{
    if (!exclusiveBytes || *exclusiveBytes >= bytes)
        return bytesText(bytes);
    return WorkflowText::tr("%1 (%2 not shared)").arg(bytesText(bytes), bytesText(*exclusiveBytes));
}

QString KeptCopy::stateText() const
{
    switch (state) {
    case State::Closed: return WorkflowText::tr("closed");
    case State::Open: return WorkflowText::tr("open");
    case State::InUse: return WorkflowText::tr("in use");
    case State::Incomplete: return WorkflowText::tr("incomplete");
    }
    return {};
}

Result<KeptCopy> KeptCopies::find(const QString &name) const
{
    const QString wanted = name.endsWith(QLatin1Char('/')) ? name.chopped(1) : name;
    QStringList locations;
    const KeptCopy *found = nullptr;
    for (const KeptCopy &copy : copies) {
        const QString folder = copy.path().section(QLatin1Char('/'), -1);
        if (QStringList{copy.location(), copy.path(), folder, copy.host + QLatin1Char(':') + folder}.contains(wanted)) {
            found = &copy;
            locations << copy.location();
        }
    }
    if (locations.size() > 1)
        return fail(ErrorKind::Usage, WorkflowText::tr("%1 exists on several hosts").arg(name),
                    WorkflowText::tr("Specify one of: %1").arg(locations.join(QStringLiteral(", "))));
    if (found != nullptr)
        return *found;
    if (const QString host = name.section(QLatin1Char(':'), 0, 0); failures.contains(host))
        return fail(failures.value(host));
    return fail({ErrorKind::Usage,
                 WorkflowText::tr("%1 is not a kept copy").arg(name),
                 advise(WorkflowText::tr("List the kept copies with %1, and specify one as HOST:PATH."),
                        {taskCommand(TaskId::Copies)}),
                 {}});
}

std::optional<KeptCopy> keptCopyAt(const QString &host, const QString &path)
{
    static const QRegularExpression form(QStringLiteral(
        R"(\A(/[^\n]*[^/\n])(\.(?|(restored)-[^/\s]+|(before-restore|before-copy|before-give-back|before-upgrade|before-rollback)-(\d{8})[-T](\d{6})(?:Z|-in-place)?))\z)"));
    const QRegularExpressionMatch match = form.match(path);
    const std::optional<KeptCopy::Kind> kind = enumNamed<KeptCopy::Kind>(copyKindNames, match.captured(3));
    if (!kind)
        return std::nullopt;
    // A renamed directory is as old as the member; its name has the time of the renaming.
    const QDateTime renamed(QDate::fromString(match.captured(4), QStringLiteral("yyyyMMdd")),
                            QTime::fromString(match.captured(5), QStringLiteral("HHmmss")), Qt::UTC);
    return KeptCopy{host, match.captured(1), match.captured(2), *kind, KeptCopy::State::Closed, renamed};
}

Result<KeptCopies> listKeptCopies(ClusterSession &session, const std::stop_token &stop)
{
    const Result<Survey> found = requireAnyHost(session.project(), session.survey({.live = true}, stop));
    if (!found)
        return fail(found.error());
    KeptCopies list{{}, {}, found->facts};
    for (const Host *host : session.project().withRole(Role::Postgres)) {
        if (found->failures.contains(host->name))
            list.failures.insert(host->name, found->failures.value(host->name));
        const QStringList paths = found->facts.value(host->name).oldCopies;
        std::vector<KeptCopy> copies;
        for (const QString &path : paths) {
            if (const std::optional<KeptCopy> copy = keptCopyAt(host->name, path))
                copies.push_back(*copy);
        }
        if (copies.empty())
            continue;
        const Result<std::vector<KeptCopy>> inspected =
            inspectCopies(std::move(copies), *session.transports().value(host->name), stop);
        if (inspected)
            list.copies.insert(list.copies.end(), inspected->begin(), inspected->end());
        else if (inspected.error().kind == ErrorKind::Cancelled)
            return fail(inspected.error());
        else
            list.failures.insert(host->name, inspected.error());
    }
    return list;
}

QString psqlCommandFor(const Project &project, const KeptCopy &copy)
{
    const QString &bin = project.packages.repository.binDir;
    return QStringLiteral("sudo -u postgres %1 -h /run/%2 -p %3")
        .arg(bin.isEmpty() ? QStringLiteral("psql") : shellQuoted(bin + QStringLiteral("/psql")), copy.unit(),
             QString::number(project.postgres.port));
}

QJsonObject toJson(const Project &project, const KeptCopies &list)
{
    QJsonArray copies;
    for (const KeptCopy &copy : list.copies)
        copies.append(keptCopyJson(project, copy));
    return {{QStringLiteral("copies"), copies},
            {QStringLiteral("unreachable"), QJsonArray::fromStringList(list.failures.keys())}};
}

} // namespace howdah
