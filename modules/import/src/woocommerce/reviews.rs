//! Reviews. The list leaves out spam and the trash, so those are withdrawn like deleted ones.

use catalogue_files::{Record, Review};
use products_client::reviews::ReviewStatus;
use serde_json::Value;

use super::json::{self, LeftOut, missing, text};
use super::{customers, orders};

pub fn read(review: &Value) -> Result<Record, LeftOut> {
    let rating = json::field(review, "rating", |text| text.parse().ok().filter(|rating| (0..=5).contains(rating)))?;
    let is_anonymised = customers::is_anonymised(&review["reviewer_email"]);
    Ok(Record::Review(Box::new(Review {
        product_url: json::raw(&review["product_permalink"]),
        product_id: json::id(&review["product_id"]).map(|id| id.to_string()),
        rating: rating.filter(|&rating| rating > 0).ok_or(LeftOut::Skipped("The review has no rating."))?,
        text: orders::plain(&review["review"]),
        author_name: text(&review["reviewer"]).filter(|_| !is_anonymised),
        email: text(&review["reviewer_email"]).filter(|_| !is_anonymised),
        status: match json::raw(&review["status"]).as_str() {
            "approved" => ReviewStatus::Published,
            "hold" => ReviewStatus::Pending,
            _ => ReviewStatus::Rejected,
        },
        is_unmoderated: false,
        reply: None,
        created_at: json::time(review, "date_created_gmt")?.ok_or_else(|| missing("date_created_gmt"))?,
    })))
}
