//! Lifecycle rules of the queues in PostgreSQL.

use database::lifecycle::*;

/// The tables of the `messaging` schema.
pub const TABLES: &[Table] = &[
    table("schema_migrations", Reverted, Impersonal, Unaffected),
    table("queues", Reverted, Impersonal, Unaffected),
    table("forgotten_queues", Reverted, Impersonal, Unaffected),
    table("bindings", Reverted, Impersonal, Unaffected),
    table("broker_use", Reverted, Impersonal, Unaffected),
    table("messages", Reverted, Personal("body", Expires, Omitted), Unaffected),
    table("delayed_messages", Reverted, Personal("body", Expires, Omitted), Unaffected),
    table("dead_letters", Reverted, Personal("body", Retained, Omitted), Unaffected),
];
