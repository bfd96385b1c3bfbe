//! Lifecycle rules of the catalogue. See ADR 71.

use database::lifecycle::*;

/// The service's tables, excluding those of `shop-import` and those that every schema has.
pub const TABLES: &[Table] = &[
    SETTINGS_CACHE,
    table("categories", Reverted, Impersonal, Unaffected),
    table("products", Reverted, Impersonal, Unaffected),
    table("product_groups", Reverted, Impersonal, Unaffected),
    table("product_costs", Reverted, Impersonal, Unaffected),
    table("price_history", Reverted, Impersonal, Unaffected),
    table(IMAGES, Reverted, Impersonal, Unaffected),
    table("picture_sizes", Reverted, Impersonal, Unaffected),
    table("picture_bucket", Reverted, Impersonal, Unaffected),
    table("unused_objects", Reverted, Impersonal, Unaffected),
    table("file_uploads", Reverted, Impersonal, Unaffected),
    table("product_files", Reverted, Impersonal, Unaffected),
    table("inventory_history", Reverted, Personal("reason", Retained, Omitted), Unaffected),
    table("order_holds", Reverted, Impersonal, Unaffected),
    table("edit_holds", Reverted, Impersonal, Unaffected),
    table("inventory_reservations", Reverted, Impersonal, Unaffected),
    table("untracked_sales", Reverted, Impersonal, Unaffected),
    // A location's address is the shop's own, like the seller's.
    table("locations", Reverted, Impersonal, Unaffected),
    table("stock_levels", Reverted, Impersonal, Unaffected),
    table("incoming_stock", Reverted, Impersonal, Unaffected),
    table("stock_backfill", Reverted, Impersonal, Unaffected),
    table("bundle_components", Reverted, Impersonal, Unaffected),
    table("changed_bundles", Reverted, Impersonal, Unaffected),
    table("stock_movements", Reverted, Personal("reason", Retained, Omitted), Unaffected),
    table("stock_counts", Reverted, Impersonal, Unaffected),
    table("past_sales", Reverted, Impersonal, Unaffected),
    table("imported_variants", Reverted, Impersonal, Unaffected),
    table("old_urls", Reverted, Impersonal, Unaffected),
    table("change_feed", Reverted, Impersonal, Unaffected),
    table("redirects", Reverted, Impersonal, Unaffected),
    table("customer_groups", Reverted, Impersonal, Unaffected),
    table(
        "customer_group_members",
        Kept(&[GROUP_MEMBERS]),
        Personal("group_id", Erased, Exported("customer_group")),
        Unaffected,
    ),
    table(
        "reviews",
        Kept(&[REVIEWS]),
        Personal("text author_name reply rejection_reason", Erased, Exported("reviews")),
        ExcludesTests,
    ),
    table("price_book", Reverted, Impersonal, Unaffected),
    table("price_lists", Reverted, Impersonal, Unaffected),
    table("past_price_lists", Reverted, Impersonal, Unaffected),
    table("list_prices", Reverted, Impersonal, Unaffected),
    table("past_list_prices", Reverted, Impersonal, Unaffected),
    table("translations", Reverted, Impersonal, Unaffected),
    table("search_documents", Reverted, Impersonal, Unaffected),
    table("search_vocabulary", Reverted, Impersonal, Unaffected),
    table("missed_searches", Reverted, Impersonal, Unaffected),
    table("price_indexes", Reverted, Impersonal, Unaffected),
    table("indexed_prices", Reverted, Impersonal, Unaffected),
    table("price_changes", Reverted, Impersonal, Unaffected),
];

const GROUP_MEMBERS: Keep = Keep {
    subject: "the members of customer groups",
    source: Source::SameShop,
    save: "CREATE TEMP TABLE former_group_log AS
            SELECT * FROM operator_acts WHERE action IN ('customer_group.assign', 'customer_group.delete');
        CREATE TEMP TABLE former_members (user_id uuid, group_id uuid);
        DO $$ BEGIN IF to_regclass('customer_group_members') IS NOT NULL THEN
            INSERT INTO former_members SELECT user_id, group_id FROM customer_group_members;
        END IF; END $$",
    merge: include_str!("lifecycle/members.sql"),
};

const REVIEWS: Keep = Keep {
    subject: "erased and rejected reviews",
    source: Source::SameShop,
    save: "CREATE TEMP TABLE former_review_log AS SELECT DISTINCT ON (subject_id) * FROM operator_acts
        WHERE action IN ('review.publish', 'review.reject', 'review.erase') ORDER BY subject_id, id DESC",
    merge: "DELETE FROM former_review_log WHERE action = 'review.publish' OR id IN (SELECT id FROM operator_acts);
        UPDATE operator_acts SET reason = NULL WHERE subject_id IN (SELECT subject_id FROM former_review_log WHERE action = 'review.erase');
        INSERT INTO operator_acts SELECT (jsonb_populate_record(NULL::operator_acts, to_jsonb(act))).* FROM former_review_log act
            WHERE action = 'review.erase' OR subject_id IN (SELECT id FROM reviews);
        UPDATE reviews SET status = 'rejected', rejection_reason = reason FROM former_review_log
            WHERE reviews.id = subject_id AND action = 'review.reject';
        WITH erased AS (DELETE FROM reviews USING former_review_log WHERE reviews.id = subject_id AND action = 'review.erase' RETURNING 1)
        SELECT format('Reviews that stay erased: %s', count(*)) FROM erased HAVING count(*) > 0",
};

/// The table of images and of files' parts. A backup fills its column `bytes` from the bucket's `object`.
pub const IMAGES: &str = "pictures";
/// Deletes the image with the file name `$1`, if it belongs in the bucket.
pub const DELETE_IMAGE: &str = "DELETE FROM pictures WHERE file = $1 AND object IS NOT NULL";
/// Selects the file name and the object of each image in the bucket.
pub const IMAGE_OBJECTS: &str = "SELECT file, object FROM pictures WHERE object IS NOT NULL";
/// Selects a number that changes with [`IMAGE_OBJECTS`].
pub const IMAGE_OBJECTS_HASH: &str = "SELECT coalesce(bit_xor(hashtextextended(object, 0)), 0) FROM pictures";
/// Gives the image with the file name `$1` the bytes `$2` in place of its object.
pub const INLINE_IMAGE: &str = "UPDATE pictures SET bytes = $2, object = NULL WHERE file = $1";
/// Frees the disk space of moved and deleted images. Only the schema's owner can run it.
pub const COMPACT_IMAGES: &str = "VACUUM FULL pictures, picture_sizes";

/// Returns the `WHERE` clause that leaves a table's references to the bucket out of a backup. Sizes are computed again.
/// `lost` are the file names of the images that the backup lacks; a constraint keeps quotes out of them.
pub fn backup_filter(table: &str, columns: &[String], lost: &[String]) -> String {
    let present = format!(" WHERE file NOT IN ('{}')", lost.join("', '"));
    match table {
        "unused_objects" | "picture_bucket" => " WHERE false".to_owned(),
        "picture_sizes" if columns.iter().any(|column| column == "object") => present + " AND object IS NULL",
        "picture_sources" => present,
        _ => String::new(),
    }
}
