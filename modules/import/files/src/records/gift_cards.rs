//! Shopify's gift cards. The export has only the last four characters of each code.

use payments_client::gift_cards::ImportedGiftCard;

use super::{Record, customers, orders};
use crate::IssueCode;
use crate::columns::Column;
use crate::issue::Rejection;
use crate::sheet::Row;
use crate::values::{flag, invalid, missing, text, time};

pub(super) fn read(row: Row<'_>) -> Result<Record, Rejection> {
    if let Some(column) =
        [Column::Id, Column::LastCharacters, Column::Value].into_iter().find(|&it| row.get(it).is_none())
    {
        return Err(missing(row, column));
    }
    let last = text::digits(row, Column::LastCharacters).to_uppercase();
    let last_characters = if last.parse::<u16>().is_ok() { format!("{last:0>4}") } else { last };
    if last_characters.len() != 4 || !last_characters.bytes().all(|byte| byte.is_ascii_alphanumeric()) {
        return Err(invalid(row, Column::LastCharacters, "is not four letters or digits. Format the column as text."));
    }
    let last_day =
        time::read(row, Column::End)?.map(|end| end.with_timezone(&row.sheet.options.time_zone).date_naive());
    let card = ImportedGiftCard {
        source_id: customers::id(row).ok_or_else(|| invalid(row, Column::Id, text::LOST_DIGITS))?.to_owned(),
        last_characters,
        balance: orders::amount(row, Column::Value, orders::currency(row)?)?,
        disabled: flag(row, Column::Enabled, &[])? == Some(false) || time::written(row, Column::CancelledAt)?.is_some(),
        expired: flag(row, Column::Expired, &[])? == Some(true)
            || last_day.is_some_and(|day| day < row.sheet.options.today),
        user_id: None,
    };
    if let Some(day) = last_day.filter(|_| !card.expired) {
        row.notice(
            IssueCode::ValueIgnored,
            format!("The card would have expired on {day}. Cards in Prost do not expire."),
        );
    }
    let email = row.get(Column::RecipientEmail).or(row.get(Column::Email));
    Ok(Record::GiftCard(card, email.map(str::to_lowercase)))
}
