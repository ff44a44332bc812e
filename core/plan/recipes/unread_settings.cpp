#include "core/plan/recipes/unread_settings.h"

#include "core/plan/plan_text.h"
#include "core/resource/act.h"
#include "core/resource/files.h"

namespace howdah {

QString UnreadSettings::markOf(const QString &unit, Of what)
{
    return (what == Of::Settings ? QStringLiteral("/run/howdah/unread/%1") : QStringLiteral("/run/howdah/replaced/%1"))
        .arg(unit);
}

UnreadSettings::UnreadSettings(const HostFacts &facts, QString unit, Of what)
    : what_(what),
      unit_(std::move(unit)),
      runs_(facts.unit(unit_).active == QLatin1String("active")),
      marked_(facts.file(markOf(unit_, what_)).kind == FileKind::File),
      any_(runs_ && marked_)
{}

void UnreadSettings::expect(StepBuilder &step, bool changes)
{
    if (runs_ && changes && !any_)
        step.add(Act::always(
            (what_ == Of::Settings ? PlanText::tr("Mark the configuration of %1 as not yet loaded")
                                   : PlanText::tr("Mark %1 as needing a restart for its new binary"))
                .arg(unit_),
            {writeFilesCommand({{markOf(unit_, what_), Secret(QByteArray("its settings were changed\n"))}})}));
    any_ = any_ || changes;
}

void UnreadSettings::settle(StepBuilder &step) const
{
    if ((runs_ && any_) || marked_)
        step.follow((what_ == Of::Settings ? PlanText::tr("Mark the configuration of %1 as loaded")
                                           : PlanText::tr("Mark %1 as running its new binary"))
                        .arg(unit_),
                    Command::program({QStringLiteral("rm"), QStringLiteral("-f"), markOf(unit_, what_)}));
}

} // namespace howdah
