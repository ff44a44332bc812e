#include "core/cluster/config/setting_text.h"

#include <QCoreApplication>

namespace howdah {

namespace {

struct SettingWords {
    Q_DECLARE_TR_FUNCTIONS(howdah::Settings)
};

} // namespace

QString settingText(const UnmetSetting &setting)
{
    if (setting.inForce.isEmpty() && setting.why == UnmetSetting::Why::Refused)
        return SettingWords::tr("%1 is not recognized by the server").arg(setting.name);
    if (setting.why == UnmetSetting::Why::Alone)
        return SettingWords::tr("%1 is set to %2 on this member only").arg(setting.name, setting.inForce);
    if (!setting.next.isEmpty())
        return SettingWords::tr("after a restart, %1 will be set to %2 instead of %3")
            .arg(setting.name, setting.next, setting.wanted);
    return SettingWords::tr("%1 is set to %2 instead of %3").arg(setting.name, setting.inForce, setting.wanted);
}

QString causeOf(const UnmetSetting &setting)
{
    switch (setting.why) {
    case UnmetSetting::Why::Alone:
        return stopsWrites(setting)
                   ? SettingWords::tr("set with ALTER SYSTEM on this member; this value prevents writes")
                   : SettingWords::tr(
                       "set with ALTER SYSTEM on this member; the value will not apply after a leader change");
    case UnmetSetting::Why::Overridden:
        return SettingWords::tr("overridden with ALTER SYSTEM on this member, in %1").arg(setting.file);
    case UnmetSetting::Why::AwaitsRestart: return SettingWords::tr("the setting requires a restart to take effect");
    case UnmetSetting::Why::Refused: break;
    }
    return SettingWords::tr("Patroni or PostgreSQL has rejected the value");
}

} // namespace howdah
