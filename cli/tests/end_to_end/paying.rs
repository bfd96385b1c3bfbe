//! Payment providers and gift cards.

mod connections;
mod gift_card_emails;
mod holds;
mod mixed_payments;
pub mod paypal;
mod settling;
pub mod stripe;
mod test_page;
