//! Gift cards: their codes, balances and ledger.

use std::fmt;

use chrono::{DateTime, NaiveDate, Utc};
use domain::{GiftCardId, GiftCardUse, Money, OrderId, UserId};
use graphql::InputObject;
use openapi::{IntoParams, ToSchema};
use serde::{Deserialize, Serialize};
use service::imports::{Batch, Outcomes};
use service::{Caller, Error, Page, PageQuery};

use crate::{OfOrders, PaymentsClient};

/// Maximum number of gift cards that pay for one order.
pub const MAX_CODES: usize = 5;

/// Operations on gift cards.
#[service::api(client = PaymentsClient)]
pub trait GiftCardsApi: Send + Sync {
    /// Create a gift card, and return its code ({access}). Until the shop is live, it is a test card.
    #[post("/gift-cards", staff(RefundsWrite), status = 201)]
    async fn create_gift_card(&self, caller: &Caller, request: CreateGiftCard) -> Result<GiftCardWithCode, Error>;

    /// Disable or enable a gift card, or change its note ({access}).
    #[patch("/gift-cards/{id}", staff(RefundsWrite), errors(409 = "`gift_card_disabled`: its purchase was refunded"))]
    async fn update_gift_card(
        &self,
        caller: &Caller,
        #[param(Uuid)] id: GiftCardId,
        request: UpdateGiftCard,
    ) -> Result<GiftCard, Error>;

    /// List gift cards, newest first ({access}).
    #[get("/gift-cards", staff(RefundsRead))]
    async fn gift_cards(
        &self,
        caller: &Caller,
        filter: GiftCardFilter,
        page: PageQuery,
    ) -> Result<Page<GiftCard>, Error>;

    /// Get a gift card ({access}).
    #[get("/gift-cards/{id}", staff(RefundsRead))]
    async fn gift_card(&self, caller: &Caller, #[param(Uuid)] id: GiftCardId) -> Result<GiftCard, Error>;

    /// Get the gift cards that orders bought or got as store credit. Omits other users' orders without ORDERS_READ.
    #[get("/gift-cards/by-orders", signed_in)]
    async fn gift_cards_of_orders(
        &self,
        caller: &Caller,
        #[query(OfOrders.ids)] ids: &[OrderId],
    ) -> Result<Vec<GiftCard>, Error>;

    /// Get whether the shop has issued gift cards.
    #[get("/gift-cards/status", public)]
    async fn gift_card_status(&self, caller: &Caller) -> Result<GiftCardStatus, Error>;

    /// Get the movements and the outstanding balance of all gift cards, for each currency ({access}).
    #[get("/gift-cards/report", staff(ReportsRead, RefundsRead))]
    async fn gift_card_report(&self, caller: &Caller, period: GiftCardPeriod) -> Result<Vec<GiftCardTotals>, Error>;

    /// Get the balance of the gift card with this code.
    #[post("/gift-cards/check", public, ignores_key, idempotent,
        errors(404 = "`gift_card_not_found`", 409 = "`gift_card_disabled`", 429 = "`too_many_gift_card_attempts`"))]
    async fn check_gift_card(&self, caller: &Caller, request: CheckGiftCard) -> Result<GiftCardBalance, Error>;

    /// Exchange codes for the `gift_cards` of the caller's checkout. Each card appears once, with its balance.
    // An empty card is returned too, so that a checkout can be repeated. The cart refuses it in a new checkout.
    #[post("/gift-cards/resolve", signed_in, ignores_key, idempotent,
        errors(403 = "`user_id` needs ORDERS_WRITE", 404 = "`gift_card_not_found`", 409 = "`gift_card_disabled`",
            429 = "`too_many_gift_card_attempts`"))]
    async fn resolve_gift_cards(&self, caller: &Caller, request: ResolveGiftCards) -> Result<Vec<GiftCardUse>, Error>;

    /// Block the gift cards that an order bought for a minute, while the order is being cancelled ({access}).
    #[post("/order-payments/{order_id}/block-gift-cards", admin, ignores_key)]
    async fn block_gift_cards(&self, caller: &Caller, #[param(Uuid)] order_id: OrderId) -> Result<(), Error>;

    /// Get a gift card's code, for an email or for its buyer ({access}). Earlier codes stay valid.
    #[post("/gift-cards/{id}/code", admin, ignores_key, errors(409 = "`gift_card_disabled`"))]
    async fn gift_card_code(&self, caller: &Caller, #[param(Uuid)] id: GiftCardId) -> Result<GiftCardWithCode, Error>;

    /// Get the usable imported cards whose new codes have not been emailed ({access}).
    #[get("/imported-gift-cards/unsent", staff(RefundsRead))]
    async fn unsent_gift_cards(&self, caller: &Caller) -> Result<UnsentGiftCards, Error>;

    /// Record that the codes of imported cards are being emailed ({access}). The orders service calls this.
    #[post("/imported-gift-cards/sent", admin, ignores_key)]
    async fn mark_gift_cards_sent(&self, caller: &Caller, input: SentGiftCards) -> Result<(), Error>;
}

/// Applies batches of an import (ADR 64). Repeating one changes nothing, and none sends email.
#[service::api(client = PaymentsClient)]
pub trait GiftCardImportsApi: Send + Sync {
    /// Issue a real card for each usable card of another shop, or follow its spending there ({access}).
    #[post("/imported-gift-cards", admin, ignores_key)]
    async fn import_gift_cards(&self, caller: &Caller, input: ImportGiftCards) -> Result<Outcomes, Error>;
}

/// Body of `POST /imported-gift-cards`.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ImportGiftCards {
    /// The import.
    pub batch: Batch,
    /// The cards.
    #[schema(max_items = 500)]
    pub records: Vec<ImportedGiftCard>,
}

