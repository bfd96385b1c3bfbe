//! Decides what an import does with each review. A status or reply that staff have set in this shop stays.

use catalogue_files::Review;
use domain::{ProductGroupId, UserId};
use products_client::imports::ImportOptions;
use products_client::reviews::ReviewStatus;
use service::imports::{Effect, Outcome};
use sha2::{Digest, Sha256};
use uuid::{NoContext, Timestamp, Uuid};

/// The user of an email address in a file.
pub struct Person {
    /// `None` without a valid address, and for an erased user.
    pub user_id: Option<UserId>,
    pub is_erased: bool,
}

/// A review in the source.
pub struct Incoming {
    pub key: i64,
    /// `None` if the source no longer has it.
    pub review: Option<Box<Review>>,
    pub author: Person,
}

#[derive(Clone, PartialEq)]
pub struct Content {
    pub group_id: ProductGroupId,
    pub rating: i32,
    pub text: String,
    pub author_name: Option<String>,
    pub status: String,
    pub reply: Option<String>,
}

/// The status, and the hash of the reply.
type Moderation = (String, Option<Vec<u8>>);

/// A review that was imported earlier.
pub struct Known {
    pub id: Uuid,
    /// `None` if it was erased.
    pub current: Option<Content>,
    pub imported: Moderation,
    pub created_by: Uuid,
    pub changed_by: Uuid,
}

/// A review to store.
pub struct Stored {
    pub id: Uuid,
    pub content: Content,
    pub imported: Moderation,
}

/// Returns a review's outcome, and the change that leads to it.
pub fn plan(
    new: &Incoming,
    product: Option<ProductGroupId>,
    known: Option<Known>,
    import: Uuid,
    options: &ImportOptions,
) -> (Outcome, Option<Stored>) {
    let mut messages = Vec::new();
    // The merchant's choice to publish an unmoderated review holds for later imports.
    let publishes =
        options.publish_reviews || known.as_ref().is_some_and(|it| it.imported.0 == ReviewStatus::Published.as_str());
    let status_of =
        |review: &Review| if review.is_unmoderated && publishes { ReviewStatus::Published } else { review.status };
    let (known, current) = match (&known, new.review.as_deref().zip(product)) {
        (Some(known @ Known { current: Some(current), .. }), _) if !new.author.is_erased => (known, current),
        (None, Some((review, product))) if !new.author.is_erased => {
            let content = content(review, status_of(review), product, &mut messages);
            // Lists are ordered by id.
            let id = Uuid::new_v7(Timestamp::from_unix(NoContext, review.created_at.timestamp().unsigned_abs(), 0));
            let stored = Stored { id, imported: moderation(&content), content };
            return (Outcome { messages, ..Outcome::new(Effect::Created) }, Some(stored));
        }
        (None, None) => {
            return (Outcome::skipped("The review's product is not in the shop. Import the products first."), None);
        }
        _ => return (Outcome::skipped("The review or its author was erased in Prost."), None),
    };
    let rejected = ReviewStatus::Rejected.as_str().to_owned();
    let (mut content, imported) = match &new.review {
        Some(review) => {
            let content = content(review, status_of(review), current.group_id, &mut messages);
            (content.clone(), moderation(&content))
        }
        None => (Content { status: rejected.clone(), ..current.clone() }, (rejected.clone(), known.imported.1.clone())),
    };
    let (status, reply) = moderation(current);
    if status != known.imported.0 {
        if imported.0 != known.imported.0 && imported.0 != status {
            messages.push(format!(
                "The review is now {} in the other shop. It keeps the status that you gave it.",
                imported.0
            ));
        }
        content.status = status;
    } else if imported.0 == rejected && known.created_by != import && (status != rejected || known.changed_by == import)
    {
        messages.push("The other shop no longer shows the review, so it is rejected.".to_owned());
    }
    if reply != known.imported.1 {
        content.reply.clone_from(&current.reply);
    }
    let is_changed = content != *current || imported != known.imported;
    let effect = match import {
        _ if import == known.created_by => Effect::Created,
        _ if import == known.changed_by || is_changed => Effect::Changed,
        _ => Effect::Unchanged,
    };
    (Outcome { messages, ..Outcome::new(effect) }, is_changed.then_some(Stored { id: known.id, content, imported }))
}

fn moderation(content: &Content) -> Moderation {
    (content.status.clone(), content.reply.as_ref().map(|reply| Sha256::digest(reply).to_vec()))
}

/// Fits a review to the limits of those that are written in this shop.
fn content(review: &Review, status: ReviewStatus, group_id: ProductGroupId, messages: &mut Vec<String>) -> Content {
    let mut fit = |name: &str, text: &str, max_chars: usize| -> String {
        if text.chars().count() > max_chars {
            messages.push(format!("The {name} is shortened to {max_chars} characters."));
        }
        text.chars().filter(|&c| !c.is_control() || c == '\n' || c == '\t').take(max_chars).collect()
    };
    Content {
        group_id,
        rating: review.rating,
        text: fit("text", &review.text, 5000),
        author_name: review.author_name.as_deref().map(|name| fit("name", name, 60)),
        status: status.as_str().to_owned(),
        reply: review.reply.as_deref().map(|reply| fit("reply", reply, 2000)),
    }
}
