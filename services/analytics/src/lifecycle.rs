//! Lifecycle rules of the reports. See ADR 71.

use database::lifecycle::*;

/// The service's tables, excluding the webhooks' and those that every schema has.
pub const TABLES: &[Table] = &[
    SETTINGS_CACHE,
    table("events_archive", Reverted, Impersonal, Unaffected),
    table("facts", Reverted, Impersonal, Unaffected),
    table("reports", Reverted, Impersonal, ExcludesTests),
    table("generations", Reverted, Impersonal, Unaffected),
    table("visits", Reverted, Impersonal, Unaffected),
    table("visit_orders", Reverted, Impersonal, ExcludesTests),
    table("missing_paths", Reverted, Impersonal, Unaffected),
];
