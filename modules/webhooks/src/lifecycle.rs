//! Lifecycle rules of webhooks. See ADR 71.

use database::lifecycle::*;

use crate::repository::of_shop;

/// This crate's tables in the analytics schema.
pub const TABLES: &[Table] = &[
    table("webhooks", Kept(&[WEBHOOKS]), Impersonal, Unaffected),
    table("webhook_messages", Reverted, Personal("body", Expires, Omitted), Unaffected),
    table("webhook_deliveries", Reverted, Personal("attempts", Expires, Omitted), Unaffected),
    table(secrets::TABLE, Reverted, Impersonal, Unaffected),
];

const WEBHOOKS: Keep = Keep {
    subject: "webhooks",
    source: Source::SameShop,
    save: "CREATE TEMP TABLE former_webhooks AS TABLE webhooks;
        CREATE TEMP TABLE former_webhook_log AS SELECT * FROM operator_acts WHERE action LIKE 'webhook.%'",
    merge: include_str!("lifecycle/webhooks.sql"),
};

/// Lists the enabled webhooks, for the review after a restore.
pub const REVIEW: &str = "SELECT 'Webhook: ' || url FROM webhooks WHERE enabled ORDER BY id";
/// Disables the webhooks of the shop named `$1`.
pub const DISABLE_ALL: &str = concat!("UPDATE webhooks SET enabled = false WHERE enabled AND ", of_shop!("$1"));

/// Returns the `WHERE` clause that leaves other shops' rows of a table out of the backup of `shop`.
pub fn backup_filter(table: &str, columns: &[String], shop: &str) -> Option<String> {
    let names_shop = table == "webhooks" && columns.iter().any(|column| column == "shop");
    names_shop.then(|| format!(" WHERE shop = '{}'", shop.replace('\'', "''")))
}
