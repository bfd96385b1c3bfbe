//! The kinds of reminders, their limits and their tokens. No I/O.

use std::time::Duration;

use cart_client::Cart;
use chrono::TimeDelta;
use service::{Error, TokenKeys};
use shop_settings::Shop;
use uuid::Uuid;

use crate::record::model::REVIEW_INVITATION;

/// Template of the email that asks to confirm a stock request.
pub const CONFIRMATION: &str = "stock_confirmation";

/// Maximum requests of one kind from one client network in an hour.
const MAX_FROM_NETWORK: i64 = 20;
/// Maximum requests of one kind in an hour.
const MAX_IN_ALL: i64 = 2000;
/// Maximum unconfirmed stock requests of a mailbox. Each counts for 7 days.
const MAX_UNCONFIRMED: i64 = 3;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Kind {
    Checkout,
    ReviewInvitation,
    BackInStock,
}

impl Kind {
    pub const ALL: [Kind; 3] = [Kind::Checkout, Kind::ReviewInvitation, Kind::BackInStock];

    /// Returns the stored name, which is also that of the template.
    pub fn as_str(self) -> &'static str {
        match self {
            Kind::Checkout => "checkout_reminder",
            Kind::ReviewInvitation => REVIEW_INVITATION,
            Kind::BackInStock => "back_in_stock",
        }
    }

    pub fn is_on(self, shop: &Shop) -> bool {
        match self {
            Kind::Checkout => shop.reminders.abandoned_checkout,
            Kind::ReviewInvitation => shop.reviews.invites(),
            Kind::BackInStock => shop.reminders.back_in_stock,
        }
    }

    /// Returns how long a ready reminder waits.
    pub fn delay(self, shop: &Shop) -> TimeDelta {
        TimeDelta::minutes(if self == Kind::Checkout { shop.reminders.delay_minutes.into() } else { 0 })
    }
}

/// The earlier requests that count towards the limits.
pub struct Recent {
    pub from_network: i64,
    pub in_all: i64,
    pub unconfirmed: i64,
}

impl Recent {
    /// Applies the limits. Errors: 429.
    pub fn admit(&self) -> Result<(), Error> {
        let message = if self.unconfirmed >= MAX_UNCONFIRMED {
            "confirm one of this address's earlier requests first"
        } else if self.from_network >= MAX_FROM_NETWORK || self.in_all >= MAX_IN_ALL {
            "too many reminders were requested; try again later"
        } else {
            return Ok(());
        };
        Err(Error::too_many_requests(message, Duration::from_secs(3600)))
    }
}

/// Describes a cart's lines for staff.
pub fn lines(cart: &Cart) -> Vec<String> {
    cart.items.iter().map(|item| format!("{} × {}", item.quantity, item.name)).collect()
}

/// The purpose of a link. A token is valid for only one.
#[derive(Clone, Copy)]
pub enum Link {
    Cart,
    Confirmation,
    /// Names a mailbox instead of a reminder, so that it never expires.
    Unsubscribe,
}

impl Link {
    pub fn sign(self, keys: &TokenKeys, id: Uuid) -> String {
        let purpose = match self {
            Link::Cart => "cart",
            Link::Confirmation => "confirmation",
            Link::Unsubscribe => "unsubscribe",
        };
        format!("{}-{}", id.simple(), hex::encode(&keys.derive(&format!("reminder {purpose} {id}"))[..16]))
    }

    /// Returns the id in a token. Errors: 404.
    pub fn open(self, keys: &TokenKeys, token: &str) -> Result<Uuid, Error> {
        // Compare keyed hashes, so that the comparison's timing reveals nothing about the right token.
        let is_signed = |id: &Uuid| keys.derive(token) == keys.derive(&self.sign(keys, *id));
        token.split_once('-').and_then(|(id, _)| id.parse().ok()).filter(is_signed).ok_or_else(invalid_link)
    }
}

pub fn invalid_link() -> Error {
    Error::not_found("invalid_link", "this link is invalid or has expired")
}
