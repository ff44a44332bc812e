"""Restores a backup, and rewinds the other members."""
