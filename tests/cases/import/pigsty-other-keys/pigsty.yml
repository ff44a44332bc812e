all:
  children:
    pg-till:
      hosts:
        10.50.0.11: {pg_seq: 1, pg_role: primary}
        10.50.0.12: {pg_seq: 2, pg_role: standby, pg_weight: 50}
        10.50.0.13: {pg_seq: 3, pg_role: replica, pg_port: 5440}
      vars:
        pg_cluster: pg-till
        pg_version: 17
        pg_conf: olap.yml
        pg_users:
          - {name: till, password: hunter2, connlimit: 20}
          - {name: viewer, password: hunter2}
        pg_databases:
          - {name: till, owner: till, encoding: LATIN1, extensions: [{name: vector, schema: search}]}
        pg_parameters: {work_mem: 32MB, log_line_prefix: ''}
        pg_hba_rules:
          - {user: viewer, db: till, addr: 10.60.0.0/16, auth: ssl}
          - {user: viewer, db: all, addr: intra, auth: pwd, role: offline}
          - {rules: [host till till 10.70.0.0/16 md5]}
        pg_services:
          - {name: primary, port: 6000, check: /primary}
          - {name: standby, port: 6002}
        pg_crontab:
          - '00 01 * * 1 /pg/bin/pg-backup full'
          - '00 03 * * 1 /pg/bin/pg-vacuum'
  vars:
    pg_version: 16
    pg_rto: quick
    pgbackrest_method: share
    pgbackrest_repo:
      local: {path: /pg/backup, retention_full: 2}
      share: {path: /mnt/backup, bundle: y, retention_full_type: time, retention_full: 14}
