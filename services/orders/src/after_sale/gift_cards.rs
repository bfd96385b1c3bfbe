//! The orders service's use of gift cards, which the payments service keeps: paying with them, and handing out codes.

use std::sync::Arc;

use chrono::Utc;
use database::Transaction;
use database::audit::{self, Action, Operator, Subject};
use domain::{GIFT_TEXTS, GiftCardId, GiftCardUse, Metadata, Money, OrderId, OrderStatus, UserId, payment_method};
use mail::{Due, MUST_MENTION, Mail};
use orders_client::gift_cards::{OrderGiftCardsApi, RevealGiftCard, RevealedGiftCard, SendGiftCard};
use orders_client::{Order, OrdersClient, PaymentMethodKind};
use payments_client::gift_cards::{
    GiftCard, GiftCardCode, GiftCardSource, GiftCardWithCode, GiftCardsApi, ResolveGiftCards, SentGiftCards,
    UnsentGiftCard,
};
use serde_json::{Value, json};
use service::idempotency::{self, Operation};
use service::{Caller, Error, Found, TokenKeys, async_methods, email_address};
use users_client::User;
use uuid::Uuid;

use super::links::{self, Links};
use super::sale::Sale;
use crate::checkout::emails::GIFT_CARD;
use crate::checkout::saga::State;
use crate::record::model::not_found;
use crate::{Orders, SERVICE};

const SEND: Action = Action::named("gift_card.send");
const DISABLED: &str = "gift_card_disabled";

/// Access to the payments service's gift cards.
pub struct Ledger {
    cards: Arc<dyn GiftCardsApi>,
    keys: TokenKeys,
}

impl Ledger {
    /// `keys` sign this service's own calls.
    pub fn new(cards: Arc<dyn GiftCardsApi>, keys: TokenKeys) -> Ledger {
        Ledger { cards, keys }
    }

    async fn mark_sent(&self, ids: Vec<GiftCardId>) -> Result<(), Error> {
        self.cards.mark_gift_cards_sent(&Caller::of_service(SERVICE, &self.keys)?, SentGiftCards { ids }).await
    }

    async fn of_order(&self, id: OrderId) -> Result<Vec<GiftCard>, Error> {
        self.cards.gift_cards_of_orders(&Caller::of_service(SERVICE, &self.keys)?, &[id]).await
    }
}

/// Returns whether an order that can still be cancelled has handed out gift cards.
pub(crate) fn has_issued_gift_cards(order: &Order) -> bool {
    order.status == OrderStatus::Confirmed && order.items.iter().any(|item| item.gift_card)
}

impl Orders {
    fn ledger(&self) -> Result<&Ledger, Error> {
        self.gift_cards.as_ref().ok_or_else(|| Error::internal("the orders service has no gift card client"))
    }

    fn check_mail(&self) -> Result<(), Error> {
        if self.config.sends_email.get() {
            Ok(())
        } else {
            Err(Error::conflict("no_mail", "this shop does not send email"))
        }
    }

    /// Exchanges codes for the cards of a user's order, by default the caller's. Without codes it makes no call.
    pub(crate) async fn resolve_gift_cards(
        &self,
        caller: &Caller,
        user_id: Option<UserId>,
        codes: &[String],
    ) -> Result<Vec<GiftCardUse>, Error> {
        if codes.is_empty() {
            return Ok(Vec::new());
        }
        let request = ResolveGiftCards { user_id, gift_card_codes: codes.iter().cloned().map(GiftCardCode).collect() };
        self.ledger()?.cards.resolve_gift_cards(&caller.with_idempotency_key(None), request).await
    }

    /// Returns for each card whether it is a test card.
    pub(crate) async fn gift_card_modes(&self, used: &[GiftCardUse]) -> Result<Vec<bool>, Error> {
        let mut modes = Vec::new();
        for card in used {
            let Ledger { cards, keys } = self.ledger()?;
            modes.push(cards.gift_card(&Caller::of_service(SERVICE, keys)?, card.id).await?.test);
        }
        Ok(modes)
    }

    /// Returns the least that gift cards must leave to a payment method, in each currency. Without cards it makes no call.
    pub(crate) async fn minimum_charges(
        &self,
        caller: &Caller,
        method: &str,
        cards: &[GiftCardUse],
    ) -> Result<Vec<Money>, Error> {
        let Some(provider) = self.card_provider.as_ref().filter(|_| !cards.is_empty()) else { return Ok(Vec::new()) };
        let method =
            if PaymentMethodKind::of(method) == PaymentMethodKind::Card { payment_method::HOSTED } else { method };
        // A payments service of the previous release lacks the route.
        let all = provider.payments.minimum_charges(caller).await.found()?.unwrap_or_default();
        Ok(all.into_iter().filter(|it| it.payment_method == method).flat_map(|it| it.amounts).collect())
    }

