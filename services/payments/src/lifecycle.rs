//! Lifecycle rules of payments and gift cards. See ADR 71.

pub(crate) mod erasure;
pub(crate) mod live;

use database::lifecycle::*;

/// The service's tables, excluding those of `apps` and those that every schema has.
pub const TABLES: &[Table] = &[
    SETTINGS_CACHE,
    table("shop_mode", Kept(&[LIVE_MODE]), Impersonal, StoresMode),
    table("payments", Reverted, Personal("email ship_to", Erased, Exported("payments")), ExcludesTests),
    table("refunds", Reverted, Personal("reason", Erased, Exported("payments")), Unaffected),
    table("disputes", Reverted, Impersonal, Unaffected),
    table("dispute_revision", Reverted, Impersonal, Unaffected),
    table("accounts", Reverted, Impersonal, Unaffected),
    table("account_credits", Reverted, Impersonal, Unaffected),
    table("gift_cards", Kept(&[GIFT_CARDS]), Personal("note", Retained, Exported("gift_cards")), ExcludesTests),
    table("gift_card_codes", Kept(&[GIFT_CARDS]), Impersonal, Unaffected),
    table("gift_card_entries", Kept(&[GIFT_CARDS]), Impersonal, Unaffected),
    table("gift_card_attempts", Reverted, Personal("network", Expires, Omitted), Unaffected),
    table("connections", Kept(&[CONNECTIONS]), Impersonal, Unaffected),
    table("refused_keys", Reverted, Impersonal, Unaffected),
    table("paypal_orders", Reverted, Personal("address_stamp trackers", Erased, Omitted), Unaffected),
    table("app_payments", Reverted, Impersonal, ExcludesTests),
    table("payment_checks", Reverted, Impersonal, Unaffected),
    table("provider_polls", Reverted, Impersonal, Unaffected),
    table("unshipped_orders", Reverted, Impersonal, Unaffected),
    table("stripe_intents", Reverted, Impersonal, Unaffected),
    table("stripe_refund_keys", Reverted, Impersonal, Unaffected),
    table("stripe_sessions", Reverted, Impersonal, Unaffected),
    table("test_provider_charges", Reverted, Impersonal, Unaffected),
    table("test_provider_pages", Reverted, Impersonal, Unaffected),
    table("test_provider_refunds", Reverted, Impersonal, Unaffected),
];

/// Selects a `revision`, and unless that is `$1`, the `order_ids` of the payments that are flagged as disputed or as
/// refunded at the provider. The revision is hashed, because 0.6.0 serves the stored one with a list that lacks the refunds.
pub const DISPUTED_ORDERS: &str = "SELECT revision, CASE WHEN revision IS DISTINCT FROM $1 THEN ARRAY(
        SELECT DISTINCT (SELECT coalesce(order_id, added_to) FROM payments WHERE id = payment_id)
        FROM (SELECT payment_id FROM disputes WHERE status IN ('inquiry', 'open', 'lost')
              UNION ALL SELECT payment_id FROM refunds
              WHERE origin = 'provider' AND status <> 'failed' AND created_at > now() - interval '1 year') AS flagged)
        END AS order_ids
    FROM (SELECT md5(revision::text)::uuid AS revision FROM dispute_revision) AS latest";

const LIVE_MODE: Keep = Keep {
    subject: "the refusal of test payments",
    source: Source::SameShop,
    save: "CREATE TEMP TABLE former_live_mode AS SELECT live FROM shop_mode WHERE live",
    merge: "INSERT INTO shop_mode (live) TABLE former_live_mode ON CONFLICT (only_row) DO UPDATE SET live = true",
};

const GIFT_CARDS: Keep = Keep {
    subject: "gift cards",
    source: Source::SameShop,
    save: "CREATE TEMP TABLE former_gift_cards (fields jsonb);
        CREATE TEMP TABLE former_gift_card_codes (fields jsonb);
        CREATE TEMP TABLE former_gift_card_entries (fields jsonb);
        DO $$ BEGIN IF to_regclass('gift_cards') IS NOT NULL THEN
            INSERT INTO former_gift_cards SELECT to_jsonb(c) FROM gift_cards c;
            INSERT INTO former_gift_card_codes SELECT to_jsonb(c) FROM gift_card_codes c;
            INSERT INTO former_gift_card_entries SELECT to_jsonb(e) FROM gift_card_entries e;
        END IF; END $$",
    merge: include_str!("lifecycle/gift_cards.sql"),
};

const CONNECTIONS: Keep = secrets::keep_connections("the connections to Stripe and PayPal");

/// Selects those of the provider's references `$1` that a restored shop knows.
pub const KNOWN_REFERENCES: &str = "SELECT provider_ref FROM payments WHERE provider_ref = ANY ($1)
        AND (captured > 0 OR status = 'authorized')
    UNION ALL SELECT intent_id FROM stripe_intents JOIN payments ON id = payment_id
        WHERE intent_id = ANY ($1) AND status = 'pending' AND processing
    UNION ALL SELECT provider_ref FROM refunds WHERE provider_ref = ANY ($1)";
