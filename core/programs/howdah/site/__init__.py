"""The role of a site that has a standby site, or is one."""
