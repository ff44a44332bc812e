"""The programs that stay installed on a member: the member check, archive_command and restore_command."""
