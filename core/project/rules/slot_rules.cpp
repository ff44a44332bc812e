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
                             Text::tr("\"%1\" is not a name for a replication slot").arg(slot.name),
                             Text::tr("Use small letters, digits and _, at most 63."));
        else if (taken.contains(slot.name))
            findings.problem("slot-unique", path + QStringLiteral(".name"),
                             Text::tr("the replication slot \"%1\" is there already").arg(slot.name),
                             Text::tr("Choose another name; that of a member is its own slot’s."));
        taken.insert(slot.name);
        if (!word.match(slot.database).hasMatch())
            findings.problem("slot-database", path + QStringLiteral(".database"),
                             Text::tr("the replication slot %1 needs a database").arg(slot.name),
                             Text::tr("Name the one whose changes are read through it."));
        if (!word.match(slot.plugin).hasMatch())
            findings.problem("slot-plugin", path + QStringLiteral(".plugin"),
                             Text::tr("\"%1\" is not an output plugin").arg(slot.plugin),
                             Text::tr("Use pgoutput for subscriptions of PostgreSQL."));
    }
    const QString level = project.postgres.parameters.value(QStringLiteral("wal_level"));
    if (!logicalSlots.empty() && !level.isEmpty() && level != QLatin1String("logical"))
        findings.problem("slot-level", QStringLiteral("postgres.parameters.wal_level"),
                         Text::tr("with wal_level %1 there are no logical replication slots").arg(level),
                         Text::tr("Leave it out: with postgres.slots it is logical."));
}

} // namespace howdah::rules
