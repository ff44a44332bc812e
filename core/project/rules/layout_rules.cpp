#include "core/project/rules/rules.h"

#include "core/project/layout/disk_layout.h"

#include <QRegularExpression>
#include <QSet>

#include <algorithm>

namespace howdah::rules {

namespace {

struct ParentKey {
    QString field;
    QString path;
};

std::vector<ParentKey> parentKeys(const Project &project)
{
    std::vector<ParentKey> keys{{QStringLiteral("postgres.wal_parent"), project.postgres.walParent},
                                {QStringLiteral("postgres.temp_parent"), project.postgres.tempParent},
                                {QStringLiteral("etcd.data_parent"), project.etcd.dataParent}};
    std::erase_if(keys, [](const ParentKey &key) { return key.path.isEmpty(); });
    for (std::size_t i = 0; i < project.postgres.tablespaces.size(); ++i)
        keys.push_back(
            {QStringLiteral("postgres.tablespaces[%1].parent").arg(i), project.postgres.tablespaces[i].parent});
    return keys;
}

/// The directory of the cluster, or a kept copy of one, that contains `path`; "" = none.
QString enclosingDirectory(const Project &project, const QString &path)
{
    QStringList directories = externalDirectories(project);
    directories << QStringLiteral("%1/%2.etcd").arg(etcdDataParent(project), project.cluster);
    // Without a data_parent, the parent of the data directory depends on the host's system.
    const QString data = QStringLiteral("/data_") + project.cluster;
    if (!project.postgres.dataParent.isEmpty())
        directories << project.postgres.dataParent + data;
    else if (path.contains(data))
        directories << path.left(path.indexOf(data)) + data;
    for (const QString &directory : std::as_const(directories)) {
        if (isBelowOrEqual(path, directory) || path.startsWith(directory + QLatin1Char('.')))
            return directory;
    }
    return {};
}

void checkNesting(const Project &project, const ParentKey &key, Findings &findings)
{
    const QString packagedEtcd = etcdDataParent(Project());
    QString enclosing = enclosingDirectory(project, key.path);
    if (key.field != QLatin1String("etcd.data_parent") && isBelowOrEqual(key.path, packagedEtcd))
        enclosing = packagedEtcd;
    if (!enclosing.isEmpty())
        findings.problem("layout-nested", key.field,
                         Text::tr("%1 overlaps %2, which is reserved for other data").arg(key.path, enclosing),
                         Text::tr("Use a dedicated directory, such as /data1."));
}

void checkParent(const Project &project, const ParentKey &key, Findings &findings)
{
    if (!isPlainPath(key.path))
        findings.problem("layout-path", key.field, Text::tr("\"%1\" is not a valid absolute path").arg(key.path),
                         Text::tr("Start the path with / and use only letters, digits, dots, dashes and underscores, "
                                  "with no trailing /."));
    else if (isSystemPath(key.path))
        findings.problem("layout-path", key.field, Text::tr("%1 is a system directory").arg(key.path),
                         Text::tr("Use a dedicated directory, such as /data1."));
    else
        checkNesting(project, key, findings);
}

void checkTablespaceNames(const Project &project, Findings &findings)
{
    static const QRegularExpression form(QStringLiteral(R"(\A(?!pg_)[a-z][a-z0-9_]{0,62}\z)"));
    QSet<QString> taken{QLatin1String(tempTablespace)};
    for (std::size_t i = 0; i < project.postgres.tablespaces.size(); ++i) {
        const QString &name = project.postgres.tablespaces[i].name;
        const QString field = QStringLiteral("postgres.tablespaces[%1].name").arg(i);
        if (!form.match(name).hasMatch())
            findings.problem("tablespace-name", field, Text::tr("\"%1\" is not a valid tablespace name").arg(name),
                             Text::tr("Use up to 63 lowercase letters, digits and underscores. Start with a letter, "
                                      "and not with pg_."));
        else if (taken.contains(name))
            findings.problem("tablespace-unique", field,
                             Text::tr("the tablespace name \"%1\" is already in use").arg(name),
                             Text::tr("Choose another name. %1 is reserved for temporary files.")
                                 .arg(QLatin1String(tempTablespace)));
        taken.insert(name);
    }
}

} // namespace

// Parents may be equal, because every directory below them has a name of its own.
void checkLayout(const Project &project, Findings &findings)
{
    checkTablespaceNames(project, findings);
    for (const ParentKey &key : parentKeys(project))
        checkParent(project, key, findings);
    if (isPlainPath(project.postgres.dataParent))
        checkNesting(project, {QStringLiteral("postgres.data_parent"), project.postgres.dataParent}, findings);
}

} // namespace howdah::rules
