"""Takes a table or database from a restored copy."""
