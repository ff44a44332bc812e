# shellcheck shell=sh
# CLUSTER FILE…: removes the files in the order given, and their directories of the form NAME_CLUSTER if they are empty. The units have been stopped.
cluster=$1
shift
rm -f -- "$@"
for file; do
    case ${file%/*} in *_"$cluster") rmdir -- "${file%/*}" 2>/dev/null || : ;; esac
done
systemctl daemon-reload
