//! The kinds of records that imports bring.

use openapi::ToSchema;
use serde::{Deserialize, Serialize};

/// The records that an import brings.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Hash, Serialize, Deserialize, ToSchema, graphql::Enum)]
#[serde(rename_all = "snake_case")]
#[schema(as = ImportRecordKind)]
#[graphql(name = "ImportRecordKind")]
pub enum RecordKind {
    /// Products, counted by variant.
    #[default]
    Products,
    /// Stock quantities of variants.
    Inventory,
    /// Redirects of old URLs.
    Redirects,
    /// Customers.
    Customers,
    /// Customers' password hashes.
    Passwords,
    /// Past orders.
    Orders,
    /// Discount codes.
    Discounts,
    /// Shop details, shipping zones, tax rates and payment instructions.
    Settings,
    /// Pages, posts, menus and collections.
    Content,
    /// Product reviews.
    Reviews,
    /// Gift card balances.
    GiftCards,
    /// Translations.
    Translations,
}

impl RecordKind {
    /// Every kind.
    pub const ALL: [RecordKind; 12] = {
        use RecordKind::*;
        [
            Settings,
            Products,
            Inventory,
            Redirects,
            Customers,
            Passwords,
            Orders,
            Discounts,
            GiftCards,
            Reviews,
            Content,
            Translations,
        ]
    };

    /// Returns the name in JSON and in the database.
    pub fn as_str(self) -> &'static str {
        match self {
            RecordKind::Products => "products",
            RecordKind::Inventory => "inventory",
            RecordKind::Redirects => "redirects",
            RecordKind::Customers => "customers",
            RecordKind::Passwords => "passwords",
            RecordKind::Orders => "orders",
            RecordKind::Discounts => "discounts",
            RecordKind::Settings => "settings",
            RecordKind::Content => "content",
            RecordKind::Reviews => "reviews",
            RecordKind::GiftCards => "gift_cards",
            RecordKind::Translations => "translations",
        }
    }

    /// Returns the values of the fields `kind` and `record_kind`.
    pub fn fields(self) -> (ImportKind, Option<RecordKind>) {
        let basic = match self {
            RecordKind::Products => ImportKind::Products,
            RecordKind::Inventory => ImportKind::Inventory,
            RecordKind::Redirects => ImportKind::Redirects,
            RecordKind::Customers => ImportKind::Customers,
            RecordKind::Passwords => ImportKind::Passwords,
            RecordKind::Orders => ImportKind::Orders,
            RecordKind::Discounts => ImportKind::Discounts,
            _ => return (ImportKind::Products, Some(self)),
        };
        (basic, None)
    }
}

/// The basic kinds of records. Any other is given as products, and named in the record kind.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Hash, Serialize, Deserialize, ToSchema, graphql::Enum)]
#[serde(rename_all = "snake_case")]
pub enum ImportKind {
    /// Products, counted by variant.
    #[default]
    Products,
    /// Stock quantities of variants.
    Inventory,
    /// Redirects of old URLs.
    Redirects,
    /// Customers.
    Customers,
    /// Customers' password hashes.
    Passwords,
    /// Past orders.
    Orders,
    /// Discount codes.
    Discounts,
}

impl ImportKind {
    /// Reverses [`RecordKind::fields`].
    pub fn with(self, other: Option<RecordKind>) -> RecordKind {
        other.or(RecordKind::ALL.into_iter().find(|kind| kind.fields() == (self, None))).unwrap_or_default()
    }
}
