//! The reviews of Judge.me, and of Shopify's Product Reviews.

use catalogue_values::html;
use products_client::reviews::ReviewStatus::{self, Pending, Published, Rejected};

use super::Review;
use crate::IssueCode;
use crate::columns::Column;
use crate::issue::Rejection;
use crate::sheet::Row;
use crate::values::{invalid, keyword, missing, number, text, time};

const STATUSES: &[(&str, ReviewStatus)] = &[
    ("ok", Published),
    ("published", Published),
    ("approved", Published),
    ("not-yet", Pending),
    ("unpublished", Pending),
    ("flagged", Pending),
    ("spam", Rejected),
    ("hidden", Rejected),
];

/// The files have no ids. This key survives an edit of the text, and a spreadsheet that drops the time.
pub(super) fn key(row: Row<'_>) -> String {
    let day = time::written(row, Column::CreatedAt).ok().flatten().and_then(|time| time.day(row.sheet.date_order));
    let [handle, author] =
        [Column::Handle, Column::Author].map(|column| text::paragraphs(row, &[column]).unwrap_or_default());
    day.map(|day| format!("{handle}, {day}, {author}")).unwrap_or_default()
}

/// Judge.me shows these reviews, unless the shop has turned off automatic publishing. The file does not say.
pub(super) fn is_unmoderated(row: Row<'_>) -> bool {
    row.peek(Column::Status).is_some_and(|status| status.eq_ignore_ascii_case("not-yet"))
}

pub(super) fn read(row: Row<'_>) -> Result<Review, Rejection> {
    let Some(handle) = text::paragraphs(row, &[Column::Handle]) else {
        return Err(Rejection::skipped(
            IssueCode::MissingValue,
            "The review names no product. Reviews of the shop are not imported.",
        ));
    };
    let Some(stars) = number::read(row, Column::Rating, Some)?.map(|it| it.value).filter(|it| !it.is_zero()) else {
        return Err(Rejection::skipped(IssueCode::MissingValue, "The review has no rating."));
    };
    let plain = |columns: &[Column]| {
        let texts = columns.iter().filter_map(|&column| text::paragraphs(row, &[column]));
        let plain = |text: String| html::has_markup(&text).then(|| html::to_text(&text).ok()).flatten().unwrap_or(text);
        Vec::from_iter(texts.map(plain)).join("\n\n")
    };
    let rating = (1..=5).find(|&rating| stars == rating.into());
    Ok(Review {
        product_url: format!("/products/{}", handle.to_lowercase()),
        product_id: None,
        rating: rating.ok_or_else(|| invalid(row, Column::Rating, "is not a whole number from 1 to 5."))?,
        text: plain(&[Column::Name, Column::Description]),
        author_name: text::short(row, Column::Author),
        email: row.get(Column::Email).map(str::to_lowercase),
        status: keyword(row, Column::Status, STATUSES)?.unwrap_or(Pending),
        is_unmoderated: is_unmoderated(row),
        reply: Some(plain(&[Column::Reply])).filter(|reply| !reply.is_empty()),
        created_at: time::read(row, Column::CreatedAt)?.ok_or_else(|| missing(row, Column::CreatedAt))?,
    })
}
