SELECT jsonb_build_object(
    'logins', (SELECT jsonb_agg(rolname ORDER BY rolname) FROM pg_roles WHERE rolcanlogin),
    'superusers', (SELECT jsonb_agg(rolname ORDER BY rolname) FROM pg_roles WHERE rolsuper),
    'replicators', (SELECT jsonb_agg(rolname ORDER BY rolname) FROM pg_roles WHERE rolreplication),
    'groups', (SELECT jsonb_object_agg(pg_get_userbyid(member), names)
        FROM (SELECT member, jsonb_agg(pg_get_userbyid(roleid)) AS names FROM pg_auth_members GROUP BY member) AS membership),
    'connect', (SELECT jsonb_object_agg(datname, ARRAY(SELECT CASE WHEN grantee = 0 THEN 'public' ELSE pg_get_userbyid(grantee) END
            FROM aclexplode(coalesce(datacl, acldefault('d', datdba))) WHERE privilege_type = 'CONNECT'))
        FROM pg_database WHERE datallowconn AND NOT datistemplate))
