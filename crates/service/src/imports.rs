//! Batches of imported records, which an import job sends to the service that owns them (ADR 64).
//!
//! The owner returns one [`Outcome`] per record, in order. An invalid record is refused, and never fails its batch.

use domain::Money;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use uuid::Uuid;

use crate::error::Error;

/// Maximum number of records in a batch.
pub const MAX_RECORDS: usize = 500;

/// Maximum size of a batch's records as JSON. It leaves room within the default body limit.
pub const MAX_BYTES: usize = 768 * 1024;

/// The shop software that records come from.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize, ToSchema, graphql::Enum, domain::Named)]
#[serde(rename_all = "lowercase")]
#[schema(as = ImportSource)]
#[graphql(name = "ShopSoftware")]
pub enum Source {
    /// Shopify.
    Shopify,
    /// WooCommerce or WordPress.
    WooCommerce,
}

impl Source {
    /// Returns the name to show to a merchant.
    pub fn name(self) -> &'static str {
        match self {
            Source::Shopify => "Shopify",
            Source::WooCommerce => "WooCommerce",
        }
    }
}

impl std::str::FromStr for Source {
    type Err = Error;

    fn from_str(name: &str) -> Result<Self, Error> {
        [Source::Shopify, Source::WooCommerce]
            .into_iter()
            .find(|source| source.as_str() == name)
            .ok_or_else(|| Error::internal(format!("{name:?} is not a source of imports")))
    }
}

/// The import that a batch of records belongs to.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = ImportBatch)]
pub struct Batch {
    /// The import's id. A batch that is repeated with the same id has the same outcomes.
    pub import_id: Uuid,
    /// The shop software that the records come from.
    pub source: Source,
    /// Returns the outcomes, and changes nothing.
    pub dry_run: bool,
}

/// Errors: 422 if a batch has more than [`MAX_RECORDS`] records.
pub fn check_size<T>(records: &[T]) -> Result<(), Error> {
    if records.len() > MAX_RECORDS {
        return Err(Error::invalid("records", "out_of_range", format!("a batch has at most {MAX_RECORDS} records")));
    }
    Ok(())
}

/// The effect of importing a record.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = ImportEffect)]
pub enum Effect {
    /// The record is new to the shop.
    Created,
    /// The shop's record has changed.
    Changed,
    /// The shop has the record, and it stays as it is.
    Unchanged,
    /// The record is left out, which is not an error.
    Skipped,
    /// The record is invalid.
    Refused,
}

/// The result of importing one record.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[schema(as = ImportOutcome)]
pub struct Outcome {
    /// The effect on the shop.
    pub effect: Effect,
    /// Why the record is left out, or notices about one that is imported. English sentences without personal data.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub messages: Vec<String>,
    /// An order's total, as the shop stores it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub total: Option<Money>,
}

impl Outcome {
    /// Creates an outcome without messages.
    pub fn new(effect: Effect) -> Outcome {
        Outcome { effect, messages: Vec::new(), total: None }
    }

    /// Creates the outcome of a valid record that is left out.
    pub fn skipped(reason: impl Into<String>) -> Outcome {
        Outcome::new(Effect::Skipped).with_message(reason)
    }

    /// Creates the outcome of an invalid record.
    pub fn refused(reason: impl Into<String>) -> Outcome {
        Outcome::new(Effect::Refused).with_message(reason)
    }

    /// Adds a message.
    pub fn with_message(mut self, message: impl Into<String>) -> Outcome {
        self.messages.push(message.into());
        self
    }
}

/// The results of a batch.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[schema(as = ImportOutcomes)]
pub struct Outcomes {
    /// One outcome per record, in the order of the records.
    pub items: Vec<Outcome>,
}
