# shellcheck shell=sh
# STANZA: creates the stanza in the repository that stdin describes, or verifies that its stanza belongs to this cluster.
. core/plan/recipes/pgbackrest/trial_repository.sh
(
    . core/plan/recipes/pgbackrest/create_stanza.sh
)
