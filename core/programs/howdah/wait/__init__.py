"""The wait for a member, and the repair of a start that was interrupted."""
