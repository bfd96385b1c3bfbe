//! Rules of moderation. Staff never change a review's rating, text or author. No I/O.

use database::audit::Action;
use products_client::reviews::{ModerateReview, Review, ReviewStatus};
use service::Error;

const PUBLISH: Action = Action::named("review.publish");
const REJECT: Action = Action::named("review.reject");
const REPLY: Action = Action::named("review.reply");

/// Returns the trimmed text, unless it is blank.
pub fn filled(text: Option<&str>) -> Option<String> {
    text.map(str::trim).filter(|text| !text.is_empty()).map(str::to_owned)
}

/// Applies a decision, and returns the action and reason of each audit entry.
pub fn moderate(review: &mut Review, change: &ModerateReview) -> Result<Vec<(Action, Option<String>)>, Error> {
    let reason = filled(change.reason.as_deref());
    let action = match (change.status, &reason) {
        (None, None) => None,
        (Some(ReviewStatus::Published), None) => Some(PUBLISH),
        (Some(ReviewStatus::Rejected), Some(_)) => Some(REJECT),
        (Some(ReviewStatus::Rejected), None) => {
            return Err(Error::invalid("reason", "required", "a rejection needs a reason"));
        }
        (Some(ReviewStatus::Pending), _) => {
            return Err(Error::invalid("status", "invalid", "must be published or rejected"));
        }
        (_, Some(_)) => return Err(Error::invalid("reason", "invalid", "only a rejection has a reason")),
    };
    let mut entries = Vec::from_iter(action.map(|action| (action, reason.clone())));
    if let Some(status) = change.status {
        (review.status, review.rejection_reason) = (status, reason);
    }
    if change.reply.is_some() {
        review.reply = filled(change.reply.as_deref());
        entries.push((REPLY, None));
    }
    Ok(entries)
}
