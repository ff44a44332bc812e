# shellcheck shell=sh
# PORT STANZA: creates the stanza in the repository that stdin describes, or verifies that its stanza belongs to this cluster.
. core/plan/recipes/pgbackrest/trial_repository.sh
# In a subshell, because it sets its own EXIT trap. An include must not be indented.
(
. core/plan/recipes/pgbackrest/create_stanza.sh
)
