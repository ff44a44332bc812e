# shellcheck shell=sh
# Fails if this host lacks one of the requirements on stdin.
#
# core/run/diagnosis/package_patterns.cpp matches these messages.
. core/facts/member/collect_requirements.sh
printf '%s\n' "$results" | awk -F '\t' '
    $2 == "" { missing = missing ", " $3 " " $4 " (" $5 $6 ")"; if ($3 == "library") library = 1 }
    END { if (missing != "") { print (library ? "libraries" : "files") " that the leader uses are missing: " substr(missing, 3); exit 1 } }' >&2
