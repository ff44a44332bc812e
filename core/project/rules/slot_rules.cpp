#include "core/project/rules/rules.h"

#include "core/project/member_slot.h"

#include <QRegularExpression>
#include <QSet>

namespace howdah::rules {

void checkSlots(const Project &project, Findings &findings)
{
    static const QRegularExpression slotName(QStringLiteral(R"(\A[a-z0-9_]{1,63}\z)"));
    static const QRegularExpression word(QStringLiteral(R"(\A[A-Za-z_][A-Za-z0-9_$-]{0,62}\z)"));
    const std::vector<LogicalSlot> &logicalSlots = project.postgres.logicalSlots;
    QSet<QString> taken;
    for (const Host *member : project.withRole(Role::Postgres))
        taken.insert(memberSlotName(member->name));
    for (std::size_t i = 0; i < logicalSlots.size(); ++i) {
        const LogicalSlot &slot = logicalSlots[i];
        const QString path = QStringLiteral("postgres.slots[%1]").arg(i);
        if (!slotName.match(slot.name).hasMatch())
            findings.problem("slot-name", path + QStringLiteral(".name"),
                             Text::tr("\"%1\" is not a valid replication slot name").arg(slot.name),
                             Text::tr("Use up to 63 lowercase letters, digits and underscores."));
        else if (taken.contains(slot.name))
            findings.problem("slot-unique", path + QStringLiteral(".name"),
                             Text::tr("the replication slot name \"%1\" is already in use").arg(slot.name),
                             Text::tr("Choose another name. Each member's name is reserved for its own slot."));
        taken.insert(slot.name);
        if (!word.match(slot.database).hasMatch())
            findings.problem("slot-database", path + QStringLiteral(".database"),
                             Text::tr("replication slot %1 has no database").arg(slot.name),
                             Text::tr("Set the database for this logical slot."));
        if (!word.match(slot.plugin).hasMatch())
            findings.problem("slot-plugin", path + QStringLiteral(".plugin"),
                             Text::tr("\"%1\" is not a valid output plugin name").arg(slot.plugin),
                             Text::tr("Use pgoutput for PostgreSQL subscriptions."));
    }
    const QString level = project.postgres.parameters.value(QStringLiteral("wal_level"));
    if (!logicalSlots.empty() && !level.isEmpty() && level != QLatin1String("logical"))
        findings.problem("slot-level", QStringLiteral("postgres.parameters.wal_level"),
                         Text::tr("wal_level %1 does not support logical replication slots").arg(level),
                         Text::tr("Remove the parameter; wal_level is set to logical when postgres.slots is used."));
}

} // namespace howdah::rules