/// A gift card of another shop.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ImportedGiftCard {
    /// Its id there.
    #[schema(max_length = 100)]
    pub source_id: String,
    /// The last four characters of its code there.
    #[schema(max_length = 4)]
    pub last_characters: String,
    /// The amount that is left.
    pub balance: Money,
    /// Whether it is disabled.
    pub disabled: bool,
    /// Whether it has expired.
    pub expired: bool,
    /// The customer who gets the new code.
    pub user_id: Option<UserId>,
}

/// The numbers of usable imported gift cards whose new codes have not been emailed.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct UnsentGiftCards {
    /// The number of those cards that have a customer, and can therefore be sent.
    pub with_email: i32,
    /// The number of cards that have no email address.
    pub without_email: i32,
    /// Up to 500 of those that have a customer.
    #[graphql(skip)]
    pub next: Vec<UnsentGiftCard>,
}

/// An imported card whose code can be emailed.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct UnsentGiftCard {
    /// Gift card id.
    pub id: GiftCardId,
    /// Its customer.
    pub user_id: UserId,
}

/// Body of `POST /imported-gift-cards/sent`.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct SentGiftCards {
    /// The cards.
    #[schema(max_items = 500)]
    pub ids: Vec<GiftCardId>,
}

/// A gift card's code. Case, spaces and dashes do not matter.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(transparent)]
pub struct GiftCardCode(pub String);

graphql::input_as!(GiftCardCode => String, |code| Ok(GiftCardCode(code)));

impl fmt::Debug for GiftCardCode {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("GiftCardCode(…)")
    }
}

/// A gift card, without its code.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct GiftCard {
    /// The gift card's id.
    pub id: GiftCardId,
    /// The last four characters of its code.
    pub last_characters: String,
    /// Its initial value.
    pub amount: Money,
    /// The amount that is left.
    pub balance: Money,
    /// Whether staff have disabled it, or its order was cancelled or refunded in full.
    pub disabled: bool,
    /// Whether it is a test card, which a live shop refuses.
    pub test: bool,
    /// How it was issued.
    pub source: GiftCardSource,
    /// For an imported card, the last four characters of its code in the previous shop.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub replaces: Option<String>,
    /// The id of the order that bought it or got it as store credit.
    pub order_id: Option<OrderId>,
    /// The note for staff; null without REFUNDS_READ.
    pub note: Option<String>,
    /// When it was issued.
    pub created_at: DateTime<Utc>,
    /// Its latest 100 transactions, oldest first; null without REFUNDS_READ.
    pub transactions: Option<Vec<GiftCardTransaction>>,
}

/// How a gift card was issued.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::Enum)]
#[serde(rename_all = "snake_case")]
pub enum GiftCardSource {
    /// Staff created or imported it.
    Staff,
    /// A customer bought it.
    Sold,
    /// It pays a refund.
    StoreCredit,
}

