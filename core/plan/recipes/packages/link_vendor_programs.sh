# shellcheck shell=sh
# DIRECTORY PROGRAM…: links the programs into /usr/bin, unless they exist there.
vendor=$1
shift
for program; do
    [ -e "/usr/bin/$program" ] || [ ! -x "$vendor/$program" ] || ln -s "$vendor/$program" /usr/bin/
done
