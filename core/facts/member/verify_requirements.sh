# shellcheck shell=sh
# ICU: fails if this host lacks one of the requirements on stdin, or has another ICU than the leader's.
icu=$1
set --
. core/facts/member/collect_requirements.sh
printf '%s\n' "$results" | awk -F '\t' -v icu="$icu" '
    $2 == "" { missing = missing ", " $3 " " $4 " (" $5 $6 ")"; if ($3 == "library") library = 1 }
    $3 == "icu" && $2 != "" && $2 != icu { other = $2 " => " icu " (" $6 ")" }
    END {
        if (other != "") print "howdah-error collation-differs " other
        else if (missing != "") print (library ? "howdah-error libraries-missing " : "howdah-error files-missing ") substr(missing, 3)
        exit other missing != ""
    }' >&2
