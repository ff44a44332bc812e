# shellcheck shell=sh
# POLICY FILE: removes the policy's rules and its file.
#
# Only a reload removes the policy itself. It is skipped if it would lose runtime rules of others; the empty policy then stays until the next one.
policy=$1 file=$2
rules=$(firewall-cmd --policy="$policy" --list-rich-rules 2>/dev/null) || {
    rm -f -- "$file"
    exit
}
set --
while IFS= read -r rule; do
    [ -z "$rule" ] || set -- "$@" "--remove-rich-rule=$rule"
done <<RULES
$rules
RULES
[ $# -eq 0 ] || firewall-cmd -q --policy="$policy" "$@"
rm -f -- "$file"
sh -euc "$(cat core/resource/scripts/reload_firewalld.sh)" howdah "$policy" >/dev/null 2>&1 || :
