#include "core/record/revert_limits.h"

#include "core/project/local_files.h"
#include "core/record/record_text.h"

#include <QRegularExpression>

#include <algorithm>

namespace howdah {

QString name(RevertLimit::Kind kind)
{
    using enum RevertLimit::Kind;
    switch (kind) {
    case Data: return QStringLiteral("data");
    case Host: return QStringLiteral("host");
    case Version: return QStringLiteral("version");
    case Fixed: return QStringLiteral("fixed");
    case LocalFile: return QStringLiteral("local-file");
    case Unreadable: return QStringLiteral("unreadable");
    case Secret: return QStringLiteral("secret");
    case Database: return QStringLiteral("database");
    case Role: return QStringLiteral("role");
    case Slot: return QStringLiteral("slot");
    case Package: return QStringLiteral("package");
    case Unmanaged: return QStringLiteral("unmanaged");
    }
    return {};
}

std::optional<RevertLimit> limitOfKey(const QString &key)
{
    using Kind = RevertLimit::Kind;
    // The identity of the cluster, where its data is stored or came from, and what each user decides for themselves.
    static const QRegularExpression fixed(QStringLiteral(
        R"(\A(howdah|id|cluster|ssh|accepted_warnings|disks|peer_site|patroni\.foreign|etcd\.(own_service|data_parent))"
        R"(|backup\.(source|start_from_\w+)|postgres\.(\w+_parent|tablespaces|tablespace_cluster|data_checksums|locale)"
        R"(|first_leader|adopted|stop_other_servers))(\z|[.\[]))"));
    const auto limit = [&](Kind kind, const QString &text) { return RevertLimit{kind, key, text.arg(shortLine(key))}; };
    if (key == u"postgres.version" || key == u"postgres.pgdg_version")
        return limit(Kind::Version,
                     RecordText::tr("%1 is kept: only an upgrade or its rollback changes the major version."));
    if (key.startsWith(u"hosts["))
        return limit(Kind::Host,
                     RecordText::tr("%1 is kept: a revert adds and removes no host, and changes only a host's tags."));
    if (key.contains(fixed))
        return limit(Kind::Fixed,
                     RecordText::tr("%1 is kept: a revert does not change where the data is stored or came from."));
    Project any;
    if (std::ranges::count(localFilesOf(any), key, &LocalFile::key) > 0)
        return limit(Kind::LocalFile, RecordText::tr("%1 is kept: the record does not contain local files."));
    return std::nullopt;
}

std::optional<RevertLimit> limitOfChange(const RecordedChange &change, const Project &earlier)
{
    using Kind = RevertLimit::Kind;
    const QString list = change.key.section(u'[', 0, 0);
    const bool removes = change.after.isEmpty();
    const auto limit = [&](Kind kind, const QString &text) {
        return RevertLimit{kind, change.key, text.arg(shortLine(change.key.section(u'[', 1).section(u']', 0, -2)))};
    };
    if (list == u"postgres.slots")
        return limit(Kind::Slot,
                     removes ? RecordText::tr("Slot %1 is dropped, and its position cannot be restored.")
                             : RecordText::tr("Slot %1 does not get its earlier position back. Reset its consumer."));
    if (list == u"postgres.databases" && removes)
        return limit(Kind::Database, RecordText::tr("Database %1 leaves the project, but is not dropped."));
    if (list == u"postgres.databases")
        return limit(Kind::Database, RecordText::tr("Database %1 keeps its present data and extensions. If it was "
                                                    "dropped, it is created empty."));
    if (list == u"postgres.users" && removes)
        return limit(Kind::Role, RecordText::tr("User %1 loses its access, but its role is not dropped."));
    if (list == u"postgres.users" && change.before.isEmpty())
        return limit(Kind::Role, RecordText::tr("User %1 may get a new password."));
    if (removes && (list == u"postgres.extensions" || list == u"packages.extra"))
        return limit(Kind::Package, RecordText::tr("The packages of %1 stay installed."));
    if (change.key == u"patroni.failover_preset" && !earlier.patroni.primaryStartTimeout)
        return RevertLimit{
            Kind::Unmanaged, change.key,
            RecordText::tr(
                "primary_start_timeout and failsafe_mode become unmanaged, so the cluster keeps their values.")};
    if ((change.key == u"patroni.synchronous_node_count" && !earlier.patroni.synchronousNodeCount)
        || (change.key == u"patroni.primary_start_timeout" && !earlier.patroni.primaryStartTimeout)
        || (change.key == u"patroni.failsafe_mode" && earlier.patroni.failsafeMode == FailsafeMode::Unmanaged))
        return RevertLimit{Kind::Unmanaged, change.key,
                           RecordText::tr("%1 becomes unmanaged, so the cluster keeps the value %2.")
                               .arg(shortLine(change.key), shortLine(change.before))};
    return std::nullopt;
}

} // namespace howdah
