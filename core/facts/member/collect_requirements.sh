# shellcheck shell=sh
# shellcheck disable=SC2034 # read by the scripts that include this one
# Sets results to the output of check_requirements.sh for the lines on stdin.
#
# The account does not exist before PostgreSQL is installed.
cd /
if id postgres >/dev/null 2>&1; then set -- runuser -u postgres --; fi
results=$("$@" sh -c "$(cat core/facts/member/check_requirements.sh)")
