//! Settings for product reviews.

use garde::Validate;
use graphql::InputObject;
use openapi::{Bounds, ToSchema};
use serde::{Deserialize, Serialize};

/// Settings for product reviews.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
#[serde(default)]
pub struct ReviewSettings {
    /// Whether buyers can write reviews, and shoppers see them.
    pub enabled: bool,
    /// The customers who get an email that asks for a review.
    pub invite: ReviewInvitees,
    /// Number of days to the invitation, from delivery or else from shipping.
    pub invitation_days: u32,
}

impl Default for ReviewSettings {
    fn default() -> ReviewSettings {
        ReviewSettings { enabled: false, invite: ReviewInvitees::Nobody, invitation_days: 3 }
    }
}

impl ReviewSettings {
    /// Returns whether any customer is invited.
    pub fn invites(&self) -> bool {
        self.enabled && self.invite != ReviewInvitees::Nobody
    }
}

/// The customers who are invited to write a review.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::Enum)]
#[serde(rename_all = "snake_case")]
pub enum ReviewInvitees {
    /// No customer.
    Nobody,
    /// Customers who subscribe to the newsletter.
    Subscribers,
    /// All customers who have not unsubscribed.
    All,
}

/// Changes to the settings for reviews.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate, Bounds, InputObject)]
#[serde(deny_unknown_fields)]
#[garde(allow_unvalidated)]
#[graphql(input_name = "ReviewSettingsInput")]
pub struct ReviewChanges {
    /// Whether buyers can write reviews, and shoppers see them. Off by default.
    pub enabled: Option<bool>,
    /// The customers who get an email that asks for a review; nobody by default.
    pub invite: Option<ReviewInvitees>,
    /// Number of days to the invitation, from delivery or else from shipping: 0 to 30; 3 by default.
    #[garde(range(min = 0, max = 30))]
    pub invitation_days: Option<u32>,
}