    /// Returns the balance of the cards that an order sold; `None`, without a call, if it sells none.
    pub(crate) async fn unspent_gift_cards(&self, order: &Order) -> Result<Option<Money>, Error> {
        let sells_cards = order.items.iter().any(|item| item.gift_card);
        let Some(ledger) = self.gift_cards.as_ref().filter(|_| sells_cards) else { return Ok(None) };
        let sold = ledger.of_order(order.id).await?.into_iter().filter(|card| card.source == GiftCardSource::Sold);
        Money::sum(order.total.currency(), sold.map(|card| card.balance)).map(Some).map_err(Error::internal)
    }

    /// Prepares an order's cancellation: blocks the cards that it sold, which payments revokes only after the commit.
    ///
    /// Errors: 409 `gift_card_spent` if they have less than it would refund for them.
    pub(crate) async fn block_gift_cards(&self, id: OrderId) -> Result<(), Error> {
        let Some(Ledger { cards, keys }) = &self.gift_cards else { return Ok(()) };
        let Some(order) = self.by_id.find(id).await?.filter(has_issued_gift_cards) else { return Ok(()) };
        let db = self.database.read().await?;
        let sale = Sale::read(&db, id).await?;
        drop(db);
        if sale.state != State::Confirmed {
            return Ok(());
        }
        // A cancellation that is refused anyway blocks nothing.
        self.check_unspent(&order, &sale).await?;
        // A payments service of the previous release lacks the route.
        cards.block_gift_cards(&Caller::of_service(SERVICE, keys)?, id).await.found()?;
        self.check_unspent(&order, &sale).await
    }

    async fn check_unspent(&self, order: &Order, sale: &Sale) -> Result<(), Error> {
        let unspent = self.unspent_gift_cards(order).await?;
        let cards = order.items.iter().zip(sale.balances()).filter(|(item, _)| item.gift_card);
        let refundable: i64 = cards.map(|(_, balance)| balance.rest().gross.minor()).sum();
        if unspent.is_some_and(|unspent| unspent.minor() < refundable) {
            return Err(Error::conflict(
                "gift_card_spent",
                "a gift card of this order has been spent; cancel its other items instead",
            ));
        }
        Ok(())
    }

    /// Returns the template data of a gift card's email; `None` if the card has been disabled. The email is meant to be
    /// forwarded, so it has no link to the order.
    pub(crate) async fn gift_card_email(&self, email: &Due) -> Result<Option<Value>, Error> {
        let id = json::from_value(email.data["gift_card_id"].clone()).map_err(Error::internal)?;
        let GiftCardWithCode { gift_card: card, code } = match self.gift_card_code(id).await {
            Err(error) if error.code == DISABLED => return Ok(None),
            result => result?,
        };
        let is_credit = card.source == GiftCardSource::StoreCredit;
        let inputs = self.gift_inputs(email).await?;
        let [to, from, text] = GIFT_TEXTS.map(|key| inputs.get(key).unwrap_or_default().trim());
        Ok(Some(json!({ "code": code, MUST_MENTION: code, "balance": card.balance, "store_credit": is_credit,
            "replaces": card.replaces, "test": card.test, "gift": { "recipient": to, "sender": from, "lines": Vec::from_iter(text.lines()) } })))
    }

    /// Returns the customer's previous address, if that keeps the code in this email.
    pub(crate) async fn previous_holder(&self, email: &Due, customer: &User) -> Result<Option<String>, Error> {
        if customer.previous_emails.is_empty() {
            return Ok(None);
        }
        let Ledger { cards, keys } = self.ledger()?;
        let id = json::from_value(email.data["gift_card_id"].clone()).map_err(Error::internal)?;
        let card = cards.gift_card(&Caller::of_service(SERVICE, keys)?, id).await?;
        let order = match card.order_id {
            Some(id) => self.by_id.find(id).await?,
            None => None,
        };
        Ok(customer.previous_email_at(order.map_or(card.created_at, |order| order.created_at)).map(str::to_owned))
    }

    /// Returns the buyer's inputs for a gift's email; none for any other email. They are read from the order, so that
    /// its erasure leaves no copy.
    pub(crate) async fn gift_inputs(&self, email: &Due) -> Result<Metadata, Error> {
        let Some(key) = email.data["line_key"].as_str() else { return Ok(Metadata::default()) };
        let id = json::from_value(email.data["order_id"].clone()).map_err(Error::internal)?;
        let mut items = self.by_id.find(id).await?.into_iter().flat_map(|order| order.items);
        Ok(items.find(|item| item.line_key().to_string() == key).map(|item| item.metadata).unwrap_or_default())
    }

    /// Returns a card's code. A bought card is issued with the payment, but its order can still fail after that.
    ///
    /// Errors: 409 `gift_card_disabled`; 503 until the order is confirmed.
    async fn gift_card_code(&self, id: GiftCardId) -> Result<GiftCardWithCode, Error> {
        use OrderStatus::{
            Cancelled, Cancelling, CartValidated, Compensated, Confirmed, Delivered, Failed, InventoryReserved,
            PaymentProcessed, Pending, Shipped,
        };
        let Ledger { cards, keys } = self.ledger()?;
        let found = cards.gift_card_code(&Caller::of_service(SERVICE, keys)?, id).await?;
        let purchase = found.gift_card.order_id.filter(|_| found.gift_card.source == GiftCardSource::Sold);
        let Some(purchase) = purchase else { return Ok(found) };
        match self.by_id.find(purchase).await?.map(|order| order.status) {
            // A card outlives its order.
            None | Some(Confirmed | Shipped | Delivered) => Ok(found),
            Some(Pending | CartValidated | InventoryReserved | PaymentProcessed) => {
                Err(Error::unavailable("the order that bought this gift card is not confirmed yet"))
            }
            Some(Failed | Compensated | Cancelling | Cancelled) => {
                Err(Error::conflict(DISABLED, "the order that bought this gift card was cancelled"))
            }
        }
    }
}

