//! Lifecycle rules of orders, invoices and customers. See ADR 71.

pub mod erasure;
pub mod restore;

use database::lifecycle::*;

use self::restore::{
    CUSTOMERS, ERASED_IMPORTS, ERASED_INVOICES, ERASED_ORDERS, INVOICE_NUMBERS, LABELS, ORDER_NUMBERS, REMINDERS,
    STOCK_REQUESTS,
};

/// The service's tables, excluding those that every schema has.
pub const TABLES: &[Table] = &[
    SETTINGS_CACHE,
    table(
        "order_keys",
        Kept(&[ORDER_NUMBERS, ERASED_ORDERS]),
        Personal("recipient words", Erased, Exported("orders")),
        Unaffected,
    ),
    table("invoice_series", Kept(&[INVOICE_NUMBERS]), Impersonal, Unaffected),
    table(ORDERS, Kept(&[ERASED_ORDERS]), Personal(ORDER_COLUMNS, Erased, Exported("orders")), ExcludesTests),
    table(
        "order_items",
        Kept(&[ERASED_ORDERS]),
        Personal("metadata private_metadata", Erased, Exported("orders")),
        Unaffected,
    ),
    table("saga_states", Kept(&[ERASED_ORDERS]), Personal("payload", Erased, Omitted), Unaffected),
    table("timeline", Kept(&[ERASED_ORDERS]), Personal("detail", Erased, Exported("timelines")), Unaffected),
    table("parcels", Kept(&[ERASED_ORDERS]), Personal("tracking", Erased, Exported("orders")), Unaffected),
    table("fulfillments", Kept(&[ERASED_ORDERS]), Personal("tracking", Erased, Exported("fulfillments")), Unaffected),
    table(
        "labels",
        Kept(&[ERASED_ORDERS, LABELS]),
        Personal("request tracking pdf customs_pdf message", Erased, Omitted),
        Unaffected,
    ),
    table("order_notes", Kept(&[ERASED_ORDERS]), Personal("text author", Erased, Exported("order_notes")), Unaffected),
    table(
        "returns",
        Kept(&[ERASED_ORDERS]),
        Personal("comment staff_message", Erased, Exported("returns")),
        ExcludesTests,
    ),
    table("order_refunds", Kept(&[ERASED_ORDERS]), Personal("reason", Erased, Exported("refunds")), ExcludesTests),
    table("order_tags", Kept(&[ERASED_ORDERS]), Personal("tags keys", Erased, Exported("order_tags")), Unaffected),
    table("erasures_due", Kept(&[ERASED_ORDERS]), Impersonal, Unaffected),
    table("erased_rows", Kept(&[ERASED_ORDERS]), Impersonal, Unaffected),
    table("compensation_log", Reverted, Impersonal, Unaffected),
    table("inventory_reservations", Reverted, Impersonal, Unaffected),
    table("fulfillment_items", Reverted, Impersonal, Unaffected),
    table("order_refund_parts", Reverted, Impersonal, Unaffected),
    table("order_edits", Reverted, Impersonal, Unaffected),
    table("draft_completions", Reverted, Impersonal, Unaffected),
    table("pending_edits", Reverted, Impersonal, Unaffected),
    table("return_items", Reverted, Impersonal, Unaffected),
    table("sales", Reverted, Impersonal, ExcludesTests),
    table("sale_additions", Reverted, Impersonal, ExcludesTests),
    table("delivery_reports", Reverted, Impersonal, Unaffected),
    table("stock_reports", Reverted, Impersonal, Unaffected),
    table("stock_moves", Reverted, Impersonal, Unaffected),
    table("restock_locations", Reverted, Impersonal, Unaffected),
    table("sale_checks", Reverted, Impersonal, Unaffected),
    table("disputed_orders", Reverted, Impersonal, Unaffected),
    table(
        "withdrawals",
        Kept(&[CUSTOMERS]),
        Personal("name email order_number network", Erased, Exported("withdrawals")),
        ExcludesTests,
    ),
    table(
        "form_submissions",
        Kept(&[CUSTOMERS]),
        Personal("email network", Erased, Exported("form_submissions")),
        Unaffected,
    ),
    table(
        "invoices",
        Kept(&[ERASED_INVOICES]),
        Personal("buyer_name document", Retained, Exported("invoices")),
        ExcludesTests,
    ),
    table(
        "reminders",
        Kept(&[STOCK_REQUESTS, REMINDERS]),
        Personal("email mailbox network items", Erased, Exported("form_submissions")),
        Unaffected,
    ),
    table("suppressions", Kept(&[REMINDERS]), Personal("mailbox", Retained, Omitted), Unaffected),
    table("invoice_logos", Reverted, Impersonal, Unaffected),
    table("invoices_due", Reverted, Impersonal, Unaffected),
    table("change_feed", Reverted, Impersonal, Unaffected),
    table("declined_payments", Reverted, Personal("network", Expires, Omitted), Unaffected),
    table(
        "draft_orders",
        Kept(&[CUSTOMERS]),
        Personal("email content priced", Erased, Exported("draft_orders")),
        Unaffected,
    ),
    table(
        "customers",
        Kept(&[CUSTOMERS, ERASED_IMPORTS]),
        Personal(CUSTOMER_COLUMNS, Erased, Exported("customer")),
        Unaffected,
    ),
    table(
        "customer_users",
        Kept(&[CUSTOMERS, ERASED_IMPORTS]),
        Personal("username name checkout_consent_at", Erased, Omitted),
        Unaffected,
    ),
    table("customer_changes", Kept(&[CUSTOMERS, ERASED_IMPORTS]), Impersonal, Unaffected),
    table("draft_order_events", Reverted, Impersonal, Unaffected),
    table("customer_events", Reverted, Impersonal, Unaffected),
    table("tag_changes", Reverted, Impersonal, Unaffected),
    table("customer_merges", Kept(&[CUSTOMERS]), Impersonal, Unaffected),
    table("retention_start", Reverted, Impersonal, Unaffected),
    table("user_feed", Reverted, Impersonal, Unaffected),
    table("imported_buyers", Kept(&[ERASED_IMPORTS]), Personal("record consent_at", Erased, Omitted), Unaffected),
    table(
        "imported_orders",
        Kept(&[ERASED_IMPORTS]),
        Personal("record words", Erased, Exported("imported_orders")),
        Unaffected,
    ),
    table("imported_totals", Reverted, Impersonal, Unaffected),
    table("muted_occasions", Reverted, Impersonal, Unaffected),
    table("past_mails", Reverted, Impersonal, Unaffected),
    table(
        mail::TABLE,
        Kept(&[CUSTOMERS, REMINDERS]),
        Personal("data last_error", Expires, Exported("form_submissions")),
        Unaffected,
    ),
];

