#include "core/project/target/recovery_target.h"

#include "core/base/moment.h"

#include <QCoreApplication>
#include <QCryptographicHash>
#include <QRegularExpression>

#include <algorithm>

namespace howdah {

namespace {

struct TargetText {
    Q_DECLARE_TR_FUNCTIONS(howdah::TargetText)
};

Result<RecoveryTarget> invalidTarget(const QString &what, const QString &hint)
{
    return fail(Error{ErrorKind::Usage, what, hint, {}});
}

Result<RecoveryTarget> parseLsnTarget(const QString &text)
{
    static const QRegularExpression form(QStringLiteral("\\A([0-9A-Fa-f]{1,8})/([0-9A-Fa-f]{1,8})\\z"));
    const QRegularExpressionMatch match = form.match(text);
    if (!match.hasMatch())
        return invalidTarget(TargetText::tr("invalid LSN \"%1\"").arg(text),
                             TargetText::tr("Enter two hexadecimal numbers with a slash, for example 0/3000060."));
    const auto half = [&](int part) { return QString::number(match.captured(part).toUInt(nullptr, 16), 16).toUpper(); };
    return RecoveryTarget{TargetKind::Lsn, half(1) + QLatin1Char('/') + half(2)};
}

/// WAL has only the low 32 bits of what pg_current_xact_id() returns. The IDs 0 to 2 are reserved.
Result<RecoveryTarget> parseXidTarget(const QString &text)
{
    static const QRegularExpression form(QStringLiteral("\\A[0-9]{1,19}\\z"));
    const quint64 xid = form.match(text).hasMatch() ? text.toULongLong() : 0;
    if (static_cast<quint32>(xid) < 3)
        return invalidTarget(TargetText::tr("invalid transaction ID \"%1\"").arg(text),
                             TargetText::tr("Enter a number, as pg_current_xact_id() or pg_waldump shows it."));
    return RecoveryTarget{TargetKind::Xid, QString::number(xid)};
}

Result<RecoveryTarget> parseNameTarget(const QString &text)
{
    const bool hasControl = std::ranges::any_of(text, [](QChar one) { return one.category() == QChar::Other_Control; });
    if (text.isEmpty() || text.toUtf8().size() > 63 || hasControl)
        return invalidTarget(
            TargetText::tr("invalid restore point name"),
            TargetText::tr("Enter the name given to pg_create_restore_point(): 1 to 63 bytes, no control characters."));
    return RecoveryTarget{TargetKind::Name, text};
}

Result<RecoveryTarget> parseBackupTarget(const QString &text)
{
    static const QRegularExpression form(QStringLiteral("\\A[0-9]{8}-[0-9]{6}F(_[0-9]{8}-[0-9]{6}[DI])?\\z"));
    if (!form.match(text).hasMatch())
        return invalidTarget(TargetText::tr("invalid backup label \"%1\"").arg(text),
                             TargetText::tr("Enter a pgBackRest label, for example 20260501-020000F."));
    return RecoveryTarget{TargetKind::Backup, text};
}

} // namespace

RecoveryTarget timeTarget(const QDateTime &time)
{
    return {TargetKind::Time, time.toUTC().toString(Qt::ISODateWithMs)};
}

QDateTime targetTime(const RecoveryTarget &target)
{
    return target.kind == TargetKind::Time ? QDateTime::fromString(target.value, Qt::ISODateWithMs).toUTC()
                                           : QDateTime();
}

Result<RecoveryTarget> parseRecoveryTarget(TargetKind kind, const QString &text, const QDateTime &now)
{
    switch (kind) {
    case TargetKind::Latest: return RecoveryTarget{};
    case TargetKind::BeforeDrop: return RecoveryTarget{kind};
    case TargetKind::Lsn: return parseLsnTarget(text.trimmed());
    case TargetKind::Xid: return parseXidTarget(text.trimmed());
    case TargetKind::Name: return parseNameTarget(text);
    case TargetKind::Backup: return parseBackupTarget(text.trimmed());
    case TargetKind::Time: break;
    }
    if (const std::optional<QDateTime> time = readMoment(text, now))
        return timeTarget(*time);
    return invalidTarget(TargetText::tr("invalid time \"%1\"").arg(text),
                         TargetText::tr("Enter ISO 8601 with a time zone, for example 2026-05-01T04:00:00+02:00."));
}

QString describe(const RecoveryTarget &target)
{
    switch (target.kind) {
    case TargetKind::Latest: return TargetText::tr("the end of the WAL archive");
    case TargetKind::Lsn:
        return (target.exclusive ? TargetText::tr("the point just before LSN %1") : TargetText::tr("LSN %1"))
            .arg(target.value);
    case TargetKind::Xid:
        return (target.exclusive ? TargetText::tr("the point just before transaction %1")
                                 : TargetText::tr("transaction %1"))
            .arg(target.value);
    case TargetKind::BeforeDrop: return TargetText::tr("the point just before the last DROP or TRUNCATE");
    case TargetKind::Name: return TargetText::tr("restore point \"%1\"").arg(target.value);
    case TargetKind::Backup: return TargetText::tr("the end of backup %1").arg(target.value);
    case TargetKind::Time: break;
    }
    return momentText(targetTime(target));
}

QString name(TargetKind kind)
{
    switch (kind) {
    case TargetKind::Latest: return QStringLiteral("latest");
    case TargetKind::BeforeDrop: return QStringLiteral("before-drop");
    case TargetKind::Lsn: return QStringLiteral("lsn");
    case TargetKind::Xid: return QStringLiteral("xid");
    case TargetKind::Name: return QStringLiteral("name");
    case TargetKind::Backup: return QStringLiteral("backup");
    case TargetKind::Time: break;
    }
    return QStringLiteral("time");
}

QString fileNamePart(const RecoveryTarget &target)
{
    if (target.kind == TargetKind::Time)
        return targetTime(target).toUTC().toString(QStringLiteral("yyyyMMddTHHmmss.zzz"));
    if (target.kind == TargetKind::Latest || target.kind == TargetKind::BeforeDrop)
        return name(target.kind);
    static const QRegularExpression unsafe(QStringLiteral("[^A-Za-z0-9_-]"));
    QString part = QString(target.value).replace(unsafe, QStringLiteral("_"));
    if (target.kind == TargetKind::Name && (part != target.value || part.size() > 24)) {
        const QByteArray hash = QCryptographicHash::hash(target.value.toUtf8(), QCryptographicHash::Sha256);
        part = part.left(16) + QLatin1Char('-') + QString::fromLatin1(hash.toHex().left(8));
    }
    return QLatin1String(target.exclusive ? "before-" : "") + name(target.kind) + QLatin1Char('-') + part;
}

} // namespace howdah
