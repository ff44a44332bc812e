#include "core/project/file/project_reader.h"

#include "core/base/overloaded.h"
#include "core/project/file/field.h"
#include "core/project/file/map_reader.h"
#include "core/project/file/patroni_fields.h"
#include "core/project/file/project_file.h"

namespace howdah {

namespace {

void readRoles(MapReader &map, const QString &key, std::set<Role> &roles)
{
    QStringList names;
    map.texts(key, names);
    for (const QString &name : names) {
        if (const std::optional<Role> role = roleFromName(name))
            roles.insert(*role);
        else
            map.complain(key, ReaderText::tr("unknown role \"%1\"").arg(name),
                         ReaderText::tr("Valid roles are postgres, etcd and haproxy."));
    }
}

void readBounded(MapReader &map, const QString &key, const Field::Bounded &number)
{
    int value = *number.value;
    map.integer(key, value);
    if (value >= number.minimum && value <= number.maximum)
        *number.value = value;
    else
        map.complain(key, ReaderText::tr("\"%1\" is out of range: %2").arg(key).arg(value),
                     ReaderText::tr("Use a value from %1 to %2.").arg(number.minimum).arg(number.maximum));
}

void readFields(MapReader &map, const Fields &fields)
{
    for (const Field &field : fields) {
        const QString key = QLatin1String(field.key);
        if (field.acceptsAuto && map.accept(key, QStringLiteral("auto")))
            continue;
        std::visit(Overloaded{
                       [&](QString *text) { map.text(key, *text); },
                       [&](bool *flag) { map.boolean(key, *flag); },
                       [&](auto *number) { map.integer(key, *number); },
                       [&](QStringList *texts) { map.texts(key, *texts); },
                       [&](QMap<QString, QString> *texts) { map.textMap(key, *texts); },
                       [&](std::set<Role> *roles) { readRoles(map, key, *roles); },
                       [&](const Field::Bounded &number) { readBounded(map, key, number); },
                       [&](const Field::Choice &choice) { map.choice(key, choice.words, choice.set); },
                       [&](const Fields &inner) { map.map(key, [&](MapReader &one) { readFields(one, inner); }); },
                       [&](const Field::Items &items) {
                           map.maps(key, [&](MapReader &one) { readFields(one, items.append()); });
                       },
                   },
                   field.value);
    }
}

QStringList pathsOf(const Fields &fields, const QString &prefix)
{
    QStringList paths;
    for (const Field &field : fields) {
        paths << prefix + QLatin1String(field.key);
        if (const auto *inner = std::get_if<Fields>(&field.value))
            paths += pathsOf(*inner, paths.last() + u'.');
    }
    return paths;
}

/// Of a host without roles, an unknown key was perhaps meant to name them: without it a member is missing, and nobody may decide who leads.
void findHiddenMembers(ProjectReading &reading)
{
    for (ReadFault &fault : reading.faults) {
        for (std::size_t i = 0; i < reading.project.hosts.size(); ++i) {
            const QString host = QStringLiteral("hosts[%1].").arg(i);
            if (reading.project.hosts[i].roles.empty() && fault.finding.rule == QLatin1String(unknownKeyRule)
                && fault.finding.field.startsWith(host)) {
                fault.finding.rule = QLatin1String(wrongValueRule);
                fault.finding.field = host + QStringLiteral("roles");
            }
        }
    }
}

} // namespace

ProjectReading readProjectDocument(const YamlValue &document, const QString &fileName)
{
    Project project;
    int format = projectFormat;
    const Fields fields = projectFields(project, format);
    ReadFaults faults(fileName, pathsOf(fields, {}));
    MapReader file(document, {}, faults);
    readFields(file, fields);
    file.finish();
    keepStatedTiming(document, project.patroni);
    ProjectReading reading{std::move(project), faults.take()};
    findHiddenMembers(reading);
    return reading;
}

} // namespace howdah
