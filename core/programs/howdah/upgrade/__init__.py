"""Checks, rehearses and runs a major upgrade."""
