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
        return SettingWords::tr("%1 is not known to the server").arg(setting.name);
    if (setting.why == UnmetSetting::Why::Alone)
        return SettingWords::tr("%1 is %2 there alone").arg(setting.name, setting.inForce);
    if (!setting.next.isEmpty())
        return SettingWords::tr("%1 will be %2 after a restart instead of %3")
            .arg(setting.name, setting.next, setting.wanted);
    return SettingWords::tr("%1 is %2 instead of %3").arg(setting.name, setting.inForce, setting.wanted);
}

QString causeOf(const UnmetSetting &setting)
{
    switch (setting.why) {
    case UnmetSetting::Why::Alone:
        return stopsWrites(setting) ? SettingWords::tr("ALTER SYSTEM has set it there; nobody can write with it")
                                    : SettingWords::tr("ALTER SYSTEM has set it there; another leader goes without it");
    case UnmetSetting::Why::Overridden:
        return SettingWords::tr("ALTER SYSTEM has set it there, in %1").arg(setting.file);
    case UnmetSetting::Why::AwaitsRestart: return SettingWords::tr("it takes effect with a restart");
    case UnmetSetting::Why::Refused: break;
    }
    return SettingWords::tr("Patroni did not hand it to the server as it is written");
}

} // namespace howdah
