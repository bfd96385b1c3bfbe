//! The settings for product reviews.

use graphql::{Enum, SimpleObject};

/// Settings for product reviews.
#[derive(SimpleObject)]
pub struct ReviewSettings {
    /// Whether buyers can write reviews, and shoppers see them.
    pub enabled: bool,
    /// The customers who get an email that asks for a review.
    pub invite: ReviewInvitees,
    /// Number of days from delivery to the invitation.
    pub invitation_days: u32,
}

/// The customers who are invited to write a review.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Enum)]
#[graphql(remote = "shop_settings::ReviewInvitees")]
pub enum ReviewInvitees {
    /// No customer.
    Nobody,
    /// Customers who subscribe to the newsletter.
    Subscribers,
    /// All customers who have not unsubscribed.
    All,
}
