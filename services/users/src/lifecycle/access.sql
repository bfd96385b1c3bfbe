-- Gives the backup's accounts, roles, keys and invitations the access that they had in the replaced shop. The replaced
-- shop may also be older than the backup, so only its later changes count.

CREATE TEMP TABLE later_access_log AS
    SELECT * FROM former_access_log f WHERE NOT EXISTS (SELECT FROM operator_acts WHERE id = f.id);
INSERT INTO operator_acts (id, acted_at, actor, action, subject_id, reason, outcome)
    SELECT id, acted_at, actor, action, subject_id, reason, outcome FROM later_access_log
    WHERE split_part(action, '.', 1) IN ('user', 'staff', 'staff_role', 'totp', 'api_key');

-- Roles have no version, so the audit log shows whether they changed. Names are unique, and may have been swapped.
CREATE TEMP TABLE changed_roles AS SELECT DISTINCT subject_id AS id FROM later_access_log WHERE action LIKE 'staff\_role.%';
-- A replaced shop of 0.6.0 lacks the migrations that added REPORTS_READ and removed unproven links to Entra.
DO $$ BEGIN IF NOT EXISTS (SELECT FROM pg_attribute WHERE attrelid = 'former_api_keys'::regclass AND attname = 'predates_reports') THEN
    UPDATE former_roles SET permissions = array_append(permissions, 'REPORTS_READ')
        WHERE 'ORDERS_READ' = ANY (permissions) AND 'REPORTS_READ' <> ALL (permissions)
            AND id IN (TABLE changed_roles UNION SELECT id FROM staff_roles WHERE 'REPORTS_READ' = ANY (permissions));
    UPDATE former_users f SET permissions = r.permissions FROM former_roles r WHERE r.id = f.staff_role_id;
    DELETE FROM former_identities l USING former_users f
        WHERE f.id = l.user_id AND f.password_hash = '' AND (f.role = 'admin' OR f.staff_role_id IS NOT NULL)
            AND l.issuer ~ '^https://([^/]+\.)?(microsoftonline\.(com|us|cn)|chinacloudapi\.cn|windows\.net|ciamlogin\.com)/';
END IF; END $$;
SELECT format('The role %s %s', r.name, CASE WHEN f.id IS NULL THEN 'stays deleted' ELSE 'keeps its later permissions' END)
    FROM staff_roles r JOIN changed_roles USING (id) LEFT JOIN former_roles f USING (id)
    WHERE r.permissions IS DISTINCT FROM f.permissions ORDER BY r.name;
DELETE FROM staff_roles WHERE id IN (TABLE changed_roles EXCEPT SELECT id FROM former_roles);
UPDATE staff_roles SET name = id::text WHERE id IN (TABLE changed_roles);
INSERT INTO staff_roles (id, name, permissions) SELECT id, name, permissions FROM former_roles JOIN changed_roles USING (id)
    ON CONFLICT (id) DO UPDATE SET name = excluded.name, permissions = excluded.permissions;

CREATE TEMP TABLE current_accounts AS
    SELECT id FROM former_users f JOIN users u USING (id) WHERE f.updated_at >= u.updated_at AND u.deleted_at IS NULL;
ANALYZE current_accounts;
CREATE TEMP TABLE changed_accounts AS
    SELECT id, u.email, 'admin' IN (u.role, f.role) OR cardinality(u.permissions || f.permissions) > 0 AS is_staff,
        CASE WHEN f.deleted_at IS NOT NULL THEN 'closed' ELSE concat_ws(', ',
            CASE WHEN (f.role, f.permissions) <> (u.role, u.permissions) THEN
                CASE WHEN f.role = 'admin' THEN 'admin role' WHEN f.staff_role_id IS NULL THEN 'no longer staff' ELSE 'staff role' END END,
            CASE WHEN f.email <> u.email THEN 'email address ' || f.email END,
            CASE WHEN f.password_hash <> u.password_hash THEN 'password' END,
            CASE WHEN (f.totp_enabled, f.recovery_codes) IS DISTINCT FROM (u.totp_enabled, u.recovery_codes)
                THEN 'two-factor authentication' END) END AS changes
    FROM current_accounts JOIN former_users f USING (id) JOIN users u USING (id)
    -- Turning two-factor authentication on makes a new version, but its other changes do not.
    WHERE (f.updated_at, f.totp_enabled, f.totp_secret, f.totp_last_step, f.recovery_codes)
        IS DISTINCT FROM (u.updated_at, u.totp_enabled, u.totp_secret, u.totp_last_step, u.recovery_codes);
SELECT format('The account %s keeps its later changes: %s', email, changes) FROM changed_accounts
    WHERE is_staff AND changes <> '' ORDER BY email;
