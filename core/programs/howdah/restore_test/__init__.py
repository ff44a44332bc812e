"""Tests that a backup can be restored."""
