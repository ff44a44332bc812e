#include "core/project/backup_options.h"

#include <QCoreApplication>
#include <QRegularExpression>

namespace howdah {

namespace {

struct BackupOptionText {
    Q_DECLARE_TR_FUNCTIONS(howdah::BackupOptionText)
};

constexpr qint64 optionKib = 1024;
constexpr qint64 optionMib = 1024 * optionKib;
constexpr qint64 optionTib = 1024 * optionKib * optionMib;

struct KnownBackupOption {
    enum class Kind { Boolean, Integer, Size, Word, Text };

    const char *names; ///< a pattern; "repo-" stands for repo1- and repo2-
    Kind kind;
    qint64 minimum = 0;
    qint64 maximum = 0;
    const char *words = "";
};

bool matchesOptionName(const char *pattern, const QString &text)
{
    return QRegularExpression(QRegularExpression::anchoredPattern(QLatin1String(pattern))).match(text).hasMatch();
}

const KnownBackupOption *knownBackupOption(const QString &name)
{
    using enum KnownBackupOption::Kind;
    static const std::vector<KnownBackupOption> known{
        {"archive-copy|archive-missing-retry|checksum-page|page-header-check|delta|expire-auto|resume|start-fast|"
         "log-subprocess|neutral-umask|sck-keep-alive|repo-s3-requester-pays",
         Boolean},
        {"process-max", Integer, 1, 999},
        {"compress-level", Integer, -7, 22},
        {"compress-level-network", Integer, 0, 9},
        {"io-timeout", Integer, 1, 1800},
        {"priority", Integer, 0, 19},
        {"tcp-keep-alive-count", Integer, 1, 32},
        {"tcp-keep-alive-idle", Integer, 1, 3600},
        {"tcp-keep-alive-interval", Integer, 1, 900},
        {"repo-retention-history", Integer, 0, 9'999'999},
        {"manifest-save-threshold", Size, optionKib, optionTib},
        {"repo-bundle-limit", Size, 8 * optionKib, optionTib},
        {"repo-bundle-size", Size, optionMib, optionTib},
        {"repo-storage-upload-chunk-size", Size, 5 * optionMib, 1024 * optionMib},
        {"buffer-size", Word, 0, 0, "16KiB|32KiB|64KiB|128KiB|256KiB|512KiB|1MiB|2MiB|4MiB|8MiB|16MiB"},
        {"compress-type", Word, 0, 0, "none|bz2|gz|lz4|zst"},
        {"log-level-file", Word, 0, 0, "off|error|warn|info|detail"},
        {"repo-s3-role", Text, 0, 0, R"([\w+,.@-]+)"},
        {"repo-storage-tag", Text, 0, 0, R"([\w.:/@+-]+=[\w.:/@+-]+)"}};
    const auto found =
        std::ranges::find_if(known, [&](const KnownBackupOption &one) { return matchesOptionName(one.names, name); });
    return found == known.end() ? nullptr : &*found;
}

std::optional<qint64> optionBytes(const QString &value)
{
    static const QRegularExpression form(QStringLiteral(R"(\A(\d{1,7})([KMG])iB\z)"));
    const QRegularExpressionMatch match = form.match(value);
    if (!match.hasMatch())
        return std::nullopt;
    return match.captured(1).toLongLong() << (10 * (QStringLiteral("KMG").indexOf(match.captured(2)) + 1));
}

/// What the value must be; "" = it is valid.
QString expectedOptionValue(const KnownBackupOption &option, const QString &value)
{
    using enum KnownBackupOption::Kind;
    const auto isInRange = [&](qint64 number) { return number >= option.minimum && number <= option.maximum; };
    switch (option.kind) {
    case Boolean: return matchesOptionName("y|n|true|false", value) ? QString() : QStringLiteral("y, n");
    case Integer:
        return matchesOptionName(R"(0|-?[1-9]\d{0,8})", value) && isInRange(value.toLongLong())
                   ? QString()
                   : QStringLiteral("%1 … %2").arg(option.minimum).arg(option.maximum);
    case Size:
        return isInRange(optionBytes(value).value_or(-1))
                   ? QString()
                   : QStringLiteral("%1KiB … %2GiB").arg(option.minimum >> 10).arg(option.maximum >> 30);
    case Word:
        return matchesOptionName(option.words, value)
                   ? QString()
                   : QString::fromLatin1(option.words).replace(u'|', QStringLiteral(", "));
    case Text: break;
    }
    return matchesOptionName(option.words, value) ? QString() : QString::fromLatin1(option.words);
}

/// `name` has "repo-" and "pg-" without their number.
std::optional<Error> forbiddenBackupOption(const QString &key, const QString &name)
{
    const auto refuse = [](const QString &what, const QString &hint) {
        return Error{ErrorKind::Usage, what, hint, {}};
    };
    if (matchesOptionName("repo-(cipher-pass|.*-key|.*-key-secret|.*-token|.*-passphrase)", name))
        return refuse(
            BackupOptionText::tr("the pgBackRest option %1 holds a secret").arg(key),
            BackupOptionText::tr("Remove it from the project file. Howdah keeps secrets in the secret store."));
    if (matchesOptionName("archive-(push-)?queue-max|archive-check|archive-(header|mode)-check|archive-mode|dry-run|"
                          "repo-retention-archive(-type)?|exclude|db-exclude|db-include|online|force",
                          name))
        return refuse(
            BackupOptionText::tr("the pgBackRest option %1 can leave WAL or data out of the backups").arg(key),
            BackupOptionText::tr("Remove it."));
    if (knownBackupOption(name) == nullptr
        && matchesOptionName("(repo|pg|tls-server|target|link|tablespace|log|cmd|config)(-.*)?|stanza|type|set|"
                             "(lock|spool)-path|archive-(async|timeout|get-queue-max)|(db|protocol)-timeout|"
                             "backup-standby|annotation|recovery-option|stop-auto",
                             name))
        return refuse(BackupOptionText::tr("Howdah manages the pgBackRest option %1").arg(key),
                      BackupOptionText::tr("Remove it, and use the backup settings of the project."));
    return std::nullopt;
}

std::optional<Error> refusedBackupOption(const Project &project, const QString &key, const QString &value)
{
    static const QRegularExpression form(QStringLiteral(
        R"(\A(?:(archive-get|archive-push|backup|check|expire|restore|verify)\.)?(?:(repo|pg)(\d*)(?=-))?([a-z0-9-]+)\z)"));
    const QRegularExpressionMatch match = form.match(key);
    const QString name = match.captured(2) + match.captured(4);
    if (const std::optional<Error> error = forbiddenBackupOption(key, name))
        return error;
    const KnownBackupOption *option = knownBackupOption(name);
    if (option == nullptr)
        return Error{ErrorKind::Usage,
                     BackupOptionText::tr("\"%1\" is not a pgBackRest option that Howdah can check").arg(key),
                     BackupOptionText::tr("Correct its name. For one command, write for example restore.process-max."),
                     {}};
    const bool hasRepository =
        match.captured(3) == u"1" || (match.captured(3) == u"2" && project.backup.second.type != RepositoryType::None);
    if (!match.captured(2).isEmpty() && (!hasRepository || !match.captured(1).isEmpty()))
        return Error{ErrorKind::Usage,
                     BackupOptionText::tr("the pgBackRest option %1 names no repository of the project").arg(key),
                     BackupOptionText::tr("Start it with repo1-, or repo2- for the second repository."),
                     {}};
    if (const QString expected = expectedOptionValue(*option, value); !expected.isEmpty())
        return Error{ErrorKind::Usage,
                     BackupOptionText::tr("\"%1\" is not a valid value of the pgBackRest option %2").arg(value, key),
                     BackupOptionText::tr("Use: %1").arg(expected),
                     {}};
    return std::nullopt;
}

std::optional<Error> refusedCompression(const Project &project, const QString &command)
{
    const QMap<QString, std::pair<int, int>> levels{
        {QStringLiteral("bz2"), {1, 9}}, {QStringLiteral("gz"), {0, 9}}, {QStringLiteral("lz4"), {-5, 12}}};
    const QString type = backupOption(project, command, QStringLiteral("compress-type"));
    const QString level = backupOption(project, command, QStringLiteral("compress-level"));
    const auto [lowest, highest] = levels.value(type, {-7, 22});
    if (level.isEmpty() || (level.toInt() >= lowest && level.toInt() <= highest))
        return std::nullopt;
    return Error{ErrorKind::Usage,
                 BackupOptionText::tr("the compression type %1 has no level %2").arg(type, level),
                 BackupOptionText::tr("Use: %1").arg(QStringLiteral("%1 … %2").arg(lowest).arg(highest)),
                 {}};
}

} // namespace

QString backupOption(const Project &project, const QString &command, const QString &name)
{
    const QMap<QString, QString> &options = project.backup.options;
    return options.value(command + u'.' + name, options.value(name));
}

std::vector<Error> refusedBackupOptions(const Project &project)
{
    std::vector<Error> errors;
    for (auto it = project.backup.options.begin(); it != project.backup.options.end(); ++it) {
        if (const std::optional<Error> error = refusedBackupOption(project, it.key(), it.value()))
            errors.push_back(*error);
    }
    for (const QString &command : {QStringLiteral("backup"), QStringLiteral("archive-push")}) {
        if (const std::optional<Error> error = errors.empty() ? refusedCompression(project, command) : std::nullopt)
            errors.push_back(*error);
    }
    return errors;
}

QMap<QString, QString> backupOptionLines(const Project &project)
{
    QMap<QString, QString> sections;
    for (auto it = project.backup.options.begin(); it != project.backup.options.end(); ++it) {
        if (refusedBackupOption(project, it.key(), it.value()))
            continue;
        const QString name = it.key().section(u'.', -1);
        // Some commands that read a repository name no stanza.
        const QString section = name.startsWith(u"repo") ? QStringLiteral("global")
                                : name == it.key()       ? project.cluster
                                                         : project.cluster + u':' + it.key().section(u'.', 0, 0);
        const QString value = it.value() == u"true"    ? QStringLiteral("y")
                              : it.value() == u"false" ? QStringLiteral("n")
                                                       : it.value();
        sections[section] += QStringLiteral("%1=%2\n").arg(name, value);
    }
    return sections;
}

} // namespace howdah
