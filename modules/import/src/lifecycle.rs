//! Lifecycle rules of imports. See ADR 71.

use database::lifecycle::*;

/// This crate's tables in the catalogue's schema.
pub const TABLES: &[Table] = &[
    table("picture_sources", Reverted, Impersonal, Unaffected),
    table("imports", Reverted, Impersonal, Unaffected),
    table("import_chunks", Reverted, Personal("bytes", Expires, Omitted), Unaffected),
    table("import_lines", Reverted, Personal("details", Expires, Omitted), Unaffected),
    table("import_downloads", Reverted, Impersonal, Unaffected),
    table("moved_files", Reverted, Impersonal, Unaffected),
    table("moved_records", Reverted, Personal("key", Expires, Omitted), Unaffected),
    table("import_baselines", Reverted, Impersonal, Unaffected),
    table("imported_categories", Reverted, Impersonal, Unaffected),
    table("imported_members", Reverted, Impersonal, Unaffected),
    table("old_variant_ids", Reverted, Impersonal, Unaffected),
    table("imported_redirects", Reverted, Impersonal, Unaffected),
    table("imported_price_lists", Reverted, Impersonal, Unaffected),
    table("imported_sales", Reverted, Impersonal, Unaffected),
    table("imported_reviews", Reverted, Personal("key", Retained, Omitted), Unaffected),
    table("fetched_records", Reverted, Impersonal, Unaffected),
    table("waiting_stock", Reverted, Impersonal, Unaffected),
    table("imported_values", Reverted, Impersonal, Unaffected),
    table("moved_sales", Reverted, Personal("sale", Expires, Omitted), Unaffected),
    table("woocommerce_fetches", Reverted, Impersonal, Unaffected),
];
