//! Discounts from another shop, and their uses there (ADR 64).

use chrono::{DateTime, Utc};
use openapi::ToSchema;
use serde::{Deserialize, Serialize};
use service::imports::{Batch, Outcomes};
use service::{Caller, Error};

use crate::CartClient;
use crate::discounts::DiscountTerms;

/// A discount of another shop. Its code identifies it, or its name if it is automatic.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ImportedDiscount {
    /// Its value and conditions, with this shop's ids of products and categories. The usage limit includes `used`.
    pub terms: DiscountTerms,
    /// When it starts. Replaces the first day in `terms`.
    pub starts_at: Option<DateTime<Utc>>,
    /// When it ends. Replaces the last day in `terms`.
    pub ends_at: Option<DateTime<Utc>>,
    /// Number of uses in the other shop.
    #[schema(maximum = 1_000_000_000)]
    pub used: u32,
    /// Whether it is disabled in the other shop.
    pub disabled: bool,
    /// A sentence for each condition that `terms` cannot express. With any, the discount is imported disabled.
    #[schema(max_items = 20, max_length = 500)]
    pub unsupported: Vec<String>,
    /// Whether the other shop no longer has it. Only its code is read, and the discount is disabled.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub withdrawn: bool,
    /// For each use, the customer's id in the other shop or their email address. The importer sends [`CodeUse`]s instead.
    #[serde(skip)]
    pub used_by: Vec<String>,
}

impl ImportedDiscount {
    /// Creates an enabled, unused discount.
    pub fn new(terms: DiscountTerms) -> ImportedDiscount {
        let (unsupported, used_by, disabled, withdrawn) = Default::default();
        ImportedDiscount { terms, starts_at: None, ends_at: None, used: 0, disabled, unsupported, withdrawn, used_by }
    }
}

/// `POST /imported-discounts`
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ImportDiscounts {
    /// The import.
    pub batch: Batch,
    /// The discounts.
    #[schema(max_items = 500)]
    pub records: Vec<ImportedDiscount>,
}

/// The use of a code by an imported order.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct CodeUse {
    /// The code, in any letter case.
    #[schema(max_length = 255)]
    pub code: String,
    /// The order's number in the other shop, or `use 1`, `use 2` for the discount's own list. The longer list counts.
    #[schema(max_length = 255)]
    pub order: String,
    /// The customer's email address. Only a keyed hash is stored.
    #[schema(max_length = 254)]
    pub email: String,
}

/// `POST /imported-code-uses`
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ImportCodeUses {
    /// The uses.
    #[schema(max_items = 500)]
    pub records: Vec<CodeUse>,
}

/// Applies batches of an import. Repeating one changes nothing.
#[service::api(client = CartClient, tag = "discounts")]
pub trait DiscountImportsApi: Send + Sync {
    /// Creates or updates imported discounts (ADMIN role). Edits and uses in this shop are kept.
    #[post("/imported-discounts", admin, ignores_key)]
    async fn import_discounts(&self, caller: &Caller, input: ImportDiscounts) -> Result<Outcomes, Error>;

    /// Counts imported orders against the limits per customer of imported discounts, also later ones (ADMIN role).
    #[post("/imported-code-uses", admin, ignores_key)]
    async fn import_code_uses(&self, caller: &Caller, input: ImportCodeUses) -> Result<(), Error>;
}
