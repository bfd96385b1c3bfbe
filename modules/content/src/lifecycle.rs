//! Lifecycle rules of settings and pages. See ADR 71.

use database::lifecycle::*;

/// This crate's tables in the cart schema.
pub const TABLES: &[Table] = &[
    table("shop_settings", Kept(&[LIVE_MODE]), Impersonal, StoresMode),
    table("fonts", Reverted, Impersonal, Unaffected),
    table("pages", Reverted, Impersonal, Unaffected),
    table("page_versions", Reverted, Impersonal, Unaffected),
    table("posts", Reverted, Impersonal, Unaffected),
    table("menus", Reverted, Impersonal, Unaffected),
    table("layouts", Reverted, Impersonal, Unaffected),
    table("translations", Reverted, Impersonal, Unaffected),
    table("translated_pages", Reverted, Impersonal, Unaffected),
];

const LIVE_MODE: Keep = Keep {
    subject: "live mode",
    source: Source::SameShop,
    save: "CREATE TEMP TABLE former_settings AS TABLE shop_settings",
    merge: include_str!("lifecycle/settings.sql"),
};

/// States the mode and an active password page, for the review after a restore.
pub const REVIEW: &str = "SELECT CASE WHEN EXISTS (SELECT FROM shop_settings WHERE settings ->> 'live' = 'true')
    THEN 'Mode: live' ELSE 'Mode: test, not live' END
    UNION ALL SELECT 'Password page: on, so visitors cannot see the shop. If it has opened, turn the page off in the console'
    FROM shop_settings WHERE settings -> 'password_page' ->> 'enabled' = 'true'";