async fn queue(tx: &Transaction, emails: Vec<Mail>, cards: Vec<GiftCardId>, operator: Operator) -> Result<(), Error> {
    mail::record(tx, &emails).await?;
    let cards: Vec<Subject> = cards.iter().map(|id| Subject::new(id.uuid())).collect();
    audit::record(tx, &operator, SEND, &cards, audit::Outcome::Done).await?;
    Ok(())
}

/// Emails gift cards, and reveals an order's to its customer.
pub struct GiftCardDelivery {
    pub(crate) orders: Arc<Orders>,
    pub(crate) links: Arc<Links>,
}

impl GiftCardDelivery {
    /// Allows those who hold an order. Staff who replace its customer's address can get new links, and the account by a
    /// password reset, so after that it takes proof of the previous address, or a guest's own session.
    async fn check_holder(&self, caller: &Caller, id: OrderId, token: Option<&str>) -> Result<(), Error> {
        let order = self.orders.by_id.find(id).await?.ok_or_else(not_found)?;
        let Some(customer) = self.links.customer(order.user_id).await? else {
            return self.links.held_order(caller, id, token).await.map(drop);
        };
        let previous = customer.previous_email_at(order.created_at);
        if token.zip(previous).is_some_and(|(token, to)| links::is_valid(&self.links.keys, token, id, to, Utc::now())) {
            return Ok(());
        }
        self.links.held_order(caller, id, token).await?;
        let is_proved = |address| customer.email_verified && email_address::is_same(&customer.email, address);
        if previous.is_none_or(is_proved)
            || token.is_none() && customer.is_guest && caller.user_id() == Some(customer.id)
        {
            return Ok(());
        }
        Err(Error::conflict(
            "gift_card_address_changed",
            "the code stays with the email address that placed this order; ask the shop to send it",
        ))
    }
}

#[async_methods]
impl OrderGiftCardsApi for GiftCardDelivery {
    async fn send_gift_card(&self, caller: &Caller, id: GiftCardId, input: SendGiftCard) -> Result<(), Error> {
        let to = email_address::checked(&input.email)?;
        let operation = Operation::new(OrdersClient::SEND_GIFT_CARD, caller, None, &(id, &input))?;
        if let Some(response) = self.orders.stored_responses.to(&operation).await? {
            return response;
        }
        let card = self.orders.gift_card_code(id).await?.gift_card;
        self.orders.check_mail()?;
        let language = self.orders.config.shop.get().language(input.language);
        let email = Mail::to_address(GIFT_CARD, Uuid::now_v7(), &to, language, json!({ "gift_card_id": id }));
        let operator = caller.operator()?;
        let database = &self.orders.database;
        idempotency::write(database, operation, move |tx| Box::pin(queue(tx, vec![email], vec![id], operator))).await?;
        if card.replaces.is_some() { self.orders.ledger()?.mark_sent(vec![id]).await } else { Ok(()) }
    }

    async fn send_imported_gift_cards(&self, caller: &Caller) -> Result<(), Error> {
        self.orders.check_mail()?;
        let (ledger, language) = (self.orders.ledger()?, self.orders.config.shop.get().language(None));
        // The card is the occasion, so a request that is interrupted or repeated sends no second email.
        let email = |card: &UnsentGiftCard| {
            Mail::new(GIFT_CARD, card.id.uuid(), card.user_id, language, json!({ "gift_card_id": card.id }))
        };
        loop {
            let cards = ledger.cards.unsent_gift_cards(&Caller::of_service(SERVICE, &ledger.keys)?).await?.next;
            if cards.is_empty() {
                return Ok(());
            }
            let (emails, ids): (Vec<_>, Vec<_>) = cards.iter().map(|card| (email(card), card.id)).unzip();
            let (queued, operator) = (ids.clone(), caller.operator()?);
            self.orders.database.write(move |tx| Box::pin(queue(tx, emails, queued, operator))).await?;
            ledger.mark_sent(ids).await?;
        }
    }

    async fn reveal_gift_card(
        &self,
        caller: &Caller,
        id: OrderId,
        input: RevealGiftCard,
    ) -> Result<RevealedGiftCard, Error> {
        self.check_holder(caller, id, input.token.as_deref()).await?;
        if self.orders.ledger()?.of_order(id).await?.iter().all(|card| card.id != input.gift_card_id) {
            return Err(Error::not_found("gift_card_not_found", "gift card not found"));
        }
        Ok(RevealedGiftCard { code: self.orders.gift_card_code(input.gift_card_id).await?.code.0 })
    }
}
