//! Lifecycle rules of accounts and access. See ADR 71.

pub mod backup_schedule;
pub mod live;

use database::lifecycle::*;

/// The service's tables, excluding those that every schema has.
pub const TABLES: &[Table] = &[
    SETTINGS_CACHE,
    table("users", Kept(&[ACCESS]), Personal(ACCOUNT_COLUMNS, Erased, Exported("accounts")), Unaffected),
    table("refresh_tokens", Kept(&[ACCESS]), Personal("token_hash", Erased, Exported("accounts")), RevokesDemo),
    table("identities", Kept(&[ACCESS]), Personal("subject", Erased, Exported("accounts")), RevokesDemo),
    table("login_failures", Reverted, Personal("account address", Expires, Omitted), Unaffected),
    table("new_guests", Reverted, Personal("network", Expires, Omitted), Unaffected),
    table("imported_users", Reverted, Personal("email_hash", Retained, Omitted), Unaffected),
    table("user_changes", Reverted, Impersonal, Unaffected),
    table("setup", Kept(&[ACCESS]), Impersonal, StoresMode),
    table("connections", Kept(&[CONNECTIONS]), Impersonal, Unaffected),
    table("api_keys", Kept(&[ACCESS]), Impersonal, RevokesDemo),
    table("backup_schedule", Kept(&[BACKUP_SCHEDULE]), Impersonal, Unaffected),
    table("staff_roles", Kept(&[ACCESS]), Impersonal, Unaffected),
    table("staff_invitations", Kept(&[ACCESS]), Personal("email", Erased, Omitted), RevokesDemo),
    table("problem_alerts", Reverted, Personal("ledger", Expires, Omitted), Unaffected),
    table(mail::TABLE, Reverted, Personal("data last_error", Expires, Omitted), Unaffected),
    table(secrets::TABLE, Reverted, Impersonal, Unaffected),
];

const ACCOUNT_COLUMNS: &str = "email username password_hash totp_secret recovery_codes metadata private_metadata addresses previous_emails former_emails last_contact";

/// Keeps the later changes to access. A restore that cannot must run [`END_STAFF_SESSIONS`].
pub const ACCESS: Keep = Keep {
    subject: "accounts, staff and API keys",
    source: Source::Identifying("SELECT 1 FROM former_users JOIN users USING (id) LIMIT 1"),
    save: "CREATE TEMP TABLE former_users AS TABLE users;
        CREATE TEMP TABLE former_sessions AS TABLE refresh_tokens;
        CREATE TEMP TABLE former_roles AS TABLE staff_roles;
        CREATE TEMP TABLE former_invitations AS TABLE staff_invitations;
        CREATE TEMP TABLE former_api_keys AS TABLE api_keys;
        CREATE TEMP TABLE former_setup AS TABLE setup;
        CREATE TEMP TABLE former_access_log AS TABLE operator_acts;
        CREATE TEMP TABLE former_identities
            (issuer text, subject text, user_id uuid, linked_at timestamptz, last_login_at timestamptz);
        DO $$ BEGIN IF to_regclass('identities') IS NOT NULL THEN
            INSERT INTO former_identities SELECT issuer, subject, user_id, linked_at, last_login_at FROM identities;
        END IF; END $$;
        ANALYZE former_users, former_sessions",
    merge: include_str!("lifecycle/access.sql"),
};

const BACKUP_SCHEDULE: Keep = Keep {
    subject: "the backup schedule",
    source: Source::SameShop,
    save: "CREATE TEMP TABLE former_schedule (fields jsonb);
        DO $$ BEGIN IF to_regclass('backup_schedule') IS NOT NULL THEN
            INSERT INTO former_schedule SELECT to_jsonb(s) FROM backup_schedule s;
        END IF; END $$",
    merge: "INSERT INTO backup_schedule SELECT (jsonb_populate_record(NULL::backup_schedule, fields)).* FROM former_schedule",
};

const CONNECTIONS: Keep = secrets::keep_connections("the connections for email and backups");

/// Voids the access tokens and the setup link from before a restore. A token states its time in whole seconds, so the
/// shop must not start within this second.
pub const VOID_TOKENS: &str =
    "UPDATE setup SET restored_at = clock_timestamp(), link_hash = NULL, link_expires_at = NULL;
    SELECT pg_sleep_until(date_trunc('second', clock_timestamp()) + interval '1 second')";
/// Logs staff out. Shoppers keep their sessions, because a guest cannot log in again.
pub const END_STAFF_SESSIONS: &str = "UPDATE refresh_tokens SET revoked_at = now()
    WHERE revoked_at IS NULL AND user_id IN (SELECT id FROM users WHERE role = 'admin' OR staff_role_id IS NOT NULL)";
/// Logs everybody out.
pub const END_SESSIONS: &str = "UPDATE refresh_tokens SET revoked_at = now() WHERE revoked_at IS NULL";
/// Lists the ids of all users.
pub const USER_IDS: &str = "SELECT id FROM users";
/// Lists who has access, for the review after a restore.
pub const REVIEW: &str = "(SELECT format('%s: %s, %s two-factor authentication',
            CASE WHEN u.role = 'admin' THEN 'Admin' ELSE 'Staff (' || r.name || ')' END, u.email,
            CASE WHEN u.totp_enabled THEN 'with' ELSE 'without' END)
        FROM users u LEFT JOIN staff_roles r ON r.id = u.staff_role_id
        WHERE u.deleted_at IS NULL AND (u.role = 'admin' OR r.id IS NOT NULL) ORDER BY 1)
    UNION ALL SELECT 'No admin of your own: create one with the command `users setup-link`'
        WHERE NOT EXISTS (SELECT FROM users WHERE role = 'admin' AND deleted_at IS NULL AND email <> 'admin@prost.example')
    UNION ALL (SELECT 'Invitation: ' || email FROM staff_invitations WHERE expires_at > now() ORDER BY id)
    UNION ALL (SELECT format('API key: %s (%s…)', name, prefix) FROM api_keys
        WHERE revoked_at IS NULL AND coalesce(expires_at > now(), true) ORDER BY id)";
