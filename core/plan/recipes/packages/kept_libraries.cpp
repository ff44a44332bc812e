#include "core/plan/recipes/packages/kept_libraries.h"

#include "core/plan/plan_text.h"

namespace howdah {

namespace {

// Each gets a second name, and a link takes the place of the first as soon as that is gone: by a watcher while packages are replaced, whatever
// becomes of this run, and by systemd-tmpfiles after a power cut. rpm knows no diversions.
constexpr auto keepScript = R"sh(libraries=$1 kept=$1/howdah-kept rules=/etc/tmpfiles.d/howdah-libraries.conf
for file in "$libraries"/*-[0-9]*.[0-9]*.so; do
    [ -f "$file" ] && [ ! -L "$file" ] || continue
    install -d -m 0755 "$kept"
    ln -f "$file" "$kept/"
done
[ -d "$kept" ] || exit 0
mkdir -p "${rules%/*}"
for file in "$kept"/*.so; do echo "L $libraries/${file##*/} - - - - $file"; done >"$rules.new"
sync "$kept" "$rules.new"
mv "$rules.new" "$rules"
sync "${rules%/*}"
cat >/run/howdah-libraries <<'END'
while sleep 0.05; do
    while read -r _ name _ _ _ _ file; do [ -e "$name" ] || ln -s "$file" "$name"; done <"$1"
done
END
systemctl stop howdah-libraries.service 2>/dev/null || :
systemd-run --quiet --collect --unit=howdah-libraries --property=RuntimeMaxSec=4h sh /run/howdah-libraries "$rules"
)sh";

constexpr auto putBackScript = R"sh(rules=/etc/tmpfiles.d/howdah-libraries.conf
[ -f "$rules" ] || exit 0
systemctl stop howdah-libraries.service 2>/dev/null || :
rm -f /run/howdah-libraries
while read -r _ name _ _ _ _ file; do [ -e "$name" ] || [ ! -e "$file" ] || ln -s "$file" "$name"; done <"$rules"
)sh";

} // namespace

std::vector<Command> keepingLibraries(const QString &binDir, std::vector<Command> commands)
{
    const QString libraries = binDir.section(QLatin1Char('/'), 0, -2) + QStringLiteral("/lib");
    commands.insert(
        commands.begin(),
        Command::script(QString::fromLatin1(keepScript), {libraries})
            .shownAs(
                PlanText::tr("keep %1/*-VERSION.so in howdah-kept there, and watch: what a package removes is linked "
                             "back, also at boot (/etc/tmpfiles.d/howdah-libraries.conf)")
                    .arg(libraries)));
    commands.push_back(Command::script(QString::fromLatin1(putBackScript), {})
                           .shownAs(PlanText::tr("end the watch of %1").arg(libraries)));
    return commands;
}

} // namespace howdah
