//! The settings for product reviews.

use graphql::SimpleObject;
use shop_settings::ReviewInvitees;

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
