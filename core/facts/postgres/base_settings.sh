# shellcheck shell=sh
# shellcheck disable=SC2034 # read by the script that includes it: member.sh or take_over.sh
#
# All settings of an adopted server as one file, which becomes Patroni's postgresql.base.conf. It includes those that the project omits because they may
# hold a secret, and excludes those that Patroni manages. Archiving is enabled if it is off, so that adding backups later needs no restart.
base_settings_sql="
SELECT format('%s = ''%s''', name, replace(replace(replace(setting, chr(92), repeat(chr(92), 2)), '''', ''''''), chr(10), chr(92) || 'n'))
FROM (SELECT seqno, name, setting FROM pg_file_settings
    UNION ALL SELECT 1000000, name, current_setting(name) FROM pg_settings WHERE source = 'command line'
    UNION ALL SELECT 1000001, * FROM (VALUES ('archive_mode', 'on'), ('archive_command', '/bin/true')) AS idle WHERE current_setting('archive_mode') = 'off') AS line
WHERE name !~* '^(data_directory|(config|hba|ident|external_pid|promote_trigger)_file|stats_temp_directory|(restore|archive_cleanup|recovery_end)_command)$'
    AND name !~* '^(primary_|recovery_target|synchronous_standby_|synchronized_standby_)[a-z_]*$'
ORDER BY seqno"
