//! The things that an app can do.

use std::str::FromStr;
use std::time::Duration;

use openapi::ToSchema;
use serde::{Deserialize, Serialize};

/// A group of requests that an app handles.
#[derive(
    Debug,
    Clone,
    Copy,
    PartialEq,
    Eq,
    PartialOrd,
    Ord,
    Hash,
    Serialize,
    Deserialize,
    ToSchema,
    graphql::Enum,
    domain::Named,
)]
#[serde(rename_all = "SCREAMING_SNAKE_CASE")]
#[graphql(name = "AppCapability")]
pub enum Capability {
    /// Allows or refuses each order, with a message for the shopper (`checkout.validate`).
    CheckoutRules,
    /// Offers shipping options beside the shop's own methods (`shipping.rates`).
    ShippingRates,
    /// Provides the tax rates in place of the shop's own (`tax.rates`). Only one enabled app can have it.
    Tax,
    /// Takes payments on a hosted page, and refunds them (`payment.*`).
    Payment,
    /// Buys and voids shipping labels, and tracks their parcels (`label.*`, `tracking.read`). Only one enabled app can
    /// have it.
    Labels,
    /// Takes amounts off lines or shipping (`discounts.list`).
    Discounts,
    /// Adds panels and actions to the console, and a panel to the shopper's account page (`panel.*`, `action.run`).
    Panels,
}

impl Capability {
    /// Returns the time that an app has to reply. For payments it is below the worker's own limit.
    pub const fn timeout(self) -> Duration {
        match self {
            Self::CheckoutRules | Self::ShippingRates | Self::Tax | Self::Discounts => Duration::from_secs(3),
            Self::Payment | Self::Panels => Duration::from_secs(7),
            Self::Labels => Duration::from_secs(15),
        }
    }

    /// Returns the size limit of a reply, in KiB.
    pub const fn max_reply_kib(self) -> usize {
        if matches!(self, Self::Labels) { 2048 } else { 256 }
    }
}

impl FromStr for Capability {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let found = Self::ALL.into_iter().find(|it| it.as_str().eq_ignore_ascii_case(text));
        found.ok_or_else(|| format!("expected one of {}", Self::ALL.map(Self::as_str).join(", ")))
    }
}
