"""A copy of a member's data directory, and the private server that runs on it."""
