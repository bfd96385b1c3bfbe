//! Lifecycle rules of apps. See ADR 71.

use database::lifecycle::*;

/// This crate's tables, in the schemas of cart and payments.
pub const TABLES: &[Table] =
    &[table("apps", Kept(&[APPS]), Impersonal, Unaffected), table("app_calls", Reverted, Impersonal, Unaffected)];

/// A restore revives neither a deleted app nor a replaced secret.
const APPS: Keep = Keep {
    subject: "apps",
    source: Source::SameShop,
    // Both services use this temporary table, so its rows name their schema.
    save: "CREATE TEMP TABLE IF NOT EXISTS former_apps (owner name, saved jsonb);
        DO $$ BEGIN IF to_regclass('apps') IS NOT NULL THEN
            INSERT INTO former_apps SELECT current_schema, to_jsonb(a) FROM apps a;
        END IF; END $$",
    merge: "DELETE FROM apps USING former_apps
            WHERE owner = current_schema AND id = (saved->>'id')::uuid AND version < (saved->>'version')::integer;
        WITH kept AS (
            INSERT INTO apps SELECT a.* FROM former_apps, jsonb_populate_record(NULL::apps, saved) a
            WHERE owner = current_schema ON CONFLICT (id) DO NOTHING RETURNING name, deleted)
        SELECT format('The app %s %s', name, CASE WHEN deleted THEN 'stays deleted' ELSE 'keeps its later settings' END)
        FROM kept WHERE current_schema = 'payments'",
};

/// Turns every app into a tombstone, so that a restored copy cannot void or refund the real shop's payments.
pub const DELETE_ALL: &str = "UPDATE apps SET deleted = true, enabled = false, url = '', secret = NULL,
    previous_secret = NULL, previous_secret_expires_at = NULL, older_secrets = NULL, version = version + 1
    WHERE NOT deleted";

/// Lists the names of the apps that move real money.
pub const LIVE_PAYMENT_APPS: &str =
    "SELECT name FROM apps WHERE 'PAYMENT' = ANY (capabilities) AND NOT test_mode AND NOT deleted ORDER BY id";

/// Lists the enabled apps, for the review after a restore.
pub const REVIEW: &str = "SELECT format('App: %s at %s', name, url) FROM apps WHERE enabled ORDER BY id";
