# shellcheck shell=sh
# MARK: removes the chains of that name, and the jumps to them.
export LC_ALL=C
mark=$1
command -v nft >/dev/null || exit 0
rules=$(nft -a list ruleset)
commands=$(printf '%s\n' "$rules" | awk -v mark="$mark" '
    $1 == "table" { table = $2 " " $3 }
    $1 == "chain" { chain = $2 }
    $1 == "chain" && $2 == mark { chains = chains "flush chain " table " " mark "\ndelete chain " table " " mark "\n" }
    $1 == "jump" && $2 == mark { print "delete rule " table " " chain " handle " $NF }
    END { printf "%s", chains }')
[ -z "$commands" ] || nft "$commands"