SELECT format('Customer accounts that stay closed, or keep a later password or email address: %s', count(*))
    FROM changed_accounts WHERE NOT is_staff AND changes <> '' HAVING count(*) > 0;

-- One account may have taken the address or name that another gave up.
UPDATE users SET email = id::text, username = id::text WHERE id IN (SELECT id FROM changed_accounts);
UPDATE users u SET email = f.email, username = f.username, password_hash = f.password_hash, role = f.role,
        email_verified = f.email_verified, email_changed_at = f.email_changed_at, is_guest = f.is_guest,
        deleted_at = f.deleted_at, updated_at = f.updated_at,
        -- The replaced shop may lack these columns.
        previous_emails = coalesce(nullif(to_jsonb(f) -> 'previous_emails', 'null'), u.previous_emails),
        closed_on_request = to_jsonb(f) @> '{"closed_on_request": true}',
        (account_id, own_guests, former_emails, last_contact) = (
            SELECT (SELECT id FROM users WHERE id = later.account_id), own_guests, former_emails, last_contact
            FROM jsonb_populate_record(u, to_jsonb(f)) later),
        -- A requested erasure runs again, on the orders of the backup.
        erased_at = CASE WHEN f.is_guest AND NOT to_jsonb(f) @> '{"closed_on_request": true}' THEN f.deleted_at END,
        staff_role_id = (SELECT id FROM staff_roles WHERE id = f.staff_role_id),
        permissions = coalesce((SELECT permissions FROM staff_roles WHERE id = f.staff_role_id), '{}'),
        totp_enabled = f.totp_enabled, totp_secret = f.totp_secret, totp_last_step = greatest(f.totp_last_step, u.totp_last_step),
        recovery_codes = CASE WHEN f.recovery_codes && u.recovery_codes
            THEN ARRAY(SELECT unnest(f.recovery_codes) INTERSECT SELECT unnest(u.recovery_codes))
            -- A new key changes the ciphertext of the same secret.
            WHEN (f.totp_secret = u.totp_secret OR f.totp_enabled AND f.updated_at = u.updated_at)
                AND f.totp_last_step < u.totp_last_step THEN u.recovery_codes
            ELSE f.recovery_codes END
    FROM former_users f WHERE f.id = u.id AND u.id IN (SELECT id FROM changed_accounts);
UPDATE users SET last_contact = NULL
    WHERE last_contact IS NOT NULL AND id IN (SELECT id FROM former_users f WHERE to_jsonb(f) ->> 'erased_at' IS NOT NULL);
-- Members whom the replaced shop does not know lose what their role has lost.
UPDATE users u SET permissions = coalesce((SELECT permissions FROM staff_roles WHERE id = u.staff_role_id), '{}')
    WHERE cardinality(permissions) > 0;

INSERT INTO refresh_tokens AS t (token_hash, session_id, user_id, created_at, expires_at, used_at, revoked_at)
    SELECT token_hash, session_id, user_id, created_at, expires_at, used_at, revoked_at FROM former_sessions
    WHERE user_id IN (TABLE current_accounts)
    ON CONFLICT (token_hash) DO UPDATE
    SET used_at = coalesce(t.used_at, excluded.used_at), revoked_at = coalesce(t.revoked_at, excluded.revoked_at)
    WHERE (t.used_at, t.revoked_at) IS DISTINCT FROM (excluded.used_at, excluded.revoked_at);
DELETE FROM refresh_tokens WHERE user_id IN (SELECT id FROM changed_accounts WHERE changes = 'closed');

-- Linking or unlinking an identity makes a new version of its account.
DELETE FROM identities WHERE user_id IN (SELECT id FROM changed_accounts);
INSERT INTO identities (issuer, subject, user_id, linked_at, last_login_at)
    SELECT issuer, subject, user_id, linked_at, last_login_at FROM former_identities
    WHERE user_id IN (SELECT id FROM changed_accounts) ON CONFLICT DO NOTHING;

UPDATE api_keys k SET revoked_at = f.revoked_at FROM former_api_keys f
    WHERE f.id = k.id AND k.revoked_at IS NULL AND f.revoked_at IS NOT NULL
    RETURNING format('The API key %s stays revoked', k.name);

DELETE FROM staff_invitations WHERE (id, token_hash) NOT IN (SELECT id, token_hash FROM former_invitations)
    AND id IN (SELECT subject_id FROM former_access_log)
    RETURNING format('The invitation to %s is no longer valid', email);

UPDATE setup SET is_live = setup.is_live OR f.is_live, demo_removed = setup.demo_removed OR f.demo_removed FROM former_setup f;
