# shellcheck shell=sh
# write_files.sh without keeping the files that it replaces.
keep_original() { :; }
record_written() { :; }
. core/resource/scripts/write_files.sh
