# shellcheck shell=sh
# Prints the URLs that apt would fetch, and its proxy settings.
apt-get update --print-uris
apt-config dump Acquire::http Acquire::https