/// The table with one row per order.
pub const ORDERS: &str = "orders";
/// Erasure removes the name from `vat_id_check`, and that of a manual discount from `price_details`. The VAT ID and
/// private metadata stay.
const ORDER_COLUMNS: &str = "shipping_address billing_address cancel_reason customer_note metadata private_metadata network vat_id_check price_details";
const CUSTOMER_COLUMNS: &str = "email name entered_name words phone addresses note tags tag_keys consent consent_at spent metadata private_metadata";

/// Queues the users `$1`, so that their customer records are computed again.
pub const REBUILD_CUSTOMERS: &str = "INSERT INTO customer_changes (user_id) SELECT unnest($1::uuid[])";

/// Replaces the read model of disputed orders with the revision `$1` and the ids `$2`.
pub const STORE_DISPUTED_ORDERS: &str = "INSERT INTO disputed_orders (revision, order_ids) VALUES ($1, $2)
    ON CONFLICT (singleton) DO UPDATE SET revision = $1, order_ids = $2";

/// Selects the page of changed customer tags after the position `$1`, as the JSON of cart's `TagChanges`. A guest's id is
/// no key, because a guest can enter anybody's address.
pub const TAG_CHANGES: &str = "SELECT jsonb_build_object(
        'after', $1::bigint, 'until', coalesce(max(position), $1), 'is_last', count(*) < 100,
        'customers', coalesce(jsonb_agg(jsonb_build_object('id', customer_id, 'keys', coalesce(keys, '{}'), 'tags', coalesce(tags, '{}'))), '[]'))
    FROM (SELECT customer_id, position FROM tag_changes WHERE position > $1 ORDER BY position LIMIT 100) AS page
    LEFT JOIN LATERAL (
        SELECT tags, array_remove(ARRAY[lower(email COLLATE \"C\"), account_id::text], NULL) || ARRAY(
            SELECT user_id::text FROM customer_users WHERE customer_id = customers.id AND substr(user_id::text, 15, 1) = '8') AS keys
        FROM customers WHERE id = page.customer_id AND tags <> '{}' OFFSET 0) AS tagged ON true";
