#include "core/plan/recovery_target.h"

#include "core/base/moment.h"
#include "core/plan/plan_text.h"

#include <QCryptographicHash>
#include <QRegularExpression>

#include <algorithm>

namespace howdah {

namespace {

Result<RecoveryTarget> invalidTarget(const QString &what, const QString &hint)
{
    return fail(Error{ErrorKind::Usage, what, hint, {}});
}

Result<RecoveryTarget> parseLsnTarget(const QString &text)
{
    static const QRegularExpression form(QStringLiteral("\\A([0-9A-Fa-f]{1,8})/([0-9A-Fa-f]{1,8})\\z"));
    const QRegularExpressionMatch match = form.match(text);
    if (!match.hasMatch())
        return invalidTarget(PlanText::tr("invalid LSN \"%1\"").arg(text),
                             PlanText::tr("Enter two hexadecimal numbers with a slash, for example 0/3000060."));
    const auto half = [&](int part) { return QString::number(match.captured(part).toUInt(nullptr, 16), 16).toUpper(); };
    return RecoveryTarget{RecoveryTarget::Kind::Lsn, {}, half(1) + QLatin1Char('/') + half(2)};
}

/// WAL has only the low 32 bits of what pg_current_xact_id() returns. The IDs 0 to 2 are reserved.
Result<RecoveryTarget> parseXidTarget(const QString &text)
{
    static const QRegularExpression form(QStringLiteral("\\A[0-9]{1,19}\\z"));
    const quint64 xid = form.match(text).hasMatch() ? text.toULongLong() : 0;
    if (static_cast<quint32>(xid) < 3)
        return invalidTarget(PlanText::tr("invalid transaction ID \"%1\"").arg(text),
                             PlanText::tr("Enter a number, as pg_current_xact_id() or pg_waldump shows it."));
    return RecoveryTarget{RecoveryTarget::Kind::Xid, {}, QString::number(xid)};
}

Result<RecoveryTarget> parseNameTarget(const QString &text)
{
    const bool hasControl = std::ranges::any_of(text, [](QChar one) { return one.category() == QChar::Other_Control; });
    if (text.isEmpty() || text.toUtf8().size() > 63 || hasControl)
        return invalidTarget(
            PlanText::tr("invalid restore point name"),
            PlanText::tr("Enter the name given to pg_create_restore_point(): 1 to 63 bytes, no control characters."));
    return RecoveryTarget{RecoveryTarget::Kind::Name, {}, text};
}

Result<RecoveryTarget> parseBackupTarget(const QString &text)
{
    static const QRegularExpression form(QStringLiteral("\\A[0-9]{8}-[0-9]{6}F(_[0-9]{8}-[0-9]{6}[DI])?\\z"));
    if (!form.match(text).hasMatch())
        return invalidTarget(PlanText::tr("invalid backup label \"%1\"").arg(text),
                             PlanText::tr("Enter a pgBackRest label, for example 20260501-020000F."));
    return RecoveryTarget{RecoveryTarget::Kind::Backup, {}, text};
}

} // namespace

Result<RecoveryTarget> parseRecoveryTarget(RecoveryTarget::Kind kind, const QString &text, const QDateTime &now)
{
    switch (kind) {
    case RecoveryTarget::Kind::Latest: return RecoveryTarget{};
    case RecoveryTarget::Kind::Lsn: return parseLsnTarget(text.trimmed());
    case RecoveryTarget::Kind::Xid: return parseXidTarget(text.trimmed());
    case RecoveryTarget::Kind::Name: return parseNameTarget(text);
    case RecoveryTarget::Kind::Backup: return parseBackupTarget(text.trimmed());
    case RecoveryTarget::Kind::Time: break;
    }
    if (const std::optional<QDateTime> time = readMoment(text, now))
        return RecoveryTarget::at(*time);
    return invalidTarget(PlanText::tr("invalid time \"%1\"").arg(text),
                         PlanText::tr("Enter ISO 8601 with a time zone, for example 2026-05-01T04:00:00+02:00."));
}

QString describe(const RecoveryTarget &target)
{
    switch (target.kind) {
    case RecoveryTarget::Kind::Latest: return PlanText::tr("the end of the WAL archive");
    case RecoveryTarget::Kind::Lsn: return PlanText::tr("LSN %1").arg(target.value);
    case RecoveryTarget::Kind::Xid: return PlanText::tr("transaction %1").arg(target.value);
    case RecoveryTarget::Kind::Name: return PlanText::tr("restore point \"%1\"").arg(target.value);
    case RecoveryTarget::Kind::Backup: return PlanText::tr("the end of backup %1").arg(target.value);
    case RecoveryTarget::Kind::Time: break;
    }
    return momentText(target.time);
}

QString name(RecoveryTarget::Kind kind)
{
    switch (kind) {
    case RecoveryTarget::Kind::Latest: return QStringLiteral("latest");
    case RecoveryTarget::Kind::Lsn: return QStringLiteral("lsn");
    case RecoveryTarget::Kind::Xid: return QStringLiteral("xid");
    case RecoveryTarget::Kind::Name: return QStringLiteral("name");
    case RecoveryTarget::Kind::Backup: return QStringLiteral("backup");
    case RecoveryTarget::Kind::Time: break;
    }
    return QStringLiteral("time");
}

QString fileNamePart(const RecoveryTarget &target)
{
    if (target.kind == RecoveryTarget::Kind::Time)
        return target.time.toUTC().toString(QStringLiteral("yyyyMMddTHHmmss.zzz"));
    if (target.kind == RecoveryTarget::Kind::Latest)
        return name(target.kind);
    static const QRegularExpression unsafe(QStringLiteral("[^A-Za-z0-9_-]"));
    QString part = QString(target.value).replace(unsafe, QStringLiteral("_"));
    if (target.kind == RecoveryTarget::Kind::Name && (part != target.value || part.size() > 24)) {
        const QByteArray hash = QCryptographicHash::hash(target.value.toUtf8(), QCryptographicHash::Sha256);
        part = part.left(16) + QLatin1Char('-') + QString::fromLatin1(hash.toHex().left(8));
    }
    return name(target.kind) + QLatin1Char('-') + part;
}

} // namespace howdah
