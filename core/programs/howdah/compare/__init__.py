"""Compares two databases: their data, and the access and settings of each login."""
