#include "core/import/topology.h"

#include "core/import/import_text.h"
#include "core/project/file/yaml_parser.h"

#include <QRegularExpression>

namespace howdah::importing {

namespace {

struct TopologyText {
    QString name;
    QString hint;
};

TopologyText textOf(Topology topology)
{
    const QString ordinary =
        ImportText::tr("To import the member as an ordinary replica, remove the setting from a copy of the file.");
    switch (topology) {
    case Topology::StandbyCluster:
        return {ImportText::tr("a standby cluster"),
                ImportText::tr("Import the primary cluster. To create an independent cluster with these settings, "
                               "remove the setting from a copy of the file.")};
    case Topology::Citus:
        return {ImportText::tr("a Citus cluster"),
                ImportText::tr("To import one group as an independent cluster, remove the setting and the other "
                               "groups from a copy of the files.")};
    case Topology::Cascading: return {ImportText::tr("a cascading replica"), ordinary};
    case Topology::Delayed: return {ImportText::tr("a delayed replica"), ordinary};
    case Topology::ArchiveOnly: return {ImportText::tr("a replica that does not stream"), ordinary};
    case Topology::SharedHost:
        return {ImportText::tr("several instances on one host"),
                ImportText::tr("In a copy of the files, assign each member to a separate host.")};
    case Topology::OtherServer:
        return {ImportText::tr("a server other than PostgreSQL"),
                ImportText::tr("To create a PostgreSQL cluster on these hosts, remove the setting from a copy of the "
                               "file.")};
    }
    return {};
}

Result<> checkPigstyMember(const ValueReader &variables)
{
    const auto refuse = [&](Topology topology, const char *key) {
        return fail(unsupported(topology, variables.find(QLatin1String(key)), QLatin1String(key)));
    };
    const QString role = variables.text(QStringLiteral("pg_role")).value_or(QString());
    const QString mode = variables.text(QStringLiteral("pg_mode")).value_or(QStringLiteral("pgsql"));
    if (mode != QLatin1String("pgsql"))
        return refuse(mode == QLatin1String("citus") ? Topology::Citus : Topology::OtherServer, "pg_mode");
    if (isConfigured(variables, QStringLiteral("pg_delay")))
        return refuse(Topology::Delayed, "pg_delay");
    if (role == QLatin1String("delayed"))
        return refuse(Topology::Delayed, "pg_role");
    if (isConfigured(variables, QStringLiteral("pg_upstream")))
        return refuse(role == QLatin1String("primary") ? Topology::StandbyCluster : Topology::Cascading, "pg_upstream");
    if (isConfigured(variables, QStringLiteral("pg_instances")))
        return refuse(Topology::SharedHost, "pg_instances");
    const auto delay = QStringLiteral("recovery_min_apply_delay");
    if (const auto parameters = variables.map(QStringLiteral("pg_parameters"));
        parameters && isConfigured(*parameters, delay))
        return fail(unsupported(Topology::Delayed, parameters->find(delay), delay));
    return {};
}

Result<> checkAutobaseMember(const ValueReader &variables)
{
    const auto standby = QStringLiteral("patroni_standby_cluster");
    if (const std::optional<ValueReader> source = variables.map(standby);
        source
        && (isConfigured(*source, QStringLiteral("host")) || isConfigured(*source, QStringLiteral("restore_command"))))
        return fail(unsupported(Topology::StandbyCluster, variables.find(standby), standby));
    const auto delay = QStringLiteral("recovery_min_apply_delay");
    for (const char *list : {"postgresql_parameters", "local_postgresql_parameters"}) {
        for (const ValueReader &item : variables.maps(QLatin1String(list))) {
            if (item.text(QStringLiteral("option")) == delay && isConfigured(item, QStringLiteral("value")))
                return fail(unsupported(Topology::Delayed, item.find(QStringLiteral("option")), delay));
        }
    }
    return {};
}

} // namespace

Error unsupported(Topology topology, const ValueReader::Found &at, const QString &key)
{
    const TopologyText text = textOf(topology);
    return errorAt(
        at.file, at.value == nullptr ? YamlPosition() : at.value->position,
        ImportText::tr("cannot import the cluster: %1 describes %2, which Howdah does not support").arg(key, text.name),
        text.hint);
}

bool isConfigured(const ValueReader &reader, const QString &key)
{
    static const QRegularExpression nothing(QStringLiteral(R"(\A\s*('?0+\s*[a-z]*'?|false)?\s*\z)"),
                                            QRegularExpression::CaseInsensitiveOption);
    const YamlValue *value = reader.find(key).value;
    if (value == nullptr || value->kind != YamlValue::Kind::Text)
        return value != nullptr && (!value->items.empty() || !value->entries.empty());
    return !reader.resolved(*value).value_or(value->text).contains(nothing);
}

Result<> checkMemberVariables(const VariableView &view)
{
    ImportFaults quiet(ImportFaults::Answer::LeaveOut);
    const ValueReader variables = ValueReader(view, quiet).withoutMarking();
    if (Result<> checked = checkPigstyMember(variables); !checked)
        return checked;
    return checkAutobaseMember(variables);
}

Result<> checkOneMemberPerHost(const Project &project)
{
    QHash<QString, QString> members;
    for (const Host *host : project.withRole(Role::Postgres)) {
        // Behind port forwarding or jump hosts, different hosts can have the same address.
        const SshAccess ssh = project.sshOf(*host);
        const QString place =
            QStringLiteral("%1 %2 %3").arg(host->address.toLower(), ssh.jumpHost).arg(ssh.port == 0 ? 22 : ssh.port);
        if (members.contains(place))
            return fail(ErrorKind::Usage,
                        ImportText::tr("cannot import the cluster: the members %1 and %2 are both on %3, and Howdah "
                                       "supports one member per host")
                            .arg(members.value(place), host->name, host->address),
                        textOf(Topology::SharedHost).hint);
        members.insert(place, host->name);
    }
    return {};
}

} // namespace howdah::importing