/// A change of a gift card's balance.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct GiftCardTransaction {
    /// Why the balance changed.
    pub kind: GiftCardTransactionKind,
    /// The change; negative if the balance fell.
    pub amount: Money,
    /// The id of the order that caused it.
    pub order_id: Option<OrderId>,
    /// When it happened.
    pub created_at: DateTime<Utc>,
}

/// Why a gift card's balance changed.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::Enum)]
#[serde(rename_all = "snake_case")]
pub enum GiftCardTransactionKind {
    /// The card was issued.
    Issued,
    /// It paid for an order.
    Spent,
    /// An order that it paid for was refunded, was cancelled or failed. Or a withdrawal was reversed.
    Refunded,
    /// Its purchase was refunded, or an imported card was spent in the previous shop.
    Withdrawn,
}

/// A gift card with its code.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct GiftCardWithCode {
    /// The gift card.
    pub gift_card: GiftCard,
    /// Its code. Anyone who knows it can spend the balance.
    #[schema(value_type = String)]
    pub code: GiftCardCode,
}

/// Body of `POST /gift-cards`.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema, InputObject)]
#[serde(deny_unknown_fields)]
pub struct CreateGiftCard {
    /// The card's value: more than 0, and at most 100,000,000.
    pub amount: Money,
    /// A note for staff, up to 500 characters.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(max_length = 500)]
    pub note: Option<String>,
}

/// Body of `PATCH /gift-cards/{id}`. An absent field keeps its value.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema, InputObject)]
#[serde(deny_unknown_fields)]
pub struct UpdateGiftCard {
    /// Whether checkout refuses the card. It keeps its balance.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub disabled: Option<bool>,
    /// A note for staff, up to 500 characters. "" clears it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(max_length = 500)]
    pub note: Option<String>,
}

/// Query of `GET /gift-cards`.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
pub struct GiftCardFilter {
    /// The last four characters of a code, or a part of a note.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[param(max_length = 100)]
    pub search: Option<String>,
}

/// Whether the shop uses gift cards.
#[derive(Debug, Clone, Copy, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct GiftCardStatus {
    /// Whether it has issued any. A live shop does not count test cards.
    pub issued: bool,
}

/// Body of `POST /gift-cards/check`.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema, InputObject)]
#[serde(deny_unknown_fields)]
pub struct CheckGiftCard {
    /// The code. Case, spaces and dashes do not matter.
    #[schema(value_type = String, max_length = 64)]
    #[graphql(secret)]
    pub code: GiftCardCode,
}

/// Gift card details that are visible to the holder of its code.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct GiftCardBalance {
    /// The last four characters of the code.
    pub last_characters: String,
    /// The amount that is left.
    pub balance: Money,
}

/// Body of `POST /gift-cards/resolve`.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ResolveGiftCards {
    /// The codes, in the order in which their cards pay.
    #[schema(value_type = Vec<String>, max_items = 5, max_length = 64)]
    pub gift_card_codes: Vec<GiftCardCode>,
    /// The customer of an order that staff enter (ORDERS_WRITE); by default the caller.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub user_id: Option<UserId>,
}

/// Query of `GET /gift-cards/report`.
#[derive(Debug, Clone, Copy, PartialEq, Serialize, Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
pub struct GiftCardPeriod {
    /// The first day, in the shop's time zone.
    pub from: NaiveDate,
    /// The last day, inclusive.
    pub to: NaiveDate,
}

/// The movements of all gift cards of one currency in a period. No amount is negative.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct GiftCardTotals {
    /// The sum of all balances at the start.
    pub opening: Money,
    /// The value of the cards that customers bought.
    pub sold: Money,
    /// The value of the cards that staff created or imported.
    pub given: Money,
    /// The value of the cards that paid refunds.
    pub store_credit: Money,
    /// The amount that cards paid for orders.
    pub spent: Money,
    /// Returned to the cards that had paid, or after a failed refund or a won dispute.
    pub refunded: Money,
    /// The amount taken off cards whose purchase was refunded, or that were spent in the previous shop.
    pub withdrawn: Money,
    /// The sum of all balances at the end, including disabled cards.
    pub outstanding: Money,
}
