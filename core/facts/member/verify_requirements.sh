# shellcheck shell=sh
# Fails if this host lacks one of the requirements on stdin.
. core/facts/member/collect_requirements.sh
printf '%s\n' "$results" | awk -F '\t' '
    $2 == "" { missing = missing ", " $3 " " $4 " (" $5 $6 ")"; if ($3 == "library") library = 1 }
    END { if (missing != "") { print (library ? "howdah-error libraries-missing " : "howdah-error files-missing ") substr(missing, 3); exit 1 } }' >&2
