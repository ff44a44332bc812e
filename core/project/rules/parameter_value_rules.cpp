#include "core/project/near_words.h"
#include "core/project/parameter_table.h"
#include "core/project/rules/rules.h"

#include <QRegularExpression>

#include <algorithm>
#include <array>
#include <cmath>

namespace howdah::rules {

namespace {

struct Refusal {
    QString text; ///< "" = PostgreSQL takes the value
    QString hint;
};

/// What PostgreSQL wants of some numbers besides their range.
Refusal refusedInRange(const ParameterRow &row, const QString &value, double number)
{
    static const QStringList pages{
        QStringLiteral("commit_timestamp_buffers"), QStringLiteral("multixact_member_buffers"),
        QStringLiteral("multixact_offset_buffers"), QStringLiteral("notify_buffers"),
        QStringLiteral("serializable_buffers"),     QStringLiteral("subtransaction_buffers"),
        QStringLiteral("transaction_buffers")};
    constexpr int bank = 16;
    constexpr double leastRing = 128;
    const QString refused = Text::tr("invalid value for parameter %1: %2").arg(row.name, value);
    if (pages.contains(row.name) && std::fmod(number, bank) != 0)
        return {refused, Text::tr("Use a multiple of %1.").arg(bank)};
    if (row.name == QLatin1String("vacuum_buffer_usage_limit") && number != 0 && number < leastRing)
        return {refused, Text::tr("Use 0, or at least 128kB.")};
    return {};
}

Refusal refusedNumber(const ParameterRow &row, const QString &value)
{
    const QStringList units = unitsFor(row.form.unit);
    if (const std::optional<double> number = postgresNumber(value, row.form)) {
        if (*number >= row.least && *number <= row.most)
            return refusedInRange(row, value, *number);
        const QString unit =
            row.form.unit.isEmpty()
                ? QString()
                : (row.form.unit.front().isDigit() ? QStringLiteral(" × ") : QStringLiteral(" ")) + row.form.unit;
        return {Text::tr("%2 is outside the valid range for parameter %1").arg(row.name, value),
                Text::tr("The valid range is %1 to %2%3.")
                    .arg(QString::number(row.least, 'g', 12), QString::number(row.most, 'g', 12), unit)};
    }
    // "64mb" and "1,1" can be taken in one way only.
    QString meant = QString(value).replace(QLatin1Char(','), QLatin1Char('.'));
    static const QRegularExpression letters(QStringLiteral("[A-Za-z]+\\s*\\z"));
    const QString written = letters.match(meant).captured().trimmed().toLower();
    for (const QString &unit : units) {
        // "8gb", "16G", "1GiB", and "5m" of a time, which are minutes
        const QString known = unit.toLower();
        const bool isSize = known.endsWith(QLatin1Char('b'));
        if (written == known || (isSize && (written == known.left(1) || written == known.left(1) + QLatin1String("ib")))
            || (known == QLatin1String("min") && written == QLatin1String("m")))
            meant.replace(letters, unit);
    }
    const QString text = Text::tr("invalid value for parameter %2: %1").arg(value, row.name);
    if (postgresNumber(meant, row.form))
        return {text, Text::tr("Write it as %1.").arg(meant)};
    if (!units.isEmpty())
        return {text, Text::tr("Write a number with one of these units: %1.").arg(units.join(QStringLiteral(", ")))};
    return {text, Text::tr("Write a number without a unit.")};
}

Refusal refusedWord(const ParameterRow &row, const QString &value)
{
    const QStringList &words = row.form.words;
    // "debug" and "info" are old words of log levels, which PostgreSQL does not list.
    const bool isLevel =
        words.contains(QLatin1String("debug5")) && (value == QLatin1String("debug") || value == QLatin1String("info"));
    // Beside its own words, an enum with "on" takes these. "tr" is for real booleans.
    static const QStringList switches{QStringLiteral("true"), QStringLiteral("false"), QStringLiteral("yes"),
                                      QStringLiteral("no"),   QStringLiteral("1"),     QStringLiteral("0")};
    if (words.contains(value, Qt::CaseInsensitive) || isLevel
        || (words.contains(QLatin1String("on")) && switches.contains(value, Qt::CaseInsensitive)))
        return {};
    return {Text::tr("invalid value for parameter %2: %1").arg(value, row.name),
            Text::tr("Valid values: %1.").arg(words.join(QStringLiteral(", ")))};
}

Refusal refusalOf(const ParameterRow &row, const QString &value)
{
    if (row.form.type == QLatin1String("integer") || row.form.type == QLatin1String("real"))
        return refusedNumber(row, value);
    if (row.form.type == QLatin1String("enum"))
        return refusedWord(row, value);
    if (row.form.type == QLatin1String("bool") && !postgresBool(value))
        return {Text::tr("invalid value for parameter %2: %1").arg(value, row.name),
                Text::tr("Valid values: %1.").arg(QStringLiteral("on, off"))};
    return {};
}

/// Those that a server of this version may have; 0 = whichever the packages offer.
std::vector<const ParameterRow *> rowsFor(const std::vector<const ParameterRow *> &all, int version)
{
    if (version == 0 || all.empty())
        return all;
    const int known = std::clamp(version, oldestPostgres, newestKnownPostgres());
    if (known > all.back()->last)
        return {};
    std::vector<const ParameterRow *> found;
    for (const ParameterRow *row : all) {
        if (row->first <= known)
            found = {row};
    }
    return found;
}

void unknownName(const Project &project, const QString &name, const QString &field, Findings &findings)
{
    static const QMap<QString, QString> successors{
        {QStringLiteral("checkpoint_segments"), QStringLiteral("max_wal_size")},
        {QStringLiteral("io_workers"), QStringLiteral("io_max_workers")},
        {QStringLiteral("wal_keep_segments"), QStringLiteral("wal_keep_size")},
        {QStringLiteral("force_parallel_mode"), QStringLiteral("debug_parallel_query")}};
    // The table begins with the oldest supported version.
    const bool isTooOld = project.postgres.version != 0 && project.postgres.version < oldestPostgres;
    const int version = isTooOld ? oldestPostgres : project.postgres.version;
    QStringList names;
    for (const ParameterRow &row : parameterRows()) {
        if (version == 0 || (row.first <= version && version <= row.last))
            names << row.name;
    }
    const QString meant = names.contains(successors.value(name)) ? successors.value(name) : nearestWord(name, names);
    const QString text = version == 0 ? Text::tr("PostgreSQL has no parameter %1").arg(name)
                                      : Text::tr("PostgreSQL %1 has no parameter %2").arg(version).arg(name);
    const QString hint = meant.isEmpty() ? Text::tr("Remove the line: it has no effect.")
                                         : Text::tr("The setting has no effect. Did you mean %1?").arg(meant);
    // A newer server, or one that somebody has changed, may have it.
    const bool isCertain = version != 0 && !isTooOld && version <= newestKnownPostgres()
                           && project.packages.source != PackageSource::Custom;
    if (isCertain)
        findings.problem("parameter-unknown", field, text, hint);
    else
        findings.warning("parameter-unknown", field, text, hint);
}

/// A parameter of an extension. Its version is another matter than the server's, so that nothing is certain.
void checkExtensions(const QString &name, const QString &value, const QString &field, Findings &findings)
{
    const QString library = name.section(QLatin1Char('.'), 0, 0);
    const QString bare = name.section(QLatin1Char('.'), 1);
    QStringList known;
    for (const ParameterRow &row : parameterRows()) {
        if (row.name == name) {
            if (const Refusal refusal = refusalOf(row, value); !refusal.text.isEmpty())
                findings.warning("parameter-value", field, refusal.text, refusal.hint);
            return;
        }
        if (row.name.startsWith(library + QLatin1Char('.')))
            known << row.name.section(QLatin1Char('.'), 1);
    }
    // Another version of the extension has others: what is more than a slip is taken as it stands.
    if (const QString meant = nearestWord(bare, known); !meant.isEmpty() && std::abs(meant.size() - bare.size()) <= 2)
        findings.warning("parameter-unknown", field, Text::tr("%1 is not a known parameter of %2").arg(name, library),
                         Text::tr("Did you mean %1?").arg(library + QLatin1Char('.') + meant));
}

/// What Patroni wants at least of a parameter that it hands to the server itself; else it takes its own.
void checkPatronisLeast(const ParameterRow &row, const QString &value, const QString &field, Findings &findings)
{
    struct Least {
        const char *name;
        int least;
        const char *instead;
    };
    static constexpr std::array<Least, 6> leasts{{{"max_connections", 25, "100"},
                                                  {"max_locks_per_transaction", 32, "64"},
                                                  {"max_replication_slots", 4, "10"},
                                                  {"max_wal_senders", 3, "10"},
                                                  {"max_worker_processes", 2, "8"},
                                                  {"wal_keep_size", 16, "128MB"}}};
    for (const Least &known : leasts) {
        if (row.name == QLatin1String(known.name)
            && postgresNumber(value, row.form).value_or(known.least) < known.least)
            findings.warning("parameter-value", field,
                             Text::tr("%1 = %2 is below Patroni's minimum, so Patroni uses %3 instead")
                                 .arg(row.name, value, QLatin1String(known.instead)),
                             Text::tr("Use %1 or more.").arg(QString::number(known.least) + row.form.unit));
    }
}

} // namespace

void checkReadable(const Project &project, const QString &name, const QString &value, const QString &field,
                   Findings &findings)
{
    if (name.contains(QLatin1Char('.')))
        return checkExtensions(name, value, field, findings);
    std::vector<const ParameterRow *> rows;
    for (const ParameterRow &row : parameterRows()) {
        if (row.name == name)
            rows.push_back(&row);
    }
    rows = rowsFor(rows, project.postgres.version);
    if (rows.empty())
        return unknownName(project, name, field, findings);
    Refusal refusal;
    for (const ParameterRow *row : rows) {
        refusal = refusalOf(*row, value);
        if (refusal.text.isEmpty())
            return checkPatronisLeast(*row, value, field, findings);
    }
    if (project.postgres.version > newestKnownPostgres()) // which may take more
        findings.warning("parameter-value", field, refusal.text, refusal.hint);
    else
        findings.problem("parameter-value", field, refusal.text, refusal.hint);
}

} // namespace howdah::rules
