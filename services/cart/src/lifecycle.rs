//! Lifecycle rules of carts and pricing. See ADR 71.

use database::lifecycle::*;

/// The service's tables, excluding those of `content` and `apps`, and those that every schema has.
pub const TABLES: &[Table] = &[
    table("products", Reverted, Impersonal, Unaffected),
    table(
        "carts",
        Reverted,
        Personal("metadata private_metadata vat_id_check", Expires, Exported("carts")),
        Unaffected,
    ),
    table("cart_items", Reverted, Personal("metadata private_metadata", Expires, Exported("carts")), Unaffected),
    table("saga_states", Reverted, Personal("payload waiting_email", Expires, Omitted), Unaffected),
    table("inventory_locks", Reverted, Impersonal, Unaffected),
    table("destinations", Reverted, Impersonal, Unaffected),
    table("destination_revisions", Reverted, Impersonal, Unaffected),
    table("price_markets", Reverted, Impersonal, Unaffected),
    table("shipping_methods", Reverted, Impersonal, Unaffected),
    table("tax_rates", Reverted, Impersonal, Unaffected),
    table("discounts", Kept(&[DISABLED_DISCOUNTS]), Impersonal, Unaffected),
    table("discount_codes", Reverted, Impersonal, Unaffected),
    table("imported_discounts", Reverted, Impersonal, Unaffected),
    table("imported_code_uses", Reverted, Personal("email_hash", Retained, Omitted), Unaffected),
    table("redemptions", Kept(&[ERASED_USES]), Personal("email_hash", Retained, Omitted), Unaffected),
    table("redemption_keys", Reverted, Impersonal, Unaffected),
    table("wrong_codes", Reverted, Personal("address", Expires, Omitted), Unaffected),
    table("customer_tags", Kept(&[CUSTOMER_TAGS]), Personal("keys tags", Erased, Exported("customer")), Unaffected),
    table("customer_tag_feed", Kept(&[CUSTOMER_TAGS]), Impersonal, Unaffected),
];

/// A restore ends with `migrate up`, which copies the tags of the restored customers, without those who stay erased.
const CUSTOMER_TAGS: Keep =
    Keep { subject: "the customer tags for apps", source: Source::AnyShop, save: "", merge: FORGET_TAGS };

const DISABLED_DISCOUNTS: Keep = Keep {
    subject: "disabled discounts",
    // These keys are random, and never change.
    source: Source::Identifying("SELECT 1 FROM former_keys JOIN redemption_keys USING (inner_key)"),
    save: "CREATE TEMP TABLE former_keys AS TABLE redemption_keys;
        CREATE TEMP TABLE former_disabled_discounts AS SELECT id FROM discounts WHERE disabled",
    merge: "WITH disabled AS (
            UPDATE discounts SET disabled = true WHERE NOT disabled AND id IN (TABLE former_disabled_discounts) RETURNING id)
        SELECT format('Discounts that stay disabled: %s', count(*)) FROM disabled HAVING count(*) > 0",
};

const ERASED_USES: Keep = Keep {
    subject: "erased uses of discounts",
    source: Source::SameShop,
    save: "CREATE TEMP TABLE former_erased_uses AS SELECT order_id FROM redemptions WHERE email_hash = '';
        CREATE TEMP TABLE former_uses_log AS SELECT * FROM operator_acts WHERE action = 'discount.erase_uses'",
    merge: "INSERT INTO operator_acts SELECT (jsonb_populate_record(NULL::operator_acts, to_jsonb(act))).*
            FROM former_uses_log act ON CONFLICT DO NOTHING;
        WITH erased AS (
            UPDATE redemptions SET email_hash = '' WHERE email_hash <> '' AND order_id IN (TABLE former_erased_uses) RETURNING order_id)
        SELECT format('Discount uses that stay erased: %s', count(*)) FROM erased HAVING count(*) > 0",
};

/// Makes running processes reload the pricing rules and apps.
pub const REVISE_RULES: &str = "UPDATE destination_revisions SET revision = gen_random_uuid()";

/// Erases the hash of the email address from the redemptions of the user `$1`.
pub const ERASE_REDEMPTIONS: &str = "UPDATE redemptions SET email_hash = '' WHERE user_id = $1";

/// Replaces the stored markets of the price lists with the JSON `$1`.
pub const STORE_MARKETS: &str =
    "INSERT INTO price_markets (lists) VALUES ($1) ON CONFLICT (latest) DO UPDATE SET lists = excluded.lists";

/// Empties the read model of customer tags.
pub const FORGET_TAGS: &str =
    "UPDATE customer_tag_feed SET position = 0, is_complete = false; DELETE FROM customer_tags";

/// Locks that read model, and selects its `position` and whether it `is_complete`.
pub const LOCK_TAG_FEED: &str = "SELECT position, is_complete FROM customer_tag_feed FOR UPDATE";

/// Applies the `TagChanges` `$1` to the locked read model. Returns the columns of [`LOCK_TAG_FEED`].
pub const STORE_TAGS: &str = "WITH changed AS (
        SELECT DISTINCT ON (id) * FROM jsonb_to_recordset($1::jsonb -> 'customers') AS page (id uuid, keys text[], tags text[])),
    removed AS (DELETE FROM customer_tags WHERE customer_id = ANY (ARRAY(SELECT id FROM changed WHERE tags = '{}'))),
    stored AS (
        INSERT INTO customer_tags (customer_id, keys, tags) SELECT * FROM changed WHERE tags <> '{}'
        ON CONFLICT (customer_id) DO UPDATE SET keys = excluded.keys, tags = excluded.tags)
    UPDATE customer_tag_feed SET position = ($1 -> 'until')::bigint, is_complete = is_complete OR ($1 -> 'is_last')::boolean
    RETURNING position, is_complete";
