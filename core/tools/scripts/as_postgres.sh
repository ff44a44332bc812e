# shellcheck shell=sh
# COMMAND…: how root runs a program on files, paths or process IDs that postgres controls; see core/tools/README.md. It runs in /, because postgres
# may be unable to enter the current directory. Without that user it fails, and never falls back to root. The caller's shell opens redirections.
as_postgres() (cd / && exec runuser -u postgres -- "$@")
