# shellcheck shell=sh
# POLICY: reloads firewalld, unless it has rules that are not permanent.
#
# A policy is read from its file by a reload alone, and that forgets what somebody set for the time being. What is looked at is what
# firewalld_settings of the fact script looks at.
export LC_ALL=C
own=$1
settings() {
    zones=$(firewall-cmd "$@" --list-all-zones)
    policies=$(firewall-cmd "$@" --list-all-policies)
    direct=$(firewall-cmd "$@" --direct --get-all-rules)
    printf '%s\n\n' "$zones" "$policies" "$direct" | sed -E 's/^([^ ]+) \(.*\)$/\1/; /^  interfaces:/d' |
        awk -v own="$own" 'BEGIN { RS = ""; ORS = "\n\n" } $1 != own'
}
now=$(settings)
later=$(settings --permanent)
if [ "$now" != "$later" ]; then
    echo "firewalld has runtime rules that are not permanent; a reload would lose them" >&2
    exit 1
fi
firewall-cmd --reload
firewall-cmd --info-policy="$own"
