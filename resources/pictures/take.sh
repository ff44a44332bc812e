#!/bin/sh
# GALLERY-PROGRAM: renews the screenshots of the README and the manual. They show the real window with sample data. Requires ImageMagick.
set -eu
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
export QT_QPA_PLATFORM=offscreen
"$1" "$work" --main
"$1" "$work" --only activity
cd "$(dirname "$0")"
for page in hosts review deploy monitor; do
    convert "$work/$page-light-1366.png" -strip "PNG24:$page.png"
done
convert "$work/page-monitor-activity-light-1440.png" -crop 1440x170+0+0 +repage -strip PNG24:activity.png
